package io.ozone.om.query;

import io.ozone.kv.Reader;
import io.ozone.om.rewrite.Conversion;
import io.ozone.om.rewrite.KeyRows;
import io.ozone.om.rewrite.RewriteQueue;
import io.ozone.om.snapshot.SharedBlocks;
import io.ozone.om.state.BlockMarks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.TreeReader;
import io.ozone.wire.Block;
import io.ozone.wire.Replication;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketRewrite;
import io.ozone.wire.om.GetBucketRewriteQuery;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyRow;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.PlanRewriteQuery;
import io.ozone.wire.om.RewritePlan;
import io.ozone.wire.om.Services;
import io.ozone.wire.om.SharedBlock;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** What the conversion of a bucket would do, and how far it is. */
@NullMarked
final class BucketRewrites {
    /** Rows and blocks of one page. */
    private static final int PAGE_WORK = 20_000;

    private final Supplier<Services> defaults;

    BucketRewrites(Supplier<Services> defaults) {
        this.defaults = defaults;
    }

    static OmAnswer status(Reader reader, GetBucketRewriteQuery query) {
        Namespace.bucket(reader, query.getVolume(), query.getBucket());
        String name = Rows.bucket(query.getVolume(), query.getBucket());
        BucketRewrite.Builder status =
                BucketRewrite.newBuilder().addAllBacklogs(RewriteQueue.backlogs(reader, name + "/"));
        reader.get(OmTables.REWRITE_PASSES, name)
                .ifPresent(pass -> status.setPass(pass.toBuilder().clearPosition()));
        return OmAnswer.newBuilder().setBucketRewrite(status).build();
    }

    OmAnswer plan(Reader reader, PlanRewriteQuery query) {
        Bucket bucket = Namespace.bucket(reader, query.getVolume(), query.getBucket());
        Replication ofBucket = bucket.hasReplication()
                ? bucket.getReplication()
                : defaults.get().getDefaultReplication();
        Replication target = Conversion.checked(query.hasReplication() ? query.getReplication() : ofBucket);
        Conversion conversion = new Conversion(target, defaults.get().getLeastStripedLength());
        Reader stored = ((TreeReader) reader).stored();
        RewritePlan.Builder plan = RewritePlan.newBuilder().setReplication(target);
        AtomicInteger work = new AtomicInteger();
        KeyRows.walk(stored, Rows.keysOf(query.getVolume(), query.getBucket()), query.getPosition(), (name, row) -> {
                    add(plan, stored, name, row, conversion.of(stored, bucket, row));
                    return work.addAndGet(1 + row.getBlocksCount()) < PAGE_WORK;
                })
                .ifPresent(plan::setNext);
        return OmAnswer.newBuilder().setRewritePlan(plan).build();
    }

    private static void add(RewritePlan.Builder plan, Reader stored, KeyRow name, Key row, Key converted) {
        List<Block> marked =
                converted.getBlocksList().stream().filter(Block::getConverting).toList();
        plan.setReadRows(plan.getReadRows() + 1)
                .setRows(plan.getRows() + Integer.signum(marked.size()))
                .setUsageChange(plan.getUsageChange() + Conversion.growth(name, row, converted));
        for (Block block : marked) {
            SharedBlock shared = SharedBlocks.find(stored, block).orElse(SharedBlocks.ONLY_LIVE);
            int rows = shared.getLive() + shared.getSaved();
            Replication now = BlockMarks.storedAs(converted, SharedBlocks.resolve(stored, block));
            plan.setBytes(plan.getBytes() + block.getLength())
                    .setStoredBefore(plan.getStoredBefore() + Quotas.replicatedBytes(block.getLength(), now) / rows)
                    .setStoredAfter(plan.getStoredAfter()
                            + Quotas.replicatedBytes(block.getLength(), converted.getReplication()) / rows);
        }
    }
}
