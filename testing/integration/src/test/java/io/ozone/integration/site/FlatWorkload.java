package io.ozone.integration.site;

import com.google.protobuf.ByteString;
import io.ozone.client.BucketChange;
import io.ozone.client.BucketOptions;
import io.ozone.client.CompleteOptions;
import io.ozone.client.DeleteOptions;
import io.ozone.client.KeyInfo;
import io.ozone.client.OzoneBucket;
import io.ozone.client.PutOptions;
import io.ozone.client.UploadOptions;
import io.ozone.client.UploadedPart;
import io.ozone.common.error.ErrorCode;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.Encryption;
import io.ozone.wire.om.EncryptionScheme;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.RetentionMode;
import io.ozone.wire.om.Versioning;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Objects with versions, delete markers, tags, parts and locks. */
final class FlatWorkload extends Workload {
    /** UTF-8 and UTF-16 sort the last two differently. */
    private static final List<String> NAMES = List.of("a", "a-1", "a/", "a/b", "b", "\uFF5E", "\uD83D\uDE00");

    private static final long FAR_FUTURE_MILLIS =
            Instant.parse("2100-01-01T00:00:00Z").toEpochMilli();

    private final boolean hasLocks;
    private final boolean getsVersions;

    FlatWorkload(Random random, boolean hasLocks) {
        super(random);
        this.hasLocks = hasLocks;
        this.getsVersions = !hasLocks && random.nextInt(4) > 0;
    }

    @Override
    BucketOptions options() {
        BucketConfiguration lock = BucketConfiguration.newBuilder()
                .setKind(BucketConfigurationKind.OBJECT_LOCK)
                .build();
        return BucketOptions.DEFAULT.withConfigurations(hasLocks ? List.of(lock) : List.of());
    }

    @Override
    boolean isUsersFault(ErrorCode code) {
        return Set.of(ErrorCode.KEY_NOT_FOUND, ErrorCode.KEY_ALREADY_EXISTS, ErrorCode.INVALID_ARGUMENT)
                        .contains(code)
                || (hasLocks && (code == ErrorCode.OBJECT_LOCKED || code == ErrorCode.INVALID_BUCKET_STATE));
    }

    @Override
    String changeKeys(Site site, BucketView present) {
        OzoneBucket bucket = site.bucket();
        String name = pick(NAMES);
        int choice = random.nextInt(20);
        if (choice < 2 && getsVersions) {
            Versioning next = random.nextInt(3) > 0 ? Versioning.ENABLED : Versioning.SUSPENDED;
            site.user.setBucket(Site.VOLUME, Site.BUCKET, BucketChange.NONE.withVersioning(next));
            return "versioning " + next;
        } else if (choice < 4) {
            bucket.delete(name);
            return "delete " + name;
        } else if (choice < 5) {
            return upload(bucket, name);
        } else if (choice < 6) {
            return putEncrypted(site, name);
        } else if (choice < 13 && present.names().containsKey(name)) {
            return changeVersion(bucket, name, present.names().get(name));
        } else if (choice < 15 && present.names().containsKey(name)) {
            return reuseBlocks(site, name);
        }
        PutOptions options = hasLocks && random.nextInt(3) == 0 ? putOptions().withLock(lock()) : putOptions();
        bucket.put(name, content(), options);
        return "put " + name;
    }

    private String putEncrypted(Site site, String name) {
        Encryption encryption = Encryption.newBuilder()
                .setScheme(EncryptionScheme.SSE_S3)
                .setNonce(ByteString.copyFromUtf8("%016d".formatted(next())))
                .build();
        byte[] dataKey = ("key" + next()).getBytes(StandardCharsets.UTF_8);
        site.bucket()
                .put(
                        name,
                        content(),
                        putOptions().withEncryption(site.keys().wrap().apply(encryption, dataKey)));
        return "put and encrypt " + name;
    }

    private String reuseBlocks(Site site, String name) {
        OzoneBucket bucket = site.bucket();
        KeyInfo key = bucket.lookup(name);
        String other = pick(NAMES);
        if (key.isEncrypted() || key.length() == 0) {
            return "read " + name;
        } else if (random.nextBoolean()
                || site.user.bucketInfo(Site.VOLUME, Site.BUCKET).versioning() != Versioning.UNVERSIONED) {
            bucket.share(key, other, putOptions());
            return "copy " + name + " to " + other;
        } else if (random.nextBoolean()) {
            bucket.put(name, content(), PutOptions.DEFAULT.appendingTo(key));
            return "append to " + name;
        }
        bucket.rename(name, other);
        return "rename " + name + " to " + other;
    }

    private String upload(OzoneBucket bucket, String name) {
        String upload = bucket.createUpload(name, UploadOptions.DEFAULT).id();
        String etag = "%032x".formatted(next());
        bucket.putPart(name, upload, 1, content(), etag, "");
        bucket.completeUpload(name, upload, List.of(new UploadedPart(1, etag)), CompleteOptions.DEFAULT);
        return "upload " + name;
    }

    private String changeVersion(OzoneBucket bucket, String name, List<BucketView.Version> versions) {
        int place = random.nextInt(versions.size());
        String id = versions.get(place).id();
        String what = " version " + place + " of " + name;
        if (versions.get(place).bytes() == null || random.nextBoolean()) {
            bucket.delete(name, DeleteOptions.DEFAULT.withVersionId(id).withBypassGovernance(true));
            return "delete" + what;
        } else if (hasLocks && random.nextBoolean()) {
            bucket.setLock(name, id, lock(), true);
            return "lock" + what;
        }
        bucket.setTags(name, id, Map.of("t", Integer.toString(next())));
        return "tag" + what;
    }

    private KeyLock lock() {
        KeyLock.Builder lock = KeyLock.newBuilder();
        if (random.nextBoolean()) {
            return lock.setLegalHold(random.nextBoolean()).build();
        }
        lock.getRetentionBuilder()
                .setMode(random.nextInt(4) == 0 ? RetentionMode.COMPLIANCE : RetentionMode.GOVERNANCE)
                .setUntilMillis(FAR_FUTURE_MILLIS + 1000L * random.nextInt(10));
        return lock.build();
    }
}
