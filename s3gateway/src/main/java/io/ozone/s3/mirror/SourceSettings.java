package io.ozone.s3.mirror;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.configuration.DefaultEncryption;
import io.ozone.s3.configuration.StoredConfiguration;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.EncryptionScheme;
import io.ozone.wire.om.Mirror;
import io.ozone.wire.om.MirrorState;
import io.ozone.wire.om.Versioning;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetBucketAclResponse;
import software.amazon.awssdk.services.s3.model.Grant;
import software.amazon.awssdk.services.s3.model.Grantee;
import software.amazon.awssdk.services.s3.model.Owner;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** The settings of a source bucket at one moment, as its mirror should have them. */
final class SourceSettings {
    /** What some stores answer for a setting that they don't know, and SeaweedFS for absent ownership controls. */
    private static final Pattern NO_SETTING =
            Pattern.compile("<ListBucketResult[\\s>]|<ObjectOwnership></ObjectOwnership>");

    /** Ceph's name for the root element of a public access block. */
    private static final String MISNAMED_BLOCK = "BlockPublicAccessBlockConfiguration";

    private static final Pattern EVENT_RULE = Pattern.compile("<\\w+Configuration>\\s*<(Id|Event|Queue|Topic|Filter)");

    private final S3Client s3;
    private final String source;
    private final Versioning versioning;

    /** Empty = the source has none. What can't be read or copied is missing here, so the mirror keeps its own. */
    private final Map<BucketConfigurationKind, Optional<BucketConfiguration>> wanted =
            new EnumMap<>(BucketConfigurationKind.class);

    private final List<String> lost = new ArrayList<>();

    /** Fails if the source denies versions or locks that the mirror's state knows of. */
    SourceSettings(S3Client s3, Mirror mirror) {
        this.s3 = s3;
        this.source = mirror.getSourceBucket();
        // Without these two, versions or locks would be missing unnoticed, so a refusal stops the mirror.
        versioning = switch (unlessAbsent(() -> s3.getBucketVersioning(request -> request.bucket(source))
                        .statusAsString())
                .orElse("")) {
            case "Enabled" -> Versioning.ENABLED;
            case "Suspended" -> Versioning.SUSPENDED;
            default -> Versioning.UNVERSIONED;
        };
        wanted.put(
                BucketConfigurationKind.OBJECT_LOCK,
                document(StoredConfiguration.OBJECT_LOCK)
                        .filter(text -> text.contains(">Enabled<"))
                        .map(text -> parse(StoredConfiguration.OBJECT_LOCK, text)));
        requireNoLess(mirror);
        // Unless today's rules are copied, the mirror has none: earlier ones could delete what the source keeps.
        wanted.put(BucketConfigurationKind.LIFECYCLE, Optional.empty());
        for (StoredConfiguration setting : StoredConfiguration.values()) {
            if (setting != StoredConfiguration.OBJECT_LOCK) {
                unlessLost(
                                nameOf(setting.kind()),
                                () -> Optional.of(document(setting).map(text -> parse(setting, text))))
                        .ifPresent(known -> wanted.put(setting.kind(), known));
            }
        }
        noteLosses();
    }

    /** Otherwise a wrong answer would make a copier delete versions, or settle a key without them. */
    private void requireNoLess(Mirror mirror) {
        MirrorState known = mirror.getState();
        if ((known.getSourceHasVersions() && !hasVersions()) || (known.getSourceHasLocks() && !hasLocks())) {
            throw ErrorCode.INVALID_STATE.failure(
                    "Bucket %s has lost its versioning or object lock at the source, so it may be another one."
                            + " 'ozone mirror resume %s --accept-source' follows it, and deletes what it lacks",
                    source, mirror.getBucket());
        }
    }

    MirrorState.Builder noteIn(MirrorState.Builder state) {
        return state.setSourceHasVersions(hasVersions()).setSourceHasLocks(hasLocks());
    }

    boolean hasVersions() {
        return versioning != Versioning.UNVERSIONED;
    }

    boolean hasLocks() {
        return wanted.getOrDefault(BucketConfigurationKind.OBJECT_LOCK, Optional.empty())
                .isPresent();
    }

    /** What is not copied, each with its reason. */
    List<String> lost() {
        return List.copyOf(lost);
    }

