package io.ozone.datanode.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.checksum.Checksums;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.datanode.WriteChunk;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class PlaceholdersTest {
    @Test
    void aPlaceholderIsRecognizedWithoutChecksums() {
        for (int length : new int[] {1, 2, 100_000}) {
            WriteChunk chunk = chunkOf(ByteBuffer.allocate(length)).toBuilder()
                    .clearChecksum()
                    .build();

            assertThat(Placeholders.isOne(Placeholders.of(chunk), chunk)).isTrue();
            assertThat(Placeholders.isOne(ByteBuffer.allocate(length), chunk)).isFalse();
        }
    }

    @Test
    void aPlaceholderFillsTheExtentOfAChunkWithChecksums() {
        WriteChunk chunk = chunkOf(ByteBuffer.allocate(30_000).put(2_000, (byte) 1));

        assertThat(Placeholders.of(chunk).remaining()).isEqualTo(30_000);
        assertThat(Placeholders.isOne(Placeholders.of(chunk), chunk)).isTrue();
    }

    @Test
    void aPlaceholderIsRecognizedWhenTheValuesOfItsChecksumAreNotChecked() {
        WriteChunk.Builder chunk = chunkOf(ByteBuffer.allocate(3_000).put(2_000, (byte) 1)).toBuilder();
        chunk.getChecksumBuilder().setType(ChecksumType.CHECKSUM_NONE);

        assertThat(Placeholders.isOne(Placeholders.of(chunk.build()), chunk.build()))
                .isTrue();
    }

    @Test
    void zerosAreDataOnlyIfTheClientHasWrittenThem() {
        ByteBuffer zeros = ByteBuffer.allocate(3_000);
        ByteBuffer other = ByteBuffer.allocate(3_000).put(2_000, (byte) 1);

        assertThat(Placeholders.isOne(zeros, chunkOf(other))).isTrue();
        assertThat(Placeholders.isOne(zeros, chunkOf(zeros))).isFalse();
        assertThat(Placeholders.isOne(other, chunkOf(other))).isFalse();
    }

    private static WriteChunk chunkOf(ByteBuffer bytes) {
        WriteChunk.Builder chunk = WriteChunk.newBuilder()
                .setChecksum(Checksums.compute(ChecksumType.CHECKSUM_CRC32C, 1_024, bytes.duplicate()));
        chunk.getExtentBuilder().setLength(bytes.remaining());
        return chunk.build();
    }
}
