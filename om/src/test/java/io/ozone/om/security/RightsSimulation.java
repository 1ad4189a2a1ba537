package io.ozone.om.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.ozone.common.acl.Right;
import io.ozone.om.Commands;
import io.ozone.om.Replica;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.wire.Block;
import io.ozone.wire.Caller;
import io.ozone.wire.om.AclChange;
import io.ozone.wire.om.AclObject;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.ChangeAclCommand;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.FileCreation;
import io.ozone.wire.om.GetAclQuery;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.SetBucketPropertyCommand;
import io.ozone.wire.om.SetS3SecretCommand;
import io.ozone.wire.om.SetVolumePropertyCommand;
import io.ozone.wire.om.UnifyCommand;
import io.ozone.wire.om.Versioning;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Bob gets random rights on Alice's volume and sends random calls to OM's service, while Alice writes. {@link
 * RightsModel} judges every changed row and every answer.
 */
@Tag("slow")
class RightsSimulation {
    private static final long FIRST = Long.getLong("rights.simulation.first", 1);
    private static final int SEEDS = Integer.getInteger("rights.simulation.seeds", 12);
    private static final int STEPS = 2000;
    private static final String V = RandomCalls.VOLUME;
    private static final String SHARED_COPY = "SHARED_COPY";
    private static final Caller BOB = Caller.newBuilder().setUser("bob").build();

    private final Set<String> served = new TreeSet<>();
    /** The first violation by each kind of call. */
    private final Map<Object, String> violations = new LinkedHashMap<>();

    private Random random;
    private RandomCalls calls;
    private Replica replica;
    /** Runs between a command's admission and its entry in the log. */
    private Runnable meanwhile;
    /** The rows before the command was applied. */
    private RightsModel before;