    void applyTo(ObjectStore store, String bucket) {
        if (hasVersions() && store.bucket(bucket).versioning() != versioning) {
            store.setVersioning(bucket, versioning);
        }
        for (BucketConfigurationKind kind : differences(store, bucket)) {
            try {
                wanted.getOrDefault(kind, Optional.empty())
                        .ifPresentOrElse(
                                configuration -> store.putConfiguration(bucket, configuration),
                                () -> store.deleteConfiguration(bucket, kind));
            } catch (OzoneException e) {
                boolean isLasting = e.code() == ErrorCode.INVALID_ARGUMENT || e.code() == ErrorCode.NOT_IMPLEMENTED;
                if (!isLasting || kind == BucketConfigurationKind.OBJECT_LOCK) {
                    throw e;
                }
                lost.add(nameOf(kind) + ": " + Failures.describe(e));
                if (kind == BucketConfigurationKind.LIFECYCLE) {
                    store.deleteConfiguration(bucket, kind);
                }
            }
        }
    }

    /** The names of the settings that the mirror has otherwise. */
    List<String> compareWith(ObjectStore store, String bucket) {
        List<String> names = new ArrayList<>();
        if (hasVersions() && store.bucket(bucket).versioning() != versioning) {
            names.add("versioning");
        }
        differences(store, bucket).forEach(kind -> names.add(nameOf(kind)));
        return names;
    }

    private List<BucketConfigurationKind> differences(ObjectStore store, String bucket) {
        return wanted.entrySet().stream()
                .filter(setting -> switch (setting.getKey()) {
                    // A mirror may be protected better than its source.
                    case ENCRYPTION, PUBLIC_ACCESS_BLOCK, OWNERSHIP_CONTROLS ->
                        setting.getValue().isPresent()
                                && find(store, bucket, setting.getKey()).isEmpty();
                    case OBJECT_LOCK -> setting.getValue().isPresent();
                    default -> true;
                })
                .filter(setting -> !setting.getValue()
                        .map(BucketConfiguration::getDocument)
                        .equals(find(store, bucket, setting.getKey()).map(BucketConfiguration::getDocument)))
                .map(Map.Entry::getKey)
                .toList();
    }

