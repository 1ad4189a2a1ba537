package io.ozone.scm.packed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class PackedRowsTest {
    private final PackedRows rows = new PackedRows();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void behavesLikeATreeMap(long seed) {
        Random random = new Random(seed);
        TreeMap<Long, byte[]> model = new TreeMap<>();
        for (int step = 0; step < 20_000; step++) {
            long id = anyId(random);
            byte[] row = new byte[random.nextInt(4) == 0 ? 0 : random.nextInt(300)];
            random.nextBytes(row);
            rows.update(id, before -> {
                assertThat(before).isEqualTo(model.get(id));
                return row;
            });
            if (row.length == 0) {
                model.remove(id);
            } else {
                model.put(id, row);
            }

            long other = anyId(random);
            assertThat(rows.get(other)).isEqualTo(model.get(other));
            assertThat(rows.contains(other)).isEqualTo(model.containsKey(other));
            Long higher = model.higherKey(other);
            assertThat(rows.higher(other)).isEqualTo(higher == null ? OptionalLong.empty() : OptionalLong.of(higher));
            assertThat(rows.size()).isEqualTo(model.size());
        }
    }

    /** Dense ones, both sides of a border between pages and chunks, and a few far away. */
    private static long anyId(Random random) {
        return switch (random.nextInt(8)) {
            case 0 -> 65_530 + random.nextInt(12);
            case 1 -> Long.MAX_VALUE - random.nextInt(12);
            case 2 -> (long) random.nextInt(20) << 33;
            default -> random.nextInt(200);
        };
    }

    @Test
    void noChangeOfANeighbourIsLost() throws Exception {
        int threads = 4;
        int changes = 20_000;
        List<Thread> all = new ArrayList<>();
        for (int i = 0; i < threads; i++) {
            long id = i;
            Thread thread = new Thread(() -> {
                for (int change = 0; change < changes; change++) {
                    rows.update(id, before -> count(before == null ? 1 : 1 + number(before)));
                }
            });
            all.add(thread);
            thread.start();
        }
        for (Thread thread : all) {
            thread.join();
        }
        for (int id = 0; id < threads; id++) {
            assertThat(number(rows.get(id))).isEqualTo(changes);
        }
        assertThat(rows.size()).isEqualTo(threads);
    }

    @Test
    void aRowThatIsTooLongIsRefusedAndChangesNothing() {
        rows.update(1, before -> new byte[] {1});
        assertThatThrownBy(() -> rows.update(2, before -> new byte[70_000])).hasMessageContaining("70000 bytes");
        assertThat(rows.get(1)).containsExactly(1);
        assertThat(rows.contains(2)).isFalse();
    }

    private static byte[] count(int number) {
        return Integer.toString(number).getBytes(java.nio.charset.StandardCharsets.US_ASCII);
    }

    private static int number(byte[] row) {
        return Integer.parseInt(new String(row, java.nio.charset.StandardCharsets.US_ASCII));
    }
}
