package io.ozone.raft.snapshot;

import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** The requests of one snapshot: references to the {@link TableFiles} that the follower has, then the other files. */
public final class SnapshotRequests implements Iterator<InstallSnapshotRequestProto> {
    private final SnapshotInfo snapshot;
    private final Queue<Path> references = new ArrayDeque<>();
    private final PeekingIterator<InstallSnapshotRequestProto> missing;
    private int index;

    /**
     * @param offered the follower's fingerprints
     * @param ratis makes the requests that send whole files
     */
    public SnapshotRequests(
            SnapshotInfo snapshot,
            Set<String> offered,
            Function<SnapshotInfo, Iterable<InstallSnapshotRequestProto>> ratis) {
        this.snapshot = snapshot;
        List<FileInfo> others = new ArrayList<>();
        for (FileInfo file : snapshot.getFiles()) {
            if (!offered.isEmpty()
                    && TableFiles.isTable(file.getPath())
                    && offered.contains(fingerprint(file.getPath()))) {
                references.add(file.getPath());
            } else {
                others.add(file);
            }
        }
        // A store also has files that are not tables, so Ratis' last request ends the snapshot.
        missing = Iterators.peekingIterator(ratis.apply(new FileListSnapshotInfo(others, snapshot.getTermIndex()))
                .iterator());
    }

    @Override
    public boolean hasNext() {
        return missing.hasNext();
    }

    @Override
    public InstallSnapshotRequestProto next() {
        // This call keeps the checkpoint from being deleted.
        snapshot.getFiles();
        InstallSnapshotRequestProto.Builder request =
                references.isEmpty() ? missing.next().toBuilder() : reference(references.remove());
        request.getSnapshotChunkBuilder().setRequestIndex(index++);
        return request.build();
    }

    private InstallSnapshotRequestProto.Builder reference(Path file) {
        InstallSnapshotRequestProto.Builder request = missing.peek().toBuilder();
        try {
            request.getSnapshotChunkBuilder()
                    .setDone(false)
                    .clearFileChunks()
                    .addFileChunksBuilder()
                    .setFilename(file.getFileName().toString())
                    .setOffset(TableFiles.REFERENCE)
                    .setData(ByteString.copyFromUtf8(fingerprint(file)))
                    .setFileDigest(TableFiles.digest(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return request;
    }

    private static String fingerprint(Path file) {
        try {
            return TableFiles.fingerprint(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