    static Optional<BucketConfiguration> find(ObjectStore store, String bucket, BucketConfigurationKind kind) {
        try {
            return Optional.of(store.configuration(bucket, kind));
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.BUCKET_CONFIGURATION_NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private <T> Optional<T> unlessLost(String name, Supplier<Optional<T>> read) {
        try {
            return read.get();
        } catch (io.ozone.s3.error.S3Exception e) {
            lost.add(name + ": " + Failures.describe(e));
        } catch (S3Exception e) {
            if (e.statusCode() == 403) {
                lost.add(name + ": the remote's key may not read it");
            } else if (seemsAbsent(e) && SourceObjects.codeOf(e).isEmpty()) {
                lost.add(name + ": the source answers " + e.statusCode() + " without an error of S3");
            } else {
                throw e;
            }
        }
        return Optional.empty();
    }

    private BucketConfiguration parse(StoredConfiguration setting, String text) {
        BucketConfiguration parsed = setting.read(StandardCharsets.UTF_8.encode(text));
        if (setting == StoredConfiguration.ENCRYPTION
                && DefaultEncryption.of(parsed).scheme() == EncryptionScheme.SSE_KMS) {
            lost.add("encryption: the source's KMS key is not used here, so the bucket gets SSE-S3");
            return parse(
                    setting,
                    "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>AES256"
                            + "</SSEAlgorithm></ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>");
        }
        return parsed;
    }

    private Optional<String> document(StoredConfiguration setting) {
        try {
            return requestDocument(setting);
        } catch (S3Exception e) {
            // Garage answers without a code for these two. Without them, a bucket allows and deletes less.
            if (e.statusCode() == 404
                    && SourceObjects.codeOf(e).isEmpty()
                    && (setting == StoredConfiguration.CORS || setting == StoredConfiguration.LIFECYCLE)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Optional<String> requestDocument(StoredConfiguration setting) {
        return document(showing -> {
            Object unused = switch (setting) {
                case CORS -> s3.getBucketCors(request -> request.bucket(source).overrideConfiguration(showing));
                case ENCRYPTION ->
                    s3.getBucketEncryption(request -> request.bucket(source).overrideConfiguration(showing));
                case LIFECYCLE ->
                    s3.getBucketLifecycleConfiguration(
                            request -> request.bucket(source).overrideConfiguration(showing));
                case OBJECT_LOCK ->
                    s3.getObjectLockConfiguration(
                            request -> request.bucket(source).overrideConfiguration(showing));
                case OWNERSHIP_CONTROLS ->
                    s3.getBucketOwnershipControls(
                            request -> request.bucket(source).overrideConfiguration(showing));
                case PUBLIC_ACCESS_BLOCK ->
                    s3.getPublicAccessBlock(request -> request.bucket(source).overrideConfiguration(showing));
                case TAGGING ->
                    s3.getBucketTagging(request -> request.bucket(source).overrideConfiguration(showing));
                case WEBSITE ->
                    s3.getBucketWebsite(request -> request.bucket(source).overrideConfiguration(showing));
            };
        });
    }

    private static Optional<String> document(Consumer<Consumer<AwsRequestOverrideConfiguration.Builder>> call) {
        return unlessAbsent(() -> {
                    AtomicReference<byte[]> body = new AtomicReference<>(new byte[0]);
                    call.accept(RemoteClients.rewriting(sent -> {
                        body.set(sent);
                        return sent;
                    }));
                    return new String(body.get(), StandardCharsets.UTF_8);
                })
                .filter(text -> !text.isBlank() && !NO_SETTING.matcher(text).find())
                .map(text -> text.replace(MISNAMED_BLOCK, "PublicAccessBlockConfiguration"));
    }

    /** These settings name targets or users of the source. Here the same names could stand for others. */
    private void noteLosses() {
        noteLoss(
                "policy",
                () -> unlessAbsent(() -> s3.getBucketPolicy(request -> request.bucket(source))
                                .policy())
                        .filter(policy -> policy.strip().startsWith("{")));
        noteLoss(
                "notifications",
                () -> document(showing -> s3.getBucketNotificationConfiguration(
                                request -> request.bucket(source).overrideConfiguration(showing)))
                        .filter(text -> EVENT_RULE.matcher(text).find()));
        noteLoss(
                "replication",
                () -> unlessAbsent(() -> s3.getBucketReplication(request -> request.bucket(source))
                                .replicationConfiguration())
                        .filter(replication -> !replication.rules().isEmpty()));
        noteLoss(
                "logging",
                () -> unlessAbsent(() -> s3.getBucketLogging(request -> request.bucket(source))
                                .loggingEnabled())
                        .filter(logging ->
                                !Objects.toString(logging.targetBucket(), "").isEmpty()));
        noteLoss(
                "ACL",
                () -> unlessAbsent(() -> s3.getBucketAcl(request -> request.bucket(source)))
                        .filter(SourceSettings::grantsOthers));
    }

    private static boolean grantsOthers(GetBucketAclResponse acl) {
        List<Grantee> grantees = acl.grants().stream()
                .map(Grant::grantee)
                .filter(Objects::nonNull)
                .toList();
        // Garage names no owner, and grants only to the caller.
        Stream<String> owner = Stream.ofNullable(acl.owner()).map(Owner::id);
        long users = Stream.concat(owner, grantees.stream().map(Grantee::id))
                .filter(Objects::nonNull)
                .distinct()
                .count();
        return users > 1 || grantees.stream().anyMatch(grantee -> grantee.uri() != null);
    }

    private <T> void noteLoss(String name, Supplier<Optional<T>> read) {
        unlessLost(name, read)
                .ifPresent(any -> lost.add(name + ": it is about the source's users or targets. Set your own"));
    }

    /** Stores answer in several ways that a bucket lacks a setting, or that they have no such setting at all. */
    private static <T> Optional<T> unlessAbsent(Supplier<T> call) {
        try {
            return Optional.ofNullable(call.get());
        } catch (S3Exception e) {
            String code = SourceObjects.codeOf(e);
            // A proxy that has lost its route answers without a code.
            if ((seemsAbsent(e) && !code.isEmpty() && !code.equals("NoSuchBucket"))
                    || e.statusCode() == 501
                    || code.equals("NotImplemented")) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static boolean seemsAbsent(S3Exception failure) {
        return failure.statusCode() == 404 || failure.statusCode() == 405;
    }

    private static String nameOf(BucketConfigurationKind kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
