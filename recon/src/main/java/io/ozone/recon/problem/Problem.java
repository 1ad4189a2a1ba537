package io.ozone.recon.problem;

/**
 * Something that an operator should know.
 *
 * @param subject tells it from others of its kind, for as long as it lasts
 * @param nextStep commands stand in single quotes
 * @param page of Recon that shows more
 */
public record Problem(Kind kind, String subject, String title, String detail, String nextStep, String page) {
    /** How bad it is. */
    public enum Severity {
        /** Data can't be read, perhaps for good. */
        DATA_LOSS,
        /** Clients wait or fail. */
        OUTAGE,
        /** Clients are served, but the cluster survives fewer failures than it should. */
        AT_RISK,
        WARNING
    }

    /** In the order of damage. */
    public enum Kind {
        CONTAINERS_LOST(Severity.DATA_LOSS),
        NO_LEADER(Severity.OUTAGE),
        SAFE_MODE(Severity.OUTAGE),
        READ_ONLY(Severity.OUTAGE),
        NO_SPACE(Severity.OUTAGE),
        DATANODE_DEAD(Severity.AT_RISK),
        DATANODE_DUPLICATE(Severity.AT_RISK),
        DISK_FAILED(Severity.AT_RISK),
        COPIES_MISSING(Severity.AT_RISK),
        REPAIR_STOPPED(Severity.AT_RISK),
        DATANODE_STALE(Severity.AT_RISK),
        MEMBER_BEHIND(Severity.AT_RISK),
        BACKUP_OVERDUE(Severity.WARNING),
        RECON_BEHIND(Severity.WARNING),
        SPACE_LOW(Severity.WARNING),
        QUOTA(Severity.WARNING),
        DISK_IMPAIRED(Severity.WARNING),
        CONTAINERS_UNSETTLED(Severity.WARNING),
        DELETION_SLOW(Severity.WARNING),
        UPGRADE_UNFINISHED(Severity.WARNING);

        private final Severity severity;

        Kind(Severity severity) {
            this.severity = severity;
        }

        public Severity severity() {
            return severity;
        }
    }

    /** "1 key", "1,200 keys". */
    static String count(long number, String thing) {
        return "%,d %s%s".formatted(number, thing, number == 1 ? "" : "s");
    }
}
