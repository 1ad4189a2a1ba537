package io.ozone.recon.sums;

import io.ozone.wire.recon.Amount;
import java.util.Arrays;

/** An {@link Amount} that is being changed. */
final class Tally {
    private long count;
    private long bytes;
    private long replicatedBytes;
    private long directories;
    private long[] sizeClasses = {};

    Tally(Amount start) {
        add(start, 1);
    }

    /** @param sign 1 or -1 */
    void add(Amount amount, int sign) {
        count += sign * amount.getCount();
        bytes += sign * amount.getBytes();
        replicatedBytes += sign * amount.getReplicatedBytes();
        directories += sign * amount.getDirectories();
        if (sizeClasses.length < amount.getSizeClassesCount()) {
            sizeClasses = Arrays.copyOf(sizeClasses, amount.getSizeClassesCount());
        }
        for (int i = 0; i < amount.getSizeClassesCount(); i++) {
            sizeClasses[i] += sign * amount.getSizeClasses(i);
        }
    }

    long count() {
        return count;
    }

    Amount amount() {
        Amount.Builder amount = Amount.newBuilder()
                .setCount(count)
                .setBytes(bytes)
                .setReplicatedBytes(replicatedBytes)
                .setDirectories(directories);
        int used = sizeClasses.length;
        while (used > 0 && sizeClasses[used - 1] == 0) {
            used--;
        }
        Arrays.stream(sizeClasses, 0, used).forEach(amount::addSizeClasses);
        return amount.build();
    }
}
