package io.ozone.om.security;

import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Bucket;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What the leader records about a new bucket or link. Today's owner proves nothing, because a bucket can be given to
 * anybody. The values are metadata entries without a name, which no release accepts from a client.
 *
 * @param byAdministrator such a link outlasts its creator's rights, as an administrator's grants do
 * @param sourceOwner empty = no link, or its source did not exist
 */
@NullMarked
record BucketOrigin(String creator, boolean byAdministrator, String owner, String volumeOwner, String sourceOwner) {
    /** Empty for a row of a release before 0.4. */
    static Optional<BucketOrigin> of(Bucket bucket) {
        List<String> values = bucket.getMetadataList().stream()
                .filter(entry -> entry.getKey().isEmpty())
                .map(KeyValue::getValue)
                .toList();
        return values.isEmpty()
                ? Optional.empty()
                : Optional.of(new BucketOrigin(
                        values.get(0),
                        Boolean.parseBoolean(values.get(1)),
                        values.get(2),
                        values.get(3),
                        values.get(4)));
    }

    List<KeyValue> metadata() {
        return Stream.of(creator, Boolean.toString(byAdministrator), owner, volumeOwner, sourceOwner)
                .map(value -> KeyValue.newBuilder().setValue(value).build())
                .toList();
    }

    /** Whether the creator had every right in the volume anyway. */
    boolean isTrusted() {
        return byAdministrator || creator.equals(volumeOwner);
    }

    String createdFor() {
        return isTrusted() ? owner : creator;
    }
}
