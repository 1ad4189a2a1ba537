package io.ozone.common.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class SharedBufferTest {
    private static final int LENGTH = 1 << 20;

    private final BufferPool pool = new BufferPool(LENGTH);

    @Test
    void memoryIsUsedAgainOnlyAfterItsLastHolder() {
        SharedBuffer first = SharedBuffer.allocate(pool, LENGTH);
        assertThat(first.bytes().put(0, (byte) 7).alignmentOffset(0, 4096)).isZero();
        ByteString kept = first.lasting();
        assertThat(first.retain()).isTrue();

        first.release();
        assertThat(SharedBuffer.allocate(pool, LENGTH).bytes().isDirect())
                .as("beyond the limit")
                .isFalse();
        first.release();
        ByteBuffer again = SharedBuffer.allocate(pool, LENGTH - 1).bytes();

        assertThat(again.get(0)).isEqualTo((byte) 7);
        again.put(0, (byte) 8);
        assertThat(kept.byteAt(0)).isEqualTo((byte) 7);
        assertThat(first.retain()).isFalse();
        assertThatThrownBy(first::bytes).hasMessageContaining("released");
        assertThatThrownBy(first::release).hasMessageContaining("twice");
    }

    @Test
    void whatLastsOfBorrowedBytesIsACopy() {
        byte[] owned = {1, 2, 3};
        SharedBuffer borrowed = SharedBuffer.borrow(ByteBuffer.wrap(owned, 1, 2));
        ByteString kept = borrowed.lasting();
        borrowed.release();
        owned[1] = 9;

        assertThat(kept.toByteArray()).containsExactly(2, 3);
        assertThatThrownBy(borrowed::bytes).hasMessageContaining("released");
    }

    @Test
    void aBufferIsDroppedWhenItWasIdleForAWholeRound() {
        BufferPool roomy = new BufferPool(2 * LENGTH);
        roomy.giveBack(roomy.take(LENGTH).put(0, (byte) 7));
        roomy.dropUnused();
        System.gc();
        assertThat(firstByteOfNext(roomy)).isEqualTo((byte) 7);

        roomy.dropUnused();
        roomy.dropUnused();
        System.gc();

        assertThat(roomy.take(LENGTH).get(0)).isZero();
    }

    private static byte firstByteOfNext(BufferPool pool) {
        ByteBuffer next = pool.take(LENGTH);
        pool.giveBack(next);
        return next.get(0);
    }

    @Test
    void aDroppedBufferIsUsedAgainUntilItIsCollected() {
        ByteBuffer only = pool.take(LENGTH);
        pool.giveBack(only);
        pool.dropUnused();
        pool.dropUnused();

        assertThat(pool.take(LENGTH)).isSameAs(only);
    }

    @Test
    void aBufferThatIsNeverReleasedIsNoLeak() {
        assertThat(pool.take(LENGTH)).isNotNull();

        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> {
            System.gc();
            return pool.take(LENGTH) != null;
        });
    }
}
