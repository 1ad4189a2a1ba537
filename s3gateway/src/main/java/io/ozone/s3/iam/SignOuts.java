package io.ozone.s3.iam;

import io.ozone.common.identity.IdentityNames;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.SignedOutSession;
import io.ozone.wire.om.SignedOutSessions;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The console sessions that their users have ended. Everybody may sign out, so each has one row of limited size. */
public final class SignOuts {
    private static final int MAX_SESSIONS = 100;

    private SignOuts() {}

    public static SignedOutSessions of(Rows rows, String owner) {
        return rows.find(IdentityNames.signedOut(owner))
                .orElse(IdentityRow.getDefaultInstance())
                .getSignedOut();
    }

    public static boolean includes(SignedOutSessions ended, SignedOutSession session) {
        return session.getExpiresMillis() <= ended.getThroughMillis()
                || ended.getSessionsList().contains(session);
    }

    /** A full row drops the session that expires first, and ends all of the owner's sessions that expire by then. */
    public static void add(Rows rows, String owner, SignedOutSession session) {
        SignedOutSessions before = of(rows, owner);
        if (includes(before, session)) {
            return;
        }
        List<SignedOutSession> sessions = Stream.concat(before.getSessionsList().stream(), Stream.of(session))
                .sorted(Comparator.comparingLong(SignedOutSession::getExpiresMillis))
                .toList();
        SignedOutSessions.Builder after = before.toBuilder().clearSessions().addAllSessions(sessions);
        if (sessions.size() > MAX_SESSIONS) {
            after.setThroughMillis(sessions.get(0).getExpiresMillis()).removeSessions(0);
        }
        rows.put(
                IdentityNames.signedOut(owner),
                IdentityRow.newBuilder().setName(owner).setSignedOut(after).build());
    }
}
