package io.ozone.om.tree;

import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.SessionKind;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.FileClaim;
import io.ozone.wire.om.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * The names of files that are being created, and have no row yet. A claim moves with its directory. A deletion or
 * rename of the name voids its claims, so that their writers don't bring the file back.
 */
@NullMarked
public final class FileClaims {
    /** Further writers of one name displace the oldest. */
    private static final int MAX_WRITERS = 256;

    /** @param row of the session */
    public record Claim(String row, Key session) {}

    private FileClaims() {}

    public static void add(Tx stored, String sessionRow, Key session) {
        String row = rowOf(sessionRow, session);
        List<String> sessions = sessions(stored, row);
        sessions.add(sessionRow);
        store(stored, row, sessions.subList(Math.max(0, sessions.size() - MAX_WRITERS), sessions.size()));
    }

    /** Returns whether the session had a claim. */
    public static boolean remove(Tx stored, String sessionRow, Key session) {
        if (!SessionKind.of(session).hasLease()) {
            return false;
        }
        String row = rowOf(sessionRow, session);
        List<String> sessions = sessions(stored, row);
        boolean had = sessions.remove(sessionRow);
        if (had) {
            store(stored, row, sessions);
        }
        return had;
    }

    /** When the file gets its row. */
    public static void redeem(Tx stored, String sessionRow, Key session, String name) {
        if (SessionKind.of(session).hasLease() && !remove(stored, sessionRow, session)) {
            throw new Refusal(
                    ErrorCode.SESSION_NOT_FOUND,
                    "File '" + name
                            + "' can't be stored: it was renamed or deleted while it was written."
                            + " Create the file again");
        }
    }

    public static void cancel(Tx stored, Bucket bucket, String path) {
        rowOf(stored, bucket, path)
                .filter(row -> stored.contains(OmTables.FILE_CLAIMS, row))
                .ifPresent(row -> stored.delete(OmTables.FILE_CLAIMS, row));
    }

    public static List<Claim> find(Reader stored, Bucket bucket, String path) {
        return rowOf(stored, bucket, path).stream()
                .flatMap(row -> sessions(stored, row).stream())
                .flatMap(row -> stored.get(OmTables.OPEN_KEYS, row).map(session -> new Claim(row, session)).stream())
                .toList();
    }

    public static boolean areIn(Reader stored, String bucketRow, Key directory) {
        if (!DirectoryLinks.exists(stored, bucketRow, directory)) {
            return false;
        }
        try (Cursor<String, FileClaim> claims =
                stored.scan(OmTables.FILE_CLAIMS, Directories.rowsIn(bucketRow, directory.getDirectoryId()), null)) {
            return claims.next();
        }
    }

    /** Shows the name and the session of each claim in a directory. */
    public static void forEachIn(Reader stored, String bucketRow, Key directory, BiConsumer<String, Key> visitor) {
        if (!DirectoryLinks.exists(stored, bucketRow, directory)) {
            return;
        }
        try (Cursor<String, FileClaim> claims =
                stored.scan(OmTables.FILE_CLAIMS, Directories.rowsIn(bucketRow, directory.getDirectoryId()), null)) {
            while (claims.next()) {
                for (String row : claims.value().getSessionsList()) {
                    stored.get(OmTables.OPEN_KEYS, row)
                            .ifPresent(session -> visitor.accept(Directories.nameOf(claims.key()), session));
                }
            }
        }
    }

    private static String rowOf(String sessionRow, Key session) {
        return Directories.row(
                Rows.bucketOf(sessionRow),
                session.getDirectoryId(),
                Directories.nameOf(PathEntry.parentOf(sessionRow)));
    }

    private static Optional<String> rowOf(Reader stored, Bucket bucket, String path) {
        return Optional.ofNullable(Directories.find(
                stored, Rows.bucket(bucket.getVolume(), bucket.getName()), Directories.root(bucket), path));
    }

    private static List<String> sessions(Reader stored, String row) {
        return new ArrayList<>(stored.get(OmTables.FILE_CLAIMS, row)
                .orElse(FileClaim.getDefaultInstance())
                .getSessionsList());
    }

    private static void store(Tx stored, String row, List<String> sessions) {
        if (sessions.isEmpty()) {
            stored.delete(OmTables.FILE_CLAIMS, row);
        } else {
            stored.put(
                    OmTables.FILE_CLAIMS,
                    row,
                    FileClaim.newBuilder().addAllSessions(sessions).build());
        }
    }
}
