package io.ozone.om.security;

import io.ozone.access.action.Action;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Encryption;
import io.ozone.wire.om.EncryptionScheme;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmReply;
import io.ozone.wire.om.Upload;
import io.ozone.wire.om.Volume;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Removes from a reply what its caller may not read. OM's replies have whole rows, while S3 needs an action of its own
 * for metadata, tags and locks, and shows no native entries.
 */
@NullMarked
final class Visibility {
    private enum Part {
        METADATA,
        TAGS,
        LOCK,
        /** Owners, times, sizes and settings. */
        STATUS
    }

    private static final Map<Part, List<String>> READING = Map.of(
            Part.METADATA, List.of(Action.GET_OBJECT, "s3:GetObjectVersion"),
            Part.TAGS, List.of(Action.GET_OBJECT_TAGGING, "s3:GetObjectVersionTagging"),
            Part.LOCK, List.of("s3:GetObjectRetention", "s3:GetObjectLegalHold"));

    /** Whether the caller gets only what S3 would show. */
    private boolean likeS3;
    /** Whether the reply is about one object, whose parts were decided one by one. */
    private boolean ofOneObject;

    private final Set<Part> hidden = EnumSet.noneOf(Part.class);

    /** Whether a gateway takes the entry as verified, or decides by it. */
    static boolean isOfGateways(KeyValue entry) {
        String name = entry.getKey().toLowerCase(Locale.ROOT);
        return GatewayMetadata.NAMES.contains(name)
                || name.equals(GatewayMetadata.RENAME_TOKEN)
                || (name.startsWith("x-amz-") && !name.startsWith("x-amz-meta-"));
    }

    void narrowToS3() {
        likeS3 = true;
    }

    /** Listings and the replies to commands show whole rows, without a decision for each. */
    void narrowToUndenied(CallPermit permit) {
        if (likeS3 || ofOneObject) {
            return;
        }
        READING.forEach((part, actions) -> {
            if (actions.stream()
                    .anyMatch(
                            action -> permit.isDenied(Need.onObject(action, "").allBelow()))) {
                hidden.add(part);
            }
        });
    }

    void narrowToExistence() {
        hidden.add(Part.STATUS);
    }

    /** @param reads whether the caller may read the object's content */
    void narrow(CallPermit permit, String name, String versionId, @Nullable Key key, boolean reads) {
        ofOneObject = true;
        if (!reads) {
            hidden.add(Part.METADATA);
        }
        if (key != null
                && key.getTagsCount() > 0
                && !permit.allows(CallActions.onVersion(Action.GET_OBJECT, "Tagging", name, versionId)
                        .about(key))) {
            hidden.add(Part.TAGS);
        }
        if (key != null
                && key.hasLock()
                && !READING.getOrDefault(Part.LOCK, List.of()).stream()
                        .allMatch(action -> permit.allows(
                                Need.onObject(action, name).version(versionId).about(key)))) {
            hidden.add(Part.LOCK);
        }
    }

    OmReply show(OmReply reply) {
        if (!likeS3 && hidden.isEmpty()) {
            return reply;
        }
        return switch (reply.getReplyCase()) {
            case KEY -> reply.toBuilder().setKey(show(reply.getKey())).build();
            case BUCKET ->
                reply.toBuilder().setBucket(existenceOf(reply.getBucket())).build();
            default -> reply;
        };
    }

    OmAnswer show(OmAnswer answer) {
        if (!likeS3 && hidden.isEmpty()) {
            return answer;
        }
        OmAnswer.Builder shown = answer.toBuilder();
        switch (answer.getAnswerCase()) {
            case KEY -> {
                Key key = answer.getKey().getKey();
                if (likeS3 && key.hasEncryption()) {
                    shown.getKeyBuilder().clearLocations();
                }
                shown.getKeyBuilder().setKey(show(key));
            }
            case KEYS -> shown.getKeysBuilder().getKeysBuilderList().forEach(one -> one.setKey(show(one.getKey())));
            case VERSIONS ->
                shown.getVersionsBuilder().getVersionsBuilderList().forEach(one -> one.setKey(show(one.getKey())));
            case DIRECTORY ->
                shown.getDirectoryBuilder().getEntriesBuilderList().forEach(one -> one.setKey(show(one.getKey())));
            case UPLOADS ->
                shown.getUploadsBuilder().getUploadsBuilderList().forEach(one -> one.setUpload(show(one.getUpload())));
            case PARTS ->
                shown.getPartsBuilder().setUpload(show(answer.getParts().getUpload()));
            case VOLUME ->
                shown.setVolume(Volume.newBuilder().setName(answer.getVolume().getName()));
            case BUCKET ->
                shown.setBucket(
                        hidden.contains(Part.STATUS)
                                ? existenceOf(answer.getBucket())
                                : answer.getBucket().toBuilder()
                                        .clearAcls()
                                        .clearMetadata()
                                        .build());
            case BUCKETS ->
                shown.getBucketsBuilder()
                        .clearBuckets()
                        .addAllBuckets(answer.getBuckets().getBucketsList().stream()
                                .map(Visibility::existenceOf)
                                .toList());
            default -> {}
        }
        return shown.build();
    }

    private Key show(Key key) {
        if (hidden.contains(Part.STATUS)) {
            return Key.newBuilder()
                    .setObjectId(key.getObjectId())
                    .setDirectoryId(key.getDirectoryId())
                    .build();
        }
        Key.Builder shown = key.toBuilder();
        if (isHidden(Part.METADATA) || (likeS3 && key.getEncryption().getScheme() == EncryptionScheme.SSE_C)) {
            shown.clearMetadata().clearExtendedAttributes().clearParts();
        } else if (likeS3) {
            shown.clearMetadata()
                    .addAllMetadata(key.getMetadataList().stream()
                            .filter(entry -> !isOfGateways(entry))
                            .toList());
        }
        if (isHidden(Part.TAGS)) {
            shown.clearTags();
        }
        if (isHidden(Part.LOCK)) {
            shown.clearLock();
        }
        if (likeS3) {
            shown.clearAcls().clearAclOrigin();
            if (key.hasEncryption()) {
                shown.setEncryption(
                        Encryption.newBuilder().setScheme(key.getEncryption().getScheme()));
            }
        }
        return shown.build();
    }

    private boolean isHidden(Part part) {
        return hidden.contains(part) || (likeS3 && !ofOneObject);
    }

    private static Upload show(Upload upload) {
        return upload.toBuilder()
                .clearMetadata()
                .clearTags()
                .clearLock()
                .clearEncryption()
                .build();
    }

    /** With what a client needs to write to it. */
    private static Bucket existenceOf(Bucket bucket) {
        Bucket.Builder shown = Bucket.newBuilder()
                .setVolume(bucket.getVolume())
                .setName(bucket.getName())
                .setCreatedMillis(bucket.getCreatedMillis())
                .setModifiedMillis(bucket.getCreatedMillis())
                .setLayout(bucket.getLayout())
                .setUnified(bucket.getUnified());
        if (bucket.hasReplication()) {
            shown.setReplication(bucket.getReplication());
        }
        return (bucket.hasSource() ? shown.setSource(bucket.getSource()) : shown).build();
    }
}
