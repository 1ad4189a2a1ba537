package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Channels;
import io.ozone.common.version.ClusterVersion;
import io.ozone.common.version.Since;
import io.ozone.om.background.BlockLeaseCleanup;
import io.ozone.om.background.GroupTime;
import io.ozone.om.background.LifecycleExpiry;
import io.ozone.om.background.Proposals;
import io.ozone.om.background.TaskRuns;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.Block;
import io.ozone.wire.Replication;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.Condition;
import io.ozone.wire.om.FinishRewritesRequest;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyInfo;
import io.ozone.wire.om.LookupKeyQuery;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmRewritesGrpc;
import io.ozone.wire.om.OpenedKey;
import io.ozone.wire.om.PauseRewritesCommand;
import io.ozone.wire.om.PlanRewriteQuery;
import io.ozone.wire.om.RewriteBatch;
import io.ozone.wire.om.RewriteBucketCommand;
import io.ozone.wire.om.RewritePlan;
import io.ozone.wire.om.RewriteStatus;
import io.ozone.wire.om.RewriteStatusRequest;
import io.ozone.wire.om.SetBucketPropertyCommand;
import io.ozone.wire.om.TakeRewritesRequest;
import io.ozone.wire.om.Versioning;
import io.ozone.wire.scm.RewriteConditions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rewriter on a whole OM. The test takes the part of the gateway, and copies nothing. */
@Tag("slow")
class RewriterTest extends OneOmTest {
    private static final int LONG = 300 << 10;

    private final Channels channels = new Channels();

    @AfterEach
    void disconnect() {
        channels.close();
    }

    private OmRewritesGrpc.OmRewritesBlockingStub service() {
        return OmRewritesGrpc.newBlockingStub(channels.to(om.address()));
    }

    private RewriteBatch take(long worker) {
        return service()
                .takeRewrites(TakeRewritesRequest.newBuilder()
                        .setWorker(worker)
                        .setBytes(1 << 30)
                        .setYieldingBytes(1 << 30)
                        .build());
    }

    private void finish(RewriteBatch batch) {
        FinishRewritesRequest.Builder request = FinishRewritesRequest.newBuilder();
        batch.getJobsList()
                .forEach(job -> request.getCommandBuilder()
                        .setLease(batch.getLease())
                        .addReplacements(job.getReplacement().toBuilder()
                                .setCopy(job.getTarget().getBlock().toBuilder()
                                        .setBcsid(1)
                                        .setLength(job.getSource().getBlock().getLength()))));
        var unused = service().finishRewrites(request.build());
    }

    private RewriteStatus status() {
        return service().getRewriteStatus(RewriteStatusRequest.getDefaultInstance());
    }

    private KeyInfo lookUp(String bucket, String name, String version) {
        return client.query(OmQuery.newBuilder()
                        .setLookupKey(LookupKeyQuery.newBuilder()
                                .setVolume(V)
                                .setBucket(bucket)
                                .setKey(name)
                                .setVersionId(version)))
                .getKey();
    }

    private Key key(String name) {
        return lookUp(B, name, "").getKey();
    }

    private long usage() {
        return om.node()
                .store()
                .reader()
                .get(OmTables.BUCKETS, Rows.bucket(V, B))
                .orElseThrow()
                .getUsedBytes();
    }

    private static OmCommand.Builder rewriting(Replication target) {
        return OmCommand.newBuilder()
                .setRewriteBucket(RewriteBucketCommand.newBuilder()
                        .setVolume(V)
                        .setBucket(B)
                        .setReplication(target));
    }

    private void convert(Replication target) throws Exception {
        client.submit(rewriting(target));
        om.runTask(OmTasks.REWRITE_PASSES);
    }

    private void setBucket(UnaryOperator<SetBucketPropertyCommand.Builder> change) {
        client.submit(OmCommand.newBuilder()
                .setSetBucketProperty(change.apply(
                        SetBucketPropertyCommand.newBuilder().setVolume(V).setBucket(B))));
    }

    private void endLeases(Duration after) throws Exception {
        later = after;
        new BlockLeaseCleanup(new Proposals(om.node()), clock::millis, Duration.ofMinutes(1), Duration.ofHours(1))
                .run();
        om.runTask(OmTasks.KEY_DELETION);
    }

