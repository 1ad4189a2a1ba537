package io.ozone.integration.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.DeleteOptions;
import io.ozone.client.PutOptions;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.integration.site.Journal;
import io.ozone.integration.site.Site;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.Condition;
import io.ozone.wire.om.Versioning;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Sends requests to a bucket that reads through. Each answer must fit a state that its key has had meanwhile. */
final class Clients {
    private static final Set<ErrorCode> ABSENT =
            Set.of(ErrorCode.KEY_NOT_FOUND, ErrorCode.NO_SUCH_VERSION, ErrorCode.IS_DELETE_MARKER);

    final Timeline timeline;

    private final Fleet fleet;
    private final SourceState source;
    private final Random random;
    private final Journal journal;
    private int requests;

    Clients(Fleet fleet, SourceState source, Random random, Journal journal) {
        this.fleet = fleet;
        this.source = source;
        this.random = random;
        this.journal = journal;
        timeline = new Timeline(source.keys);
    }

    void sendAny() {
        String key = random.nextBoolean() ? fleet.contested : source.anyKey();
        switch (random.nextInt(12)) {
            case 0 -> put(key, false);
            case 1 -> put(key, true);
            case 2, 3 -> delete(key, "");
            case 4 -> delete(key, anyId(key));
            case 5 -> tag(key);
            case 6 -> get(key, "");
            case 7 -> get(key, anyId(key));
            default -> list();
        }
    }

    private String anyId(String key) {
        List<Stored> all = source.of(key).all();
        return all.isEmpty() ? "" : all.get(random.nextInt(all.size())).id();
    }

    private String newId() {
        return source.versioning == Versioning.ENABLED ? Stored.OWN_ID : Stored.NULL_ID;
    }

    private void put(String key, boolean ifAbsent) {
        String bytes = "client" + requests;
        Stored object = new Stored(newId(), false, 0, bytes, bytes, Map.of(), Map.of());
        PutOptions options = PutOptions.DEFAULT
                .withEtag(bytes)
                .withCondition(Condition.newBuilder().setAbsent(ifAbsent).build());
        change(
                ifAbsent ? "PUT if absent" : "PUT",
                key,
                "",
                now -> {
                    assertThat(ifAbsent && now.object("").isPresent())
                            .as("whether a PUT has ignored its condition")
                            .isFalse();
                    return now.with(object);
                },
                store -> store.put(Site.BUCKET, key, UTF_8.encode(bytes), options));
    }

    private void delete(String key, String id) {
        change(
                "DELETE " + id,
                key,
                id,
                now -> id.isEmpty() ? now.afterDeletion(source.versioning, Stored.marker(newId(), 0)) : now.without(id),
                store -> store.delete(Site.BUCKET, key, DeleteOptions.DEFAULT.withVersionId(id)));
    }

    private void tag(String key) {
        Map<String, String> tags = Map.of("client", "t" + requests);
        change(
                "TAG",
                key,
                "",
                now -> {
                    Stored object =
                            now.object("").orElseThrow(() -> new AssertionError("An absent object has got tags"));
                    return now.replacing(object, object.withTags(tags));
                },
                store -> store.setTags(Site.BUCKET, key, "", tags));
    }

    private void change(
            String what, String key, String id, UnaryOperator<Versions> effect, Consumer<ObjectStore> call) {
        AtomicInteger applied = new AtomicInteger();
        Runnable onChange = () -> {
            applied.incrementAndGet();
            fleet.fencing.clientHasChanged(key);
            timeline.set(key, effect.apply(timeline.of(key)));
        };
        send(what, key, id, onChange, store -> {
            call.accept(store);
            assertThat(applied)
                    .as("how often an acknowledged change was applied")
                    .hasValue(1);
        });
    }

    void get(String key, String id) {
        int begun = timeline.now();
        send("GET " + id, key, id, () -> {}, store -> {
            Stored read = fleet.local.read(store, key, id);
            assertThat(timeline.since(begun, key).stream().flatMap(state -> state.object(id).stream()))
                    .as("what a GET of %s may return", key)
                    .contains(read);
        });
    }

    private void list() {
        Listing listing = new Listing(
                random.nextBoolean(),
                List.of("", "", "a", "d/").get(random.nextInt(4)),
                random.nextBoolean() ? "/" : "",
                List.of(0, 0, 2, 5).get(random.nextInt(4)));
        send(listing.toString(), "", "", () -> {}, store -> listing.check(store, fleet.local, timeline));
    }

    private void send(String what, String key, String id, Runnable onChange, Consumer<ObjectStore> request) {
        int begun = timeline.now();
        fleet.runRequest("request " + ++requests + " (" + what + " " + key + ")", onChange, store -> {
            try {
                request.accept(store);
            } catch (OzoneException e) {
                journal.add("the client gets " + e.code());
                boolean exists = e.code() == ErrorCode.KEY_ALREADY_EXISTS;
                if (!key.isEmpty() && (exists || ABSENT.contains(e.code()))) {
                    assertThat(timeline.since(begun, key))
                            .as("the states of %s during a request that got %s", key, e.code())
                            .anyMatch(state -> state.object(id).isPresent() == exists);
                } else if (ABSENT.contains(e.code()) || (fleet.faultRate == 0 && !source.isDown)) {
                    throw new AssertionError("A request has failed without a reason: " + e, e);
                }
            }
        });
    }
}
