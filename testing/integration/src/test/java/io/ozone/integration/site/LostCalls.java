package io.ozone.integration.site;

import io.ozone.common.error.OzoneException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/** The calls whose callers get no reply. Each arrives at once, later or never. */
public final class LostCalls {
    private final Random random;
    private final Journal journal;
    private final List<Runnable> late = new ArrayList<>();

    public LostCalls(Random random, Journal journal) {
        this.random = random;
        this.journal = journal;
    }

    /** @param remark ends the journal's line */
    public void lose(String what, String sender, String remark, Supplier<?> call) {
        switch (random.nextInt(3)) {
            case 0 -> journal.add(what + " is lost" + remark);
            case 1 -> {
                journal.add("the reply to " + what + " is lost" + remark);
                unheard(call);
            }
            default -> {
                journal.add(what + " is delayed" + remark);
                late.add(() -> {
                    journal.add(what + " of " + sender + " arrives");
                    unheard(call);
                });
            }
        }
    }

    private void unheard(Supplier<?> call) {
        try {
            var _ = call.get();
        } catch (OzoneException e) {
            journal.add("nobody hears " + e.code());
        }
    }

    public void deliverOne() {
        if (!late.isEmpty()) {
            late.remove(random.nextInt(late.size())).run();
        }
    }

    public void deliverAll() {
        while (!late.isEmpty()) {
            deliverOne();
        }
    }
}
