package io.ozone.integration.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

/**
 * Clients that write, delete, read and list the keys of one bucket at once, and check that each key is linearizable.
 * Each key has one writer, so its states have one order. A read must show a state that had begun when the read ended,
 * and none before the latest one that was acknowledged or seen when the read began.
 */
final class KeyHistories {
    private static final int WRITERS = 2;
    private static final int READERS = 2;
    private static final int ABSENT = 0;

    /** Sends a request to one of the endpoints, and repeats it while the store asks for that. */
    interface Endpoints {
        <T> T call(Function<S3Client, T> request);
    }

    /** A value is known by its length, so listings show it too. */
    private static final class History {
        private final List<Integer> states = new ArrayList<>(List.of(ABSENT));
        private int floor;

        synchronized int begin(boolean deletes) {
            states.add(deletes ? ABSENT : states.size());
            return states.size() - 1;
        }

        synchronized void reach(int state) {
            floor = Math.max(floor, state);
        }

        synchronized int floor() {
            return floor;
        }

        synchronized void see(String what, int earliest, int length) {
            List<Integer> possible = states.subList(earliest, states.size());
            assertThat(possible).as("%s, of %s", what, states).contains(length);
            reach(earliest + possible.indexOf(length));
        }

        synchronized List<Integer> values() {
            return states.stream().filter(length -> length != ABSENT).toList();
        }
    }

    private final List<String> keys;
    private final Map<String, History> histories = new HashMap<>();
    private final AtomicLong requests = new AtomicLong();
    private final List<CompletableFuture<Void>> running = new ArrayList<>();
    private volatile String bucket;
    private volatile boolean stopped;

    KeyHistories(String bucket, int count) {
        this.bucket = bucket;
        this.keys = IntStream.range(0, count)
                .mapToObj(i -> "dir" + i % 4 + "/key" + i)
                .toList();
        keys.forEach(key -> histories.put(key, new History()));
    }

    /** For a mirror with another name than its source. */
    void moveTo(String mirror) {
        bucket = mirror;
    }

    /** Changes random keys, with no client running. */
    void change(Endpoints endpoints, int times) {
        Random random = new Random(times);
        for (int i = 0; i < times; i++) {
            write(endpoints, keys.get(random.nextInt(keys.size())), random);
        }
    }

    void start(Endpoints endpoints) {
        stopped = false;
        for (int i = 0; i < WRITERS + READERS; i++) {
            int client = i;
            running.add(CompletableFuture.runAsync(
                    () -> run(endpoints, client),
                    task -> Executors.defaultThreadFactory().newThread(task).start()));
        }
    }

    private void run(Endpoints endpoints, int client) {
        Random random = new Random(client);
        while (!stopped) {
            if (client < WRITERS) {
                write(endpoints, keys.get(random.nextInt(keys.size() / WRITERS) * WRITERS + client), random);
            } else if (random.nextInt(4) == 0) {
                list(endpoints);
            } else {
                read(endpoints, keys.get(random.nextInt(keys.size())));
            }
            requests.incrementAndGet();
        }
    }

    /** The number of requests so far. It throws a client's failure. */
    long requests() {
        running.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
        return requests.get();
    }

    void stop() {
        stopped = true;
        running.forEach(CompletableFuture::join);
        running.clear();
    }

    private void write(Endpoints endpoints, String key, Random random) {
        boolean deletes = random.nextInt(4) == 0;
        History history = histories.get(key);
        int state = history.begin(deletes);
        endpoints.call(s3 -> deletes
                ? s3.deleteObject(request -> request.bucket(bucket).key(key))
                : s3.putObject(
                        request -> request.bucket(bucket).key(key), RequestBody.fromString(content(key, state))));
        history.reach(state);
    }

    private static String content(String key, int length) {
        return (length + key).repeat(length).substring(0, length);
    }

    private void read(Endpoints endpoints, String key) {
        int earliest = histories.get(key).floor();
        String found = endpoints.call(s3 -> {
            try {
                return s3.getObjectAsBytes(request -> request.bucket(bucket).key(key))
                        .asUtf8String();
            } catch (NoSuchKeyException e) {
                return "";
            }
        });
        assertThat(found).isEqualTo(content(key, found.length()));
        histories.get(key).see("GET " + key, earliest, found.length());
    }

    private void list(Endpoints endpoints) {
        Map<String, Integer> earliest = new HashMap<>();
        histories.forEach((key, history) -> earliest.put(key, history.floor()));
        Map<String, Long> listed = new HashMap<>();
        endpoints
                .call(s3 ->
                        s3
                                .listObjectsV2Paginator(
                                        request -> request.bucket(bucket).maxKeys(keys.size() / 3))
                                .contents()
                                .stream()
                                .toList())
                .forEach(object ->
                        assertThat(listed.put(object.key(), object.size())).isNull());
        histories.forEach((key, history) -> history.see(
                "listed " + key, earliest.get(key), listed.getOrDefault(key, 0L).intValue()));
    }

    /** With no client running: each key has its last state and, with versioning, each value once and in order. */
    void checkAll(Endpoints endpoints, boolean keepsVersions) {
        list(endpoints);
        keys.forEach(key -> read(endpoints, key));
        if (keepsVersions) {
            List<ObjectVersion> versions = endpoints.call(s3 ->
                    s3
                            .listObjectVersionsPaginator(
                                    request -> request.bucket(bucket).maxKeys(17))
                            .versions()
                            .stream()
                            .toList());
            histories.forEach((key, history) -> assertThat(versions.reversed().stream()
                            .filter(version -> version.key().equals(key))
                            .map(version -> version.size().intValue()))
                    .as("the versions of %s", key)
                    .containsExactlyElementsOf(history.values()));
        }
    }
}
