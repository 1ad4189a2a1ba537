package io.ozone.s3.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.ozone.access.Access;
import io.ozone.access.BucketRules;
import io.ozone.access.Rule;
import io.ozone.access.action.Action;
import io.ozone.access.policy.BucketPolicy;
import io.ozone.access.policy.BucketPolicy.Verdict;
import io.ozone.access.policy.Question;
import io.ozone.client.KeyInfo;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.snapshot.SnapshotPath;
import io.ozone.common.time.Clock;
import io.ozone.s3.auth.Identity;
import io.ozone.s3.configuration.DefaultEncryption;
import io.ozone.s3.configuration.Website;
import io.ozone.s3.error.S3Error;
import io.ozone.s3.http.Exchange;
import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.store.RecentAnswers;
import io.ozone.wire.om.EntryGrant;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the facts with which {@link Access} decides whether a caller may perform an action on a bucket or an object.
 *
 * <p>A name in a snapshot needs the permission for its original name, and no Deny may apply to its long name.
 *
 * <p>A bucket's rules are cached for a short time. A change through this gateway takes effect here before the client
 * gets its response.
 */
public final class BucketAuthorizer {
    private static final Logger LOG = LoggerFactory.getLogger(BucketAuthorizer.class);
    private static final int MAX_CACHED = 10_000;

    private final ObjectStore store;
    private final boolean strict;
    private final String region;
    private final Clock clock;
    private final RecentAnswers<BucketAccessRules> rules;
    /** Logging configuration of each bucket at its last lookup. */
    private final Cache<String, LoggedBucket> logged =
            Caffeine.newBuilder().maximumSize(MAX_CACHED).build();

    /**
     * @param store with the gateway's own permissions
     * @param strict whether authenticated callers need a grant, too
     * @param keepTime how long a bucket's rules are cached
     */
    public BucketAuthorizer(ObjectStore store, boolean strict, String region, Duration keepTime, Clock clock) {
        this.region = region;
        this.store = store;
        this.strict = strict;
        this.clock = clock;
        this.rules = new RecentAnswers<>(MAX_CACHED, keepTime, clock, this::find);
    }

    /** Drops the cached rules; call it when the bucket's configurations may have changed. */
    public void forget(String bucket) {
        rules.forget(bucket);
    }

    /**
     * Call it before a change of objects is decided. A mirror may have begun to take writes since its rules were
     * cached, and its source's default encryption or public access block must apply to the first one.
     */
    public void prepareChange(String bucket) {
        try {
            if (rules(bucket).isProvisional()) {
                store.settleSettings(bucket);
                forget(bucket);
            }
        } catch (OzoneException e) {
            // The operation knows which of its errors comes first.
            if (e.code() != ErrorCode.BUCKET_NOT_FOUND) {
                throw e;
            }
        }
    }

    /** Drops the cached rules of the request's buckets, and returns whether a name now stands for another bucket. */
    public boolean forgetReplaced(Exchange exchange) {
        boolean replaced = false;
        for (String bucket : exchange.basis().buckets()) {
            forget(bucket);
            try {
                replaced |= bucketId(bucket) != exchange.basis().bucketId(bucket);
            } catch (OzoneException e) {
                LOG.debug("No other bucket is known to have the name {}", bucket, e);
            }
        }
        return replaced;
    }

    /**
     * The id of the bucket whose rules are cached under this name.
     *
     * @throws OzoneException BUCKET_NOT_FOUND
     */
    public long bucketId(String bucket) {
        return rules(bucket).id();
    }

    /**
     * The bucket's default encryption, which each write of content asks for after {@link #prepareChange}; null = none.
     *
     * @throws OzoneException BUCKET_NOT_FOUND, or INVALID_BUCKET_STATE for a mirror. OM would accept the write if the
     *     mirror were switched meanwhile
     */
    public DefaultEncryption encryption(String bucket) {
        BucketAccessRules found = rules(bucket);
        if (found.isProvisional()) {
            throw ErrorCode.INVALID_BUCKET_STATE.failure(
                    "Bucket %s is a mirror, so only its source takes changes. See 'ozone mirror status'", bucket);
        }
        return found.encryption();
    }

    /** @throws OzoneException BUCKET_NOT_FOUND */
    public Optional<Website> website(String bucket) {
        return Optional.ofNullable(rules(bucket).website());
    }

    /**
     * Decides who owns the bucket's objects.
     *
     * @throws OzoneException BUCKET_NOT_FOUND
     */
    public Owners owners(String bucket) {
        return rules(bucket).owners();
    }

    /**
     * The bucket's logging configuration, from the cache alone: authorizing a request has filled it.
     *
     * @return null = the bucket's requests are not logged
     */
    public LoggedBucket logging(String bucket) {
        return logged.getIfPresent(bucket);
    }

