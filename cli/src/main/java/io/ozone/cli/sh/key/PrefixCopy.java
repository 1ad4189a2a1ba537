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
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Copies all keys below a prefix to another prefix. */
@NullMarked
final class PrefixCopy {
    private final OzoneBucket source;
    private final OzoneBucket target;
    private final Address from;
    private final Address to;
    private final PutOptions options;
    /** Whether one prefix is inside the other, in the same bucket. */
    private final boolean overlaps;

    PrefixCopy(OzoneClient reader, OzoneClient writer, KeyPair prefixes, PutOptions options) {
        this.from = prefixes.from();
        this.to = prefixes.to();
        this.source = ShellAction.bucket(reader, from);
        this.target = ShellAction.bucket(writer, to);
        this.options = options;
        boolean inside = to.key().startsWith(from.key());
        overlaps = (inside || from.key().startsWith(to.key())) && isOneBucket(reader, from, writer, to);
        if (overlaps && inside) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s is inside %s, so the copies would be copied again; choose another target",
                    KeyPrefix.path(to), KeyPrefix.path(from));
        }
    }

    /** Links and host names can hide that two addresses mean one bucket. */
    private static boolean isOneBucket(OzoneClient reader, Address from, OzoneClient writer, Address to) {
        try {
            BucketInfo one = resolve(reader, from);
            BucketInfo other = resolve(writer, to);
            return one.volume().equals(other.volume())
                    && one.name().equals(other.name())
                    && one.createdMillis() == other.createdMillis();
        } catch (OzoneException e) {
            // A user may have permission for the keys of a bucket, and none for its properties.
            if (e.code() == ErrorCode.PERMISSION_DENIED) {
                return from.withKey("").equals(to.withKey(""));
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
                String name = to.key() + key.name().substring(from.key().length());
                // The key that marks the prefix itself has no name at the top of a bucket.
                if (!name.isEmpty()) {
                    transfers.add(key.name(), () -> copy(key.name(), name, progress));
                }
            }
            if (!page.truncated() || transfers.isStopped()) {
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

    private long copy(String name, String copy, Progress progress) throws IOException {
        if (overlaps && copy.startsWith(from.key())) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "its copy %s could replace a key that is being copied; choose another target", copy);
        }
        PutOptions conditional = options.withCondition(Copying.condition(name, target, copy));
        return Copying.copy(source, source.lookup(name), target, copy, conditional, progress)
                .length();
    }
}
