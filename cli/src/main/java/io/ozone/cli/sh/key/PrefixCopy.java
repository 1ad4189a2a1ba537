package io.ozone.cli.sh.key;

import io.ozone.cli.sh.Address;
import io.ozone.cli.sh.ShellAction;
import io.ozone.cli.sh.transfer.Progress;
import io.ozone.cli.sh.transfer.Transfers;
import io.ozone.client.BucketInfo;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyPage;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.PutOptions;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.om.Condition;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Copies all keys below a prefix to another prefix. */
@NullMarked
final class PrefixCopy {
    private static final Condition ABSENT =
            Condition.newBuilder().setAbsent(true).build();

    private final OzoneBucket source;
    private final OzoneBucket target;
    private final Address from;
    private final Address to;
    private final PutOptions options;
    private final boolean force;
    private final ModeCopy modes;
    /** Whether one prefix may be inside the other, in the same bucket. */
    private final boolean overlaps;

    /** @param force replaces keys that exist */
    PrefixCopy(OzoneClient reader, OzoneClient writer, KeyPair prefixes, PutOptions options, boolean force) {
        this.from = prefixes.from();
        this.to = prefixes.to();
        this.source = ShellAction.bucket(reader, from);
        this.target = ShellAction.bucket(writer, to);
        this.options = options;
        this.force = force;
        this.modes = new ModeCopy(source, from.key(), target, to.key());
        boolean inside = to.key().startsWith(from.key());
        Optional<Boolean> isNested =
                inside || from.key().startsWith(to.key()) ? isOneBucket(reader, from, writer, to) : Optional.of(false);
        overlaps = isNested.orElse(true);
        if (overlaps && inside) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    isNested.isPresent()
                            ? "%s is inside %s, so the copies would be copied again; choose another target"
                            : "%s may be inside %s, so the copies would be copied again; choose another prefix, or ask"
                                    + " for the right 'read' on both buckets, which shows whether they are the same",
                    KeyPrefix.path(to),
                    KeyPrefix.path(from));
        }
    }

    /**
     * Links and host names can hide that two addresses mean one bucket.
     *
     * @return empty if the user may not find out
     */
    private static Optional<Boolean> isOneBucket(OzoneClient reader, Address from, OzoneClient writer, Address to) {
        if (from.withKey("").equals(to.withKey(""))) {
            return Optional.of(true);
        }
        try {
            BucketInfo one = resolve(reader, from);
            BucketInfo other = resolve(writer, to);
            return Optional.of(one.volume().equals(other.volume())
                    && one.name().equals(other.name())
                    && one.createdMillis() == other.createdMillis());
        } catch (OzoneException e) {
            // A user may have permission for the keys of a bucket, and none for its properties.
            if (e.code() == ErrorCode.PERMISSION_DENIED) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static BucketInfo resolve(OzoneClient client, Address address) {
        BucketInfo bucket = client.bucketInfo(address.volume(), address.bucket());
        Set<String> seen = new HashSet<>();
        while (bucket.isLink() && seen.add(bucket.source())) {
            Address next = Address.bucket(bucket.source());
            bucket = client.bucketInfo(next.volume(), next.bucket());
        }
        return bucket;
    }

    /** The bytes of all keys. */
    long measure() {
        long bytes = 0;
        for (KeyPage page = first(); ; page = after(page)) {
            bytes += page.keys().stream().mapToLong(KeyInfo::length).sum();
            if (!page.truncated()) {
                return bytes;
            }
        }
    }

    void run(Transfers transfers, Progress progress) throws InterruptedException {
        KeyPage page = first();
        if (page.keys().isEmpty()) {
            throw ErrorCode.KEY_NOT_FOUND.failure("There are no keys below %s", KeyPrefix.path(from));
        }
        for (; ; page = after(page)) {
            for (KeyInfo key : page.keys()) {
                try {
                    add(key.name(), transfers, progress);
                } catch (OzoneException e) {
                    transfers.fail(key.name(), e);
                }
                if (transfers.isStopped()) {
                    return;
                }
            }
            if (!page.truncated()) {
                return;
            }
        }
    }

    private KeyPage first() {
        return source.list(from.key(), "", "", 0);
    }

    private KeyPage after(KeyPage page) {
        return source.list(from.key(), page.next(), "", 0);
    }

    private void add(String name, Transfers transfers, Progress progress) throws InterruptedException {
        String copy = to.key() + name.substring(from.key().length());
        if (overlaps && copy.startsWith(from.key())) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "its copy %s could replace a key that is being copied; choose another target", copy);
        }
        // The key that marks the prefix itself has no name at the top of a bucket.
        if (!copy.isEmpty() && !modes.prepare(name)) {
            transfers.add(name, () -> copy(source.lookup(name), copy, progress));
        }
    }

    private long copy(KeyInfo key, String copy, Progress progress) throws IOException {
        Optional<KeyInfo> existing = force ? Optional.empty() : find(copy);
        if (existing.isPresent()) {
            if (!hasSameContent(key, existing.get())) {
                throw ErrorCode.KEY_ALREADY_EXISTS.failure("%s exists already; -f replaces it", copy);
            }
            return Transfers.unchanged(key.length());
        }
        PutOptions conditional = options.withCondition(force ? Copying.condition(key.name(), target, copy) : ABSENT);
        return Copying.copy(
                        source, key, target, copy, conditional, progress, like -> modes.open(key.name(), copy, like))
                .length();
    }

    /** A copy has the ETag of its source, so a repeated command skips it. */
    private static boolean hasSameContent(KeyInfo key, KeyInfo other) {
        return key.length() == other.length()
                && (key.length() == 0 || (!key.etag().isEmpty() && key.etag().equals(other.etag())));
    }

    private Optional<KeyInfo> find(String copy) {
        try {
            return Optional.of(target.head(copy));
        } catch (OzoneException e) {
            // The condition of the write keeps a key that this user can't read.
            if (e.code() == ErrorCode.KEY_NOT_FOUND || e.code() == ErrorCode.PERMISSION_DENIED) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
