package io.ozone.s3.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.om.Mirror;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What proves the source of a bucket that reads through, when its creation date has changed. */
final class SourceIdentityTest {
    private static final long SWITCHED = 1_000;
    private static final Mirror MIRROR =
            Mirror.newBuilder().setSwitchedMillis(SWITCHED).build();
    private static final Version COPIED = version("copied", "first", SWITCHED - 1);

    private static Version version(String key, String id, long millis) {
        return new Version(key, id, false, "etag", 1, millis);
    }

    private static KeyWalk.Listing listing(Version... versions) {
        return after -> {
            List<Version> rest = Stream.of(versions)
                    .filter(one -> one.key().compareTo(after.key()) > 0)
                    .toList();
            return new KeyWalk.Page(rest, null);
        };
    }

    @Test
    void aCopyProvesItsSourceAlsoBelowAClientsVersion() {
        Version own = version("copied", "second", SWITCHED + 1);

        assertThat(SourceIdentity.isProvenByCopies(MIRROR, listing(COPIED), listing(own, COPIED)))
                .isTrue();
    }

    @Test
    void aVersionFromAfterTheSwitchProvesNothing() {
        Version stray = version("stray", "first", SWITCHED + 1);

        assertThat(SourceIdentity.isProvenByCopies(MIRROR, listing(stray), listing(COPIED, stray)))
                .isFalse();
    }

    @Test
    void withoutCopiesOnlyASourceThatWasCopiedWholeIsAccepted() {
        Mirror.Builder whole = MIRROR.toBuilder();
        whole.getStateBuilder().getCopiedBuilder().setBegunMillis(1);

        assertThat(SourceIdentity.isProvenByCopies(MIRROR, listing(), listing()))
                .isFalse();
        assertThat(SourceIdentity.isProvenByCopies(whole.build(), listing(), listing()))
                .isTrue();
    }
}
