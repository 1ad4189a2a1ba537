package io.ozone.om.security;

import com.google.protobuf.Message;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.kv.Reader;
import io.ozone.kv.Snapshot;
import io.ozone.om.query.OmQueries;
import io.ozone.om.state.BucketIds;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.RememberedRows;
import io.ozone.wire.Caller;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.LinkTarget;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Begins the {@link CallCheck} of each call, and answers the queries about access. Without ACLs, every caller that
 * names its user may do everything that no policy of a unified bucket denies.
 */
public final class Authorizer {
    private final AccessOptions options;
    private final DirectoryWalks walks = new DirectoryWalks(Clock.SYSTEM);

    private Authorizer(AccessOptions options) {
        this.options = options;
    }

    public static Authorizer withoutAcls(List<String> administrators) {
        return of(AccessOptions.withoutAcls(administrators));
    }

    public static Authorizer of(AccessOptions options) {
        return new Authorizer(options);
    }

    public boolean hasAcls() {
        return options.hasAcls();
    }

    /**
     * Whether a caller whose command comes this far may do to a bucket what else only its owners may do: by its rights,
     * or because a gateway says so.
     */
    public boolean letsActAsOwner(Caller caller) {
        return hasAcls() || caller.getGateway();
    }

    /** Whether the settings name the user as an administrator. This looks up no groups. */
    public boolean namesAsAdministrator(String user) {
        return options.administrators().name(user);
    }

    public RecentRules newCache(Supplier<Snapshot> snapshots) {
        return new RecentRules(snapshots, options.keepTime());
    }

    /** @param caller as it was proved. In a cluster without security, callers only say who they are */
    public CallCheck begin(RecentRules recent, Caller caller, Origin origin) {
        return new CallCheck(Actor.of(options, recent, caller, origin), caller, recent, walks);
    }

    /**
     * What holds for every caller.
     *
     * @throws Refusal PERMISSION_DENIED, NOT_IMPLEMENTED
     */
    public void check(OmCommand command) {
        if (command.getCaller().getUser().isEmpty()) {
            throw new Refusal(ErrorCode.PERMISSION_DENIED, "The call does not say which user makes it");
        }
        if (rule(command).who() == CallRule.Who.OM_ITSELF) {
            throw new Refusal(
                    ErrorCode.PERMISSION_DENIED,
                    command.getCommandCase() + " is background work that only the OM leader itself submits");
        }
    }

    /** As for a command. */
    public void check(OmQuery query) {
        rule(query);
    }

    /**
     * Whether the query asks for the rules of an S3 name. A gateway binds all further calls for a request to the id of
     * the bucket that has answered, so only this query needs {@link #checkLinks}.
     */
    public boolean resolvesS3Name(OmQuery query) {
        return hasAcls()
                && query.getBucketId() == 0
                && (query.hasGetBucketAccess() || query.hasGetBucketConfiguration());
    }

    /** Returns the query bound to the bucket that has passed the {@link LinkCheck}. May block. */
    public OmQuery checkLinks(Reader rows, OmQuery query) {
        Message named = inside(query);
        long id = new LinkCheck(options, new RememberedRows(rows))
                .requireExposed(Demand.text(named, "volume"), Demand.text(named, "bucket"));
        return query.toBuilder().setBucketId(id).build();
    }

    /** What to record for a link from before cluster version 4. May block. */
    public LinkTarget targetOfEarlier(Reader rows, Bucket link) {
        return new LinkCheck(options, rows).targetOfEarlier(link);
    }

    /**
     * Completes the rules of a unified bucket: another {@link AccessAuthorizer} can grant rights where no entry is
     * stored.
     *
     * @throws Refusal NOT_IMPLEMENTED for a gateway that would miss a Deny under another name
     */
    public OmAnswer complete(OmQuery query, OmAnswer answer) {
        if (answer.getBucketAccess().getUnified()
                && query.getCaller().getGateway()
                && !query.getGetBucketAccess().getKnowsUnified()) {
            throw new Refusal(
                    ErrorCode.NOT_IMPLEMENTED,
                    "Bucket " + query.getGetBucketAccess().getBucket()
                            + " is unified, so it needs an S3 gateway of release 0.4 or later. Upgrade this gateway");
        }
        if (!answer.getBucketAccess().getUnified() || (hasAcls() && options.rights() instanceof NativeAuthorizer)) {
            return answer;
        }
        return answer.toBuilder()
                .setBucketAccess(answer.getBucketAccess().toBuilder().setHasEntries(hasAcls()))
                .build();
    }

    /**
     * Empty = the query is none about access. May block.
     *
     * @param rows of one moment
     */
    public Optional<OmAnswer> answer(CallCheck check, OmQueries queries, Reader rows, OmQuery query) {
        if (!query.hasExplainAccess() && !query.hasPlanUnification() && !query.hasCheckEntries()) {
            return Optional.empty();
        }
        check.permit(rows, query, query);
        OmAnswer.Builder answer = OmAnswer.newBuilder();
        if (query.hasExplainAccess()) {
            return Optional.of(answer.setExplained(new Explainer(options, rows, query.getExplainAccess()).explain())
                    .build());
        }
        OmQuery followed = BucketLinks.follow(rows, query);
        BucketIds.check(rows, followed);
        Message named = inside(followed);
        Bucket bucket = Namespace.bucket(rows, Demand.text(named, "volume"), Demand.text(named, "bucket"));
        if (query.hasCheckEntries()) {
            answer.setEntryGrant(
                    new EntriesForS3(check.actor(), queries, rows, bucket).check(followed.getCheckEntries()));
        } else {
            answer.setUnification(new UnificationPlanner(options, rows, bucket)
                    .page(query.getPlanUnification().getPosition()));
        }
        return Optional.of(answer.build());
    }

    static Message inside(Message whole) {
        return (Message) whole.getField(whole.getOneofFieldDescriptor(
                whole.getDescriptorForType().getOneofs().get(0)));
    }

    static CallRule rule(OmCommand command) {
        return known(Rules.COMMANDS.get(command.getCommandCase()), "command");
    }

    static CallRule rule(OmQuery query) {
        return known(Rules.QUERIES.get(query.getQueryCase()), "query");
    }

    private static CallRule known(CallRule rule, String what) {
        if (rule == null) {
            throw new Refusal(ErrorCode.NOT_IMPLEMENTED, "This OM does not know the " + what + " it was sent");
        }
        return rule;
    }
}
