package io.ozone.recon.copy;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.ozone.common.time.Clock;
import io.ozone.wire.om.OmCommand;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Who has changed the namespace in the last minutes, where and how. Reads are not in OM's log, so not here. */
public final class WriteLoad {
    public static final int MINUTES = 5;
    private static final int MOST_ORIGINS_OF_MINUTE = 10_000;
    private static final Origin OTHERS = new Origin("(others)", "", "");

    private final Clock clock;
    private final NavigableMap<Long, Map<Origin, Long>> minutes = new TreeMap<>();

    /** @param user empty = OM itself */
    public record Origin(String user, String operation, String path) {}

    public WriteLoad(Clock clock) {
        this.clock = clock;
    }

    synchronized void add(long timeMillis, OmCommand command) {
        Map<Origin, Long> counts = minutes.computeIfAbsent(timeMillis / 60_000, minute -> new HashMap<>());
        Origin origin = new Origin(
                command.getCaller().getUser(), command.getCommandCase().name(), pathOf(command));
        counts.merge(
                counts.size() < MOST_ORIGINS_OF_MINUTE || counts.containsKey(origin) ? origin : OTHERS, 1L, Long::sum);
        if (minutes.size() > MINUTES) {
            minutes.pollFirstEntry();
        }
    }

    /** Numbers of commands, the highest first. */
    public synchronized List<Map.Entry<Origin, Long>> top(int limit) {
        Map<Origin, Long> sums = new HashMap<>();
        minutes.tailMap(clock.millis() / 60_000 - MINUTES, false)
                .values()
                .forEach(counts -> counts.forEach((origin, count) -> sums.merge(origin, count, Long::sum)));
        return sums.entrySet().stream()
                .sorted(Map.Entry.<Origin, Long>comparingByValue().reversed())
                .limit(limit)
                .toList();
    }

    private static String pathOf(OmCommand command) {
        Message body = (Message) command.getField(OmCommand.getDescriptor()
                .findFieldByNumber(command.getCommandCase().getNumber()));
        return part(body, "volume") + part(body, "bucket");
    }

    private static String part(Message body, String name) {
        FieldDescriptor field = body.getDescriptorForType().findFieldByName(name);
        return field != null && body.getField(field) instanceof String text && !text.isEmpty() ? "/" + text : "";
    }
}