    /**
     * Whether the access log of one bucket may be stored in another. Both must have the same owner. Where callers need
     * grants, the log delivery service needs one from the target's policy or ACL.
     *
     * @throws OzoneException BUCKET_NOT_FOUND
     */
    public boolean takesLogs(LoggedBucket source, String bucket, String key) {
        BucketRules rules = rules(bucket).access();
        if (!rules.owner().equals(source.owner())) {
            return false;
        }
        Verdict verdict = rules.verdict(
                new LogDelivery(source.arn(), source.owner(), bucket + "/" + key, region, clock.millis()));
        return verdict == Verdict.ALLOWED || (verdict == Verdict.OPEN && (!strict || rules.takesLogsByAcl()));
    }

    /**
     * Whether the bucket refuses objects with public ACLs.
     *
     * @throws OzoneException BUCKET_NOT_FOUND
     */
    public boolean blocksPublicAcls(String bucket) {
        return rules(bucket).block().blocksPublicAcls();
    }

    /**
     * Whether the bucket's policy or ACL is public; reads the current configuration, not the cache.
     *
     * @throws OzoneException BUCKET_NOT_FOUND
     */
    public boolean isPublic(Identity caller, String bucket) {
        return BucketAccessRules.of(bucket, caller.store().access(bucket))
                .access()
                .isPublic();
    }

    /**
     * @throws io.ozone.s3.error.S3Exception AccessDenied
     * @throws OzoneException BUCKET_NOT_FOUND
     */
    public void require(Exchange exchange, Identity caller, AccessRequest request) {
        if (!allows(exchange, caller, request)) {
            if (changesSnapshot(exchange, request)) {
                throw S3Error.ACCESS_DENIED.failure(
                        "Access Denied: %s can't be changed, because snapshots are read-only", request.resource());
            }
            throw denied(caller, request);
        }
    }

    /** @throws io.ozone.s3.error.S3Exception AccessDenied */
    public static void requireKnown(Identity caller) {
        if (caller.isAnonymous()) {
            throw S3Error.ACCESS_DENIED.failure("Access Denied: the request is not signed");
        }
    }

    /**
     * Refuses anonymous callers early when no policy, ACL or native entry could allow them anything.
     *
     * @throws io.ozone.s3.error.S3Exception AccessDenied
     * @throws OzoneException BUCKET_NOT_FOUND
     */
    public void requireAnyChance(Exchange exchange, Identity caller, String bucket) {
        BucketAccessRules found = deciding(exchange, bucket);
        if (found.access().isPlain() && !found.hasEntries()) {
            requireKnown(caller);
        }
    }

    /**
     * For an action on no existing bucket, about which only the caller's own rights decide.
     *
     * @throws io.ozone.s3.error.S3Exception AccessDenied
     */
    public void requireWithoutBucket(Exchange exchange, Identity caller, AccessRequest request) {
        if (!allowsWithoutBucket(exchange, caller, request)) {
            throw denied(caller, request);
        }
    }

    public boolean allowsWithoutBucket(Exchange exchange, Identity caller, AccessRequest request) {
        return Access.decideWithoutBucket(caller.asPrincipal(), context(exchange, caller, request))
                .allows();
    }

    /**
     * The prefixes that the conditions of the bucket's policy name, for any caller.
     *
     * @throws OzoneException BUCKET_NOT_FOUND
     */
    public List<String> prefixesOfPolicy(String bucket, Question question) {
        BucketPolicy policy = rules(bucket).access().policy();
        return policy == null ? List.of() : policy.prefixes(question);
    }

    /** What the caller's own policies say, without the session policy. */
    public Verdict ownVerdict(Exchange exchange, Identity caller, AccessRequest request) {
        return caller.rights().decide(context(exchange, caller, request));
    }

    private static RuntimeException denied(Identity caller, AccessRequest request) {
        return S3Error.ACCESS_DENIED.failure(
                "Access Denied: %s is not allowed %s on arn:aws:s3:::%s",
                caller.user(), request.action(), request.resource());
    }

    /** @throws OzoneException BUCKET_NOT_FOUND, to every caller */
    public boolean allows(Exchange exchange, Identity caller, AccessRequest request) {

        PolicyContext context = context(exchange, caller, request);
        boolean allowed = decide(exchange, caller, request, context);
        if (!allowed
                && Action.of(request.action()).has(Action.Trait.READS_DATA)
                && mayKnow(exchange, caller, request.bucket(), request.key())) {
            // Callers with list permission may learn that the object does not exist: they get NoSuchKey.
            allowed = context.object() == null;
        }
        if (allowed) {
            context.pin();
        }
        return allowed;
    }

