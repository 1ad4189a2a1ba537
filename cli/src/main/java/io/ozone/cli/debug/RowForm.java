package io.ozone.cli.debug;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.ozone.wire.datanode.AppliedIndex;
import io.ozone.wire.datanode.BlockRow;
import io.ozone.wire.datanode.ChunkRow;
import io.ozone.wire.datanode.ContainerStats;
import io.ozone.wire.datanode.DeletedBlockRow;
import io.ozone.wire.datanode.Extent;
import io.ozone.wire.datanode.ReclaimRow;
import io.ozone.wire.datanode.SegmentRunRow;
import io.ozone.wire.om.BlockLease;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.DelegationTokenRow;
import io.ozone.wire.om.DeletedBlocks;
import io.ozone.wire.om.DeletedDirectory;
import io.ozone.wire.om.DeletionHold;
import io.ozone.wire.om.EncryptionKey;
import io.ozone.wire.om.FileClaim;
import io.ozone.wire.om.Follower;
import io.ozone.wire.om.GroupState;
import io.ozone.wire.om.Home;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.LinkRecord;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.Move;
import io.ozone.wire.om.Notification;
import io.ozone.wire.om.NotificationTarget;
import io.ozone.wire.om.OwnerQuota;
import io.ozone.wire.om.Part;
import io.ozone.wire.om.Prefix;
import io.ozone.wire.om.Remote;
import io.ozone.wire.om.RewriteBacklog;
import io.ozone.wire.om.RewritePass;
import io.ozone.wire.om.S3Secret;
import io.ozone.wire.om.SettledKey;
import io.ozone.wire.om.SharedBlock;
import io.ozone.wire.om.SnapshotRestore;
import io.ozone.wire.om.SnapshotRow;
import io.ozone.wire.om.SnapshotSchedule;
import io.ozone.wire.om.StoredRow;
import io.ozone.wire.om.TaskProgress;
import io.ozone.wire.om.Upload;
import io.ozone.wire.om.UserVolumes;
import io.ozone.wire.om.Volume;
import io.ozone.wire.raft.Epoch;
import io.ozone.wire.recon.Amount;
import io.ozone.wire.recon.CapacitySample;
import io.ozone.wire.recon.CopyProgress;
import io.ozone.wire.recon.DirectoryRow;
import io.ozone.wire.scm.BalancerRow;
import io.ozone.wire.scm.ContainerRow;
import io.ozone.wire.scm.DeletedBlocksTx;
import io.ozone.wire.scm.NodeRow;
import io.ozone.wire.scm.OmServiceRow;
import io.ozone.wire.scm.PipelineRow;
import io.ozone.wire.scm.Sequence;
import io.ozone.wire.security.CertificateRow;
import io.ozone.wire.security.SecretKey;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Formats a row's bytes: as the message type of its table, else as text or hex. */
final class RowForm {
    /** Printed in place of secrets. */
    static final String NOT_SHOWN = "<not shown>";

    private static final String ENCRYPTION_KEYS = "encryptionKeyTable";
    private static final String S3_SECRETS = "s3SecretTable";
    private static final String REMOTES = "remoteTable";
    private static final String SECRET_KEYS = "secretKeys";

