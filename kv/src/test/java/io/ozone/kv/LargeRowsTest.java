package io.ozone.kv;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LargeRowsTest {
    private static final String OLD = "o".repeat(100_000);
    private static final String NEW = "n".repeat(100_000);

    @Test
    void aLargeRowIsDecodedOnceAndEachReaderSeesItsOwnVersion(@TempDir Path directory) {
        try (ReplicatedStore store =
                ReplicatedStore.open(directory, TestTables.SCHEMA, ReplicatedStoreOptions.defaults())) {
            TestTables.put(store, 1, "k", OLD);
            store.flush();
            String first = read(store.reader());
            TestTables.put(store, 2, "other", "small");
            assertThat(read(store.reader())).isSameAs(first);

            try (Snapshot before = store.snapshot()) {
                TestTables.put(store, 3, "k", NEW);
                store.flush();
                for (int i = 0; i < 2; i++) {
                    assertThat(read(store.reader())).isEqualTo(NEW);
                    assertThat(read(before)).isEqualTo(OLD);
                }
            }
            Tx deletion = store.begin();
            assertThat(read(deletion)).isEqualTo(NEW);
            deletion.delete(TestTables.NAMES, "k");
            store.commit(deletion, new Applied(1, 4));
            store.flush();
            assertThat(store.reader().get(TestTables.NAMES, "k")).isEmpty();
        }
    }

    private static String read(Reader reader) {
        return reader.get(TestTables.NAMES, "k").orElseThrow();
    }
}
