package io.ozone.cluster.node;

import io.ozone.common.settings.Settings;
import io.ozone.recon.Recon;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs Recon while this node is the first peer. Recon only reads, so the node serves without it if it can't start. */
final class NodeRecon implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeRecon.class);

    private @Nullable Settings settings;
    private @Nullable Recon recon;
    private boolean isFirst;
    private boolean closed;

    /** Called once the node is up. */
    synchronized void allow(Settings ofNode) {
        settings = ofNode;
        adjust();
    }

    synchronized void setFirst(boolean first) {
        if (first != isFirst) {
            isFirst = first;
            adjust();
        }
    }

    private void adjust() {
        Recon running = recon;
        if (running != null) {
            recon = null;
            running.close();
        }
        if (isFirst && !closed && settings != null) {
            try {
                recon = Recon.start(settings.follow(latest -> latest).get());
            } catch (RuntimeException e) {
                LOG.error("Recon did not start; restart this node to try again", e);
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        adjust();
    }
}
