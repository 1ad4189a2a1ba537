package io.ozone.integration.access;

import static io.ozone.integration.access.AccessModel.ALL;
import static io.ozone.integration.access.AccessModel.GROUP;
import static io.ozone.integration.access.AccessModel.OWNER;
import static io.ozone.integration.access.AccessModel.SECRET;

import com.google.protobuf.ByteString;
import io.ozone.access.policy.Arns;
import io.ozone.client.BucketFiles;
import io.ozone.client.BucketOptions;
import io.ozone.client.OmGroups;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.client.VolumeOptions;
import io.ozone.common.acl.AclText;
import io.ozone.integration.access.AccessModel.Act;
import io.ozone.integration.access.AccessModel.Entry;
import io.ozone.integration.access.AccessModel.Statement;
import io.ozone.integration.group.OtherGroup;
import io.ozone.s3.iam.Groups;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Roles;
import io.ozone.wire.om.AttributeChange;
import io.ozone.wire.om.BucketLayout;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** One bucket of a cluster with random rules, its users, and the {@link AccessModel} of these rules. */
public final class AccessWorld implements AutoCloseable {
    static final List<String> DIRECTORIES = List.of("a/", "a/in/", "b/", "c/");
    static final List<String> FILES = List.of("a/f", "a/in/f", "a/in/" + SECRET, "b/f", "c/f", "c/" + SECRET);
    static final List<String> USERS = List.of("ann", "ben", OWNER);
    static final String ROLE = "role";

    final AccessModel model = new AccessModel();
    final SecureEndpoints cluster;
    final Random random;
    /** The bucket's name in S3. */
    final String name;

    final String volume;
    final String bucket;
    final boolean isTree;
    final Map<String, AwsCredentials> keys = new HashMap<>();
    private final long seed;
    private final S3Client owner;

    /** Creates the users and the files. Every third bucket is in another volume, and S3 reaches it through a link. */
    public AccessWorld(SecureEndpoints cluster, long seed) {
        this.cluster = cluster;
        this.seed = seed;
        this.random = new Random(seed * 0x9E3779B97F4A7C15L);
        this.name = "world" + seed;
        this.volume = seed % 3 == 0 ? "volume" + seed : "s3v";
        this.bucket = seed % 3 == 0 ? "linked" : name;
        this.isTree = random.nextInt(4) > 0;
        OzoneClient administrator = cluster.administrator();
        keys.put("ann", cluster.createUser(real("ann")));
        keys.put("ben", cluster.createUser(real("ben")));
        administrator.setS3Secret(real(OWNER), "secret-of-owner", "");
        keys.put(OWNER, AwsBasicCredentials.create(real(OWNER), "secret-of-owner"));
        cluster.iam().change(rows -> {
            Groups.create(rows, real(GROUP));
            Groups.add(rows, real(GROUP), real("ann"));
            Roles.create(
                    rows,
                    ROLE + seed,
                    SecureEndpoints.policy(List.of(
                            "{'Effect':'Allow','Action':'sts:AssumeRole','Principal':{'AWS':'" + real("ben") + "'}}")));
        });
        for (String missing : new TreeSet<>(List.of("s3v", volume))) {
            if (administrator.listVolumes("", missing, "", 1).items().stream()
                    .noneMatch(one -> one.name().equals(missing))) {
                administrator.createVolume(missing, VolumeOptions.DEFAULT);
            }
        }
        administrator.createBucket(
                volume,
                bucket,
                BucketOptions.DEFAULT
                        .withOwner(real(OWNER))
                        .withLayout(isTree ? BucketLayout.FILE_SYSTEM_OPTIMIZED : BucketLayout.OBJECT_STORE));
        // Another group would see the rules that follow a moment late.
        if (!administrator.omGroups().list().isEmpty()) {
            OtherGroup.move(administrator, volume, bucket, OmGroups.ROOT);
        }
        if (!volume.equals("s3v")) {
            administrator.linkBucket(volume, bucket, "s3v", name);
        }
        owner = cluster.s3Client(keys.get(OWNER));
        FILES.forEach(file -> owner.putObject(r -> r.bucket(name).key(file), RequestBody.fromString(file)));
    }

    /** The name in the cluster of a holder of the model. */
    String real(String holder) {
        return holder.equals(ROLE) ? Arns.role(ROLE + seed) : holder + seed;
    }

    String roleName() {
        return ROLE + seed;
    }

    /** An empty file that nothing but inherited rules protects. */
    void create(String file) {
        cluster.administrator().bucket(volume, bucket).put(file, ByteString.EMPTY, PutOptions.DEFAULT);
    }

