package io.ozone.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ozone.common.settings.Settings;
import io.ozone.common.time.Clock;
import io.ozone.scm.certificate.AuthorityFiles;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.raft.KeyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullUnmarked
final class KeyFilesTest {
    @TempDir
    Path directory;

    private record Keys(KeyFile authority, KeyFile root) {
        List<KeyFile> both() {
            return List.of(authority, root);
        }
    }

    private Keys create(String host) throws IOException {
        Path home = directory.resolve(host);
        AuthorityFiles.create(Settings.defaults(), home, "CID-1", host, Clock.SYSTEM);
        return new Keys(read(home, AuthorityFiles.AUTHORITY_FILE), read(home, AuthorityFiles.ROOT_FILE));
    }

    private static KeyFile read(Path home, String path) throws IOException {
        return KeyFile.newBuilder()
                .setPath(path)
                .setContent(ByteString.copyFrom(Files.readAllBytes(home.resolve(path))))
                .build();
    }

    @Test
    void theRootOfTheAuthorityIsKeptAndNoOther() throws IOException {
        Keys former = create("former");
        Keys now = create("now");

        assertThat(KeyFiles.merge(List.of(now.authority), now.both())).isEqualTo(now.both());
        assertThat(KeyFiles.merge(List.of(now.authority, former.root), now.both()))
                .isEqualTo(now.both());
        assertThat(KeyFiles.merge(List.of(now.authority), former.both())).containsExactly(now.authority);
    }

    private static List<KeyFile> sealing(String letters) {
        return List.of(KeyFile.newBuilder()
                .setPath(ServerSecurity.SEALING_KEYS)
                .setContent(ByteString.copyFromUtf8(letters.replaceAll(".", "$0".repeat(32))))
                .build());
    }

    @Test
    void noSealingKeyIsEverDroppedAndTheNewestStaysLast() {
        assertThat(KeyFiles.merge(sealing("a"), sealing("ab"))).isEqualTo(sealing("ab"));
        assertThat(KeyFiles.merge(sealing("ab"), sealing("a"))).isEqualTo(sealing("ab"));
        assertThat(KeyFiles.merge(sealing("c"), sealing("ab"))).isEqualTo(sealing("abc"));
        assertThat(KeyFiles.merge(sealing("c"), sealing("abc"))).isEqualTo(sealing("abc"));
    }

    @Test
    void onlyAnotherRootOrOtherSealingKeysNeedACheckpoint() throws IOException {
        Keys first = create("first");
        Files.delete(directory.resolve("first").resolve(AuthorityFiles.AUTHORITY_FILE));
        Keys renewed = create("first");

        assertThat(renewed.authority).isNotEqualTo(first.authority);
        assertThat(KeyFiles.differ(renewed.both(), first.both())).isFalse();
        assertThat(KeyFiles.differ(create("other").both(), first.both())).isTrue();
        assertThat(KeyFiles.differ(first.both(), List.of(first.authority))).isTrue();
        assertThat(KeyFiles.differ(first.both(), List.of())).isTrue();
        assertThat(KeyFiles.differ(sealing("a"), sealing("ab"))).isTrue();
    }
}
