package io.ozone.cli.status;

import io.ozone.cli.Action;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Channels;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.time.Clock;
import io.ozone.server.status.ClusterView;
import io.ozone.server.status.ClusterWatch;
import io.ozone.wire.scm.DatanodeInfo;
import java.time.Duration;
import java.util.List;

/** A command that observes the whole cluster. */
abstract class WatchAction extends Action {
    private static final long REPEAT_NANOS = Duration.ofSeconds(30).toNanos();

    private String lastWait = "";
    private long lastWaitNanos;

    abstract void run(ClusterWatch cluster, Channels channels) throws InterruptedException;

    @Override
    protected final void run() throws InterruptedException {
        try (Channels channels = new Channels(ClientCredentials.of(settings()))) {
            run(new ClusterWatch(settings(), channels, Clock.SYSTEM), channels);
        }
    }

    /** Says what the command waits for. A text that differs only in its figures is repeated only now and then. */
    final void waiting(String text) {
        String kind = text.replaceAll("(?<![\\w.-])[\\d.,]+", "");
        if (!kind.equals(lastWait) || System.nanoTime() - lastWaitNanos >= REPEAT_NANOS) {
            lastWait = kind;
            lastWaitNanos = System.nanoTime();
            note("%s", text);
        }
    }

    static List<DatanodeInfo> datanodesOn(ClusterView view, String host) {
        return view.datanodes().stream()
                .filter(info -> info.getDatanode().getHost().equalsIgnoreCase(host))
                .toList();
    }

    /** Only SCM's leader knows all hosts. */
    static void requireKnown(ClusterView view, String host) {
        boolean isMember =
                view.groups().stream().anyMatch(group -> !group.votersOn(host).isEmpty());
        if (view.scm().isPresent() && !isMember && datanodesOn(view, host).isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "The cluster has no host '%s'. Give the name that 'ozone status' shows", host);
        }
    }
}
