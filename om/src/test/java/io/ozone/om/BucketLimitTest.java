package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.benmanes.caffeine.cache.Ticker;
import io.ozone.common.error.ErrorCode;
import io.ozone.om.query.OmQueries;
import io.ozone.om.security.AccessOptions;
import io.ozone.om.security.Administrators;
import io.ozone.om.security.Authorizer;
import io.ozone.om.security.NativeAuthorizer;
import io.ozone.om.security.Origin;
import io.ozone.om.security.UserGroups;
import io.ozone.om.state.BucketLinks;
import io.ozone.wire.Caller;
import io.ozone.wire.om.BucketAccess;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.GetBucketAccessQuery;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BucketLimitTest {
    private static final String V = "vol1";
    private static final String B = "bucket1";

    @TempDir
    Path directory;

    private Replica om;

    @BeforeEach
    void open() {
        om = new Replica(directory.resolve("om.db"));
        om.volumeAndBucket(V, B);
    }

    @AfterEach
    void close() {
        assertThat(om.violations()).isEmpty();
        om.close();
    }

    private BucketAccess access(String bucket) {
        OmQuery query = OmQuery.newBuilder()
                .setGetBucketAccess(
                        GetBucketAccessQuery.newBuilder().setVolume(V).setBucket(bucket))
                .build();
        return new OmQueries(10, () -> null)
                .answer(om.reader(), BucketLinks.follow(om.reader(), query))
                .getBucketAccess();
    }

    @Test
    void aLimitIsSetAndRemovedUnderEveryNameOfItsBucket() {
        om.must(Commands.of(Commands.bucket(V, "link1")
                .setSource(BucketName.newBuilder().setVolume(V).setBucket(B))));
        om.must(BucketLinks.follow(om.reader(), Commands.limit(V, "link1", 7)));
        assertThat(access(B).getLimit().getRequestsPerSecond()).isEqualTo(7);
        assertThat(access("link1")).isEqualTo(access(B));

        om.must(Commands.limit(V, B, 0));
        assertThat(access("link1").hasLimit()).isFalse();
    }

    @Test
    void aLimitIsDeletedWithItsBucket() {
        om.must(Commands.limit(V, B, 7));
        om.must(Commands.deleteBucket(V, B));
        assertThat(om.refused(Commands.limit(V, B, 7))).isEqualTo(ErrorCode.BUCKET_NOT_FOUND);
        om.must(Commands.of(Commands.bucket(V, B)));
        assertThat(access(B).hasLimit()).isFalse();
    }

    @Test
    void notEvenTheOwnerMaySetOrRemoveALimitButOnlyAdministrators() {
        try (UserGroups groups = new UserGroups(
                "admin=;auditor=;" + om.bucket(V, B).getOwner() + "=",
                Duration.ofHours(1),
                user -> List.of(),
                Ticker.systemTicker())) {
            Authorizer authorizer = Authorizer.of(new AccessOptions(
                    new NativeAuthorizer(),
                    groups,
                    new Administrators(List.of("admin"), List.of()),
                    new Administrators(List.of("auditor"), List.of()),
                    true));
            for (OmCommand command : List.of(Commands.limit(V, B, 7), Commands.limit(V, B, 0))) {
                permit(authorizer, "admin", command);
                for (String user : List.of(om.bucket(V, B).getOwner(), "auditor")) {
                    assertThatThrownBy(() -> permit(authorizer, user, command))
                            .hasMessageContaining("may not call SetBucketLimit. That takes an administrator");
                }
            }
        }
    }

    private void permit(Authorizer authorizer, String user, OmCommand command) {
        authorizer
                .begin(
                        authorizer.newCache(om.store()::snapshot),
                        Caller.newBuilder().setUser(user).build(),
                        Origin.ofCall())
                .permit(om.reader(), command, false);
    }
}
