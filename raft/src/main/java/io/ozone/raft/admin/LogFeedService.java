package io.ozone.raft.admin;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.stub.StreamObserver;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Rpc;
import io.ozone.kv.Applied;
import io.ozone.raft.RaftNode;
import io.ozone.raft.snapshot.Checkpoint;
import io.ozone.raft.state.LogEntry;
import io.ozone.wire.raft.CheckpointBytes;
import io.ozone.wire.raft.CheckpointFiles;
import io.ozone.wire.raft.CheckpointRead;
import io.ozone.wire.raft.CommittedEntry;
import io.ozone.wire.raft.KeyFile;
import io.ozone.wire.raft.KeyFiles;
import io.ozone.wire.raft.KeyFilesRequest;
import io.ozone.wire.raft.LogFeedGrpc.LogFeedImplBase;
import io.ozone.wire.raft.NewCheckpoint;
import io.ozone.wire.raft.NewCheckpointRequest;
import io.ozone.wire.raft.Updates;
import io.ozone.wire.raft.UpdatesRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;

/**
 * Gives applied log entries to readers that are no members of the group. A reader asks for what it lacks, and the group
 * knows nothing of it. So a slow or dead one delays no commit and no purge; when its entries are purged, it reads the
 * checkpoint that a member would get.
 */
public final class LogFeedService extends LogFeedImplBase {
    private static final int REPLY_BYTES = 1 << 20;
    private static final int ENTRY_OVERHEAD_BYTES = 64;

    private final String clusterId;
    private final RaftNode<?, ?> node;
    private final Supplier<Optional<String>> leaderAddress;
    private final Executor threads;
    private final Supplier<List<KeyFile>> keyFiles;
    /** Members have checkpoints of the same entry with different files, and so has a member after its restart. */
    private final String instance = UUID.randomUUID().toString();

    private final Map<String, Checkpoint> offered = new ConcurrentHashMap<>();

    /**
     * @param leaderAddress host:port of this service at the leader, when it is known
     * @param threads read the log and the files
     * @param keyFiles what a backup of this member needs besides the store
     */
    public LogFeedService(
            String clusterId,
            RaftNode<?, ?> node,
            Supplier<Optional<String>> leaderAddress,
            Executor threads,
            Supplier<List<KeyFile>> keyFiles) {
        this.keyFiles = keyFiles;
        this.leaderAddress = leaderAddress;
        this.clusterId = clusterId;
        this.node = node;
        this.threads = threads;
    }

    /** Behind the barrier, since a deposed leader would take a reader that is ahead of it for one of another log. */
    @Override
    public void dBUpdates(UpdatesRequest request, StreamObserver<Updates> observer) {
        long askedMillis = node.timeMillis();
        answer(observer, node.readBarrier().thenApplyAsync(led -> updates(request, askedMillis), threads));
    }

    @Override
    public void takeCheckpoint(NewCheckpointRequest request, StreamObserver<NewCheckpoint> observer) {
        answer(observer, node.readBarrier().thenApplyAsync(led -> take(), threads));
    }

    @Override
    public void getKeyFiles(KeyFilesRequest request, StreamObserver<KeyFiles> observer) {
        answer(
                observer,
                CompletableFuture.supplyAsync(
                        () -> KeyFiles.newBuilder().addAllFiles(keyFiles.get()).build(), threads));
    }

    @Override
    public void readCheckpoint(CheckpointRead request, StreamObserver<CheckpointBytes> observer) {
        answer(observer, CompletableFuture.supplyAsync(() -> read(request), threads));
    }

    private NewCheckpoint take() {
        long beforeMillis = node.appliedMillis();
        node.snapshot();
        Checkpoint checkpoint = (Checkpoint) node.division().getStateMachine().getLatestSnapshot();
        if (checkpoint == null) {
            throw ErrorCode.NOT_READY.failure("The store has no entry yet; ask again");
        }
        try {
            return NewCheckpoint.newBuilder()
                    .setFiles(offer(checkpoint))
                    .setGroupId(node.groupId().toString())
                    .setBeforeMillis(beforeMillis)
                    .setLastNumber(node.lastNumber())
                    .setAfterMillis(node.timeMillis())
                    .build();
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("The new checkpoint can't be listed: %s", IoReason.of(e));
        }
    }

    private Updates updates(UpdatesRequest request, long askedMillis) {
        Applied applied = node.store().applied();
        Updates.Builder reply = Updates.newBuilder()
                .setClusterId(clusterId)
                .setAppliedIndex(applied.index())
                .setTimeMillis(askedMillis);
        Checkpoint checkpoint = (Checkpoint) node.division().getStateMachine().getLatestSnapshot();
        RaftLog log = node.division().getRaftLog();
        try {
            if (!continues(request, log, checkpoint)) {
                if (request.getSkipGap()) {
                    reply.setNext(after(request, applied.term(), applied.index(), log));
                } else if (checkpoint != null) {
                    reply.setCheckpoint(offer(checkpoint));
                }
                return reply.setGap(true).build();
            }
            long index = Math.max(request.getAfterIndex(), -1) + 1;
            for (int bytes = 0; index <= applied.index() && bytes < REPLY_BYTES; index++) {
                LogEntryProto entry = log.get(index);
                if (entry == null) {
                    break; // purged meanwhile; the next call finds the gap
                }
                CommittedEntry committed = toWire(entry);
                reply.addEntries(committed);
                bytes += committed.getCommand().size() + ENTRY_OVERHEAD_BYTES;
            }
            if (reply.getEntriesCount() > 0) {
                reply.setNext(after(
                        request, reply.getEntries(reply.getEntriesCount() - 1).getTerm(), index - 1, log));
            }
            return reply.build();
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure(
                    "The log after entry %d can't be read: %s", request.getAfterIndex(), IoReason.of(e));
        }
    }

