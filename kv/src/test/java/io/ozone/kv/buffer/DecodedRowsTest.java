package io.ozone.kv.buffer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.kv.Applied;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.kv.TestTables;
import io.ozone.kv.Tx;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DecodedRowsTest {
    @ParameterizedTest
    @ValueSource(ints = {10, 100_000})
    void aRowIsDecodedOnceAndEachReaderSeesItsOwnVersion(int length, @TempDir Path directory) {
        String older = "o".repeat(length);
        String newer = "n".repeat(length);
        try (ReplicatedStore store =
                ReplicatedStore.open(directory, TestTables.SCHEMA, ReplicatedStoreOptions.defaults())) {
            assertThat(store.reader().get(TestTables.NAMES, "k")).isEmpty();
            TestTables.put(store, 1, "k", older);
            store.flush();
            String first = read(store.reader());
            TestTables.put(store, 2, "other", "small");
            assertThat(read(store.reader())).isSameAs(first);

            try (Snapshot before = store.snapshot()) {
                TestTables.put(store, 3, "k", newer);
                store.flush();
                for (int i = 0; i < 2; i++) {
                    assertThat(read(store.reader())).isEqualTo(newer);
                    assertThat(read(before)).isEqualTo(older);
                }
            }
            Tx deletion = store.begin();
            assertThat(read(deletion)).isEqualTo(newer);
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
