package io.ozone.s3.access;

import io.ozone.access.BucketRules;
import io.ozone.access.Resource;
import io.ozone.access.Rule;
import io.ozone.access.action.Action;
import io.ozone.client.KeyInfo;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.EntryGrant;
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
    private final Supplier<EntryGrant> findEntries;
    private @Nullable BucketAccessRules rules;

    RequestedResource(
            AccessRequest request,
            Supplier<BucketAccessRules> findRules,
            Supplier<@Nullable KeyInfo> findObject,
            BooleanSupplier isOwnUpload,
            Supplier<EntryGrant> findEntries) {
        this.findEntries = findEntries;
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

    @Override
    public Rule byNativeRules() {
        Action action = Action.of(request.action());
        if (!rules().hasEntries() || (request.making() ? action.ofEntryForNewObject() : action.ofEntry()) == null) {
            return Rule.NO_GRANT;
        }
        EntryGrant grant = findEntries.get();
        return !grant.getAllowed() ? Rule.NO_GRANT : grant.getOnlyNew() ? Rule.NATIVE_CREATE : Rule.NATIVE_GRANT;
    }
}
