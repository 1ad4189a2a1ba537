package io.ozone.om.admission;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.OzoneException;
import io.ozone.om.state.Refusal;
import io.ozone.wire.Replication;

/** Checks the replication of keys, and has the server's default for keys and buckets that name none. */
public final class Replications {
    private final Replication serverDefault;

    private final long leastStriped;

    /** @param leastStriped bytes below which a key is kept in three copies in place of an erasure code */
    public Replications(Replication serverDefault, long leastStriped) {
        this.leastStriped = leastStriped;
        check(serverDefault);
        this.serverDefault = serverDefault;
    }

    public Replication serverDefault() {
        return serverDefault;
    }

    /** The length below which a key does not get this replication; 0 = there is none. */
    long leastLength(Replication replication) {
        return Schemes.isStriped(replication) ? leastStriped : 0;
    }

    /** @param length 0 = not known */
    Replication forLength(Replication wanted, long length) {
        return length > 0 && length < leastLength(wanted) ? Schemes.THREE_COPIES : wanted;
    }

    static void check(Replication replication) {
        try {
            Schemes.check(replication);
        } catch (OzoneException e) {
            throw new Refusal(e.code(), e.getMessage());
        }
    }
}
