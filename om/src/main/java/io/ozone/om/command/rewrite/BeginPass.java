package io.ozone.om.command.rewrite;

import io.ozone.common.erasure.Schemes;
import io.ozone.kv.Tx;
import io.ozone.om.rewrite.Passes;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.raft.state.Stamp;
import io.ozone.wire.om.NoteDefaultReplicationCommand;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.RewriteBucketCommand;
import io.ozone.wire.om.RewritePass;
import io.ozone.wire.om.SweepContainersCommand;
import java.util.TreeSet;

/** The commands that begin a {@link RewritePass}, each in place of an earlier one of its name. */
public final class BeginPass {
    private BeginPass() {}

    public static OmReply rewriteBucket(Tx tx, Stamp stamp, RewriteBucketCommand command) {
        Namespace.bucket(tx, command.getVolume(), command.getBucket());
        String name = Rows.bucket(command.getVolume(), command.getBucket());
        if (command.getCancel()) {
            tx.delete(OmTables.REWRITE_PASSES, name);
        } else {
            begin(
                    tx,
                    stamp,
                    name,
                    RewritePass.newBuilder()
                            .setReplication(command.getReplication())
                            .setLeastStripedLength(command.getLeastStripedLength()));
        }
        return OmReply.getDefaultInstance();
    }

    public static OmReply noteDefault(Tx tx, Stamp stamp, NoteDefaultReplicationCommand command) {
        if (command.getReplication().equals(Schemes.ONE_COPY)) {
            tx.put(OmTables.META, OmTables.DEFAULT_IS_ONE, stamp.timeMillis());
        } else if (tx.contains(OmTables.META, OmTables.DEFAULT_IS_ONE)) {
            tx.delete(OmTables.META, OmTables.DEFAULT_IS_ONE);
            begin(
                    tx,
                    stamp,
                    Passes.PROTECT,
                    RewritePass.newBuilder()
                            .setReplication(command.getReplication())
                            .setLeastStripedLength(command.getLeastStripedLength()));
        }
        return OmReply.getDefaultInstance();
    }

    public static OmReply sweep(Tx tx, Stamp stamp, SweepContainersCommand command) {
        begin(
                tx,
                stamp,
                Passes.SWEEP,
                RewritePass.newBuilder().addAllContainers(new TreeSet<>(command.getContainersList())));
        return OmReply.getDefaultInstance();
    }

    private static void begin(Tx tx, Stamp stamp, String name, RewritePass.Builder pass) {
        tx.put(
                OmTables.REWRITE_PASSES,
                name,
                pass.setName(name)
                        .setNumber(stamp.index())
                        .setBegunMillis(stamp.timeMillis())
                        .build());
    }
}
