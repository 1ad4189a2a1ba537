package io.ozone.cli.apply;

import com.google.protobuf.ByteString;
import io.ozone.access.policy.BucketPolicy;
import io.ozone.cli.BucketWalk;
import io.ozone.cli.sh.LayoutText;
import io.ozone.client.BucketChange;
import io.ozone.client.BucketInfo;
import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import io.ozone.client.VolumeOptions;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.s3.S3Settings;
import io.ozone.s3.configuration.ConfigurationVersions;
import io.ozone.s3.configuration.PublicAccessBlock;
import io.ozone.wire.Replication;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.Versioning;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

/** The section {@code buckets}: those of S3's volume. Links are left alone. */
final class Buckets {
    static final String SECTION = "buckets";

    private static final String OWNER = "owner";
    private static final String LAYOUT = "layout";
    private static final String REPLICATION = "replication";
    private static final String VERSIONING = "versioning";
    private static final String POLICY = "policy";
    private static final List<String> FIELDS = Stream.concat(
                    Stream.of(OWNER, LAYOUT, REPLICATION, VERSIONING, Quota.FIELD, POLICY),
                    Stream.of(BucketSetting.values()).map(BucketSetting::field))
            .toList();
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{1,61}[a-z0-9]");

    private final OzoneClient client;
    private final String volume;
    private final BucketLayout usualLayout;
    private final Map<String, BucketInfo> existing = new TreeMap<>();

    Buckets(OzoneClient client, Settings settings) {
        this.client = client;
        this.volume = settings.get(S3Settings.VOLUME_NAME);
        this.usualLayout = settings.get(S3Settings.DEFAULT_BUCKET_LAYOUT);
        BucketWalk.in(client, volume, bucket -> existing.put(bucket.name(), bucket));
    }

    /** @param usualOwner of new buckets that name none; empty = the caller */
    void plan(Plan plan, Value section, Inputs inputs, String usualOwner) {
        section.entries()
                .forEach((name, declared) -> plan.addEntry(declared, () -> {
                    declared.having(FIELDS);
                    BucketInfo now = existing.get(name);
                    int first = plan.size();
                    if (now == null) {
                        planNew(plan, declared, usualOwner);
                    } else {
                        planProperties(plan, declared, now);
                    }
                    declared.find(VERSIONING).ifPresent(value -> planVersioning(plan, name, value, now));
                    if (declared.find(BucketSetting.OBJECT_LOCK.field()).isPresent()
                            && !declared.find(VERSIONING).map(Value::flag).orElse(false)) {
                        throw declared.failure("a bucket with 'objectLock' needs 'versioning: true'");
                    }
                    planSettings(plan, declared, inputs);
                    boolean affectsObjects = plan.linesFrom(first)
                            .anyMatch(line -> !line.detail().equals(BucketSetting.TAGS.field()));
                    int last = plan.size();
                    Optional<BucketConfiguration> policy = wantedPolicy(declared, inputs);
                    planDocument(plan, declared, POLICY, BucketConfigurationKind.POLICY, policy, Buckets::policy);
                    if (now != null && affectsObjects && last < plan.size()) {
                        Optional<BucketConfiguration> block =
                                wanted(declared, BucketSetting.PUBLIC_ACCESS_BLOCK, inputs);
                        narrowed(declared, stored(name, BucketConfigurationKind.POLICY), policy, block);
                        plan.insert(first, declared, () -> narrow(declared, policy, block));
                    }
                }));
    }

    void planRemovals(Plan plan, Value section) {
        existing.forEach((name, bucket) -> {
            if (section.find(name).isPresent() || bucket.isLink() || !plan.prunes()) {
                return;
            }
            if (bucket.usedNamespace() > 0 || bucket.usedBytes() > 0) {
                plan.warn(subject(name) + " is kept, because it has data");
            } else {
                // OM refuses this if data has arrived meanwhile.
                plan.delete(section, subject(name), () -> client.deleteBucket(volume, name));
            }
        });
    }

