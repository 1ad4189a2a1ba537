package io.ozone.raft.ratis;

import io.ozone.common.raftlog.VoteFile;
import io.ozone.raft.storage.StoreFiles;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.apache.ratis.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * Stores one group's term and vote. Ratis' own file has four gaps:
 *
 * <ul>
 *   <li>It is renamed, but its directory is not synced. After a power failure the member could vote twice in a term, or
 *       let the previous leader replace acknowledged entries.
 *   <li>A full disk empties it ({@link VoteFile}).
 *   <li>A candidate and a peer's request write it under different locks, so the older term can arrive last.
 *   <li>Nobody hears of a failed write. A follower continues in the unwritten term, and a candidate never stands again.
 * </ul>
 *
 * <p>Here a failed write is a failure of the group's log, which stops an OM or SCM, and closes a pipeline.
 */
public final class DurableVotes implements RaftStorageMetadataFile {
    private static final Field HOLDER = RatisInternals.field("server.storage.RaftStorageImpl", "metaFile");
    private static final Field FILE = RatisInternals.field("server.storage.RaftStorageImpl$MetaFile", "ref");

    private final Path directory;
    private final StateMachine owner;
    private volatile RaftStorageMetadata stored;

    /** Begins below all terms, because an earlier process may have been killed before its sync. */
    private volatile long syncedTerm = -1;

    /** Linux reports a lost page once, so a second sync would prove nothing. */
    private @Nullable IOException failure;

    private DurableVotes(RaftStorage storage, StateMachine owner) throws IOException {
        this.stored = storage.getMetadataFile().getMetadata();
        this.directory = storage.getStorageDir().getCurrentDir().toPath();
        this.owner = owner;
    }

    /** Every state machine behind {@link DurableReplies} calls this when Ratis initializes it. */
    @SuppressWarnings("unchecked")
    public static void install(RaftStorage storage, StateMachine owner) throws IOException {
        ((AtomicReference<RaftStorageMetadataFile>) RatisInternals.read(FILE, RatisInternals.read(HOLDER, storage)))
                .set(new DurableVotes(storage, owner));
    }

    static DurableVotes of(RaftServer.Division division) {
        return (DurableVotes) division.getRaftStorage().getMetadataFile();
    }

    /** Returns when this term or a later one is on stable storage. Ratis uses a term while it is being written. */
    void requireTerm(long term) throws IOException {
        if (syncedTerm < term) {
            persist(RaftStorageMetadata.valueOf(term, null));
        }
    }

    @Override
    public RaftStorageMetadata getMetadata() {
        return stored;
    }

    @Override
    public synchronized void persist(RaftStorageMetadata wanted) throws IOException {
        if (failure != null) {
            throw new IOException("votes can't be stored since a write failed: " + failure, failure);
        }
        RaftStorageMetadata next = later(stored, wanted);
        if (next.equals(stored) && syncedTerm == stored.getTerm()) {
            return;
        }
        try {
            if (next.equals(stored)) {
                StoreFiles.sync(directory);
            } else {
                VoteFile.write(directory, next.getTerm(), next.getVotedFor().toString());
            }
        } catch (IOException e) {
            failure = e;
            owner.event().notifyLogFailed(e, null);
            throw e;
        }
        stored = next;
        syncedTerm = next.getTerm();
    }

    private static RaftStorageMetadata later(RaftStorageMetadata stored, RaftStorageMetadata wanted)
            throws IOException {
        if (stored.getTerm() != wanted.getTerm()) {
            return stored.getTerm() > wanted.getTerm() ? stored : wanted;
        }
        if (hasVote(stored) && hasVote(wanted) && !stored.equals(wanted)) {
            throw new IOException(
                    "this member has voted for %s in term %d".formatted(stored.getVotedFor(), stored.getTerm()));
        }
        return hasVote(stored) ? stored : wanted;
    }

    private static boolean hasVote(RaftStorageMetadata metadata) {
        return !metadata.getVotedFor().toString().isEmpty();
    }
}
