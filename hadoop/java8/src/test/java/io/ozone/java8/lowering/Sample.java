package io.ozone.java8.lowering;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Uses the features and methods of Java 17 that are replaced. */
public class Sample implements Callable<List<Object>> {
    record Pair(long number, String text) {}

    static final class Child extends Sample {
        private String name() {
            return "child";
        }
    }

    private String name() {
        return "parent";
    }

    @Override
    public List<Object> call() throws IOException {
        Child child = new Child();
        List<Object> results = new ArrayList<>(List.of(child.name(), ((Sample) child).name()));
        results.add(List.of(new String[] {"a", "b"}));
        results.add(Map.of(1, Set.of(2, 3), 4, Set.of()));
        results.add(
                Stream.iterate(1, number -> number < 100, number -> 3 * number).toList());
        results.add(Stream.of("\u2003 a b\t", " ", "").map(String::strip).toList());
        results.add(Pattern.compile("[0-9]").matcher("a1b2c").replaceAll(digit -> digit.group() + "$0"));
        results.add(HexFormat.fromHexDigitsToLong("fffffffffffffffE"));
        Random random = new Random(1);
        for (int i = 0; i < 200; i++) {
            Pair pair = new Pair(random.nextInt(2), "a");
            results.add(pair + "\1" + (char) i + random.nextFloat()
                    + Set.of(new Pair(1, "a")).contains(pair));
            byte[] bytes = new byte[4096 * random.nextInt(5) + random.nextInt(2)];
            random.nextBytes(bytes);
            int from = random.nextInt(bytes.length + 1);
            int length = random.nextInt(bytes.length - from + 1);
            ByteBuffer buffer = ByteBuffer.allocateDirect(bytes.length).put(bytes);
            buffer.put(0, ByteBuffer.wrap(bytes).position(length), from, length);
            CRC32C crc = new CRC32C();
            crc.update(buffer.slice(from, length));
            InputStream in = new ByteArrayInputStream(bytes);
            results.add(List.of(
                    crc.getValue(),
                    buffer.position(),
                    buffer.flip(),
                    HexFormat.of().formatHex(in.readNBytes(4096 * random.nextInt(6)))));
        }
        return results;
    }
}
