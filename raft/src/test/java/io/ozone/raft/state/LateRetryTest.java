package io.ozone.raft.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.StringValue;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.kv.Applied;
import io.ozone.kv.Cursor;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.kv.buffer.ReplicatedStoreOptions;
import io.ozone.raft.WordState;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a leader answers to a call whose reply it no longer has. An empty result lets the call into the log. */
class LateRetryTest {
    @TempDir
    Path directory;

    private Replica<StringValue, StringValue, ReplicatedStore> replica;
    private long index;
    private long otherCalls;

    @BeforeEach
    void open() {
        replica = new Replica<>(StringValue.parser(), StringValue.parser(), new WordState(), WordState.SCHEMA);
        replica.use(ReplicatedStore.open(directory, replica.schema(), ReplicatedStoreOptions.defaults()));
    }

    @AfterEach
    void close() {
        replica.store().close();
    }

    @Test
    void aCallWhoseReplyWasEvictedIsRefusedAlsoAfterARestart() {
        apply(call(1), "delete k");
        apply(call(2), "refuse k");
        close();
        open();

        evictReplies();

        assertRefused(call(1));
        close();
        open();
        assertRefused(call(1));
        assertRefused(call(2));
    }

    @Test
    void aLongReplyIsRepeatedUntilOthersTakeItsMemoryOrTheMemberRestarts() {
        apply(call(1), "long 20000");
        assertThat(replica.findReply(call(1))).contains(StringValue.of("x".repeat(20_000)));

        for (int number = 2; number <= 33; number++) {
            apply(call(number), "long " + (1 << 20));
        }
        assertRefused(call(1));
        assertThat(replica.findReply(call(33))).isPresent();

        close();
        open();
        assertRefused(call(33));
    }

    @Test
    void firstAttemptsAreAcceptedInAnyOrderAndAfterAnyPause() {
        apply(call(1), "put k 1");
        apply(call(3), "put k 3");
        apply(call(100_000), "put k 4");

        evictReplies();

        assertRefused(call(100_000));
        assertThat(replica.findReply(call(2))).isEmpty();
        assertThat(replica.findReply(call(65))).isEmpty();
        assertThat(replica.findReply(call(100_001))).isEmpty();
        assertThat(replica.findReply(new CallId(7, 8, 1))).isEmpty();
    }

    @Test
    void callsAreRememberedForAFullPeriodAndThenTheirRowsAreDeleted() {
        index = AppliedCalls.PERIOD - 2;
        apply(call(1), "long 20000");
        close();
        open();

        index = 2 * AppliedCalls.PERIOD - 1000;
        applyOthers(990);
        assertRefused(call(1));

        applyOthers(300);
        try (Cursor<byte[], Long> rows = replica.store().reader().scan(AppliedCalls.TABLE, null, null)) {
            while (rows.next()) {
                assertThat(rows.key()[Long.BYTES - 1]).as("period of a row").isNotZero();
            }
        }
    }

    private static CallId call(long number) {
        return new CallId(7, 7, number);
    }

    private void evictReplies() {
        applyOthers(ReplyCache.WINDOW);
    }

    private void applyOthers(int count) {
        for (int i = 0; i < count; i++) {
            apply(new CallId(9, 9, ++otherCalls), "put other 1");
        }
    }

    private void apply(CallId call, String command) {
        replica.apply(new Applied(1, ++index), call, index, StringValue.of(command));
    }

    private void assertRefused(CallId call) {
        assertThatThrownBy(() -> replica.findReply(call))
                .isInstanceOfSatisfying(
                        OzoneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.OUTCOME_UNKNOWN));
    }
}