    private UpdatesRequest after(UpdatesRequest request, long term, long index, RaftLog log) throws IOException {
        return request.toBuilder()
                .setAfterTerm(term)
                .setAfterIndex(index)
                .setHighestNumber(node.lastNumber())
                .setGroupId(node.groupId().toString())
                .setAfterChecksum(checksum(log.get(index)))
                .build();
    }

    private boolean continues(UpdatesRequest request, RaftLog log, Checkpoint checkpoint) throws IOException {
        if (request.getAfterIndex() < 0) {
            return checkpoint == null && !request.getSkipGap();
        }
        if (!request.getGroupId().isEmpty()
                && !request.getGroupId().equals(node.groupId().toString())) {
            return false;
        }
        TermIndex last = TermIndex.valueOf(request.getAfterTerm(), request.getAfterIndex());
        if (log.contains(last)) {
            // A group that starts from a copy of its directories uses terms and indexes a second time.
            return request.getAfterChecksum() == 0 || request.getAfterChecksum() == checksum(log.get(last.getIndex()));
        }
        return checkpoint != null && last.equals(checkpoint.getTermIndex());
    }

    /** 0 for a purged entry. */
    private static int checksum(LogEntryProto entry) {
        if (entry == null) {
            return 0;
        }
        CRC32C crc = new CRC32C();
        crc.update(entry.getStateMachineLogEntry().getClientId().asReadOnlyByteBuffer());
        crc.update(entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
        return (int) crc.getValue() | 1;
    }

    private static CommittedEntry toWire(LogEntryProto entry) {
        CommittedEntry.Builder committed =
                CommittedEntry.newBuilder().setTerm(entry.getTerm()).setIndex(entry.getIndex());
        StateMachineLogEntryProto body = entry.getStateMachineLogEntry();
        if (body.getLogData().size() > LogEntry.HEADER_BYTES) {
            ByteBuffer data = body.getLogData().asReadOnlyByteBuffer();
            committed
                    .setTimeMillis(data.getLong())
                    .setCommand(ByteString.copyFrom(data))
                    .setClientId(ByteString.copyFrom(body.getClientId().asReadOnlyByteBuffer()))
                    .setCallId(body.getCallId());
        }
        return committed.build();
    }

    private CheckpointFiles offer(Checkpoint checkpoint) throws IOException {
        String id = instance + "/" + checkpoint.getIndex();
        offered.values().removeIf(earlier -> !Files.exists(earlier.directory()));
        offered.put(id, checkpoint);
        CheckpointFiles.Builder files = CheckpointFiles.newBuilder()
                .setId(id)
                .setTerm(checkpoint.getTerm())
                .setIndex(checkpoint.getIndex());
        for (FileInfo file : checkpoint.getFiles()) {
            files.addFilesBuilder()
                    .setName(file.getPath().getFileName().toString())
                    .setLength(Files.size(file.getPath()))
                    .setIdentity(identity(file.getPath()));
        }
        return files.build();
    }

    /** RocksDB never changes a table file, and checkpoints link to it. Its number alone can return with a snapshot. */
    private long identity(Path file) throws IOException {
        BasicFileAttributes stored = Files.readAttributes(file, BasicFileAttributes.class);
        if (!file.toString().endsWith(".sst") || stored.fileKey() == null) {
            return 0;
        }
        String text = "%s %s %s %s %d"
                .formatted(
                        node.self().id(),
                        file.getFileName(),
                        stored.fileKey(),
                        stored.lastModifiedTime(),
                        stored.size());
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
    }

    /** Only listed files are read, whatever the request names. Asking for the list keeps the checkpoint. */
    private CheckpointBytes read(CheckpointRead request) {
        Path file = Stream.ofNullable(offered.get(request.getId()))
                .flatMap(checkpoint -> checkpoint.getFiles().stream())
                .map(FileInfo::getPath)
                .filter(path -> path.getFileName().toString().equals(request.getFile()))
                .findFirst()
                .orElseThrow(() -> ErrorCode.INVALID_STATE.failure(
                        "This member has no file '%s' of checkpoint %s; ask for updates again",
                        request.getFile(), request.getId()));
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(request.getOffset());
            return CheckpointBytes.newBuilder()
                    .setData(UnsafeByteOperations.unsafeWrap(in.readNBytes(REPLY_BYTES)))
                    .build();
        } catch (IOException e) {
            throw ErrorCode.INVALID_STATE.failure(
                    "File %s of checkpoint %s can't be read: %s", request.getFile(), request.getId(), IoReason.of(e));
        }
    }

    private <T> void answer(StreamObserver<T> observer, CompletableFuture<T> reply) {
        var unused = reply.whenComplete((value, failure) -> {
            if (failure == null) {
                Rpc.reply(observer, value);
            } else if (Rpc.unwrap(failure) instanceof OzoneException error && error.code() == ErrorCode.NOT_LEADER) {
                Rpc.fail(
                        observer,
                        OzoneException.notLeader(
                                error.getMessage(), leaderAddress.get().orElse(null)));
            } else {
                Rpc.fail(observer, Rpc.unwrap(failure));
            }
        });
    }
}
