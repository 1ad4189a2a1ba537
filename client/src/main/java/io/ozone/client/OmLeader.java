package io.ozone.client;

import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.Shortcut;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The ways to call one OM group.
 *
 * @param brief the same peers with a short timeout, for calls whose failure the caller can work around
 * @param anyPeer for queries, when followers may answer them. Their answers are as current as the leader's
 */
@NullMarked
record OmLeader(LeaderCalls patient, LeaderCalls brief, Optional<LeaderCalls> anyPeer) {
    OmLeader preferring(Shortcut lane) {
        return new OmLeader(patient.preferring(lane), brief.preferring(lane), anyPeer.map(any -> any.preferring(lane)));
    }
}
