package io.ozone.common.version;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.VersionRange;

/** The cluster versions that this release supports. A daemon behaves as the active version of its cluster. */
public final class ClusterVersion {
    /** The version of all data and daemons that record none. This release opens such data, and replays its logs. */
    public static final int FIRST = 2;

    /** Adds backups, and the rules for concurrent writers of files. */
    public static final int BACKUPS = 3;

    /** The same version adds blocks of several segments, and the rows that resume background tasks. */
    public static final int GROWING_BLOCKS = BACKUPS;

    /** The same version lets a volume with bucket links get a space quota. */
    public static final int QUOTAS_IGNORE_LINKS = BACKUPS;

    /** The same version adds leases, appends and attributes of files. */
    public static final int FILE_LEASES = BACKUPS;

    /** The same version adds users, groups, roles and policies. */
    public static final int IDENTITIES = BACKUPS;

    /** Adds quotas for owners, paths of identities, websites, and S3's renames and appends. */
    public static final int PROVISIONING = 4;

    /**
     * The same version adds native calls with access keys, unified buckets, records of links, and one owner of a key.
     */
    public static final int ONE_ACCESS_MODEL = PROVISIONING;

    /** The same version adds small erasure codes, their fallback to three replicas, and the rewriter. */
    public static final int REWRITING = PROVISIONING;

    /** The same version adds remotes and mirrors. */
    public static final int MIRRORS = PROVISIONING;

    /** The same version lets a backup continue an interrupted checkpoint. */
    public static final int BACKUP_RECEIPTS = PROVISIONING;

    /** The same version adds OM groups, and names the links of directories by their buckets. */
    public static final int OM_GROUPS = PROVISIONING;

    /** The lowest version at which this release serves. A cluster below it activates it when all daemons are new. */
    public static final int OLDEST = BACKUPS;

    public static final int LATEST = PROVISIONING;

    private static final VersionRange UNREPORTED = VersionRange.newBuilder()
            .setLowest(FIRST)
            .setHighest(FIRST)
            .setActive(FIRST)
            .build();

    private ClusterVersion() {}

    /** What a daemon of this release reports. */
    public static VersionRange report(int active) {
        return VersionRange.newBuilder()
                .setLowest(OLDEST)
                .setHighest(LATEST)
                .setActive(active)
                .build();
    }

    /** Fills in the report of a release that sends none. */
    public static VersionRange of(VersionRange reported) {
        return reported.getHighest() == 0 ? UNREPORTED : reported;
    }

    /** Below {@link #OLDEST}, only daemons that serve nothing at that version may run beside this release. */
    public static boolean supports(VersionRange reported, int version) {
        VersionRange known = of(reported);
        return version < OLDEST
                ? known.getLowest() == OLDEST
                : known.getLowest() <= version && version <= known.getHighest();
    }

    /** Such as "2" or "2-3". */
    public static String range(VersionRange reported) {
        VersionRange known = of(reported);
        return known.getLowest() == known.getHighest()
                ? Integer.toString(known.getLowest())
                : known.getLowest() + "-" + known.getHighest();
    }

    /** @param what has the version, such as a file */
    public static void requireSupported(Object what, int version) {
        if (version > LATEST) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s has cluster version %d, but this release supports only %d to %d: start a newer release, whose"
                            + " 'ozone version' includes cluster version %d",
                    what, version, OLDEST, LATEST, version);
        }
    }

    /** @param feature begins the message, such as "A backup" */
    public static void requireActive(String feature, int needed, int active) {
        if (active < OLDEST) {
            throw tooOld(feature + " has to wait");
        }
        if (active < needed) {
            throw ErrorCode.NOT_FINALIZED.failure(
                    "%s needs cluster version %d, but the active version is %d. Upgrade all daemons, and run"
                            + " 'ozone admin upgrade finalize'",
                    feature, needed, active);
        }
    }

    /** Can be repeated, because an upgrade with stopped daemons passes through this state. */
    public static OzoneException tooOld(String reason) {
        return ErrorCode.NOT_READY.failure(
                "Cluster version %d is not active yet: %s. To upgrade from version %d, stop all daemons and then start"
                        + " them with this release. A rolling upgrade must go through release 0.3, and finalize it",
                OLDEST, reason, FIRST);
    }
}
