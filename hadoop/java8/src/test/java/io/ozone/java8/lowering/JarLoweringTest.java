package io.ozone.java8.lowering;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.java8.Linker;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.hadoop.fs.FSInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarLoweringTest {
    @TempDir
    Path directory;

    @Test
    void loweredCodeComputesWhatTheOriginalDoes() throws Exception {
        Path jar = jarOf(Sample.class, Sample.Pair.class, Sample.Child.class);
        JarLowering.main(new String[] {jar.toString()});
        URL replacements = Linker.class.getProtectionDomain().getCodeSource().getLocation();
        try (var files = FileSystems.newFileSystem(jar)) {
            Files.delete(files.getPath(JarFile.MANIFEST_NAME));
        }
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL(), replacements}, null)) {
            assertThat(loader.loadClass(Sample.Pair.class.getName()).isRecord()).isFalse();
            Callable<?> lowered = (Callable<?>)
                    loader.loadClass(Sample.class.getName()).getConstructor().newInstance();
            assertThat(lowered.call()).isEqualTo(new Sample().call());
        }
    }

    @Test
    void aMethodWithoutAReplacementFailsTheBuild() throws IOException {
        String[] arguments = {jarOf(TooNew.class).toString()};
        assertThatThrownBy(() -> JarLowering.main(arguments))
                .hasMessageContainingAll("TooNew.readAllBytes()", "String.stripIndent()");
    }

    private Path jarOf(Class<?>... types) throws IOException {
        Path jar = directory.resolve("sample.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Class<?> type : types) {
                String name = type.getName().replace('.', '/') + ".class";
                zip.putNextEntry(new ZipEntry(name));
                zip.write(Files.readAllBytes(Path.of("target/test-classes", name)));
            }
        }
        return jar;
    }

    abstract static class TooNew extends FSInputStream {
        Optional<String> text() throws IOException {
            return Optional.of(new String(readAllBytes(), UTF_8)).map(String::stripIndent);
        }
    }
}
