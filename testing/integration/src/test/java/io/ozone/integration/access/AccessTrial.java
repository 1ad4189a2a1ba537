package io.ozone.integration.access;

import static io.ozone.integration.access.AccessWorld.DIRECTORIES;
import static io.ozone.integration.access.AccessWorld.FILES;
import static io.ozone.integration.access.AccessWorld.ROLE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.integration.access.AccessModel.Act;
import io.ozone.integration.access.AccessModel.Caller;
import io.ozone.integration.access.AccessModel.Statement;
import io.ozone.wire.om.ExplainAccessQuery;
import io.ozone.wire.om.ExplainedAccess;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Random requests in an {@link AccessWorld}, by every way into the cluster. Each answer must be the model's. */
public final class AccessTrial implements AutoCloseable {
    public enum Way {
        S3,
        KEY,
        /** A delegation token that the key has got. */
        TOKEN_OF_KEY,
        /** A token that an administrator has made. It stands for Kerberos. */
        TOKEN
    }

    private static final String SESSION_PREFIX = "a/";
    private static final List<String> RENAMED = List.of("", "f", AccessModel.SECRET);

    /** @param renameTo null = the request is no rename of the directory {@code name} */
    private record Request(Caller caller, Way way, Act act, String name, String renameTo) {}

    private final AccessWorld world;
    private final Deque<List<Request>> rounds = new ArrayDeque<>();
    private final Map<List<Object>, AutoCloseable> clients = new HashMap<>();
    private int names;

    /** Plans the rounds, creates the files that they will change, and then sets the world's rules. */
    public AccessTrial(AccessWorld world, List<List<Way>> waysOfRounds, int requests) {
        this.world = world;
        waysOfRounds.forEach(ways ->
                rounds.add(Stream.generate(() -> plan(ways)).limit(requests).toList()));
        world.setRules();
    }

    private Request plan(List<Way> ways) {
        Way way = world.pick(ways);
        String user = world.pick(
                way == Way.TOKEN
                        ? AccessWorld.USERS
                        : List.of("ann", "ann", "ben", "ben", AccessModel.OWNER, ROLE, ROLE));
        boolean anonymous = way == Way.S3 && world.random.nextInt(10) == 0;
        Caller caller = new Caller(
                anonymous ? null : user,
                way != Way.TOKEN,
                !anonymous && user.equals(ROLE) && world.random.nextBoolean() ? SESSION_PREFIX : null);
        String directory = world.pick(DIRECTORIES);
        String fresh = directory + "n" + names++;
        if (world.isTree && way != Way.S3 && world.random.nextInt(4) == 0) {
            RENAMED.subList(1, RENAMED.size()).forEach(file -> world.create(fresh + "/" + file));
            return new Request(caller, way, null, fresh + "/", world.pick(DIRECTORIES) + "n" + names++ + "/");
        }
        Act act = world.pick(List.of(Act.READ, Act.READ, Act.LIST, Act.CREATE, Act.OVERWRITE, Act.DELETE));
        String file = fresh + world.pick(List.of("", AccessModel.SECRET));
        if (act == Act.OVERWRITE || act == Act.DELETE) {
            world.create(file);
        }
        return new Request(
                caller, way, act, act == Act.READ ? world.pick(FILES) : act == Act.LIST ? directory : file, null);
    }

    /** Returns the kinds of requests and answers that it has seen. @param explains whether OM explains each */
    public Set<String> runRound(boolean explains) {
        Set<String> seen = new TreeSet<>();
        AccessModel model = world.model;
        for (Request request : rounds.remove()) {
            boolean expected = request.act == null
                    ? model.allowsRename(request.caller, request.name, request.renameTo, RENAMED)
                    : model.allows(request.caller, request.act, request.name, request.way == Way.S3);
            String where = "%s in %s with %s".formatted(request, world.name, model);
            if (explains && request.act != null && request.caller.sessionPrefix() == null) {
                assertThat(explain(request)).as("the explanation of " + where).isEqualTo(expected);
            }
            String refusal = refusalOf(request, request.name);
            assertThat(refusal == null).as("%s: %s", refusal, where).isEqualTo(expected);
            if (request.act == Act.READ) {
                refusal = refusalOf(request, ".snapshot/then/" + request.name);
                assertThat(refusal == null)
                        .as("%s: the snapshot for %s", refusal, where)
                        .isEqualTo(expected);
            }
            seen.add(request.way + " " + Objects.toString(request.act, "RENAME") + " " + expected);
        }
        return seen;
    }

