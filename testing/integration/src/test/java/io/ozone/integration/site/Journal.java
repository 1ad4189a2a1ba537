package io.ozone.integration.site;

import com.google.common.base.Throwables;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.util.ArrayList;
import java.util.List;

/** What has happened in a run. It also carries a failed check past the copier, which survives every failure. */
public final class Journal {
    private static final int SHOWN_LINES = Integer.getInteger("site.simulation.lines", 60);

    private final List<String> lines = new ArrayList<>();
    private Throwable failure;

    public static OzoneException fault() {
        return ErrorCode.UNREACHABLE.failure("a simulated fault");
    }

    public void add(String line) {
        if (failure == null) {
            lines.add(line);
        }
    }

    public void check(Runnable step) {
        try {
            if (failure == null) {
                step.run();
            }
        } catch (AssertionError | RuntimeException e) {
            failure = failure == null ? e : failure;
        }
    }

    public void rethrow() {
        if (failure != null) {
            Throwables.throwIfUnchecked(failure);
        }
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }

    public String end() {
        return String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()));
    }
}
