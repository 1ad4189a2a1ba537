package io.ozone.s3.access;

import io.ozone.access.policy.ConditionKey;
import io.ozone.access.policy.Question;
import io.ozone.client.KeyInfo;
import io.ozone.client.VersionName;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.http.UploadForm;
import io.ozone.s3.store.ObjectStore;
import io.ozone.wire.om.Retention;
import io.ozone.wire.om.RetentionMode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

/** Values of policy conditions for one access request. The object is looked up only when a condition needs it. */
final class PolicyContext implements Question {
    /** No object has this generation. */
    private static final long NOT_THERE = -1;

    /** The spellings of an ETag condition that operations read as "any object". */
    private static final Pattern STAR = Pattern.compile("(W/)?(\\*|\"\\*\")");

    private static final double DAY_MILLIS = Duration.ofDays(1).toMillis();

    private final Exchange exchange;
    private final Identity caller;
    private final AccessRequest request;
    private final ObjectStore store;
    private final long nowMillis;
    private KeyInfo object;
    private boolean looked;
    private boolean objectMatters;

    /** @param store with the gateway's own permissions */
    PolicyContext(Exchange exchange, Identity caller, AccessRequest request, ObjectStore store, long nowMillis) {
        this.exchange = exchange;
        this.caller = caller;
        this.request = request;
        this.store = store;
        this.nowMillis = nowMillis;
    }

    /** Decides by an object that the operation has read already. */
    PolicyContext about(KeyInfo read) {
        object = read;
        looked = true;
        return this;
    }

    /** Ages and periods count from the start of the request, so that a long upload passes the check after its body. */
    private long startMillis() {
        return nowMillis - exchange.context().age().toMillis();
    }

    @Override
    public String user() {
        return caller.isAnonymous() ? null : caller.user();
    }

    @Override
    public String action() {
        return request.action();
    }

    @Override
    public String resource() {
        return request.resource();
    }

    @Override
    public List<String> values(ConditionKey key, String name) {
        return GlobalKeys.values(exchange, caller, nowMillis, key, name).orElseGet(() -> ofS3(key, name));
    }

    @Override
    public boolean hasOutdatedTags() {
        return object != null && object.metadata().containsKey(GatewayMetadata.OUTDATED_TAGS);
    }

    private List<String> ofS3(ConditionKey key, String name) {
        return switch (key) {
            case SIGNATURE_VERSION -> one(caller.signatureVersion());
            case AUTH_TYPE -> one(authType());
            case VERSION_ID -> request.versionId().isEmpty() ? List.of() : List.of(request.versionId());
            case EXISTING_TAG -> existingTag(name);
            case PREFIX -> request.prefix() == null ? ofRequest(key, name) : List.of(request.prefix());
            case IF_MATCH -> request.ifMatch() == null ? ofRequest(key, name) : List.of(request.ifMatch());
            case CREATES_OBJECT -> request.making() ? List.of(Boolean.toString(createsObject())) : List.of();
            case LOCK_MODE, LOCK_UNTIL, LOCK_DAYS -> retention(key);
            case LEGAL_HOLD ->
                request.lock().hasLegalHold() ? List.of(request.lock().getLegalHold() ? "ON" : "OFF") : List.of();
            case SIGNATURE_AGE ->
                caller.signedMillis() == 0
                        ? List.of()
                        : List.of(Long.toString(Math.max(0, startMillis() - caller.signedMillis())));
            case TLS_VERSION -> exchange.tlsVersion().stream().toList();
            // AWS services do not call the gateway.
            case SOURCE_ARN, SOURCE_ACCOUNT -> List.of();
            case POLICY_ARN, ROLE_SESSION_NAME, EXTERNAL_ID, TRANSITIVE_TAG_KEYS, RESOURCE_TAG, IDENTITY_TAG ->
                List.of();
            case LOCATION -> one(exchange.context().location());
            case REQUESTED_TAG -> request.key().isEmpty() ? ofRequest(ConditionKey.REQUEST_TAG, name) : List.of();
            case TAG_KEYS -> request.key().isEmpty() ? ofRequest(ConditionKey.REQUEST_TAG_KEYS, name) : List.of();
            default -> ofRequest(key, name);
        };
    }

    private List<String> retention(ConditionKey key) {
        Retention retention = request.lock().getRetention();
        if (retention.getMode() == RetentionMode.RETENTION_MODE_UNSPECIFIED) {
            return List.of();
        }
        long until = retention.getUntilMillis();
        return List.of(
                switch (key) {
                    case LOCK_MODE -> retention.getMode().name();
                    case LOCK_UNTIL -> Instant.ofEpochMilli(until).toString();
                    default -> Long.toString(Math.round((until - startMillis()) / DAY_MILLIS));
                });
    }

    private boolean createsObject() {
        return !exchange.target().has("uploads") && !exchange.target().has("partNumber");
    }

