package io.ozone.raft;

import com.google.protobuf.StringValue;
import io.ozone.common.version.ClusterVersion;
import io.ozone.kv.Codec;
import io.ozone.kv.Schema;
import io.ozone.kv.Table;
import io.ozone.kv.Tx;
import io.ozone.raft.state.ReplicatedState;
import io.ozone.raft.state.Stamp;
import java.util.List;

/**
 * A minimal service. Commands are words: {@code put k v}, {@code delete k}, {@code add k n} (replies with the sum),
 * {@code stamp k} (stores index and time), {@code refuse k} (writes, then fails), {@code demand k} (reads, and fails
 * when there is none), {@code crash}, {@code finalize}, {@code long n} (replies with n letters).
 */
public final class WordState implements ReplicatedState<StringValue, StringValue> {
    static final Table<String, String> WORDS = new Table<>("words", Codec.TEXT, Codec.TEXT);
    public static final Schema SCHEMA = new Schema("words", List.of(WORDS));

    /** Makes {@code crash} harmless, as a corrected release would. */
    volatile boolean corrected;

    volatile Runnable beforeApply = () -> {};

    @Override
    public StringValue apply(Tx tx, Stamp stamp, StringValue command) {
        beforeApply.run();
        String[] words = command.getValue().split(" ");
        return StringValue.of(
                switch (words[0]) {
                    case "put" -> put(tx, words[1], words[2]);
                    case "delete" -> delete(tx, words[1]);
                    case "add" -> add(tx, words[1], Long.parseLong(words[2]));
                    case "stamp" -> put(tx, words[1], stamp.index() + "/" + stamp.timeMillis());
                    case "demand" -> tx.get(WORDS, words[1]).orElse("error: no " + words[1]);
                    case "refuse" -> {
                        put(tx, words[1], "left behind");
                        yield "error: refused";
                    }
                    case "finalize" -> "";
                    case "crash" -> crash(tx);
                    case "long" -> "x".repeat(Integer.parseInt(words[1]));
                    default -> throw new IllegalArgumentException(command.getValue());
                });
    }

    private static String put(Tx tx, String key, String value) {
        tx.put(WORDS, key, value);
        return value;
    }

    private static String delete(Tx tx, String key) {
        tx.delete(WORDS, key);
        return "";
    }

    private static String add(Tx tx, String key, long number) {
        long sum = tx.get(WORDS, key).map(Long::parseLong).orElse(0L) + number;
        return put(tx, key, Long.toString(sum));
    }

    private String crash(Tx tx) {
        if (corrected) {
            return "";
        }
        put(tx, "crashed", "half");
        throw new IllegalStateException("a bug in apply");
    }

    @Override
    public boolean takesBatches() {
        return true;
    }

    @Override
    public int versionSetBy(StringValue command) {
        return command.getValue().equals("finalize") ? ClusterVersion.LATEST : 0;
    }

    @Override
    public boolean failed(StringValue reply) {
        return reply.getValue().startsWith("error");
    }
}
