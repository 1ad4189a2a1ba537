package io.ozone.recon.problem;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.om.state.OmTables;
import io.ozone.server.console.Ages;
import io.ozone.server.status.MirrorHealth;
import io.ozone.server.status.Problem;
import io.ozone.wire.om.Mirror;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * One problem for each mirror that needs an operator. Users who are no administrators may see problems, so these have
 * no key and no message of the source.
 */
@NullMarked
final class MirrorProblems {
    private static final int MOST = 1000;

    private MirrorProblems() {}

    static List<Problem> of(Reader rows, long nowMillis) {
        List<Problem> found = new ArrayList<>();
        try (Cursor<String, Mirror> mirrors = rows.scan(OmTables.MIRRORS, null, null)) {
            while (found.size() < MOST && mirrors.next()) {
                of(MirrorHealth.of(mirrors.value(), nowMillis)).ifPresent(found::add);
            }
        }
        return found;
    }

    private static Optional<Problem> of(MirrorHealth mirror) {
        // A shell must not expand the star of a whole remote.
        String name = mirror.bucket().endsWith("*") ? '"' + mirror.bucket() + '"' : mirror.bucket();
        String status = "'ozone mirror status " + name + "'";
        return switch (mirror.state()) {
            case PAUSED -> problem(mirror, "is paused", "To continue, run 'ozone mirror resume " + name + "'");
            case STOPPED -> problem(mirror, "has stopped", "Run " + status + ", which gives the reason");
            case BEHIND ->
                problem(mirror, "is behind", "Check that a gateway runs. " + status + " shows the current pass");
            case INCOMPLETE ->
                problem(
                        mirror,
                        "differs from its source",
                        mirror.differences().count() > 0
                                ? "Run 'ozone mirror verify " + name + "', which names the differences that remain"
                                : "Run " + status + ", which names what is not copied");
            case FIRST_COPY, CURRENT -> Optional.empty();
        };
    }

    private static Optional<Problem> problem(MirrorHealth mirror, String verdict, String nextStep) {
        return Optional.of(new Problem(
                Problem.Kind.MIRROR,
                "mirror /" + mirror.volume() + "/" + mirror.bucket(),
                "The mirror of " + mirror.source() + " " + verdict,
                detail(mirror),
                nextStep,
                "mirrors"));
    }

    private static String detail(MirrorHealth mirror) {
        List<String> facts = new ArrayList<>();
        facts.add(mirror.lagMillis()
                .map(lag -> "Its lag is " + Ages.of(Duration.ofMillis(lag)))
                .orElse("Its first copy has not finished"));
        if (mirror.notCopied().count() > 0) {
            facts.add("it could not copy " + Problem.count(mirror.notCopied().count(), "object"));
        }
        if (!mirror.lostSettings().isEmpty()) {
            facts.add("it lacks " + Problem.count(mirror.lostSettings().size(), "setting"));
        }
        if (mirror.differences().count() > 0) {
            facts.add("its last verification found "
                    + Problem.count(mirror.differences().count(), "difference"));
        }
        return String.join("; ", facts);
    }
}
