package io.ozone.om.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.kv.Applied;
import io.ozone.kv.Tx;
import io.ozone.kv.buffer.ReplicatedStore;
import io.ozone.kv.buffer.ReplicatedStoreOptions;
import io.ozone.kv.rocks.StoreOptions;
import io.ozone.om.state.OmTables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CallThreadsTest {
    @Test
    void callsLeaveTheNetworkThreadWhenTheStoreOutgrowsItsCache(@TempDir Path directory) {
        ReplicatedStoreOptions options = ReplicatedStoreOptions.defaults()
                .withStore(StoreOptions.defaults().withBlockCacheBytes(20_000));
        try (ReplicatedStore store = ReplicatedStore.open(directory, OmTables.SCHEMA, options)) {
            List<Runnable> pooled = new ArrayList<>();
            AtomicInteger inline = new AtomicInteger();
            CallThreads threads = new CallThreads(store::exceedsCache, pooled::add);
            threads.update();
            threads.execute(inline::incrementAndGet);

            Tx tx = store.begin();
            new Random(1).longs(5_000).forEach(value -> tx.put(OmTables.META, Long.toString(value), value));
            store.commit(tx, new Applied(1, 1));
            store.flush();
            threads.update();
            threads.execute(inline::incrementAndGet);

            assertThat(inline).hasValue(1);
            assertThat(pooled).hasSize(1);
        }
    }
}
