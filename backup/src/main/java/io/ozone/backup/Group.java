package io.ozone.backup;

import java.util.Locale;

/** The two Raft groups that a backup has. */
public enum Group {
    OM,
    SCM;

    /** The directory of its files. */
    String directory() {
        return name().toLowerCase(Locale.ROOT) + "/";
    }
}