    @Test
    void aConversionKeepsShortKeysInReplicasAndTheOldBlocksForAnHour() throws Exception {
        client.put(V, B, "long", LONG);
        client.put(V, B, "short", 100);
        Key before = key("long");
        RewritePlan plan = client.query(OmQuery.newBuilder()
                        .setPlanRewrite(PlanRewriteQuery.newBuilder()
                                .setVolume(V)
                                .setBucket(B)
                                .setReplication(Commands.CODE)))
                .getRewritePlan();

        convert(Commands.CODE);
        assertThat(usage()).isEqualTo(3 * (LONG + 100) + plan.getUsageChange()).isEqualTo(300 + plan.getStoredAfter());
        assertThat(status().getBytes()).isEqualTo(plan.getBytes()).isEqualTo(LONG);
        RewriteBatch batch = take(1);
        assertThat(take(2).getJobsList()).as("for another gateway").isEmpty();
        finish(batch);
        finish(batch);

        Block copy = key("long").getBlocks(0);
        assertThat(copy.getId())
                .isEqualTo(batch.getJobs(0).getTarget().getBlock().getId());
        assertThat(key("long"))
                .isEqualTo(before.toBuilder()
                        .setReplication(Commands.CODE)
                        .setBlocks(0, copy)
                        .build());
        assertThat(key("short").getReplication()).isEqualTo(Commands.THREE);
        assertThat(scm.allocations.getLast().getOwner()).isEqualTo("REWRITER");
        assertThat(status().getRows() + status().getPassesCount()).isZero();
        endLeases(Duration.ofMinutes(59));
        assertThat(scm.deleted).isEmpty();
        assertThat(status().getUnfreedBytes()).isEqualTo(3 * LONG);
        endLeases(Duration.ofMinutes(61));
        assertThat(scm.deleted).containsExactly(before.getBlocks(0).getId());
        assertThat(status().getUnfreedBytes()).isZero();
    }

    @Test
    void anAppendThatAConversionOvertakesIsConvertedToo() throws Exception {
        long generation = client.put(V, B, "key", LONG).getUpdateId();
        OpenedKey opened = client.open(OmCaller.opening(V, B, "key"));
        convert(Commands.CODE);
        finish(take(1));

        Block added = opened.getBlocks(0).getBlock().toBuilder()
                .setLength(LONG)
                .setBcsid(7)
                .build();
        client.submit(OmCommand.newBuilder()
                .setCommitKey(Commands.commit(V, B, "key", opened.getSession(), added)
                        .setAppend(true)
                        .setCondition(Condition.newBuilder().setUpdateId(generation))));

        assertThat(key("key").getReplication()).isEqualTo(Commands.CODE);
        assertThat(key("key").getBlocks(1).getReplication()).isEqualTo(Commands.THREE);
        assertThat(status().getBytes()).isEqualTo(LONG);
    }

    @Test
    void noAppendGivesARedundantKeyAnEndWithOneReplica() {
        long generation = client.put(V, B, "key", LONG).getUpdateId();
        OpenedKey opened = client.open(OmCaller.opening(V, B, "key").setReplication(Commands.ONE));
        Block added = opened.getBlocks(0).getBlock().toBuilder()
                .setLength(LONG)
                .setBcsid(7)
                .build();

        assertThat(client.refused(OmCommand.newBuilder()
                        .setCommitKey(Commands.commit(V, B, "key", opened.getSession(), added)
                                .setAppend(true)
                                .setCondition(Condition.newBuilder().setUpdateId(generation)))))
                .isEqualTo(ErrorCode.ATOMIC_WRITE_CONFLICT);
    }

    @Test
    void noConversionGivesUpTheSurvivalOfAZone() {
        scm.conditions = scm.conditions.toBuilder()
                .setExpectedDatanodes(15)
                .addAllExpectedInZones(List.of(7L, 7L, 1L))
                .build();

        assertThatThrownBy(() -> convert(Schemes.parse("rs-10-4")))
                .hasMessageContaining("can't survive the loss of a zone");
        assertThatThrownBy(() -> convert(Schemes.parse("rs-4-2")))
                .hasMessageContaining("at most 2 of them in one zone");
        client.submit(rewriting(Schemes.parse("rs-3-2")));
    }

    @Test
    void aCopyWhoseLeaseHasEndedReplacesNothing() throws Exception {
        client.put(V, B, "key", LONG);
        convert(Commands.CODE);
        Key before = key("key");
        RewriteBatch batch = take(1);
        endLeases(Duration.ofHours(2));

        finish(batch);

        assertThat(key("key")).isEqualTo(before);
    }

