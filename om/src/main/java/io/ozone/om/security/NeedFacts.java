package io.ozone.om.security;

import com.google.protobuf.Message;
import io.ozone.access.BucketRules;
import io.ozone.access.Resource;
import io.ozone.access.Resource.Kind;
import io.ozone.access.Resource.ObjectRules;
import io.ozone.access.Rule;
import io.ozone.access.action.Action;
import io.ozone.access.policy.ConditionKey;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.acl.Right;
import io.ozone.common.time.Clock;
import io.ozone.kv.Reader;
import io.ozone.om.owner.KeyMetadata;
import io.ozone.om.owner.OwnerView;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Rows;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.TreeReader;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.ListKeysQuery;
import io.ozone.wire.om.LookupKeyQuery;
import io.ozone.wire.om.Retention;
import io.ozone.wire.om.RetentionMode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Fetches from OM's rows what {@link io.ozone.access.Access} asks about one {@link Need}. */
@NullMarked
final class NeedFacts implements Resource {
    /** No key has this name, so only inherited entries count for it. */
    private static final String ANY_NAME = "\0";

    private static final double DAY_MILLIS = Duration.ofDays(1).toMillis();

    private final Actor actor;
    private final Reader rows;
    private final Bucket bucket;
    private final BucketRules rules;
    private final Need need;
    private final Supplier<NativeResult> wholeCall;
    private boolean askedForObject;
    private @Nullable Key shown;
    private @Nullable NativeResult byEntries;

    /** @param wholeCall what the call's own demands say, which count after a native sign-in */
    NeedFacts(Actor actor, Reader rows, Bucket bucket, BucketRules rules, Need need, Supplier<NativeResult> wholeCall) {
        this.actor = actor;
        this.rows = rows;
        this.bucket = bucket;
        this.rules = rules;
        this.need = need;
        this.wholeCall = wholeCall;
    }

    /** The stored version; null = there is none, or it is a delete marker. */
    static @Nullable Key find(Reader rows, Bucket bucket, String name, String versionId) {
        Reader keys = new TreeReader(rows);
        Key key = versionId.isEmpty()
                ? keys.get(OmTables.KEYS, Rows.key(bucket.getVolume(), bucket.getName(), name))
                        .orElse(null)
                : Versions.find(keys, bucket, name, versionId);
        return key == null || key.getDeleteMarker() ? null : key;
    }

    /** Whether the answer may differ for another object of this name. */
    boolean askedForObject() {
        return askedForObject;
    }

    @Override
    public Kind kind() {
        return need.kind;
    }

    @Override
    public BucketRules bucket() {
        return rules;
    }

    @Override
    public @Nullable ObjectRules object() {
        Key key = need.isPrefix ? null : shownObject();
        if (key == null) {
            return null;
        }
        String owner = KeyMetadata.value(key, GatewayMetadata.OWNER);
        String acl = KeyMetadata.value(key, GatewayMetadata.ACL);
        return new ObjectRules(owner.isEmpty() ? key.getOwner() : owner, acl.isEmpty() ? null : acl);
    }

    /** As a gateway would see it. */
    private @Nullable Key shownObject() {
        if (!askedForObject && !need.isPrefix) {
            Key key = need.object != null ? need.object : find(rows, bucket, need.name, need.versionId);
            shown = key == null ? null : new OwnerView(true, actor.options().hasAcls()).show(bucket, key);
        }
        askedForObject = true;
        return shown;
    }

    boolean hasOutdatedTags() {
        return shown != null
                && !KeyMetadata.value(shown, GatewayMetadata.OUTDATED_TAGS).isEmpty();
    }

    @Override
    public boolean isOwnUpload() {
        return rows.get(OmTables.UPLOADS, Rows.upload(bucket.getVolume(), bucket.getName(), need.name, need.uploadId))
                .filter(upload -> upload.getOwner().equals(actor.name()))
                .isPresent();
    }

    @Override
    public Rule byNativeRules() {
        return nativeResult().rule();
    }

    NativeResult nativeResult() {
        if (byEntries == null) {
            byEntries = wholeCall.get().allows() ? wholeCall.get() : by(demand());
            if (need.isMoved
                    && byEntries.rule() == Rule.NATIVE_GRANT
                    && !wholeCall.get().allows()) {
                // It takes the place of the former entries, as a new key would.
                byEntries = NativeResult.of(
                        actor,
                        rows,
                        message(),
                        rules,
                        List.of(Demand.stored(Right.DELETE, "key"), Demand.place(Right.CREATE, "key")));
            }
            if (!byEntries.allows() && need.isOwnNewFile) {
                byEntries = by(Demand.place(Right.CREATE, "key"));
            }
        }
        return byEntries;
    }

