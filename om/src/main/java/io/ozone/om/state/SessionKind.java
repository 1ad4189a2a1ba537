package io.ozone.om.state;

import io.ozone.wire.om.Key;
import org.jspecify.annotations.NullMarked;

/**
 * What a row of {@code openKeyTable} writes, and how far it has got. CreateKey opens a session of the first four kinds,
 * and AppendFile one of the last kind. The only transition is a file's first sync. CommitKey and AbortKey end every
 * kind, unless the session is revoked. docs/design/namespace.md has the diagram.
 */
@NullMarked
public enum SessionKind {
    /** Readers see nothing until the commit, which creates missing directories. */
    KEY,
    /** The commit adds a part to an upload, and replaces no key. */
    PART,
    /** As a key, but it is stored only in the directory in which it was created. */
    NEW_FILE,
    /** A new file whose writer renews a lease. It has a claim on its name, and follows renamed directories. */
    CLAIMED_FILE,
    /** A {@link #NEW_FILE} after its first sync. The file's row owns the synced blocks, and the session the others. */
    SYNCED_FILE,
    /** A {@link #CLAIMED_FILE} after its first sync, or an append. The file's row has taken the place of the claim. */
    LEASED_FILE;

    /** @param session a row of {@code openKeyTable}; the same fields mean other things in the rows of files */
    public static SessionKind of(Key session) {
        if (session.getWriter() != 0) {
            return session.getLease() != 0 ? LEASED_FILE : SYNCED_FILE;
        }
        if (session.getLease() != 0) {
            return CLAIMED_FILE;
        }
        // A leader of 0.2 admitted parts that are also files, and apply must go on syncing those.
        if (session.getDirectoryId() != 0) {
            return NEW_FILE;
        }
        return session.getPartNumber() > 0 ? PART : KEY;
    }

    /** Whether its file has a row in {@code keyTable}, which readers see. */
    public boolean hasSynced() {
        return this == SYNCED_FILE || this == LEASED_FILE;
    }

    public boolean hasLease() {
        return this == CLAIMED_FILE || this == LEASED_FILE;
    }
}
