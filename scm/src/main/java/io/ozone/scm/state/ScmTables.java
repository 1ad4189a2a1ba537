package io.ozone.scm.state;

import io.ozone.kv.Codec;
import io.ozone.kv.Schema;
import io.ozone.kv.Table;
import io.ozone.wire.scm.BalancerRow;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.DeletedBlocksTx;
import io.ozone.wire.scm.NodeRow;
import io.ozone.wire.scm.OmServiceRow;
import io.ozone.wire.scm.PipelineRow;
import io.ozone.wire.scm.Sequence;
import io.ozone.wire.security.CertificateRow;
import io.ozone.wire.security.SecretKey;
import java.util.List;

/** All tables of {@code scm.db}. */
public final class ScmTables {
    /** Pipeline id to pipeline. */
    public static final Table<String, PipelineRow> PIPELINES =
            new Table<>("pipelines", Codec.TEXT, Codec.message(PipelineRow.parser()));

    /** Container id to container. */
    public static final Table<Long, ContainerRow> CONTAINERS =
            new Table<>("containers", Codec.LONG, Codec.message(ContainerRow.parser()));

    /** Name of a sequence to its first id that is not reserved. */
    public static final Table<String, Sequence> SEQUENCES =
            new Table<>("sequenceId", Codec.TEXT, Codec.message(Sequence.parser()));

    /** Transaction id to blocks that datanodes have yet to delete. */
    public static final Table<Long, DeletedBlocksTx> DELETED_BLOCKS =
            new Table<>("deletedBlocks", Codec.LONG, Codec.message(DeletedBlocksTx.parser()));

    /** UUID to datanode: every one that has ever registered. */
    public static final Table<String, NodeRow> NODES =
            new Table<>("nodes", Codec.TEXT, Codec.message(NodeRow.parser()));

    /** Serial number in hex to certificate: every one that the cluster has issued and that has not expired. */
    public static final Table<String, CertificateRow> CERTIFICATES =
            new Table<>("certificates", Codec.TEXT, Codec.message(CertificateRow.parser()));

    /** Id to secret key. The newest signs tokens; the others still verify them. */
    public static final Table<Long, SecretKey> SECRET_KEYS =
            new Table<>("secretKeys", Codec.LONG, Codec.message(SecretKey.parser()));

    /** {@link #BALANCER} to its current or last run. */
    public static final Table<String, BalancerRow> SERVICES =
            new Table<>("statefulServiceConfig", Codec.TEXT, Codec.message(BalancerRow.parser()));

    public static final String BALANCER = "ContainerBalancer";

    /** Incarnation to OM service: every one that has ever called. */
    public static final Table<Long, OmServiceRow> OM_SERVICES =
            new Table<>("omServices", Codec.LONG, Codec.message(OmServiceRow.parser()));

    /** Name to a number of the whole block space; see {@link #RESTORED}. */
    public static final Table<String, Long> META = new Table<>("meta", Codec.TEXT, Codec.LONG);

    /** Row of {@link #META}: the time of the restored state, until an administrator confirms the restore. */
    public static final String RESTORED = "restored";

    public static final Schema SCHEMA = new Schema(
            "scm",
            List.of(
                    PIPELINES,
                    CONTAINERS,
                    SEQUENCES,
                    DELETED_BLOCKS,
                    NODES,
                    CERTIFICATES,
                    SECRET_KEYS,
                    SERVICES,
                    OM_SERVICES,
                    META));

    private ScmTables() {}
}
