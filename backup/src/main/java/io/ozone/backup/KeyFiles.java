package io.ozone.backup;

import com.google.common.collect.Iterables;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.tls.Pem;
import io.ozone.scm.certificate.AuthorityFiles;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.raft.KeyFile;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Which of the key files of a group's members a checkpoint keeps. */
final class KeyFiles {
    private KeyFiles() {}

    /**
     * A key stays in the backup when the only member that has it is down. Sealing keys are only ever added. A root is
     * kept only if it is the root of the authority.
     *
     * @param current those of the members, the leader's first
     */
    static List<KeyFile> merge(List<KeyFile> current, List<KeyFile> stored) {
        Iterable<KeyFile> all = Iterables.concat(current, stored);
        Optional<PublicKey> trusted = trustedRoot(all);
        Map<String, KeyFile> byPath = new TreeMap<>();
        for (KeyFile file : all) {
            if (!file.getPath().equals(AuthorityFiles.ROOT_FILE)
                    || trusted.map(rootOf(file)::equals).orElse(true)) {
                byPath.merge(file.getPath(), file, KeyFiles::better);
            }
        }
        return List.copyOf(byPath.values());
    }

    private static KeyFile better(KeyFile first, KeyFile other) {
        return first.getPath().equals(ServerSecurity.SEALING_KEYS)
                        && other.getContent().size() > first.getContent().size()
                ? other
                : first;
    }

    /** Each SCM has its own authority and its own certificate of the root, and any of them restores the cluster. */
    static boolean differ(List<KeyFile> some, List<KeyFile> others) {
        return !essence(some).equals(essence(others));
    }

    private static List<Object> essence(List<KeyFile> files) {
        return files.stream()
                .<Object>map(file -> file.getPath().equals(ServerSecurity.SEALING_KEYS)
                        ? file
                        : Map.entry(file.getPath(), rootOf(file)))
                .toList();
    }

    private static Optional<PublicKey> trustedRoot(Iterable<KeyFile> files) {
        return Iterables.tryFind(files, file -> file.getPath().equals(AuthorityFiles.AUTHORITY_FILE))
                .toJavaUtil()
                .map(KeyFiles::rootOf);
    }

    /** The key at the end of the file's chain of certificates. */
    private static PublicKey rootOf(KeyFile file) {
        try {
            List<X509Certificate> chain =
                    Pem.parse(file.getContent().toStringUtf8()).certificates();
            return Iterables.getLast(chain).getPublicKey();
        } catch (GeneralSecurityException e) {
            throw ErrorCode.CORRUPT.failure("The file %s of SCM can't be read: %s", file.getPath(), e.getMessage());
        }
    }
}
