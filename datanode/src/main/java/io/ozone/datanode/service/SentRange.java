package io.ozone.datanode.service;

import io.ozone.common.lane.FileRange;
import io.ozone.datanode.container.Container;
import io.ozone.datanode.file.DataFile;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;
import java.util.function.LongConsumer;

/** A range of a container's data file on its way to a client's socket. */
final class SentRange implements FileRange {
    private final Container container;
    private final long position;
    private final int length;
    private final LongConsumer suspects;
    private long diskNanos;

    /** @param suspects is told of a container that can't be read; the client sees only a broken connection */
    SentRange(Container container, long position, int length, LongConsumer suspects) {
        this.container = container;
        this.position = position;
        this.length = length;
        this.suspects = suspects;
    }

    @Override
    public int length() {
        return length;
    }

    /** The time that sending took, without the waits for the client. */
    long diskNanos() {
        return diskNanos;
    }

    @Override
    public long sendTo(WritableByteChannel socket, long done) throws IOException {
        long start = System.nanoTime();
        try {
            return container.data().sendTo(socket, position + done, length - done);
        } catch (IOException e) {
            // sendfile(2) fails alike for the file and for the socket.
            probe(position + done);
            throw e;
        } finally {
            diskNanos += System.nanoTime() - start;
        }
    }

    private void probe(long at) {
        try {
            container.data().read(at, 1);
        } catch (IOException e) {
            if (DataFile.showsDamage(e)) {
                suspects.accept(container.id());
            }
        }
    }
}
