package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.om.CompleteMultipartUploadCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyInfo;
import io.ozone.wire.om.LookupRange;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A key at S3's limits on a whole OM. Its blocks have no data. */
@Tag("slow")
class LargestKeyTest extends OneOmTest {
    private static final int PARTS = 10_000;
    private static final long PART_BYTES = (5L << 40) / PARTS + 1;
    private static final long BLOCK_BYTES = 256 << 20;
    private static final int BLOCKS_IN_PART = 3;

    @Test
    void fiveTerabytesInTenThousandPartsAreCompletedReadByRangesAndDeleted() throws Exception {
        upload("small", 3);
        assertThat(upload("large", PARTS).getLength()).isGreaterThanOrEqualTo(5L << 40);
        om.node().store().flush();

        int smallAnswer = lookup(
                        "small",
                        LookupRange.newBuilder().setOffset(PART_BYTES + 1).setLength(1))
                .getSerializedSize();
        Random random = new Random(1);
        for (int i = 0; i < 100; i++) {
            long offset = random.nextLong(PARTS * PART_BYTES);
            int part = (int) (offset / PART_BYTES) + 1;
            KeyInfo found =
                    lookup("large", LookupRange.newBuilder().setOffset(offset).setLength(1));
            assertThat(found.getLocationsList())
                    .extracting(BlockLocation::getBlock)
                    .containsExactly(blocks(PARTS, part)[(int) (offset % PART_BYTES / BLOCK_BYTES)]);
            assertThat(found.getLocatedFrom()).isEqualTo(offset - offset % PART_BYTES % BLOCK_BYTES);
            assertThat(found.getKey().getPartsList())
                    .filteredOn(run -> !run.getChecksums().isEmpty())
                    .singleElement()
                    .matches(run -> run.getFirstNumber() == part
                            && run.getChecksums().asReadOnlyByteBuffer().getInt() == part);
            // Larger numbers take more bytes.
            assertThat(found.getSerializedSize()).isLessThan(smallAnswer + 40);
        }
        assertThat(lookup("large", LookupRange.newBuilder().setPartNumber(PARTS)))
                .isEqualTo(lookup("large", LookupRange.newBuilder().setOffset(-PART_BYTES)));

        KeyInfo page = lookup("large", LookupRange.newBuilder());
        assertThat(page.getLocationsCount()).isEqualTo(2_000);
        assertThat(page.getUnlocatedBytes()).isEqualTo((PARTS - 666) * PART_BYTES - 2 * BLOCK_BYTES);
        assertThat(page.getLocationsList())
                .filteredOn(BlockLocation::hasPipeline)
                .extracting(location -> location.getBlock().getId().getContainerId())
                .isNotEmpty()
                .doesNotHaveDuplicates();

        client.submit(Commands.delete(V, B, "large").toBuilder());
        om.runTask(OmTasks.KEY_DELETION);
        assertThat(scm.deleted).hasSize(BLOCKS_IN_PART * PARTS);
        assertThat(scm.deletedBytes).hasValue(PARTS * PART_BYTES);
    }

    private KeyInfo lookup(String key, LookupRange.Builder range) {
        return client.query(OmQuery.newBuilder()
                        .setLookupKey(OmCaller.looking(V, B, key).setRange(range)))
                .getKey();
    }

    private Key upload(String key, int parts) {
        String upload =
                om.node().submit(Commands.of(Commands.upload(V, B, key))).join().getUploadId();
        CompleteMultipartUploadCommand.Builder completion =
                Commands.complete(V, B, key, upload).setKeepPartChecksums(true);
        for (int part = 1; part <= parts; part++) {
            Block[] blocks = blocks(parts, part);
            String checksum = "CRC32:"
                    + Base64.getEncoder()
                            .encodeToString(ByteBuffer.allocate(4).putInt(part).array());
            CompletableFuture<OmReply> stored = om.node()
                    .submit(Commands.of(Commands.openPart(V, B, key, upload, part, blocks)
                            .setCommit(Commands.commit(V, B, key, 0, blocks)
                                    .setEtag(Commands.md5(part))
                                    .setChecksum(checksum))));
            if (part % 200 == 0 || part == parts) {
                assertThat(stored.join().getMessage()).isEmpty();
            }
            completion.addParts(Commands.part(part, Commands.md5(part)));
        }
        return client.submit(Commands.of(completion).toBuilder()).getKey();
    }

    private static Block[] blocks(int parts, int part) {
        Block[] blocks = new Block[BLOCKS_IN_PART];
        for (int i = 0; i < blocks.length; i++) {
            long id = (long) BLOCKS_IN_PART * (parts + part) + i;
            blocks[i] = Block.newBuilder()
                    .setId(BlockId.newBuilder().setContainerId(1 + id / 20).setLocalId((1L << 45) + id))
                    .setLength(Math.min(BLOCK_BYTES, PART_BYTES - i * BLOCK_BYTES))
                    .setBcsid(1)
                    .build();
        }
        return blocks;
    }
}
