package io.ozone.scm.packed;

import java.util.function.LongPredicate;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** A set of container ids in compressed bitmaps, for several threads. */
public final class ContainerIds {
    private final Roaring64Bitmap ids = new Roaring64Bitmap();

    public synchronized boolean contains(long id) {
        return ids.contains(id);
    }

    /**
     * Adds or removes an id.
     *
     * @param belongs is called under this set's lock, so that the last of several concurrent calls decides by the
     *     latest state
     */
    public synchronized void update(long id, LongPredicate belongs) {
        if (belongs.test(id)) {
            ids.addLong(id);
        } else {
            ids.removeLong(id);
        }
    }

    public synchronized long size() {
        return ids.getLongCardinality();
    }

    public synchronized boolean isEmpty() {
        return ids.isEmpty();
    }

    /** The ids that are in this set now; the caller may change it. */
    public synchronized Roaring64Bitmap copy() {
        return ids.clone();
    }
}