    /** Decides an action on an object that the operation has read already, without another lookup. */
    public boolean allows(Exchange exchange, Identity caller, AccessRequest request, KeyInfo object) {
        PolicyContext context = context(exchange, caller, request).about(object);
        return decide(exchange, caller, request, context);
    }

    /** @throws io.ozone.s3.error.S3Exception AccessDenied */
    public void require(Exchange exchange, Identity caller, AccessRequest request, KeyInfo object) {
        if (!allows(exchange, caller, request, object)) {
            throw denied(caller, request);
        }
    }

    private PolicyContext context(Exchange exchange, Identity caller, AccessRequest request) {
        ObjectStore bound = store.boundTo(bucket -> deciding(exchange, bucket).id())
                .expectingSnapshots(exchange.basis()::expectsSnapshots);
        return new PolicyContext(exchange, caller, request, bound, clock.millis());
    }

    private boolean decide(Exchange exchange, Identity caller, AccessRequest request, PolicyContext context) {
        if (changesSnapshot(exchange, request)) {
            return false;
        }
        OriginalName original = OriginalName.of(exchange, request).orElse(null);
        if (original == null || !hasSnapshots(exchange, original.bucket())) {
            return allowsAs(exchange, caller, request, context, context);
        }
        Predicate<PolicyContext> allowed = asked -> allowsAs(exchange, caller, request, asked, original.in(asked))
                && !Access.isDenied(
                        caller.asPrincipal(),
                        asked,
                        deciding(exchange, request.bucket()).access());
        return allowed.test(context)
                && (original.role() != OriginalName.Role.KEY
                        || context.today(original.name()).stream().allMatch(allowed));
    }

    /** An upload from before the first snapshot can still be aborted. */
    private boolean changesSnapshot(Exchange exchange, AccessRequest request) {
        return SnapshotPath.isReserved(request.key())
                && !Action.of(request.action()).isInspecting()
                && !Action.of(request.action()).has(Action.Trait.OF_INITIATOR)
                && hasSnapshots(exchange, request.bucket());
    }

    /** Not cached with the rules, so that a new snapshot can be read at once. */
    private boolean hasSnapshots(Exchange exchange, String bucket) {
        ObjectStore bound = store.boundTo(name -> deciding(exchange, name).id());
        return exchange.basis().findSnapshots(bucket, bound::hasSnapshots);
    }

    /** @param question what the policies are asked */
    private boolean allowsAs(
            Exchange exchange, Identity caller, AccessRequest request, PolicyContext context, Question question) {
        RequestedResource resource = new RequestedResource(
                request,
                () -> deciding(exchange, request.bucket()),
                context::object,
                context::isInitiator,
                () -> entries(exchange, caller, request));
        Rule rule = Access.decide(caller.asPrincipal(), question, resource, strict);
        if (rule == Rule.NATIVE_CREATE) {
            exchange.basis().allowOnlyNew();
        }
        if (rule.isOfAcl()) {
            exchange.context().allowedByAcl();
        }
        if (rule.allows()) {
            exchange.throttle()
                    .allowedIn(
                            request.bucket(),
                            resource.rules().id(),
                            resource.rules().limit());
        }
        return rule.allows();
    }

    private EntryGrant entries(Exchange exchange, Identity caller, AccessRequest request) {
        String prefix = request.prefix() == null ? exchange.target().parameter("prefix", "") : request.prefix();
        return store.as(caller.user())
                .boundTo(bucket -> deciding(exchange, bucket).id())
                .checkEntries(
                        request.bucket(),
                        request.action(),
                        request.key().isEmpty() ? prefix : request.key(),
                        request.making());
    }

    /** Whether the caller may learn if the object exists: listing with its name as the prefix must be allowed. */
    public boolean mayKnow(Exchange exchange, Identity caller, String bucket, String key) {
        return allows(exchange, caller, AccessRequest.listing(bucket, key));
    }

    /** The rules that decide about a request. All calls for the request are bound to their bucket from now on. */
    private BucketAccessRules deciding(Exchange exchange, String bucket) {
        BucketAccessRules found = rules(bucket);
        exchange.basis().bind(bucket, found.id());
        return found;
    }

    private BucketAccessRules rules(String bucket) {
        return rules.get(bucket);
    }

    private BucketAccessRules find(String bucket) {
        BucketAccessRules found;
        try {
            found = BucketAccessRules.of(bucket, store.access(bucket));
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.BUCKET_NOT_FOUND) {
                logged.invalidate(bucket);
            }
            throw e;
        }
        if (found.logging() == null) {
            logged.invalidate(bucket);
        } else {
            logged.put(bucket, new LoggedBucket(bucket, found.owner(), found.logging()));
        }
        return found;
    }
}
