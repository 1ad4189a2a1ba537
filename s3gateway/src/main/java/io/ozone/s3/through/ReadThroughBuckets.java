package io.ozone.s3.through;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.util.concurrent.UncheckedExecutionException;
import io.ozone.client.KeyInfo;
import io.ozone.client.Mirrors;
import io.ozone.client.VersionName;
import io.ozone.common.error.ErrorCode;
import io.ozone.s3.mirror.Failures;
import io.ozone.s3.mirror.MirrorJob;
import io.ozone.s3.mirror.RemoteAddresses;
import io.ozone.s3.mirror.SourceBucket;
import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.store.Sources;
import io.ozone.server.DaemonThreads;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.Remote;
import io.ozone.wire.om.SettledKeys;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import software.amazon.awssdk.services.s3.S3Client;

/** Finds the source of a bucket. It remembers connections and the sources' settings, and nothing about keys. */
public final class ReadThroughBuckets implements Sources {
    /** After this time, a gateway uses the new key of a remote. */
    private static final Duration REMEMBERED = Duration.ofSeconds(10);

    /** Each read of a key that is not settled has one. */
    private static final int CONNECTIONS = 1024;

    private static final int COPY_THREADS = 64;

    private record Connection(Remote remote, S3Client s3) {}

    private final MirrorJob.Means means;
    private final Mirrors mirrors;
    private final Function<Remote, S3Client> connector;
    private final RequestedCopies copies;

    /** By the buckets' numbers. Empty = the mirror has ended. */
    private final Cache<Long, Optional<SourceBucket>> sources;

    /** By the remotes' names. Guarded by this. */
    private final Map<String, Connection> connections = new HashMap<>();

    public ReadThroughBuckets(MirrorJob.Means means, RemoteAddresses addresses) {
        this(
                means,
                remote -> SourceBucket.connect(remote, addresses, CONNECTIONS),
                DaemonThreads.pool("read-through", COPY_THREADS));
    }

    /** @param copyThreads copy the keys that requests wait for. {@link #close} stops them */
    public ReadThroughBuckets(
            MirrorJob.Means means, Function<Remote, S3Client> connector, ExecutorService copyThreads) {
        this.means = means;
        this.mirrors = means.store().mirrors();
        this.connector = connector;
        this.copies = new RequestedCopies(means.clock(), copyThreads);
        Ticker ticker = new Ticker() {
            @Override
            public long read() {
                return means.clock().nanos();
            }
        };
        this.sources = CacheBuilder.newBuilder()
                .expireAfterWrite(REMEMBERED)
                .ticker(ticker)
                .build();
    }

    @Override
    public Optional<Source> of(String name) {
        SettledKeys bucket = mirrors.settled(name, List.of(), List.of());
        long number = bucket.getReadThrough();
        if (number == 0) {
            return Optional.empty();
        }
        try {
            return sources.get(number, () -> open(bucket.getBucket(), number))
                    .map(source -> new ReadThroughBucket(bucket.getBucket(), number, source, mirrors, copies));
        } catch (ExecutionException | UncheckedExecutionException e) {
            throw Failures.unavailable(name, e);
        }
    }

    private Optional<SourceBucket> open(String bucket, long number) throws InterruptedException {
        Optional<Mirror> mirror = mirrors.find(bucket);
        if (mirror.isEmpty()) {
            return Optional.empty();
        }
        S3Client s3 = connect(mirrors.remote(mirror.get().getRemote()));
        return Optional.of(new SourceBucket(means, mirror.get(), number, s3));
    }

    @Override
    public ObjectStore.Reader openCopy(KeyInfo object, long offset, long length) {
        String id = object.versionId().isEmpty() ? VersionName.NULL_ID : object.versionId();
        KeyInfo copy = means.store().lookup(object.bucket(), object.name(), id);
        if (copy.generation() == GENERATION
                || copy.length() != object.length()
                || object.etag().isEmpty()
                || !copy.etag().equals(object.etag())) {
            throw ErrorCode.KEY_NOT_SETTLED.failure("The object was replaced during this request; repeat it");
        }
        // The request has no data key, because the source sends plain bytes.
        return means.encryption().keyOf(copy.encryption()).read(means.store(), copy, offset, length);
    }

    private synchronized S3Client connect(Remote remote) {
        Connection known = connections.get(remote.getName());
        if (known != null && known.remote.equals(remote)) {
            return known.s3;
        }
        S3Client s3 = connector.apply(remote);
        connections.put(remote.getName(), new Connection(remote, s3));
        if (known != null) {
            sources.invalidateAll();
            known.s3.close();
        }
        return s3;
    }

    @Override
    public synchronized void close() {
        copies.close();
        connections.values().forEach(connection -> connection.s3.close());
    }
}
