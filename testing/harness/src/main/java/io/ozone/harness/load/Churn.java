package io.ozone.harness.load;

import io.ozone.harness.check.Operation.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.IntStream;

/** Clients that put, replace and delete keys, each its own ones, and know what the bucket must hold. */
public final class Churn implements AutoCloseable {
    private static final int KEYS = 100;
    private static final double DELETIONS = 0.35;
    private static final long LONGEST_CALL_SECONDS = 120;
    /** A key that is not there. */
    private static final long NOTHING = 0;

    private final List<BucketClient> clients;
    private final Duration pause;
    private final Surprises readSurprises;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> workers = new ArrayList<>();
    /** Key to the writes that it may hold: one, unless a client did not learn how its call ended. */
    private final Map<String, Set<Long>> allowed = new ConcurrentHashMap<>();

    private final AtomicLong writes = new AtomicLong();
    private final AtomicLongArray failures;
    private final AtomicLongArray answers;
    private final ReadWriteLock work = new ReentrantReadWriteLock(true);
    private volatile boolean ended;

    public Churn(List<BucketClient> clients, long seed) {
        this(clients, seed, Duration.ZERO, null);
    }

    /**
     * @param pause of each client between two changes, which limits the load
     * @param surprises unless null, each key is read before it is changed, and a wrong result is noted here
     */
    public Churn(List<BucketClient> clients, long seed, Duration pause, Surprises surprises) {
        this.clients = clients;
        this.pause = pause;
        this.answers = new AtomicLongArray(clients.size());
        this.failures = new AtomicLongArray(clients.size());
        this.readSurprises = surprises;
        for (int i = 0; i < clients.size(); i++) {
            int number = i;
            Random random = new Random(seed + i);
            workers.add(threads.submit(() -> work(number, random)));
        }
    }

    private void work(int number, Random random) {
        while (!ended) {
            work.readLock().lock();
            try {
                if (step(clients.get(number), "client" + number + "/" + random.nextInt(KEYS), random)) {
                    answers.incrementAndGet(number);
                } else {
                    failures.incrementAndGet(number);
                }
            } finally {
                work.readLock().unlock();
            }
            LockSupport.parkNanos(pause.toNanos());
        }
    }

    /** @return whether the change was acknowledged */
    private boolean step(BucketClient client, String key, Random random) {
        Set<Long> before = allowed.getOrDefault(key, Set.of(NOTHING));
        if (readSurprises != null) {
            BucketClient.Found found = client.get(key);
            if (found.outcome() == Outcome.UNKNOWN) {
                // A change would most likely fail too, and leave the key's content in doubt.
                return false;
            }
            if (!before.contains(write(found))) {
                readSurprises.note("%s is %s; it must be one of %s", key, found, before);
            }
        }
        long next = random.nextDouble() < DELETIONS ? NOTHING : writes.incrementAndGet();
        Set<Long> either = new HashSet<>(before);
        either.add(next);
        allowed.put(key, either);
        Outcome outcome = next == NOTHING ? client.delete(key) : client.put(key, next);
        boolean done = outcome == Outcome.DONE
                || next == NOTHING && (outcome == Outcome.NOT_FOUND || outcome == Outcome.DONE_OR_NOT_FOUND);
        if (done) {
            allowed.put(key, Set.of(next));
        }
        return done;
    }

    private static long write(BucketClient.Found found) {
        return found.outcome() == Outcome.NOT_FOUND ? NOTHING : found.write();
    }

    /** Calls that succeeded. */
    public long answers() {
        return IntStream.range(0, clients.size()).mapToLong(answers::get).sum();
    }

    /** Those of one client. */
    public long answers(int client) {
        return answers.get(client);
    }

    /** Calls that failed, or whose outcome is unknown. */
    public long failures() {
        return IntStream.range(0, clients.size()).mapToLong(failures::get).sum();
    }

    /** Those of one client. */
    public long failures(int client) {
        return failures.get(client);
    }

    /** Runs an action while no call is under way. */
    public void whileIdle(Runnable action) {
        work.writeLock().lock();
        try {
            action.run();
        } finally {
            work.writeLock().unlock();
        }
    }

    public void end() {
        ended = true;
        for (Future<?> worker : workers) {
            try {
                worker.get(LONGEST_CALL_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException | ExecutionException | TimeoutException e) {
                throw new AssertionError("a client failed", e);
            }
        }
    }

    /**
     * Reads every key and notes what is not as it must be.
     *
     * @return bytes of all keys
     */
    public long readBack(BucketClient client, Surprises surprises) {
        long bytes = 0;
        for (Map.Entry<String, Set<Long>> key : allowed.entrySet()) {
            BucketClient.Found found = client.get(key.getKey());
            long write = write(found);
            if (found.outcome() == Outcome.UNKNOWN || !key.getValue().contains(write)) {
                surprises.note("%s is %s; it must be one of %s", key.getKey(), found, key.getValue());
            } else if (write != NOTHING) {
                bytes += Payload.of(write).length;
            }
        }
        return bytes;
    }

    @Override
    public void close() {
        ended = true;
        threads.shutdownNow();
        clients.forEach(BucketClient::close);
    }
}
