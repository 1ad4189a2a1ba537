package io.ozone.om.security;

import static io.ozone.om.security.ServedOm.statement;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.acl.AclText;
import io.ozone.kv.Table;
import io.ozone.om.Commands;
import io.ozone.om.Replica;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.wire.Block;
import io.ozone.wire.Caller;
import io.ozone.wire.om.AclChange;
import io.ozone.wire.om.AclObject;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.ChangeAclCommand;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Versioning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Bob signs in with an access key that has random permissions, and sends random calls of every kind. He has the name of
 * an administrator, owns the volume, and has every native right, none of which may count. Each changed row and each
 * answer must be one that S3 would give him.
 */
@Tag("slow")
class AccessKeySimulation {
    private static final long FIRST = Long.getLong("rights.simulation.first", 1);
    private static final int SEEDS = Integer.getInteger("rights.simulation.seeds", 8);
    private static final int STEPS = 2000;
    private static final String V = RandomCalls.VOLUME;
    private static final Caller BOB = Caller.newBuilder().setUser("bob").build();
    private static final List<String> PREFIXES = List.of("", "", "dir/", "dir/sub/", "made/", "top", "new");
    private static final List<Table<?, ?>> UNTOUCHED = List.of(
            OmTables.VOLUMES,
            OmTables.BUCKET_CONFIGURATIONS,
            OmTables.PREFIXES,
            OmTables.S3_SECRETS,
            OmTables.IDENTITIES,
            OmTables.SNAPSHOTS,
            OmTables.SNAPSHOT_SCHEDULES,
            OmTables.SNAPSHOT_RESTORES,
            OmTables.BLOCK_LEASES,
            OmTables.ENCRYPTION_KEYS,
            OmTables.OWNER_QUOTAS,
            OmTables.LINKS);

    private enum Act {
        READ("GetObject GetObjectVersion"),
        READ_TAGS("GetObjectTagging GetObjectVersionTagging"),
        WRITE("PutObject AbortMultipartUpload ListMultipartUploadParts"),
        TAG("PutObjectTagging PutObjectVersionTagging DeleteObjectTagging DeleteObjectVersionTagging"),
        DELETE("DeleteObject DeleteObjectVersion"),
        LIST("ListBucket ListBucketVersions ListBucketMultipartUploads");

        final String actions;

        Act(String actions) {
            this.actions = actions;
        }
    }

    private record Grant(boolean allows, Act act, String prefix) {
        String text() {
            String effect = allows ? "Allow" : "Deny";
            return act == Act.LIST
                    ? statement(effect, act.actions, "*")
                            .replace("}", ", 'Condition': {'StringLike': {'s3:prefix': '" + prefix + "*'}}}")
                    : RandomCalls.BUCKETS.stream()
                            .map(bucket -> statement(effect, act.actions, bucket + "/" + prefix + "*"))
                            .collect(Collectors.joining(","));
        }
    }

    private final Set<String> served = new TreeSet<>();
    private final List<Grant> grants = new ArrayList<>();
    private Replica replica;