    private static String subject(String bucket) {
        return "bucket " + bucket;
    }

    private void planNew(Plan plan, Value declared, String usualOwner) {
        String name = declared.name();
        if (!NAME.matcher(name).matches()) {
            throw declared.failure(
                    "'%s' is no name for a bucket: use 3 to 63 lower-case letters, digits, dots and hyphens", name);
        }
        Quota quota = declared.find(Quota.FIELD)
                .map(value -> Quota.of(value, Quota.NONE))
                .orElse(Quota.NONE);
        BucketOptions options = BucketOptions.DEFAULT
                .withOwner(declared.find(OWNER).map(Buckets::owner).orElse(usualOwner))
                .withLayout(declared.find(LAYOUT).map(Buckets::layout).orElse(usualLayout))
                .withReplication(
                        declared.find(REPLICATION).map(Buckets::replication).orElse(null))
                .withSpaceQuota(quota.bytes())
                .withNamespaceQuota(quota.keys());
        boolean isUnlimited = quota.bytes() == 0
                && declared.find(Quota.FIELD)
                        .flatMap(value -> value.find("space"))
                        .isPresent();
        plan.add(declared, Plan.ADD, subject(name), "", () -> {
            create(name, options);
            if (isUnlimited) {
                // OM may give each new bucket a quota.
                client.setBucket(volume, name, BucketChange.NONE.withSpaceQuota(0));
            }
        });
    }