    private List<String> ofRequest(ConditionKey key, String name) {
        if (request.tags() == null) {
            return List.of();
        }
        return switch (key) {
            // Requests for objects ignore these parameters.
            case PREFIX, DELIMITER, MAX_KEYS ->
                request.key().isEmpty()
                        ? one(exchange.target().parameter(key.text().substring("s3:".length())))
                        : List.of();
            case IF_MATCH -> isStar("if-match") ? List.of("*") : one(header("if-match"));
            case IF_NONE_MATCH -> isStar("if-none-match") ? List.of("*") : List.of();
            // A form's field or an unsigned header could claim a hash that no signature covers.
            case CONTENT_SHA256 -> one(request.making() ? caller.payloadHash() : header("x-amz-content-sha256"));
            case REQUEST_TAG -> one(request.tags().get().get(name));
            case REQUEST_TAG_KEYS -> List.copyOf(request.tags().get().keySet());
            case COPY_SOURCE -> one(copySource());
            default -> one(header(key.text().substring("s3:".length())));
        };
    }

    /** A form carries in its fields what other requests have in headers. An empty value asks for nothing. */
    private String header(String name) {
        UploadForm form = exchange.form();
        String value = form == null
                ? exchange.context().impliedHeaders().getOrDefault(name, exchange.header(name))
                : form.field(name.equals("x-amz-acl") ? "acl" : name);
        return value == null || value.isBlank() ? null : value.strip();
    }

    private boolean isStar(String name) {
        String value = header(name);
        return value != null && STAR.matcher(value).matches();
    }

    private String copySource() {
        return exchange.header("x-amz-copy-source") == null
                ? exchange.context().impliedHeaders().get("x-amz-copy-source")
                : CopySourceName.parse(exchange).resource();
    }

    private String authType() {
        if (caller.isAnonymous()) {
            return null;
        }
        if (exchange.form() != null) {
            return "POST";
        }
        return caller.isPresigned() ? "REST-QUERY-STRING" : "REST-HEADER";
    }

    private List<String> existingTag(String name) {
        if (request.key().isEmpty() || request.making()) {
            return List.of();
        }
        KeyInfo there = object();
        return there == null ? List.of() : one(there.tags().get(name));
    }

    /** The requested object; null when it does not exist or is a delete marker. */
    KeyInfo object() {
        objectMatters = true;
        if (!looked) {
            object = find(request.key(), request.versionId());
            looked = true;
        }
        return object;
    }

    /**
     * For an object in a snapshot, the same request about the objects of today, so that later changes of tags and ACLs
     * apply. Call it after the decision; it is empty if that did not depend on the object.
     */
    List<PolicyContext> today(String originalKey) {
        if (!objectMatters || object == null) {
            return List.of();
        }
        KeyInfo named = find(originalKey, request.versionId());
        if (isSameWrite(named)) {
            return List.of(withObject(named));
        }
        // Whoever writes another object to the name must not regain a revoked permission for the earlier object.
        KeyInfo version = find(originalKey, object.versionId().isEmpty() ? VersionName.NULL_ID : object.versionId());
        PolicyContext survivor = withObject(isSameWrite(version) ? version : null);
        return named == null ? List.of(survivor) : List.of(survivor, withObject(named));
    }

    /** Compares what changes of tags, ACL and lock leave as it is. */
    private boolean isSameWrite(KeyInfo other) {
        return other != null
                && other.modifiedMillis() == object.modifiedMillis()
                && other.etag().equals(object.etag())
                && other.owner().equals(object.owner());
    }

    private PolicyContext withObject(KeyInfo other) {
        return new PolicyContext(exchange, caller, request, store, nowMillis).about(other);
    }

    /** Whether the caller began the upload that the request names. */
    boolean isInitiator() {
        String uploadId = exchange.target().parameter("uploadId", "");
        if (user() == null || uploadId.isEmpty()) {
            return false;
        }
        try {
            return store.upload(request.bucket(), request.key(), uploadId)
                    .owner()
                    .equals(user());
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.NO_SUCH_UPLOAD) {
                return false;
            }
            throw e;
        }
    }

    /** Binds the decision to this generation of the object, so that it does not apply to a later overwrite. */
    void pin() {
        if (looked) {
            exchange.basis()
                    .pin(
                            request.bucket(),
                            request.key(),
                            request.versionId(),
                            object == null ? NOT_THERE : object.generation());
        }
    }

    private KeyInfo find(String key, String versionId) {
        try {
            return store.head(request.bucket(), key, versionId);
        } catch (OzoneException e) {
            switch (e.code()) {
                case KEY_NOT_FOUND:
                case NO_SUCH_VERSION:
                case IS_DELETE_MARKER:
                    return null;
                default:
                    throw e;
            }
        }
    }

    private static List<String> one(String value) {
        return value == null ? List.of() : List.of(value);
    }
}
