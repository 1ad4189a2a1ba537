package io.ozone.om.security;

import io.ozone.common.acl.AclText;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.snapshot.SnapshotPath;
import io.ozone.kv.Reader;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.DeleteBucketCommand;
import io.ozone.wire.om.DeleteKeyCommand;
import io.ozone.wire.om.ExplainAccessQuery;
import io.ozone.wire.om.ExplainedAccess;
import io.ozone.wire.om.GetBucketConfigurationQuery;
import io.ozone.wire.om.ListBucketsQuery;
import io.ozone.wire.om.ListKeysQuery;
import io.ozone.wire.om.LookupKeyQuery;
import io.ozone.wire.om.NativeOperation;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.PutBucketConfigurationCommand;
import io.ozone.wire.om.SetKeyTagsCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Lets the {@link Authorizer} check the message that a user's operation would send, and notes what allowed it. */
final class AccessExplanation {
    private final AccessOptions options;
    private final Subject subject;
    private final Reader rows;
    private final ExplainAccessQuery asked;
    private final List<AccessRequest> granted = new ArrayList<>();
    private final Authorizer authorizer;

    AccessExplanation(AccessOptions options, Subject subject, Reader rows, ExplainAccessQuery asked) {
        this.options = options;
        this.subject = subject;
        this.rows = rows;
        this.asked = asked;
        AccessAuthorizer noting = request -> options.rights().allows(request) && granted.add(request);
        this.authorizer = Authorizer.withAcls(new AccessOptions(
                noting, options.groups(), options.administrators(), options.readers(), options.listsAllVolumes()));
    }

    static ExplainedAccess withoutAcls(ExplainAccessQuery asked) {
        return asked.getOperation() == NativeOperation.NO_OPERATION
                ? ExplainedAccess.getDefaultInstance()
                : ExplainedAccess.newBuilder()
                        .setAllowed(true)
                        .setReason("ozone.acl.enabled is off, so OM checks no permissions")
                        .build();
    }

    /** @throws Refusal when the volume or the bucket does not exist */
    ExplainedAccess explain() {
        ExplainedAccess.Builder answer = ExplainedAccess.newBuilder().setAclsEnabled(true);
        if (asked.getOperation() == NativeOperation.NO_OPERATION) {
            return answer.build();
        }
        if (SnapshotPath.isReserved(asked.getKey())) {
            throw new Refusal(
                    ErrorCode.NOT_IMPLEMENTED,
                    "Access to " + asked.getKey() + " in a snapshot is not explained; ask for its original name");
        }
        try {
            // The refusal names the command that grants the right only for OM's own AccessAuthorizer.
            check(Authorizer.withAcls(options));
        } catch (Refusal refusal) {
            if (refusal.code() == ErrorCode.KEY_NOT_FOUND) {
                return answer.setReason("The key does not exist, and the user would inherit no right to it")
                        .build();
            }
            if (refusal.code() != ErrorCode.PERMISSION_DENIED) {
                throw refusal;
            }
            return answer.setReason(refusal.getMessage()).build();
        }
        boolean onlyNew = check(authorizer);
        return answer.setAllowed(true)
                .setReason(ground() + (onlyNew ? ". The user may create this key, but not replace it" : ""))
                .build();
    }

    /** @return whether the authorizer has added a condition to the command */
    private boolean check(Authorizer by) {
        String volume = asked.getVolume();
        String bucket = asked.getBucket();
        String key = asked.getKey();
        OmQuery.Builder query = OmQuery.newBuilder();
        OmCommand.Builder command = OmCommand.newBuilder();
        switch (asked.getOperation()) {
            case NATIVE_READ_KEY ->
                query.setLookupKey(LookupKeyQuery.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKey(key));
            case NATIVE_LIST_KEYS ->
                query.setListKeys(ListKeysQuery.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setPrefix(key));
            case NATIVE_LIST_BUCKETS ->
                query.setListBuckets(ListBucketsQuery.newBuilder().setVolume(volume));
            case NATIVE_READ_CONFIGURATION ->
                query.setGetBucketConfiguration(GetBucketConfigurationQuery.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket));
            case NATIVE_WRITE_KEY ->
                command.setCreateKey(CreateKeyCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKey(key));
            case NATIVE_DELETE_KEY ->
                command.setDeleteKey(DeleteKeyCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKey(key));
            case NATIVE_TAG_KEY ->
                command.setSetKeyTags(SetKeyTagsCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket)
                        .setKey(key));
            case NATIVE_CREATE_BUCKET ->
                command.setCreateBucket(
                        CreateBucketCommand.newBuilder().setVolume(volume).setBucket(bucket));
            case NATIVE_DELETE_BUCKET ->
                command.setDeleteBucket(
                        DeleteBucketCommand.newBuilder().setVolume(volume).setBucket(bucket));
            case NATIVE_CHANGE_CONFIGURATION ->
                command.setPutBucketConfiguration(PutBucketConfigurationCommand.newBuilder()
                        .setVolume(volume)
                        .setBucket(bucket));
            case NO_OPERATION, UNRECOGNIZED ->
                throw new Refusal(
                        ErrorCode.NOT_IMPLEMENTED, "This OM can't explain operation " + asked.getOperationValue());
        }
        if (query.getQueryCase() != OmQuery.QueryCase.QUERY_NOT_SET) {
            by.checkRights(subject, rows, BucketLinks.follow(rows, query.build()));
            return false;
        }
        OmCommand followed = BucketLinks.follow(rows, command.build());
        return !by.checkRights(subject, rows, followed).equals(followed);
    }

    private String ground() {
        if (options.administrators().include(subject)) {
            return subject + " is an administrator of OM";
        }
        if (!granted.isEmpty()) {
            return subject + " has " + granted.stream().map(this::describe).collect(Collectors.joining(", and "));
        }
        return owned().map(what -> subject + " owns " + what)
                .orElseGet(() -> options.readers().include(subject)
                        ? subject + " is a read-only administrator of OM"
                        : subject + " needs no ACL entry for this");
    }

    private Optional<String> owned() {
        ExplainAccessQuery named = switch (asked.getOperation()) {
            case NATIVE_LIST_BUCKETS, NATIVE_CREATE_BUCKET ->
                asked.toBuilder().clearBucket().build();
            case NATIVE_DELETE_BUCKET -> asked;
            default -> (ExplainAccessQuery) BucketLinks.follow(rows, asked);
        };
        if (!named.getBucket().isEmpty()) {
            Bucket bucket = Namespace.bucketOrLink(rows, named.getVolume(), named.getBucket());
            if (bucket.getOwner().equals(subject.user())) {
                return Optional.of("the bucket " + bucket.getVolume() + "/" + bucket.getName());
            }
        }
        return Namespace.volume(rows, named.getVolume()).getOwner().equals(subject.user())
                ? Optional.of("the volume " + named.getVolume())
                : Optional.empty();
    }

    private String describe(AccessRequest request) {
        String right = "the right '" + request.right().text() + "' on "
                + request.kind().text() + " " + request.path();
        if (!(options.rights() instanceof NativeAuthorizer)) {
            return right + " from " + options.rights().getClass().getName();
        }
        return request.acls().stream()
                .filter(entry -> NativeAuthorizer.grants(entry, request))
                .findFirst()
                .map(entry -> right + " by the ACL entry " + AclText.format(entry))
                .orElse(right);
    }
}
