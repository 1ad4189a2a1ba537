package io.ozone.server.status;

import com.google.common.base.Enums;
import io.ozone.wire.recon.ReportedProblem;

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
        DATA_UNREACHABLE(Severity.OUTAGE),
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
        MIRROR(Severity.WARNING),
        STATE_UNKNOWN(Severity.WARNING),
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

    /** A kind of a later release counts as a warning. */
    static Problem of(ReportedProblem wire) {
        return new Problem(
                Enums.getIfPresent(Kind.class, wire.getKind()).or(Kind.STATE_UNKNOWN),
                wire.getSubject(),
                wire.getTitle(),
                wire.getDetail(),
                wire.getNextStep(),
                wire.getPage());
    }

    public ReportedProblem toWire() {
        return ReportedProblem.newBuilder()
                .setKind(kind.name())
                .setSubject(subject)
                .setTitle(title)
                .setDetail(detail)
                .setNextStep(nextStep)
                .setPage(page)
                .build();
    }

    /** The kind may differ: lost containers are only a warning when no key has data in them. */
    boolean isAboutSame(Problem other) {
        return !subject.isEmpty() && subject.equals(other.subject);
    }

    /** "1 key", "1,200 keys". */
    public static String count(long number, String thing) {
        return "%,d %s%s".formatted(number, thing, number == 1 ? "" : "s");
    }
}
