package io.ozone.s3.access;

import io.ozone.access.BucketRules;
import io.ozone.access.Resource;
import io.ozone.client.KeyInfo;
import io.ozone.s3.store.ObjectStore;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Fetches the facts about the bucket or object of one request, for one decision. */
@NullMarked
final class RequestedResource implements Resource {
    private final AccessRequest request;
    private final Supplier<BucketAccessRules> findRules;
    private final Supplier<@Nullable KeyInfo> findObject;
    private final BooleanSupplier isOwnUpload;
    private @Nullable BucketAccessRules rules;

    RequestedResource(
            AccessRequest request,
            Supplier<BucketAccessRules> findRules,
            Supplier<@Nullable KeyInfo> findObject,
            BooleanSupplier isOwnUpload) {
        this.request = request;
        this.findRules = findRules;
        this.findObject = findObject;
        this.isOwnUpload = isOwnUpload;
    }

    /** The same for the whole decision, also if the cache is refreshed meanwhile. */
    BucketAccessRules rules() {
        if (rules == null) {
            rules = findRules.get();
        }
        return rules;
    }

    @Override
    public Kind kind() {
        return request.making() ? Kind.NEW_OBJECT : request.key().isEmpty() ? Kind.BUCKET : Kind.OBJECT;
    }

    @Override
    public BucketRules bucket() {
        return rules().access();
    }

    @Override
    public @Nullable ObjectRules object() {
        KeyInfo object = findObject.get();
        return object == null
                ? null
                : new ObjectRules(Owners.kept(object), object.metadata().get(ObjectStore.ACL_METADATA));
    }

    @Override
    public boolean isOwnUpload() {
        return isOwnUpload.getAsBoolean();
    }
}