    private NativeResult by(@Nullable Demand demand) {
        return demand == null ? NativeResult.NO_GRANT : NativeResult.of(actor, rows, message(), rules, List.of(demand));
    }

    /** @throws Refusal PERMISSION_DENIED when the modes refuse the simplest call with this action */
    void requireModes() {
        if (!bucket.getAttributes().getEnforced() || !actor.options().hasAcls()) {
            return;
        }
        Demand demand = demand();
        if (demand == null) {
            boolean reads =
                    need.action.name().contains(":Get") || need.action.name().contains(":List");
            demand = need.kind == Kind.BUCKET
                    ? Demand.bucket(reads ? Right.READ : Right.WRITE_ACL)
                    : Demand.key(reads ? Right.READ : Right.WRITE, "key");
        }
        new Decision(actor, rows, message(), rules).requireModes(demand);
    }

    /** Null = no entry allows the action. */
    private @Nullable Demand demand() {
        Right right = need.kind == Kind.NEW_OBJECT ? need.action.ofEntryForNewObject() : need.action.ofEntry();
        if (right == null) {
            if (!actor.isNative()) {
                return null;
            }
            // Native calls change owners, locks and snapshots with this right.
            return need.action.name().equals(Action.PUT_OBJECT_ACL)
                    ? Demand.key(Right.WRITE_ACL, "key")
                    : Demand.bucket(Right.WRITE_ACL);
        }
        return switch (need.kind) {
            case BUCKET -> need.lists() ? Demand.names("prefix") : Demand.bucket(right);
            case OBJECT -> Demand.key(right, "key");
            case NEW_OBJECT -> Demand.stored(right, "key");
        };
    }

    /** A call that has the names which a demand reads. */
    private Message message() {
        return need.lists()
                ? ListKeysQuery.newBuilder()
                        .setVolume(bucket.getVolume())
                        .setBucket(bucket.getName())
                        .setPrefix(need.name)
                        .setDelimiter("/")
                        .build()
                : LookupKeyQuery.newBuilder()
                        .setVolume(bucket.getVolume())
                        .setBucket(bucket.getName())
                        .setKey(need.isPrefix ? need.name + ANY_NAME : need.name)
                        .build();
    }

    /** As {@link io.ozone.access.Sender.Values}. */
    @Nullable
    List<String> values(ConditionKey key, String tag) {
        return switch (key) {
            case PREFIX -> need.lists() ? List.of(need.name) : List.of();
            case DELIMITER -> need.delimiter == null ? null : ifAny(need.delimiter);
            case MAX_KEYS -> need.limit <= 0 ? null : List.of(Integer.toString(need.limit));
            case VERSION_ID -> ifAny(need.versionId);
            case CREATES_OBJECT ->
                need.kind == Kind.NEW_OBJECT ? List.of(Boolean.toString(need.uploadId.isEmpty())) : List.of();
            case EXISTING_TAG -> {
                Key object = need.kind == Kind.OBJECT ? shownObject() : null;
                yield object == null ? List.of() : valuesOf(object.getTagsList(), tag);
            }
            case REQUEST_TAG, REQUEST_TAG_KEYS -> {
                // Each file below a renamed directory brings its own tags.
                askedForObject |= need.isPrefix;
                if (need.tags == null) {
                    yield null;
                }
                yield key == ConditionKey.REQUEST_TAG
                        ? valuesOf(need.tags, tag)
                        : need.tags.stream().map(KeyValue::getKey).toList();
            }
            case LEGAL_HOLD -> need.lock.hasLegalHold() ? List.of(need.lock.getLegalHold() ? "ON" : "OFF") : null;
            case LOCK_MODE, LOCK_UNTIL, LOCK_DAYS -> retention(key);
            default -> null;
        };
    }

    private @Nullable List<String> retention(ConditionKey key) {
        Retention retention = need.lock.getRetention();
        if (retention.getMode() == RetentionMode.RETENTION_MODE_UNSPECIFIED) {
            return null;
        }
        long until = retention.getUntilMillis();
        return List.of(
                switch (key) {
                    case LOCK_MODE -> retention.getMode().name();
                    case LOCK_UNTIL -> Instant.ofEpochMilli(until).toString();
                    default -> Long.toString(Math.round((until - (double) Clock.SYSTEM.millis()) / DAY_MILLIS));
                });
    }

    private static List<String> valuesOf(List<KeyValue> tags, String name) {
        return tags.stream()
                .filter(tag -> tag.getKey().equals(name))
                .map(KeyValue::getValue)
                .toList();
    }

    private static List<String> ifAny(String value) {
        return value.isEmpty() ? List.of() : List.of(value);
    }
}