    @Test
    void aLeaseThatHasJustTakenItsSourcesDoesNotEndByItsEarlierAge() throws Exception {
        client.put(V, B, "key", LONG);
        convert(Commands.CODE);
        RewriteBatch batch = take(1);
        long leased = om.node()
                .store()
                .reader()
                .get(OmTables.BLOCK_LEASES, batch.getLease())
                .orElseThrow()
                .getCreatedMillis();
        om.node().advanceStamp();
        finish(batch);

        OmCommand.Builder end = Commands.endLease(batch.getLease()).toBuilder();
        end.getEndBlockLeasesBuilder().setRewriterBeforeMillis(leased);
        om.node().submit(end.build()).join();
        om.runTask(OmTasks.KEY_DELETION);

        assertThat(scm.deleted).isEmpty();
    }

    @Test
    void aFallbackBlockWaitsForTheDatanodeForRepairAndForSpace() {
        setBucket(bucket -> bucket.setReplication(Schemes.parse("rs-2-2")));
        RewriteConditions whole = scm.conditions;
        scm.conditions = whole.toBuilder().setWritableDatanodes(3).build();
        client.put(V, B, "key", LONG);
        assertThat(key("key").getBlocks(0).getReplication()).isEqualTo(Commands.THREE);
        assertThat(usage()).isLessThan(3 * LONG);

        assertThat(take(1).getJobsList()).isEmpty();
        assertThat(status().getBacklogs(0).getObstacle())
                .contains("needs 4 datanodes that take writes and are not nearly full, and has 3");
        scm.conditions = whole.toBuilder().setRepairing(true).build();
        assertThat(take(1).getJobsList()).isEmpty();
        assertThat(status().getObstacle()).contains("repairing");
        scm.conditions = whole;
        assertThat(service()
                        .pauseRewrites(PauseRewritesCommand.newBuilder()
                                .setPaused(true)
                                .build())
                        .getPaused())
                .isTrue();
        assertThat(take(1).getJobsList()).isEmpty();
        assertThat(service()
                        .pauseRewrites(PauseRewritesCommand.getDefaultInstance())
                        .getObstacle())
                .isEmpty();
        finish(take(1));
        assertThat(key("key").getBlocks(0).hasReplication()).isFalse();

        scm.conditions = whole.toBuilder().setWritableDatanodes(3).build();
        client.put(V, B, "other", LONG);
        scm.conditions = whole.toBuilder().setFreeBytes(11 * LONG).build();
        assertThat(take(1).getJobsList()).isEmpty();
        assertThat(status().getObstacle()).contains("more than a quarter of the free space");
    }

    @Test
    void aConversionNeedsRedundancyDatanodesAndQuota() throws Exception {
        assertThat(client.refused(rewriting(Commands.ONE))).isEqualTo(ErrorCode.INVALID_ARGUMENT);
        assertThat(client.refused(rewriting(Schemes.parse("rs-3-2")))).isEqualTo(ErrorCode.NOT_ENOUGH_DATANODES);

        setBucket(bucket -> bucket.setReplication(Commands.CODE).setSpaceQuota(5 * LONG));
        client.put(V, B, "a", LONG);
        client.put(V, B, "b", LONG);
        convert(Commands.THREE);

        assertThat(List.of(key("a").getReplication(), key("b").getReplication()))
                .containsExactly(Commands.THREE, Commands.CODE);
        assertThat(status().getPasses(0).getLeft().getOverQuota()).isOne();
    }

    @Test
    void aGrownDefaultProtectsTheOlderKeysOfTheBucketsThatUseIt() throws Exception {
        settings = settings.with(OmSettings.DEFAULT_REPLICATION, "ONE");
        restartAfter(om::close);
        client.submit(Commands.of(Commands.bucket(V, "scratch").setReplication(Commands.ONE)).toBuilder());
        om.runTask(OmTasks.REWRITE_PASSES);
        setBucket(bucket -> bucket.setSpaceQuota(150));
        client.put(V, B, "old", 100);
        client.put(V, "scratch", "old", 100);
        long open = client.open(OmCaller.opening(V, B, "open")).getSession();

        settings = settings.with(OmSettings.DEFAULT_REPLICATION, "THREE");
        RewriteConditions grown = scm.conditions;
        scm.conditions = grown.toBuilder().setWritableDatanodes(1).build();
        restartAfter(om::close);
        client.put(V, "scratch", "new", 100);
        om.runTask(OmTasks.REWRITE_PASSES);
        assertThat(key("old").getReplication()).as("on one datanode").isEqualTo(Commands.ONE);
        assertThat(status().getObstacle()).contains("still have one replica", "needs 3 datanodes");
        scm.conditions = grown;
        assertThat(status().getPassesCount()).isOne();
        om.runTask(OmTasks.REWRITE_PASSES);
        om.runTask(OmTasks.REWRITE_PASSES);

        assertThat(key("old").getReplication()).isEqualTo(Commands.THREE);
        assertThat(lookUp("scratch", "old", "").getKey().getReplication()).isEqualTo(Commands.ONE);
        assertThat(take(1).getJobs(0).getTarget().getPipeline().getReplication())
                .isEqualTo(Commands.THREE);
        assertThat(status().getPasses(0).getLeft().getOpen())
                .as("session %d", open)
                .isOne();
        assertThat(usage()).isEqualTo(300);
        setBucket(bucket -> bucket.setSpaceQuota(0));
    }

