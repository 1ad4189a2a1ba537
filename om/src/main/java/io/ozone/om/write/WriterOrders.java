package io.ozone.om.write;

import io.ozone.om.home.Homes;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.Rows;
import io.ozone.om.state.WriterOrder;
import io.ozone.om.tree.PathEntry;
import io.ozone.raft.CommandLog;
import io.ozone.wire.om.CheckFileQuery;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.FileCreation;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/** Gives each writer of a file its {@link WriterOrder}, on the leader. */
@NullMarked
public final class WriterOrders {
    private final CommandLog<OmCommand, OmReply> node;
    private final FileStarts starts = new FileStarts();
    private final AtomicLong lastOrder = new AtomicLong();

    WriterOrders(CommandLog<OmCommand, OmReply> node) {
        this.node = node;
    }

    /** The {@link WriterOrder} of a file that is created now. */
    long nextWriterOrder() {
        long applied = lastNumber();
        long next = lastOrder.updateAndGet(last -> Math.max(last, WriterOrder.ofEntry(applied)) + 1);
        return Math.min(next, WriterOrder.ofEntry(lastNumber() + 1) - 1);
    }

    private long lastNumber() {
        return Homes.stateOf(node.store().reader()).getNumberOffset() + node.lastNumber();
    }

    /** Adds the order of the writer that begins with this check of a file to the check's answer. */
    public OmAnswer beginFile(OmQuery query, OmAnswer checked) {
        long order = nextWriterOrder();
        // Of a client that may ask followers, the leader does not see every check, and could use an outdated one.
        if (!query.getAllowFollower()) {
            CheckFileQuery file =
                    BucketLinks.follow(node.store().reader(), query).getCheckFile();
            FileCreation.Builder start = FileCreation.newBuilder().setWriterOrder(order);
            if (checked.getKey().getName().equals(PathEntry.parentOf(file.getPath()) + "/")) {
                start.setDirectoryId(checked.getKey().getKey().getDirectoryId());
            }
            starts.put(
                    new FileStarts.Writer(
                            node.term(),
                            query.getCaller().getClientId(),
                            Rows.key(file.getVolume(), file.getBucket(), file.getPath())),
                    start.build());
        }
        return checked.toBuilder().setWriterOrder(order).build();
    }

    /** Adds the order of its writer to a command that creates a file. */
    OmCommand addTo(OmCommand command) {
        return withWriterOrder(withStart(command));
    }

    private OmCommand withStart(OmCommand command) {
        CreateKeyCommand create = command.getCreateKey();
        if (!create.hasFile()) {
            return command;
        }
        FileStarts.Writer writer = new FileStarts.Writer(
                node.term(),
                command.getCaller().getClientId(),
                Rows.key(create.getVolume(), create.getBucket(), create.getKey()));
        if (create.getFile().getWriterOrder() != 0 || create.getFile().getLease() != 0) {
            starts.forget(writer);
            return command;
        }
        FileCreation start = starts.take(writer, command.getCaller().getCallId());
        return start == null
                ? command
                : command.toBuilder()
                        .setCreateKey(create.toBuilder()
                                .setFile(create.getFile().toBuilder().mergeFrom(start)))
                        .build();
    }

    /** A writer whose start is unknown begins with its session. No writer can claim a future position. */
    private OmCommand withWriterOrder(OmCommand command) {
        CreateKeyCommand create = command.getCreateKey();
        if (!create.hasFile() && create.getWriterOrder() == 0) {
            return command;
        }
        long now = create.hasFile() ? nextWriterOrder() : 0;
        long claimed = create.getFile().getWriterOrder();
        return command.toBuilder()
                .setCreateKey(create.toBuilder().setWriterOrder(claimed > 0 ? Math.min(claimed, now) : now))
                .build();
    }
}
