package io.ozone.server.console;

import java.io.IOException;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.NullMarked;

/** The static files of Recon's pages. Recon's module provides them, so that the gateway need not depend on it. */
@NullMarked
public interface ReconFiles {
    /** @param path begins with a slash; the slash alone names the first page */
    Optional<WebFiles.File> find(String path) throws IOException;

    /** Empty when the class path lacks Recon. */
    static Optional<ReconFiles> installed() {
        return ServiceLoader.load(ReconFiles.class, ReconFiles.class.getClassLoader())
                .findFirst();
    }
}