    @Test
    void aSweepWaitsForTenNewContainersAndKeepsTheReplication() throws Exception {
        client.put(V, B, "key", 100);
        scm.sparse = LongStream.rangeClosed(1, 9).boxed().toList();
        assertThat(sweep()).isZero();

        scm.sparse = LongStream.rangeClosed(1, 10).boxed().toList();
        scm.smallCopies = List.of(10L);
        assertThat(sweep()).isZero();
        scm.smallCopies = List.of();
        assertThat(sweep()).isEqualTo(100);
        finish(take(1));
        assertThat(key("key").getReplication()).isEqualTo(Commands.THREE);
        assertThat(status().getRewrittenBytes()).isEqualTo(100);

        scm.sparse = LongStream.rangeClosed(1, 19).boxed().toList();
        assertThat(sweep()).isZero();
    }

    private long sweep() throws Exception {
        om.runTask(OmTasks.SPARSE_SWEEP);
        om.runTask(OmTasks.REWRITE_PASSES);
        return status().getBytes();
    }

    @Test
    void lifecyclesMoveCurrentAndNoncurrentVersionsWhenTheirDaysAreOver() throws Exception {
        client.submit(
                Commands.of(Commands.bucket(V, "tree").setLayout(BucketLayout.FILE_SYSTEM_OPTIMIZED)).toBuilder());
        client.submit(Commands.versioning(V, B, Versioning.ENABLED).toBuilder());
        List<String> versions = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            client.put(V, B, "log/key", LONG);
            versions.add(lookUp(B, "log/key", "").getVersionId());
        }
        client.put(V, B, "log/short", 100);
        client.put(V, B, "other", LONG);
        client.put(V, "tree", "log/file", LONG);
        for (String bucket : List.of(B, "tree")) {
            client.submit(Commands.configure(
                    V,
                    bucket,
                    "",
                    Commands.lifecycle(Commands.rule("r", "log/")
                            .setTransitionDays(60)
                            .setNoncurrentTransitionDays(30)
                            .setNewerNoncurrentBeforeTransition(1)))
                    .toBuilder());
        }
        Supplier<List<Boolean>> striped = () -> Stream.concat(
                        versions.stream().map(id -> lookUp(B, "log/key", id).getKey()),
                        Stream.of(lookUp("tree", "log/file", "").getKey(), key("log/short"), key("other")))
                .map(key -> Schemes.isStriped(key.getReplication()))
                .toList();

        runLifecycles(29);
        assertThat(striped.get()).containsOnly(false);
        runLifecycles(32);
        assertThat(striped.get()).containsExactly(true, false, false, false, false, false);
        runLifecycles(62);
        assertThat(striped.get()).containsExactly(true, false, true, true, false, false);
        assertThat(status().getBytes()).isEqualTo(3 * LONG);
    }

    private void runLifecycles(int days) throws Exception {
        later = Duration.ofDays(days);
        Proposals proposals = new Proposals(om.node());
        GroupTime time = new GroupTime(clock, () -> true);
        new LifecycleExpiry(
                        proposals,
                        time,
                        10,
                        new TaskRuns(proposals, time, OmTasks.LIFECYCLE_EXPIRY, Duration.ofDays(1)),
                        Commands.TO_INFREQUENT_ACCESS)
                .run();
    }

    @Test
    void aNewCodeWaitsForTheClusterVersion() {
        OmCommand bucket = Commands.of(Commands.bucket(V, "new").setReplication(Commands.CODE));
        assertThatThrownBy(() -> Since.require(bucket, ClusterVersion.OLDEST))
                .hasMessageContaining("needs cluster version 4");
        OmCommand released = Commands.of(Commands.bucket(V, "new").setReplication(Schemes.parse("rs-3-2-512k")));
        assertThat(Since.strip(released, ClusterVersion.OLDEST)).isEqualTo(released);
    }
}