    @Test
    void anAccessKeyChangesAndLearnsOnlyWhatS3WouldLetIt(@TempDir Path directory) {
        for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
            try (Replica opened = new Replica(directory.resolve("seed" + seed));
                    ServedOm service = new ServedOm(opened, "bob", "bob=admins", V, Runnable::run)) {
                replica = opened;
                run(seed, service);
            }
        }
        if (SEEDS >= 8) {
            assertThat(served)
                    .contains(
                            "CREATE_KEY",
                            "COMMIT_KEY",
                            "RENAME_KEY",
                            "RENAME_PATH",
                            "DELETE_KEY",
                            "DELETE_KEYS",
                            "DELETE_PATH",
                            "SET_KEY_TAGS",
                            "TRUNCATE_FILE",
                            "LOOKUP_KEY",
                            "LIST_KEYS",
                            "GET_PATH",
                            "LIST_DIRECTORY");
        }
    }

    private void run(long seed, ServedOm service) {
        Random random = new Random(seed);
        RandomCalls calls = new RandomCalls(random);
        createNamespace();
        Origin key = null;
        RightsModel rows = null;
        for (int step = 0; step < STEPS; step++) {
            if (step % 40 == 0) {
                grants.clear();
                for (int i = 0; i < 16; i++) {
                    boolean allows = i > 1;
                    grants.add(new Grant(
                            allows,
                            calls.pick(List.of(Act.values())),
                            calls.pick(allows ? PREFIXES : PREFIXES.subList(2, PREFIXES.size()))));
                }
                key = service.signIn("bob", V, grants.stream().map(Grant::text).toList(), "admins");
                RandomCalls.BUCKETS.forEach(bucket -> aliceWrites(bucket, calls.pick(RandomCalls.NAMES)));
                replica.apply(Commands.snapshot(V, calls.pick(RandomCalls.BUCKETS), calls.pick(RandomCalls.SNAPSHOTS)));
                rows = new RightsModel(replica.reader(), "bob");
            }
            String where = "-Drights.simulation.first=%d -Drights.simulation.seeds=1, step %d".formatted(seed, step);
            if (random.nextInt(3) == 0) {
                OmQuery query =
                        (OmQuery) calls.next(OmQuery.newBuilder().setCaller(BOB).build(), rows);
                OmAnswer answer = ServedOm.unlessRefused(service.query(key, query), where);
                if (answer != null) {
                    served.add(query.getQueryCase().name());
                    assertThat(mayKnow(query, answer))
                            .as("%s: %s gets %s under %s", where, query, answer, grants)
                            .isTrue();
                }
                continue;
            }
            OmCommand command = random.nextInt(10) == 0
                    ? rename(calls)
                    : (OmCommand)
                            calls.next(OmCommand.newBuilder().setCaller(BOB).build(), rows);
            OmReply reply = ServedOm.unlessRefused(service.submit(key, command), where);
            if (reply != null) {
                served.add(command.getCommandCase().name());
                RightsModel after = new RightsModel(replica.reader(), "bob");
                assertThat(violations(rows, after))
                        .as("%s: %s under %s", where, command, grants)
                        .isEmpty();
                assertThat(isBare(reply.getKey())).as("%s: %s", where, reply).isTrue();
                rows = after;
            }
        }
    }

    /** A rename needs three rights and two fitting names, which hardly any random call has. */
    private static OmCommand rename(RandomCalls calls) {
        String bucket = calls.pick(List.of("flat", "tree"));
        String from = calls.pick(RandomCalls.NAMES);
        String to = calls.pick(RandomCalls.NAMES);
        return (bucket.equals("tree") ? Commands.renamePath(V, bucket, from, to) : Commands.rename(V, bucket, from, to))
                .toBuilder().setCaller(BOB).build();
    }

    private boolean may(Act act, String name) {
        List<Grant> applying = grants.stream()
                .filter(grant -> grant.act == act && name.startsWith(grant.prefix))
                .toList();
        return !applying.isEmpty() && applying.stream().allMatch(Grant::allows);
    }

    private List<String> violations(RightsModel before, RightsModel after) {
        List<String> found = new ArrayList<>();
        UNTOUCHED.stream()
                .filter(table -> !before.rows(table).equals(after.rows(table)))
                .forEach(table -> found.add("changed " + table));
        if (!before.rows(OmTables.BUCKETS)
                .keySet()
                .equals(after.rows(OmTables.BUCKETS).keySet())) {
            found.add("changed the buckets");
        }
        Map<String, Key> old = before.rows(OmTables.KEYS);
        Map<String, Key> now = after.rows(OmTables.KEYS);
        old.forEach((row, key) -> {
            if (!now.containsKey(row) && !key.getImplicit() && !may(Act.DELETE, nameOf(row))) {
                found.add("deleted " + row);
            }
        });
        now.forEach((row, key) -> {
            Key was = old.getOrDefault(row, Key.getDefaultInstance());
            boolean resurfaced = before.rows(OmTables.VERSIONS).values().stream()
                    .anyMatch(version -> version.getObjectId() == key.getObjectId());
            if (key.equals(was) || Directories.isDirectory(key) || (resurfaced && may(Act.DELETE, nameOf(row)))) {
                return;
            }
            boolean onlyTags = was.getObjectId() == key.getObjectId()
                    && was.getBlocksList().equals(key.getBlocksList())
                    && may(Act.TAG, nameOf(row));
            if (!onlyTags && !may(Act.WRITE, nameOf(row))) {
                found.add("wrote " + row);
            }
            if (key.getTagsCount() > 0 && !key.getTagsList().equals(was.getTagsList()) && !may(Act.TAG, nameOf(row))) {
                found.add("tagged " + row);
            }
            List<String> sources = old.entrySet().stream()
                    .filter(other -> Rows.bucketOf(other.getKey()).equals(Rows.bucketOf(row)))
                    .filter(other -> other.getValue().getBlocksList().stream()
                            .anyMatch(block -> key.getBlocksList().contains(block)
                                    && !was.getBlocksList().contains(block)))
                    .map(other -> nameOf(other.getKey()))
                    .toList();
            if (!sources.isEmpty() && sources.stream().noneMatch(source -> may(Act.READ, source))) {
                found.add("moved the data of " + sources + " to " + row);
            }
        });
        return found;
    }

    private static String nameOf(String row) {
        return row.substring(Rows.bucketOf(row).length() + 1);
    }

    private boolean mayKnow(OmQuery query, OmAnswer answer) {
        Key key = answer.getKey().getKey();
        String name = original(answer.getKey().getName());
        boolean partsAreAllowed = key.getAclsCount() == 0
                && (key.getTagsCount() == 0 || may(Act.READ_TAGS, name))
                && (key.getMetadataCount() == 0 || may(Act.READ, name));
        return switch (query.getQueryCase()) {
            case LOOKUP_KEY -> may(Act.READ, name) && partsAreAllowed;
            case GET_PATH ->
                partsAreAllowed && (Directories.isDirectory(key) || may(Act.READ, name) || may(Act.LIST, name));
            case LIST_KEYS ->
                mayList(query.getListKeys().getPrefix())
                        && answer.getKeys().getKeysList().stream().allMatch(one -> isBare(one.getKey()));
            case LIST_KEY_VERSIONS ->
                mayList(query.getListKeyVersions().getPrefix())
                        && answer.getVersions().getVersionsList().stream().allMatch(one -> isBare(one.getKey()));
            case LIST_MULTIPART_UPLOADS ->
                mayList(query.getListMultipartUploads().getPrefix());
            case LIST_DIRECTORY -> {
                String path = original(query.getListDirectory().getPath()).replaceFirst("/$", "");
                yield answer.getDirectory().getEntriesList().stream().allMatch(one -> isBare(one.getKey()))
                        && (answer.getDirectory().getIsFile()
                                ? may(Act.READ, path) || may(Act.LIST, path)
                                : may(Act.LIST, path.isEmpty() ? "" : path + "/"));
            }
            case LIST_PARTS ->
                answer.getParts().getUpload().getOwner().equals("bob")
                        || may(Act.WRITE, query.getListParts().getKey());
            case CHECK_FILE ->
                isBare(key) && may(Act.WRITE, query.getCheckFile().getPath().replaceFirst("/$", ""));
            case INFO_VOLUME -> answer.getVolume().getOwner().isEmpty();
            case INFO_BUCKET ->
                answer.getBucket().getOwner().isEmpty() && answer.getBucket().getAclsCount() == 0;
            case SERVICE_LIST, GET_READ_ONLY, GET_SPACE, FIND_BUCKET, RENEW_LEASES, CHECK_WRITE -> true;
            default -> false;
        };
    }

    private boolean mayList(String prefix) {
        return may(Act.LIST, prefix) || may(Act.LIST, original(prefix));
    }

    private static String original(String name) {
        return name.replaceFirst("^\\.snapshot/s?\\d?/?", "");
    }

    private static boolean isBare(Key key) {
        return key.getAclsCount() + key.getTagsCount() + key.getMetadataCount() == 0;
    }

    private void createNamespace() {
        replica.must(Commands.of(Commands.volume(V).setOwner("bob")));
        replica.must(Commands.of(Commands.volume("links").setOwner("bob")));
        replica.must(OmCommand.newBuilder()
                .setChangeAcl(ChangeAclCommand.newBuilder()
                        .setObject(AclObject.VOLUME_ACL)
                        .setVolume(V)
                        .setChange(AclChange.SET_ACL)
                        .addAllAcls(AclText.parseAll("user:bob:a,user:bob:a[DEFAULT]")))
                .build());
        for (String bucket : RandomCalls.BUCKETS) {
            replica.must(Commands.of(Commands.bucket(V, bucket)
                    .setOwner("bob")
                    .setLayout(
                            bucket.equals("tree") ? BucketLayout.FILE_SYSTEM_OPTIMIZED : BucketLayout.OBJECT_STORE)));
            replica.must(Commands.of(Commands.bucket("links", bucket)
                    .setSource(BucketName.newBuilder().setVolume(V).setBucket(bucket))));
            if (bucket.equals("versions")) {
                replica.must(Commands.versioning(V, bucket, Versioning.ENABLED));
            }
            replica.put(V, bucket, "made/", 0);
            List.of("top", "dir/f", "dir/sub/g", "made/h").forEach(name -> aliceWrites(bucket, name));
        }
    }

    /** Her commands fail where Bob has put something in the way. */
    private void aliceWrites(String bucket, String name) {
        Block block = replica.block(5);
        CreateKeyCommand.Builder key = Commands.open(V, bucket, name, block)
                .setOwner("alice")
                .addMetadata(Commands.pair("color", "red"))
                .setCommit(Commands.commit(V, bucket, name, 0, block));
        replica.apply(
                Commands.of(block.getId().getLocalId() % 2 == 0 ? key : key.addTags(Commands.pair("class", "secret"))));
    }
}
