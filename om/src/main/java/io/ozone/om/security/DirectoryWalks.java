package io.ozone.om.security;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.om.tree.FileClaims;
import io.ozone.om.tree.PathEntry;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Visits each name below a directory that policies don't treat alike. The patterns of a session's policy, which its
 * user writes, can make each visit slow. So walks are bounded, and only a few long ones occupy the threads of listings.
 */
@NullMarked
final class DirectoryWalks {
    static final int MAX_ENTRIES = 100_000;
    static final Duration MAX_TIME = Duration.ofSeconds(10);
    static final Duration SHORT_TIME = Duration.ofMillis(100);
    private static final int MAX_LONG_WALKS = 2;

    private final Clock clock;
    private final Set<String> usersOfLongWalks = new HashSet<>();

    DirectoryWalks(Clock clock) {
        this.clock = clock;
    }

    Walker of(String user) {
        return new Walker(user);
    }

    private synchronized void admitLong(String user) {
        if (usersOfLongWalks.size() >= MAX_LONG_WALKS || !usersOfLongWalks.add(user)) {
            throw ErrorCode.BUSY.failure("OM is checking the policies for the entries of other large directories");
        }
    }

    private synchronized void endLong(String user) {
        usersOfLongWalks.remove(user);
    }

    /** For one walk. */
    final class Walker {
        private final String user;
        private long start;
        private int seen;
        private boolean isLong;

        private Walker(String user) {
            this.user = user;
        }

        /** The visitor gets names relative to the top, also those of files that are being created. */
        void walk(Reader rows, Bucket bucket, PathEntry top, BiConsumer<String, Key> visitor) {
            start = clock.nanos();
            try {
                visitAll(rows, Rows.bucket(bucket.getVolume(), bucket.getName()), top, (name, key) -> {
                    count(top);
                    visitor.accept(name, key);
                });
            } finally {
                if (isLong) {
                    endLong(user);
                }
            }
        }

        private void count(PathEntry top) {
            long nanos = clock.nanos() - start;
            if (seen == MAX_ENTRIES || nanos > MAX_TIME.toNanos()) {
                throw new Refusal(
                        ErrorCode.PERMISSION_DENIED,
                        "The policies don't treat all names in '" + top.path() + "' alike, and it has more than the "
                                + seen + " entries that one call checks. Rename or delete it in parts, or allow"
                                + " reading, writing, tagging and deleting for the whole prefix");
            }
            seen++;
            if (!isLong && nanos > SHORT_TIME.toNanos()) {
                admitLong(user);
                isLong = true;
            }
        }
    }

    private static void visitAll(Reader rows, String bucketRow, PathEntry top, BiConsumer<String, Key> visitor) {
        Deque<Map.Entry<String, Key>> directories = new ArrayDeque<>(List.of(Map.entry("", top.key())));
        while (!directories.isEmpty()) {
            Map.Entry<String, Key> directory = directories.pop();
            FileClaims.forEachIn(
                    rows,
                    bucketRow,
                    directory.getValue(),
                    (name, session) -> visitor.accept(directory.getKey() + name, session));
            try (Cursor<String, Key> entries = rows.scan(
                    OmTables.KEYS,
                    Directories.rowsIn(bucketRow, directory.getValue().getDirectoryId()),
                    null)) {
                while (entries.next()) {
                    String below = directory.getKey() + Directories.nameOf(entries.key());
                    visitor.accept(below, entries.value());
                    if (Directories.isDirectory(entries.value())) {
                        directories.push(Map.entry(below, entries.value()));
                    }
                }
            }
        }
    }
}