    @Test
    void withoutTheRightNoRowChangesAndNothingIsReturned(@TempDir Path directory) {
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try (Replica opened = new Replica(directory.resolve("seed" + seed));
                    ServedOm service = new ServedOm(opened, "nobody", "bob=", "s3v", apply -> {
                        meanwhile.run();
                        apply.run();
                    })) {
                replica = opened;
                run(seed, service);
            }
        }
        assertThat(violations.keySet())
                .as(() -> violations.keySet() + String.join("", violations.values()))
                .isEmpty();
        if (SEEDS >= 12) {
            assertThat(served).contains(SHARED_COPY);
            assertThat(callsThatRightsAllow())
                    .as("calls that never succeed are not tested")
                    .filteredOn(call -> !served.contains(call))
                    .isEmpty();
        }
    }

    private static List<String> callsThatRightsAllow() {
        Map<Object, CallRule> rules = new HashMap<>(Rules.COMMANDS);
        rules.putAll(Rules.QUERIES);
        return rules.entrySet().stream()
                .filter(rule -> rule.getValue().who() == CallRule.Who.HOLDERS)
                .map(rule -> rule.getKey().toString())
                // Alice's volume is never empty, and her buckets have no object lock.
                .filter(name -> !Set.of("DELETE_VOLUME", "SET_KEY_LOCK").contains(name))
                .toList();
    }

    private void run(long seed, ServedOm service) {
        random = new Random(seed);
        calls = new RandomCalls(random);
        // Without policies and S3 ACLs, a unified bucket must allow no further change and no further read.
        replica.must(OmCommand.newBuilder()
                .setUnify(UnifyCommand.newBuilder().setUnified(seed % 2 == 0))
                .build());
        createNamespace();
        RightsModel rows = model();
        for (int step = 0; step < STEPS; step++) {
            if (step % 40 == 0) {
                replica.apply(Commands.snapshot(V, calls.pick(RandomCalls.BUCKETS), calls.pick(RandomCalls.SNAPSHOTS)));
                changeRights();
                aliceWrites(calls.pick(RandomCalls.BUCKETS), calls.pick(RandomCalls.NAMES));
                rows = model();
            }
            String where = "-Drights.simulation.first=%d -Drights.simulation.seeds=1, step %d".formatted(seed, step);
            if (random.nextInt(3) == 0) {
                query(
                        service,
                        (OmQuery) calls.next(OmQuery.newBuilder().setCaller(BOB).build(), rows),
                        rows,
                        where);
            } else {
                rows = submit(
                        service,
                        (OmCommand)
                                calls.next(OmCommand.newBuilder().setCaller(BOB).build(), rows),
                        rows,
                        where);
            }
        }
    }

    private RightsModel submit(ServedOm service, OmCommand command, RightsModel admitted, String where) {
        before = admitted;
        meanwhile = () -> {
            CreateKeyCommand create = command.getCreateKey();
            CommitKeyCommand commit = command.getCommitKey();
            String name = create.getKey() + commit.getKey();
            if ((create.hasCommit() || command.hasCommitKey()) && !name.endsWith("/") && random.nextInt(3) == 0) {
                put(create.getBucket() + commit.getBucket(), name);
                before = model();
            }
        };
        long index = replica.index();
        if (ServedOm.unlessRefused(service.submit(ServedOm.NATIVE, command), where) != null) {
            served.add(command.getCommandCase().toString());
            CreateKeyCommand create = command.getCreateKey();
            if (!create.getSourceKey().isEmpty()) {
                served.add(SHARED_COPY);
                if (!admitted.has(Right.READ, Rows.key(V, create.getBucket(), create.getSourceKey()))) {
                    found(SHARED_COPY, where, command, "a copy of a key that can't be read");
                }
            }
        }
        if (replica.index() == index) {
            return admitted;
        }
        RightsModel after = model();
        before.violations(admitted, after).forEach(change -> found(command.getCommandCase(), where, command, change));
        for (String bucket : after.rows(OmTables.SNAPSHOT_RESTORES).keySet()) {
            replica.apply(Commands.continueRestore(bucket, 1_000));
            after = model();
        }
        return after;
    }

    private void query(ServedOm service, OmQuery query, RightsModel rows, String where) {
        OmAnswer answer = ServedOm.unlessRefused(service.query(ServedOm.NATIVE, query), where);
        if (answer != null) {
            served.add(query.getQueryCase().toString());
            if (!mayKnow(rows, query, answer)) {
                found(query.getQueryCase(), where, query, answer);
            }
        }
    }

    private void found(Object kind, String where, Message call, Object effect) {
        violations.putIfAbsent(
                kind, "\n%s: %s leads to %s".formatted(where, call, effect).replaceAll("(?<=.)\\s+", " "));
    }

    private static boolean mayKnow(RightsModel rows, OmQuery query, OmAnswer answer) {
        Message asked = (Message) query.getField(query.getOneofFieldDescriptor(
                OmQuery.getDescriptor().getOneofs().get(0)));
        boolean inBucket = asked.getDescriptorForType().findFieldByName("bucket") != null;
        String bucket = inBucket ? Rows.bucket(V, Demand.text(asked, "bucket")) : "";
        if (inBucket && !RandomCalls.BUCKETS.contains(Demand.text(asked, "bucket"))) {
            bucket = Rows.bucket(Demand.text(asked, "volume"), Demand.text(asked, "bucket"));
        }
        String in = bucket + "/";
        if (rows.rows(OmTables.BUCKETS)
                        .getOrDefault(bucket, Bucket.getDefaultInstance())
                        .hasSnapshots()
                && !query.hasGetAcl()
                && !query.hasCheckFile()
                && query.toString().contains("\".snapshot/s")) {
            return mayKnow(rows, withOriginalNames(query), withOriginalNames(answer));
        }
        // There, a status needs either right, as a file's size is in its listing too.
        boolean unified = rows.rows(OmTables.BUCKETS)
                .getOrDefault(bucket, Bucket.getDefaultInstance())
                .getUnified();
        return switch (query.getQueryCase()) {
            case LOOKUP_KEY, GET_PATH -> {
                String name = answer.getKey().getName();
                // In a flat bucket, "dir//" is a key of its own.
                String stored = rows.rows(OmTables.KEYS).containsKey(in + name) ? name : name.replace("//", "/");
                yield rows.has(Right.READ, name.equals("/") ? bucket : in + stored)
                        || (unified
                                && query.hasGetPath()
                                && answer.getKey().getLocationsCount() == 0
                                && rows.maySee(in + stored));
            }
            case LIST_KEYS -> answer.getKeys().getKeysList().stream().allMatch(key -> rows.maySee(in + key.getName()));
            case LIST_KEY_VERSIONS ->
                answer.getVersions().getVersionsList().stream().allMatch(key -> rows.maySee(in + key.getName()));
            case LIST_MULTIPART_UPLOADS ->
                answer.getUploads().getUploadsList().stream().allMatch(one -> rows.maySee(in + one.getKey()));
            case LIST_DIRECTORY -> {
                String path = in + query.getListDirectory().getPath();
                yield (rows.maySee(path + "/")
                                || (unified && answer.getDirectory().getIsFile() && rows.has(Right.READ, path)))
                        && answer.getDirectory().getEntriesList().stream()
                                .allMatch(entry -> entry.getLocationsList().stream()
                                                .allMatch(block ->
                                                        block.getToken().isEmpty())
                                        || rows.has(
                                                Right.READ,
                                                answer.getDirectory().getIsFile()
                                                        ? path
                                                        : (path + "/").replace("//", "/") + entry.getName()));
            }
            case LIST_PARTS ->
                answer.getParts().getUpload().getOwner().equals("bob")
                        || rows.has(Right.WRITE, in + query.getListParts().getKey());
            case GET_ACL -> mayKnowAcl(rows, query.getGetAcl(), bucket);
            case GET_BUCKET_CONFIGURATION, GET_BUCKET_ACCESS -> rows.has(Right.READ_ACL, bucket);
            case LIST_SNAPSHOTS -> rows.has(Right.LIST, bucket);
            case LIST_CHANGES -> rows.has(Right.WRITE_ACL, bucket);
            case PLAN_RESTORE, PLAN_REWRITE, GET_BUCKET_REWRITE -> rows.owns(bucket);
            case INFO_BUCKET -> rows.has(Right.READ, bucket);
            case INFO_VOLUME -> rows.has(Right.READ, "/" + Demand.text(asked, "volume"));
            case LIST_BUCKETS -> rows.has(Right.LIST, "/" + Demand.text(asked, "volume"));
            case GET_S3_SECRET -> answer.getS3Secret().getUser().equals("bob");
            case CHECK_FILE ->
                rows.has(Right.WRITE, in + query.getCheckFile().getPath())
                        || rows.hasWhere(Right.CREATE, in + query.getCheckFile().getPath());
            case LIST_VOLUMES, SERVICE_LIST, GET_READ_ONLY, GET_SPACE, FIND_BUCKET, RENEW_LEASES, CHECK_WRITE -> true;
            default -> false;
        };
    }

    /** What a snapshot shows needs the present right to its original name. */
    @SuppressWarnings("unchecked")
    private static <M extends Message> M withOriginalNames(M message) {
        String text = message.toString()
                .replaceAll("name: \"\\.snapshot/s./\"", "name: \"/\"")
                .replaceAll("\"\\.snapshot/s\\d?/?", "\"");
        try {
            return (M) TextFormat.parse(text, message.getClass());
        } catch (TextFormat.ParseException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean mayKnowAcl(RightsModel rows, GetAclQuery query, String bucket) {
        String path = bucket + "/" + query.getName();
        return switch (query.getObject()) {
            case VOLUME_ACL ->
                rows.has(Right.READ_ACL, bucket.substring(0, bucket.lastIndexOf('/')))
                        || query.getVolume().equals("links");
            case BUCKET_ACL -> rows.has(Right.READ_ACL, bucket);
            default ->
                query.getName().isEmpty()
                        ? rows.has(Right.READ_ACL, bucket)
                        : rows.has(Right.READ_ACL, path)
                                || rows.hasOnPrefix(Right.READ_ACL, path.endsWith("/") ? path : path + "/");
        };
    }

    /** Bob owns a volume with a link to each of Alice's buckets. She has made him the access id "robot". */
    private void createNamespace() {

        replica.must(Commands.of(Commands.volume(V).setOwner("alice")));
        replica.must(Commands.of(Commands.volume("links").setOwner("bob")));
        replica.must(OmCommand.newBuilder()
                .setSetS3Secret(SetS3SecretCommand.newBuilder()
                        .setAccessId("robot")
                        .setUser("bob")
                        .setSecret("first"))
                .build());
        for (String bucket : RandomCalls.BUCKETS) {
            replica.must(Commands.of(Commands.bucket(V, bucket)
                    .setOwner("alice")
                    .setLayout(
                            bucket.equals("tree") ? BucketLayout.FILE_SYSTEM_OPTIMIZED : BucketLayout.OBJECT_STORE)));
            if (bucket.equals("versions")) {
                replica.put(V, bucket, "gone", 3);
                replica.must(Commands.versioning(V, bucket, Versioning.ENABLED));
            }
            replica.put(V, bucket, "made/", 0);
            List.of("top", "top", "gone", "dir/f", "dir/sub/g", "made/h")
                    .forEach(name -> replica.put(V, bucket, name, 5));
            replica.must(Commands.delete(V, bucket, "gone"));
            replica.must(Commands.configure(V, bucket, "alice", Commands.tagging("<Tagging></Tagging>")));
        }
        if (random.nextInt(3) == 0) {
            replica.must(Commands.versioning(V, "versions", Versioning.SUSPENDED));
        }
    }

    /** Takes Bob's rights on the volume and the buckets, and gives him a few others. */
    private void changeRights() {
        changeAcl(AclObject.VOLUME_ACL, "", "", random.nextInt(5) == 0);
        for (String bucket : RandomCalls.BUCKETS) {
            replica.apply(Commands.deleteBucket("links", bucket));
            replica.apply(Commands.of(Commands.bucket("links", bucket)
                    .setOwner("bob")
                    .setSource(BucketName.newBuilder().setVolume(V).setBucket(bucket))));
            replica.apply(OmCommand.newBuilder()
                    .setSetBucketProperty(SetBucketPropertyCommand.newBuilder()
                            .setVolume(V)
                            .setBucket(bucket)
                            .setOwner(random.nextInt(10) == 0 ? "bob" : "alice"))
                    .build());
            changeAcl(AclObject.BUCKET_ACL, bucket, "", random.nextInt(4) > 0);
            changeAcl(
                    AclObject.PREFIX_ACL,
                    bucket,
                    calls.pick(List.of("dir/", "dir/sub/", "made/")),
                    random.nextBoolean());
            changeAcl(AclObject.KEY_ACL, bucket, calls.pick(RandomCalls.NAMES), random.nextBoolean());
        }
        replica.apply(OmCommand.newBuilder()
                .setSetVolumeProperty(
                        SetVolumePropertyCommand.newBuilder().setVolume(V).setOwner("alice"))
                .build());
    }

    private void changeAcl(AclObject object, String bucket, String name, boolean gives) {
        replica.apply(OmCommand.newBuilder()
                .setChangeAcl(ChangeAclCommand.newBuilder()
                        .setObject(object)
                        .setVolume(V)
                        .setBucket(bucket)
                        .setName(name)
                        .setChange(AclChange.SET_ACL)
                        .addAllAcls(gives ? calls.entries() : List.of()))
                .build());
    }

    /** Her commands fail where Bob has put something in the way. */
    private void aliceWrites(String bucket, String name) {
        switch (random.nextInt(5)) {
            case 0 -> replica.apply(Commands.delete(V, bucket, name));
            case 1 -> {
                CreateKeyCommand.Builder open = Commands.open(V, bucket, name).setOwner("alice");
                replica.apply(Commands.of(
                        bucket.equals("tree")
                                ? open.setFile(FileCreation.newBuilder().setReplace(true))
                                : open));
            }
            case 2 -> {
                String id = replica.apply(
                                Commands.of(Commands.upload(V, bucket, name).setOwner("alice")))
                        .getUploadId();
                replica.apply(Commands.of(Commands.openPart(V, bucket, name, id, 1)
                        .setCommit(Commands.commit(V, bucket, name, 0).setEtag(Commands.md5(1)))));
            }
            default -> put(bucket, name);
        }
    }

    private void put(String bucket, String name) {
        Block block = replica.block(5);
        replica.apply(Commands.of(Commands.open(V, bucket, name, block)
                .setOwner("alice")
                .setCommit(Commands.commit(V, bucket, name, 0, block))));
    }

    private RightsModel model() {
        return new RightsModel(replica.reader(), "bob");
    }
}