    private void create(String name, BucketOptions options) {
        try {
            client.createBucket(volume, name, options);
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.VOLUME_NOT_FOUND) {
                throw e;
            }
            client.createVolume(volume, VolumeOptions.DEFAULT);
            client.createBucket(volume, name, options);
        }
    }

    private void planProperties(Plan plan, Value declared, BucketInfo now) {
        String name = now.name();
        if (now.isLink()) {
            throw declared.failure("%s is a link to %s, and can't be declared", name, now.source());
        }
        declared.find(LAYOUT).filter(value -> layout(value) != now.layout()).ifPresent(value -> {
            throw value.failure("the bucket has the layout %s, which can't change", now.layout());
        });
        declared.find(OWNER)
                .filter(value -> !value.text().equals(now.owner()))
                .ifPresent(value -> change(plan, name, value, BucketChange.NONE.withOwner(owner(value))));
        declared.find(REPLICATION)
                .filter(value -> !replication(value).equals(now.replication()))
                .ifPresent(value -> change(plan, name, value, BucketChange.NONE.withReplication(replication(value))));
        // OM may give each bucket a quota, which pruning must not take away.
        if (declared.find(Quota.FIELD).isPresent()) {
            Quota.plan(
                    plan,
                    declared,
                    subject(name),
                    new Quota(now.spaceQuota(), now.namespaceQuota()),
                    quota -> client.setBucket(
                            volume,
                            name,
                            BucketChange.NONE.withSpaceQuota(quota.bytes()).withNamespaceQuota(quota.keys())));
        }
    }

    private void planVersioning(Plan plan, String name, Value value, @Nullable BucketInfo now) {
        boolean enabled = now != null && now.versioning() == Versioning.ENABLED;
        if (value.flag() != enabled) {
            change(
                    plan,
                    name,
                    value,
                    BucketChange.NONE.withVersioning(enabled ? Versioning.SUSPENDED : Versioning.ENABLED));
        }
    }

    private void change(Plan plan, String name, Value value, BucketChange change) {
        plan.add(
                value,
                Plan.CHANGE,
                subject(name),
                value.name() + " " + value.text(),
                () -> client.setBucket(volume, name, change));
    }

    /**
     * Settings and the policy change in separate steps. In between, nobody may use the old policy with the new
     * settings, or the new policy with the old ones.
     */
    private void narrow(Value bucket, Optional<BucketConfiguration> next, Optional<BucketConfiguration> nextBlock) {
        BucketConfigurationKind kind = BucketConfigurationKind.POLICY;
        Optional<BucketConfiguration> now = stored(bucket.name(), kind);
        // Another peer may have applied the file since the plan was made.
        if (!now.map(Buckets::policy).equals(next.map(Buckets::policy))) {
            narrowed(bucket, now, next, nextBlock)
                    .ifPresentOrElse(
                            policy -> client.putBucketConfiguration(volume, bucket.name(), policy),
                            () -> now.ifPresent(any -> client.deleteBucketConfiguration(volume, bucket.name(), kind)));
        }
    }

    private Optional<BucketConfiguration> narrowed(
            Value bucket,
            Optional<BucketConfiguration> now,
            Optional<BucketConfiguration> next,
            Optional<BucketConfiguration> nextBlock) {
        Optional<BucketConfiguration> block = stored(bucket.name(), BucketConfigurationKind.PUBLIC_ACCESS_BLOCK);
        return bucket.locate(() -> CommonPolicy.of(
                bucket.name(),
                new CommonPolicy.State(now, block),
                new CommonPolicy.State(next, nextBlock.or(() -> block))));
    }

    /** The block of public access holds other settings in check, so it gains flags first and loses them last. */
    private void planSettings(Plan plan, Value bucket, Inputs inputs) {
        BucketSetting block = BucketSetting.PUBLIC_ACCESS_BLOCK;
        wanted(bucket, block, inputs).ifPresent(next -> {
            Optional<BucketConfiguration> now = stored(bucket.name(), block.kind());
            BucketConfiguration both =
                    now.map(old -> PublicAccessBlock.union(old, next)).orElse(next);
            if (!now.map(PublicAccessBlock::of).equals(Optional.of(PublicAccessBlock.of(both)))) {
                plan.record(bucket, () -> client.putBucketConfiguration(volume, bucket.name(), both));
            }
        });
        Stream.of(BucketSetting.values())
                .filter(setting -> setting != block)
                .forEach(setting -> planSetting(plan, bucket, setting, inputs));
        planSetting(plan, bucket, block, inputs);
    }

    private void planSetting(Plan plan, Value bucket, BucketSetting setting, Inputs inputs) {
        planDocument(plan, bucket, setting.field(), setting.kind(), wanted(bucket, setting, inputs), setting::write);
    }

    private static Optional<BucketConfiguration> wanted(Value bucket, BucketSetting setting, Inputs inputs) {
        return bucket.find(setting.field())
                .map(value -> setting == BucketSetting.TAGS ? value : inputs.document(value))
                .filter(document -> !document.entries().isEmpty())
                .map(document -> document.locate(() -> setting.read(document)));
    }

    private Optional<BucketConfiguration> wantedPolicy(Value bucket, Inputs inputs) {
        return bucket.find(POLICY).map(inputs::document).map(document -> {
            ByteString json = ByteString.copyFromUtf8(PolicyJson.of(document));
            // A stored policy may have been set through a link, or before today's checks applied.
            Optional<BucketConfiguration> same = stored(bucket.name(), BucketConfigurationKind.POLICY)
                    .filter(now -> document.locate(
                            () -> PolicyJson.areSame(now.getDocument().toStringUtf8(), json.toStringUtf8())));
            if (same.isPresent()) {
                return same.get();
            }
            BucketPolicy policy = document.locate(() -> BucketPolicy.parse(json.asReadOnlyByteBuffer(), bucket.name()));
            document.check(policy::requireSupported);
            if (policy.isPublic() && blocksPublicPolicy(bucket, inputs)) {
                throw document.failure("the policy is public, and 'publicAccessBlock' blocks public policies");
            }
            return BucketConfiguration.newBuilder()
                    .setKind(BucketConfigurationKind.POLICY)
                    .setPolicyBucket(bucket.name())
                    .setDocument(json)
                    .build();
        });
    }

    private boolean blocksPublicPolicy(Value bucket, Inputs inputs) {
        BucketSetting block = BucketSetting.PUBLIC_ACCESS_BLOCK;
        return bucket.find(block.field())
                .map(value -> block.read(inputs.document(value)))
                .or(() -> stored(bucket.name(), block.kind()))
                .filter(found -> PublicAccessBlock.of(found).blocksPublicPolicy())
                .isPresent();
    }

    /** @param meaning is equal for documents that differ only in their layout */
    private void planDocument(
            Plan plan,
            Value bucket,
            String field,
            BucketConfigurationKind kind,
            Optional<BucketConfiguration> wanted,
            Function<BucketConfiguration, Object> meaning) {
        String name = bucket.name();
        Optional<BucketConfiguration> now = stored(name, kind);
        Value origin = bucket.find(field).orElse(bucket);
        if (wanted.isPresent() && !wanted.map(meaning).equals(now.map(meaning))) {
            origin.check(() -> ConfigurationVersions.require(wanted.get(), client::clusterVersion));
            plan.add(
                    origin,
                    now.isEmpty() ? Plan.ADD : Plan.CHANGE,
                    subject(name),
                    field,
                    () -> client.putBucketConfiguration(volume, name, wanted.get()));
        } else if (wanted.isEmpty()
                && now.isPresent()
                && kind != BucketConfigurationKind.OBJECT_LOCK
                && plan.prunes()) {
            plan.add(
                    origin,
                    Plan.REMOVE,
                    subject(name),
                    field,
                    () -> client.deleteBucketConfiguration(volume, name, kind));
        }
    }

    private Optional<BucketConfiguration> stored(String name, BucketConfigurationKind kind) {
        try {
            return existing.containsKey(name)
                    ? Optional.of(client.bucketConfiguration(volume, name, kind))
                    : Optional.empty();
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.BUCKET_CONFIGURATION_NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static Object policy(BucketConfiguration stored) {
        return PolicyJson.tree(stored.getDocument().toStringUtf8());
    }

    private static String owner(Value value) {
        String name = value.text();
        if (name.isEmpty() || !name.equals(name.strip())) {
            throw value.failure("'%s' is no name of a user: it is empty, or has blanks around it", name);
        }
        return name;
    }

    private static BucketLayout layout(Value value) {
        try {
            return new LayoutText().convert(value.text());
        } catch (TypeConversionException e) {
            throw value.failure("%s", e.getMessage());
        }
    }

    private static Replication replication(Value value) {
        return value.locate(() -> Schemes.canonical(Schemes.parse(value.text())));
    }

    Map<String, Object> export() {
        Map<String, Object> all = new LinkedHashMap<>();
        existing.values().stream()
                .filter(bucket -> !bucket.isLink())
                .forEach(bucket -> all.put(bucket.name(), export(bucket)));
        return all;
    }

    private Map<String, Object> export(BucketInfo bucket) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(OWNER, bucket.owner());
        fields.put(LAYOUT, bucket.layout().name());
        if (bucket.replication() != null) {
            fields.put(REPLICATION, Schemes.name(bucket.replication()));
        }
        if (bucket.versioning() != Versioning.UNVERSIONED) {
            fields.put(VERSIONING, bucket.versioning() == Versioning.ENABLED);
        }
        Declaration.putIfAny(fields, Quota.FIELD, new Quota(bucket.spaceQuota(), bucket.namespaceQuota()).fields());
        for (BucketSetting setting : BucketSetting.values()) {
            stored(bucket.name(), setting.kind()).ifPresent(found -> fields.put(setting.field(), setting.write(found)));
        }
        stored(bucket.name(), BucketConfigurationKind.POLICY).ifPresent(found -> fields.put(POLICY, policy(found)));
        return fields;
    }
}