    private static final Map<String, Message> VALUES = Map.ofEntries(
            Map.entry("userTable", UserVolumes.getDefaultInstance()),
            Map.entry("volumeTable", Volume.getDefaultInstance()),
            Map.entry("bucketTable", Bucket.getDefaultInstance()),
            Map.entry("bucketConfigurationTable", BucketConfiguration.getDefaultInstance()),
            Map.entry("keyTable", Key.getDefaultInstance()),
            Map.entry("keyVersionTable", Key.getDefaultInstance()),
            Map.entry("openKeyTable", Key.getDefaultInstance()),
            Map.entry("blockLeaseTable", BlockLease.getDefaultInstance()),
            Map.entry("multipartInfoTable", Upload.getDefaultInstance()),
            Map.entry("multipartPartsTable", Part.getDefaultInstance()),
            Map.entry("prefixTable", Prefix.getDefaultInstance()),
            Map.entry("deletedTable", DeletedBlocks.getDefaultInstance()),
            Map.entry("deletedDirectoryTable", DeletedDirectory.getDefaultInstance()),
            Map.entry("notificationTable", Notification.getDefaultInstance()),
            Map.entry("notificationTargetTable", NotificationTarget.getDefaultInstance()),
            Map.entry(ENCRYPTION_KEYS, EncryptionKey.getDefaultInstance()),
            Map.entry("ownerQuotaTable", OwnerQuota.getDefaultInstance()),
            Map.entry("linkTable", LinkRecord.getDefaultInstance()),
            Map.entry("identityTable", IdentityRow.getDefaultInstance()),
            Map.entry(S3_SECRETS, S3Secret.getDefaultInstance()),
            Map.entry("dTokenTable", DelegationTokenRow.getDefaultInstance()),
            Map.entry("certificates", CertificateRow.getDefaultInstance()),
            Map.entry(SECRET_KEYS, SecretKey.getDefaultInstance()),
            Map.entry("pipelines", PipelineRow.getDefaultInstance()),
            Map.entry("containers", ContainerRow.getDefaultInstance()),
            Map.entry("sequenceId", Sequence.getDefaultInstance()),
            Map.entry("deletedBlocks", DeletedBlocksTx.getDefaultInstance()),
            Map.entry("statefulServiceConfig", BalancerRow.getDefaultInstance()),
            Map.entry("nodes", NodeRow.getDefaultInstance()),
            Map.entry("directorySumTable", DirectoryRow.getDefaultInstance()),
            Map.entry("totalTable", Amount.getDefaultInstance()),
            Map.entry("copyProgressTable", CopyProgress.getDefaultInstance()),
            Map.entry("capacityTable", CapacitySample.getDefaultInstance()),
            Map.entry("block_data", BlockRow.getDefaultInstance()),
            Map.entry("open_chunks", ChunkRow.getDefaultInstance()),
            Map.entry("metadata", ContainerStats.getDefaultInstance()),
            Map.entry("fileClaimTable", FileClaim.getDefaultInstance()),
            Map.entry("snapshotInfoTable", SnapshotRow.getDefaultInstance()),
            Map.entry("deletedSnapshotTable", SnapshotRow.getDefaultInstance()),
            Map.entry("snapshotRestoreTable", SnapshotRestore.getDefaultInstance()),
            Map.entry("snapshotScheduleTable", SnapshotSchedule.getDefaultInstance()),
            Map.entry("savedRowTable", Key.getDefaultInstance()),
            Map.entry("sharedBlockTable", SharedBlock.getDefaultInstance()),
            Map.entry("rewriteBacklogTable", RewriteBacklog.getDefaultInstance()),
            Map.entry("rewritePassTable", RewritePass.getDefaultInstance()),
            Map.entry(REMOTES, Remote.getDefaultInstance()),
            Map.entry("followerTable", Follower.getDefaultInstance()),
            Map.entry("settledKeyTable", SettledKey.getDefaultInstance()),
            Map.entry("groupTable", GroupState.getDefaultInstance()),
            Map.entry("homeTable", Home.getDefaultInstance()),
            Map.entry("moveTable", Move.getDefaultInstance()),
            Map.entry("moveLogTable", StoredRow.getDefaultInstance()),
            Map.entry("mirrorTable", Mirror.getDefaultInstance()),
            Map.entry("fences", AppliedIndex.getDefaultInstance()),
            Map.entry("segment_runs", SegmentRunRow.getDefaultInstance()),
            Map.entry("taskTable", TaskProgress.getDefaultInstance()),
            Map.entry("applied", AppliedIndex.getDefaultInstance()),
            Map.entry("delete_txns", ReclaimRow.getDefaultInstance()),
            Map.entry("omServices", OmServiceRow.getDefaultInstance()),
            Map.entry("deletionHoldTable", DeletionHold.getDefaultInstance()),
            Map.entry("epochTable", Epoch.getDefaultInstance()),
            Map.entry("deleted_blocks", DeletedBlockRow.getDefaultInstance()),
            Map.entry("fragments", Extent.getDefaultInstance()));

    private RowForm() {}

    /** The message type of a table's rows; empty when it is unknown. */
    static Optional<Descriptor> schema(String table) {
        return Optional.ofNullable(VALUES.get(table)).map(Message::getDescriptorForType);
    }

    /** A row as a message; empty when the table's message type is unknown. */
    static Optional<Message> message(String table, byte[] bytes) throws InvalidProtocolBufferException {
        Message form = VALUES.get(table);
        return form == null
                ? Optional.empty()
                : Optional.of(form.getParserForType().parseFrom(bytes));
    }

    static Object value(String table, byte[] bytes) {
        try {
            return message(table, bytes).<Object>map(RowForm::fields).orElseGet(() -> text(bytes));
        } catch (InvalidProtocolBufferException e) {
            return damaged(table, bytes, e);
        }
    }

    static Map<String, Object> damaged(String table, byte[] bytes, InvalidProtocolBufferException why) {
        return Map.of(
                "damaged",
                why.getMessage(),
                "bytes",
                Set.of(ENCRYPTION_KEYS, S3_SECRETS, SECRET_KEYS, REMOTES).contains(table)
                        ? NOT_SHOWN
                        : HexFormat.of().formatHex(bytes));
    }

    /** Groups of eight bytes that start with zero are printed as numbers, printable UTF-8 as text, the rest as hex. */
    static String text(byte[] bytes) {
        if (bytes.length > 0 && bytes.length % Long.BYTES == 0 && bytes[0] == 0) {
            LongBuffer numbers = ByteBuffer.wrap(bytes).asLongBuffer();
            return LongStream.generate(numbers::get)
                    .limit(numbers.capacity())
                    .mapToObj(Long::toString)
                    .collect(Collectors.joining("/"));
        }
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            if (text.chars().noneMatch(Character::isISOControl)) {
                return text;
            }
        } catch (CharacterCodingException e) {
            return "0x" + HexFormat.of().formatHex(bytes);
        }
        return "0x" + HexFormat.of().formatHex(bytes);
    }

    static Map<String, Object> fields(Message message) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (Map.Entry<FieldDescriptor, Object> entry : message.getAllFields().entrySet()) {
            FieldDescriptor field = entry.getKey();
            if (field.getOptions().getDebugRedact()) {
                fields.put(field.getName(), NOT_SHOWN);
                continue;
            }
            fields.put(
                    field.getName(),
                    field.isRepeated()
                            ? ((List<?>) entry.getValue())
                                    .stream().map(RowForm::plain).toList()
                            : plain(entry.getValue()));
        }
        return fields;
    }

    static Object plain(Object value) {
        if (value instanceof Message message) {
            return fields(message);
        }
        return value instanceof ByteString bytes ? HexFormat.of().formatHex(bytes.toByteArray()) : value;
    }
}
