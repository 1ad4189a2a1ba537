package io.ozone.datanode.pipeline;

import java.lang.reflect.Field;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AwaitToRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class PipelineRemovalTest extends OneMemberPipeline {
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aRemovalEndsAlthoughACacheEvictionNeedsTheLockOfTheLog() throws Exception {
        RaftServer server = (RaftServer) field(pipelines, "server").get(pipelines);
        RaftLogBase log = (RaftLogBase)
                server.getDivision(RaftGroupId.valueOf(UUID.fromString(id))).getRaftLog();
        CompletableFuture<Thread> evicting = new CompletableFuture<>();
        AwaitToRun eviction = new AwaitToRun(id, () -> {
            evicting.complete(Thread.currentThread());
            while (log.isOpened()) {
                Thread.onSpinWait();
            }
            log.writeLock().close();
        });
        ((AwaitToRun) field(log, "cacheEviction").get(log)).close();
        field(log, "cacheEviction").set(log, eviction.start());
        await().until(() -> {
            eviction.signal();
            return evicting.isDone();
        });

        pipelines.remove(id);

        assertFinishedWithAllBlocks();
        await().until(() -> !evicting.join().isAlive());
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
