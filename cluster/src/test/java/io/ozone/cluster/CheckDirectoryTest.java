package io.ozone.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
final class CheckDirectoryTest {
    @Test
    void oneCheckAtATimeHasTheDirectoryAndTheNextFindsItsFiles(@TempDir Path parent) throws IOException {
        try (CheckDirectory first = CheckDirectory.below(parent)) {
            Files.createFile(first.path().resolve("progress"));
            assertThatThrownBy(() -> CheckDirectory.below(parent)).hasMessageContaining("Another check");
        }
        try (CheckDirectory second = CheckDirectory.below(parent)) {
            assertThat(second.path().resolve("progress")).exists();
        }
    }

    @Test
    void aDirectoryThatOthersCanChangeIsRefused(@TempDir Path parent) throws IOException {
        Path shared = Files.createDirectory(parent.resolve("ozone-backup-check"));
        Files.setPosixFilePermissions(shared, PosixFilePermissions.fromString("rwxrwxrwx"));

        assertThatThrownBy(() -> CheckDirectory.below(parent)).hasMessageContaining("not a private directory");
    }
}