    /** Call it when all files exist, because those that come later get modes of their own. */
    void setRules() {
        for (int i = 0; i < 12; i++) {
            boolean inBucketPolicy = random.nextBoolean();
            boolean allows = i >= 3;
            Act act = pick(List.of(Act.values()));
            String holder =
                    pick(inBucketPolicy ? List.of("ann", "ben", ROLE, ALL) : List.of("ann", "ben", ROLE, GROUP));
            String names = !allows && act != Act.LIST && random.nextBoolean()
                    ? SECRET
                    : pick(allows && i % 2 == 0 ? List.of("") : DIRECTORIES);
            model.statements.add(new Statement(inBucketPolicy, allows, holder, act, names));
        }
        for (int i = 0; i < 10; i++) {
            String where = pick(i < 4 ? List.of("") : i < 8 ? DIRECTORIES : FILES);
            model.entries.add(new Entry(
                    pick(List.of("ann", "ben", GROUP, ALL)), i < 8 ? pick(List.of(Act.values())) : Act.READ, where));
        }
        storeS3Acls();
        model.entries.forEach(this::store);
        storePolicies();
        model.enforcesModes = isTree && random.nextInt(3) == 0;
        BucketFiles files = cluster.administrator().bucket(volume, bucket).files();
        if (model.enforcesModes) {
            files.attributes("b")
                    .change(AttributeChange.newBuilder()
                            .setOwner(real("ann"))
                            .setMode(0700)
                            .build());
            files.attributes("")
                    .change(AttributeChange.newBuilder().setEnforced(true).build());
        }
        cluster.administrator().bucket(volume, bucket).snapshots().create("then");
    }

    private void storeS3Acls() {
        String reader = pick(List.of("ben", ALL));
        String file = pick(FILES);
        model.s3Grants.add(new Entry(reader, Act.READ, file));
        owner.putObjectAcl(r -> r.bucket(name).key(file).grantRead(grantee(reader)));
        if (random.nextInt(3) == 0) {
            Stream.of(Act.CREATE, Act.OVERWRITE, Act.DELETE)
                    .forEach(act -> model.s3Grants.add(new Entry("ben", act, "")));
            model.s3Grants.add(new Entry(ALL, Act.LIST, ""));
            owner.putBucketAcl(r -> r.bucket(name).grantWrite(grantee("ben")).grantRead(grantee(ALL)));
        }
        model.ignoresPublicAcls = random.nextInt(3) == 0;
        owner.putPublicAccessBlock(
                r -> r.bucket(name).publicAccessBlockConfiguration(c -> c.ignorePublicAcls(model.ignoresPublicAcls)));
    }

    private String grantee(String holder) {
        return holder.equals(ALL) ? "uri=http://acs.amazonaws.com/groups/global/AllUsers" : "id=" + real(holder);
    }

    private void store(Entry entry) {
        String who = switch (entry.holder()) {
            case ALL -> "world:";
            case GROUP -> "group:" + real(GROUP);
            default -> "user:" + real(entry.holder());
        };
        String text = who + ":" + entry.act().letter;
        OzoneClient administrator = cluster.administrator();
        if (FILES.contains(entry.name())) {
            administrator.keyAcl(volume, bucket, entry.name()).add(AclText.parseAll(text));
        } else {
            (entry.name().isEmpty()
                            ? administrator.bucketAcl(volume, bucket)
                            : administrator.prefixAcl(volume, bucket, entry.name()))
                    .add(AclText.parseAll(text + "," + text + "[DEFAULT]"));
        }
    }

    private void storePolicies() {
        Map<String, List<String>> byHolder = model.statements.stream()
                .collect(Collectors.groupingBy(
                        one -> one.inBucketPolicy() ? "" : one.holder(),
                        Collectors.mapping(this::text, Collectors.toList())));
        byHolder.forEach((holder, statements) -> {
            switch (holder) {
                case "" -> owner.putBucketPolicy(r -> r.bucket(name).policy(SecureEndpoints.policy(statements)));
                case ROLE -> cluster.setPolicy(Kind.ROLE, roleName(), statements);
                default -> cluster.setPolicy(holder.equals(GROUP) ? Kind.GROUP : Kind.USER, real(holder), statements);
            }
        });
    }

    String text(Statement one) {
        String pattern = one.names().equals(SECRET) ? "*" + SECRET : one.names() + "*";
        return "{'Effect':'%s','Action':'%s',%s'Resource':'arn:aws:s3:::%s}"
                .formatted(
                        one.allows() ? "Allow" : "Deny",
                        one.act().action,
                        !one.inBucketPolicy()
                                ? ""
                                : "'Principal':{'AWS':'" + (one.holder().equals(ALL) ? ALL : real(one.holder()))
                                        + "'},",
                        one.act() == Act.LIST
                                ? name + "','Condition':{'StringLike':{'s3:prefix':'" + pattern + "'}}"
                                : name + "/" + pattern + "'");
    }

    <T> T pick(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    @Override
    public void close() {
        owner.close();
    }
}