    private boolean explain(Request request) {
        String user = request.caller.name();
        ExplainedAccess answer = world.cluster
                .administrator()
                .explainAccess(ExplainAccessQuery.newBuilder()
                        .setUser(user == null ? "" : user.equals(ROLE) ? world.roleName() : world.real(user))
                        .setRole(ROLE.equals(user))
                        .setAction(request.act.action)
                        .setVolume("s3v")
                        .setBucket(world.name)
                        .setKey(request.name)
                        .build());
        return switch (request.way) {
            case S3 -> answer.getS3().getAllowed();
            case KEY, TOKEN_OF_KEY -> answer.getNativeWithKey().getAllowed();
            case TOKEN -> answer.getAllowed();
        };
    }

    /** Null = the request was served. */
    private String refusalOf(Request request, String name) {
        AutoCloseable client = clients.computeIfAbsent(
                Arrays.asList(request.caller, request.way), first -> open(request.caller, request.way));
        try {
            if (client instanceof S3Client s3) {
                send(s3, request.act, name);
            } else {
                boolean byRealName = world.random.nextBoolean();
                call(
                        ((OzoneClient) client)
                                .bucket(byRealName ? world.volume : "s3v", byRealName ? world.bucket : world.name),
                        request,
                        name);
            }
            return null;
        } catch (S3Exception e) {
            assertThat(e.statusCode()).as("%s: %s", request, e).isEqualTo(403);
            return e.toString();
        } catch (OzoneException e) {
            assertThat(e.code()).as("%s: %s", request, e).isEqualTo(ErrorCode.PERMISSION_DENIED);
            return e.toString();
        }
    }

    private void send(S3Client s3, Act act, String key) {
        switch (act) {
            case READ -> s3.getObjectAsBytes(r -> r.bucket(world.name).key(key));
            case LIST -> s3.listObjectsV2(r -> r.bucket(world.name).prefix(key).delimiter("/"));
            case CREATE, OVERWRITE -> s3.putObject(r -> r.bucket(world.name).key(key), RequestBody.empty());
            case DELETE -> s3.deleteObject(r -> r.bucket(world.name).key(key));
        }
    }

    private void call(OzoneBucket bucket, Request request, String name) {
        boolean asFile = world.isTree && world.random.nextBoolean();
        switch (request.act) {
            case null -> bucket.files().rename(pathOf(name), pathOf(request.renameTo), false);
            case READ -> bucket.lookup(name);
            case LIST -> {
                Object page = asFile ? bucket.files().list(pathOf(name), "", 0) : bucket.list(name, "", "/", 0);
                assertThat(page).isNotNull();
            }
            case CREATE, OVERWRITE -> bucket.put(name, ByteString.EMPTY, PutOptions.DEFAULT);
            case DELETE -> {
                if (asFile) {
                    bucket.files().delete(name, false);
                } else {
                    bucket.delete(name);
                }
            }
        }
    }

    private static String pathOf(String directory) {
        return directory.substring(0, directory.length() - 1);
    }

    private AutoCloseable open(Caller caller, Way way) {
        SecureEndpoints cluster = world.cluster;
        return switch (way) {
            case S3 -> cluster.s3Client(caller.name() == null ? null : keyOf(caller));
            case KEY -> cluster.connect(keyOf(caller));
            case TOKEN_OF_KEY -> {
                try (OzoneClient withKey = cluster.connect(keyOf(caller))) {
                    yield OzoneClient.connect(Settings.defaults(), withKey.createToken("", ""));
                }
            }
            case TOKEN ->
                OzoneClient.connect(
                        Settings.defaults(), cluster.administrator().createToken(world.real(caller.name()), ""));
        };
    }

    private AwsCredentials keyOf(Caller caller) {
        if (!caller.name().equals(ROLE)) {
            return world.keys.get(caller.name());
        }
        List<String> limit = Stream.of(Act.values())
                .map(act -> world.text(new Statement(false, true, ROLE, act, SESSION_PREFIX)))
                .toList();
        return world.cluster.assumeRole(
                world.keys.get("ben"),
                world.roleName(),
                caller.sessionPrefix() == null ? null : SecureEndpoints.policy(limit));
    }

    /** The next round connects again. */
    public void disconnect() throws Exception {
        for (AutoCloseable client : clients.values()) {
            client.close();
        }
        clients.clear();
    }

    @Override
    public void close() throws Exception {
        disconnect();
        world.close();
    }
}
