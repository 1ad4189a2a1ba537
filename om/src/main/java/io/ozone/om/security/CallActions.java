package io.ozone.om.security;

import com.google.protobuf.Message;
import io.ozone.access.action.Action;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.command.key.SyncedFiles;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.SessionKind;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.AbortKeyCommand;
import io.ozone.wire.om.AbortMultipartUploadCommand;
import io.ozone.wire.om.AllocateBlockCommand;
import io.ozone.wire.om.AppendFileCommand;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.CompleteMultipartUploadCommand;
import io.ozone.wire.om.Condition;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.CreateMultipartUploadCommand;
import io.ozone.wire.om.DeleteKeyCommand;
import io.ozone.wire.om.DeleteKeysCommand;
import io.ozone.wire.om.GetPathQuery;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.ListDirectoryQuery;
import io.ozone.wire.om.ListKeyVersionsQuery;
import io.ozone.wire.om.ListKeysQuery;
import io.ozone.wire.om.ListMultipartUploadsQuery;
import io.ozone.wire.om.ListPartsQuery;
import io.ozone.wire.om.LookupKeyQuery;
import io.ozone.wire.om.RenameKeyCommand;
import io.ozone.wire.om.SetKeyLockCommand;
import io.ozone.wire.om.SetKeyMetadataCommand;
import io.ozone.wire.om.SetKeyTagsCommand;
import io.ozone.wire.om.SyncFileCommand;
import io.ozone.wire.om.Upload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The actions that each native call in a bucket needs: those of the S3 requests with the same effect. A call that is
 * not named here has no such requests, so no policy allows it.
 */
@NullMarked
final class CallActions {
    private static final String PUT_RETENTION = "s3:PutObjectRetention";
    private static final String PUT_LEGAL_HOLD = "s3:PutObjectLegalHold";

    private final Actor actor;
    private final Reader rows;
    private final Bucket bucket;
    private final BucketFacts facts;
    private final CallPermit permit;
    private final PathActions paths;
    private final Visibility visible;

    CallActions(
            Actor actor,
            Reader rows,
            Bucket bucket,
            BucketFacts facts,
            CallPermit permit,
            PathActions paths,
            Visibility visible) {
        this.actor = actor;
        this.rows = rows;
        this.bucket = bucket;
        this.facts = facts;
        this.permit = permit;
        this.paths = paths;
        this.visible = visible;
    }

    /** @throws Refusal PERMISSION_DENIED, or what the call names does not exist */
    void require(Message call) {
        switch (call) {
            case LookupKeyQuery lookup -> lookUp(lookup);
            case ListKeysQuery list ->
                permit.require(
                        Need.listing(Action.LIST_BUCKET, list.getPrefix()).page(list.getDelimiter(), list.getLimit()));
            case ListKeyVersionsQuery list ->
                permit.require(Need.listing("s3:ListBucketVersions", list.getPrefix())
                        .page(list.getDelimiter(), list.getLimit()));
            case ListMultipartUploadsQuery list ->
                permit.require(Need.listing("s3:ListBucketMultipartUploads", list.getPrefix())
                        .page(list.getDelimiter(), 0));
            case ListPartsQuery list ->
                permit.require(Need.onObject("s3:ListMultipartUploadParts", list.getKey())
                        .upload(list.getUploadId()));
            case CreateKeyCommand create -> create(create);
            case AllocateBlockCommand allocate -> continueSession(allocate.getKey(), allocate.getSession(), false);
            case AbortKeyCommand abort -> continueSession(abort.getKey(), abort.getSession(), false);
            case SyncFileCommand sync ->
                compare(continueSession(sync.getKey(), sync.getSession(), true), "", sync.getCondition());
            case CommitKeyCommand commit -> commit(continueSession(commit.getKey(), commit.getSession(), true), commit);
            case CreateMultipartUploadCommand upload -> {
                requirePlain(upload.getMetadataList(), upload.hasEncryption());
                make(upload.getKey(), upload.getTagsList(), upload.getLock(), "new", false);
            }
            case CompleteMultipartUploadCommand complete -> complete(complete);
            case AbortMultipartUploadCommand abort ->
                permit.require(
                        Need.onObject("s3:AbortMultipartUpload", abort.getKey()).upload(abort.getUploadId()));
            case RenameKeyCommand rename -> rename(rename);
            case DeleteKeyCommand delete -> {
                delete(delete.getKey(), delete.getVersionId(), delete.getBypassGovernance());
                compare(delete.getKey(), delete.getVersionId(), delete.getCondition());
            }
            case DeleteKeysCommand delete -> {
                permit.requireEach(delete.getKeysList(), key -> delete(key, "", delete.getBypassGovernance()));
                permit.requireEach(
                        delete.getVersionsList(),
                        version -> delete(version.getKey(), version.getVersionId(), delete.getBypassGovernance()));
            }
            case SetKeyTagsCommand set ->
                permit.require(onVersion(
                                set.getTagsCount() > 0 ? "s3:PutObject" : "s3:DeleteObject",
                                "Tagging",
                                set.getKey(),
                                set.getVersionId())
                        .tags(set.getTagsList()));
            case SetKeyLockCommand set -> lock(set);
            case SetKeyMetadataCommand set -> {
                permit.requireNative("An access key can't change metadata in place; copy the object onto itself");
                permit.require(Need.making(Action.PUT_OBJECT, set.getKey()));
            }
            case AppendFileCommand append -> {
                requirePlain(List.of(), false);
                paths.changeContent(append.getPath());
            }
            default -> {
                if (!paths.require(call)) {
                    new BucketActions(permit, visible, bucket.getVolume().equals(actor.s3Volume())).require(call);
                    return;
                }
            }
        }
        visible.narrowToUndenied(permit);
    }

    /** A name in a snapshot needs the permission for its original name, and no Deny may apply to its long name. */
    void refuseLongName(Message asked, Message original) {
        if (asked instanceof LookupKeyQuery lookup && original instanceof LookupKeyQuery inner) {
            permit.refuseIfDenied(
                    reading(lookup.getKey(), lookup.getVersionId()).about(find(inner.getKey(), inner.getVersionId())));
        } else if (asked instanceof GetPathQuery get) {
            permit.refuseIfDenied(reading(get.getPath(), ""));
        } else if (asked instanceof ListDirectoryQuery list) {
            permit.refuseIfDenied(
                    Need.listing(Action.LIST_BUCKET, list.getPath() + "/").page("/", 0));
        } else if (asked instanceof ListKeysQuery list) {
            permit.refuseIfDenied(Need.listing(Action.LIST_BUCKET, list.getPrefix()));
        } else if (asked instanceof ListKeyVersionsQuery list) {
            permit.refuseIfDenied(Need.listing("s3:ListBucketVersions", list.getPrefix()));
        }
    }

    private void lookUp(LookupKeyQuery lookup) {
        String name = lookup.getKey();
        Key key = find(name, lookup.getVersionId());
        Need reading = reading(name, lookup.getVersionId()).about(key);
        if (key == null && !permit.allows(reading) && permit.allows(Need.listing(Action.LIST_BUCKET, name))) {
            throw Namespace.noKey(bucket.getVolume(), bucket.getName(), name);
        }
        permit.require(reading);
        visible.narrow(permit, name, lookup.getVersionId(), key, true);
    }

    private void create(CreateKeyCommand create) {
        requirePlain(create.getMetadataList(), create.hasEncryption());
        make(create.getKey(), create.getTagsList(), create.getLock(), create.getUploadId(), false);
        joinUpload(create.getKey(), create.getUploadId());
        commit(create.getKey(), create.getCommit());
        if (!create.getSourceKey().isEmpty()) {
            Key source = find(create.getSourceKey(), create.getSourceVersionId());
            permit.require(
                    reading(create.getSourceKey(), create.getSourceVersionId()).about(source));
            // No lock covers the source, so the command must name the generation that was judged.
            if (source == null || source.getUpdateId() != create.getSourceGeneration()) {
                throw new Refusal(ErrorCode.BLOCKS_NOT_SHARED, "The source " + create.getSourceKey() + " has changed");
            }
        }
    }

    /** Returns the name that the session writes now. */
    private String continueSession(String opened, long session, boolean stores) {
        Key open = Namespace.session(rows, bucket, opened, session);
        String name = SyncedFiles.currentName(rows, bucket, open, opened);
        if (!open.getOwner().equals(actor.name())) {
            permit.requireNative("Another user is writing " + name);
        }
        if (stores) {
            // The same user may have opened the session with more permissions, also through a gateway.
            requirePlain(open.getMetadataList(), open.hasEncryption());
        }
        boolean ownNewFile = SessionKind.of(open).hasSynced() && open.getReopenedId() == 0;
        make(name, open.getTagsList(), open.getLock(), open.getUploadId(), ownNewFile);
        if (open.getReopenedId() != 0) {
            permit.require(reading(name, ""));
        }
        return name;
    }

    private void commit(String name, CommitKeyCommand commit) {
        if (commit.getMetadataCount() > 0) {
            requirePlain(commit.getMetadataList(), false);
        }
        if (commit.getAppend()) {
            paths.extend(name);
        }
        compare(name, "", commit.getCondition());
    }

    private void complete(CompleteMultipartUploadCommand complete) {
        Optional<Upload> upload = findUpload(complete.getKey(), complete.getUploadId());
        requirePlain(
                complete.getMetadataList(), upload.filter(Upload::hasEncryption).isPresent());
        make(complete.getKey(), List.of(), KeyLock.getDefaultInstance(), "", false);
        joinUpload(complete.getKey(), complete.getUploadId());
        compare(complete.getKey(), "", complete.getCondition());
    }

    /** The entry {@code create} covers only the caller's own uploads. */
    private void joinUpload(String name, String id) {
        if (permit.allowsOnlyNew()
                && findUpload(name, id)
                        .filter(upload -> !upload.getOwner().equals(actor.name()))
                        .isPresent()) {
            permit.requireNative("Another user has begun the upload " + id);
        }
    }

    private Optional<Upload> findUpload(String name, String id) {
        return rows.get(OmTables.UPLOADS, Rows.upload(bucket.getVolume(), bucket.getName(), name, id));
    }

    /** @param uploadId not empty for the steps of an upload that create no object */
    private void make(String name, List<KeyValue> tags, KeyLock lock, String uploadId, boolean ownNewFile) {
        List<String> actions = new ArrayList<>(List.of(Action.PUT_OBJECT));
        if (!tags.isEmpty()) {
            actions.add(Action.PUT_OBJECT_TAGGING);
        }
        actions.addAll(actionsOf(lock));
        actions.forEach(action -> permit.require(
                Need.making(action, name).tags(tags).lock(lock).upload(uploadId).ownNewFile(ownNewFile)));
    }

    /** Only gateways encrypt, verify checksums, and check the headers that they store against policies. */
    private void requirePlain(List<KeyValue> metadata, boolean encrypted) {
        if (encrypted || facts.encrypts()) {
            permit.requireNative("Only S3 gateways encrypt, so write to bucket " + bucket.getName()
                    + " through S3, or remove its default encryption");
        }
        for (KeyValue entry : metadata) {
            if (Visibility.isOfGateways(entry)) {
                permit.requireNative("Only S3 gateways set the metadata '" + entry.getKey() + "'; leave it out");
            }
        }
    }

    private void rename(RenameKeyCommand rename) {
        if (!rename.getToken().isEmpty()) {
            permit.requireNative("Only S3 gateways rename with a token");
        }
        paths.move(rename.getFromKey(), rename.getToKey(), find(rename.getFromKey(), ""));
    }

    private void delete(String name, String versionId, boolean bypasses) {
        permit.require(onVersion(Action.DELETE_OBJECT, "", name, versionId));
        if (bypasses) {
            permit.require(Need.onObject(Action.BYPASS_GOVERNANCE, name).version(versionId));
        }
    }

    private void lock(SetKeyLockCommand set) {
        List<String> actions = new ArrayList<>(actionsOf(set.getLock()));
        if (actions.isEmpty()) {
            actions.add(PUT_RETENTION);
        }
        if (set.getBypassGovernance()) {
            actions.add(Action.BYPASS_GOVERNANCE);
        }
        actions.forEach(action -> permit.require(
                Need.onObject(action, set.getKey()).version(set.getVersionId()).lock(set.getLock())));
    }

    private static List<String> actionsOf(KeyLock lock) {
        return Stream.of(PUT_RETENTION, PUT_LEGAL_HOLD)
                .filter(action -> action.equals(PUT_RETENTION) ? lock.hasRetention() : lock.hasLegalHold())
                .toList();
    }

    /** Such a condition reveals something about the object. */
    private void compare(String name, String versionId, Condition condition) {
        if (!condition.getEtag().isEmpty()
                || !condition.getNotEtag().isEmpty()
                || condition.hasModifiedSeconds()
                || condition.hasSize()) {
            permit.require(reading(name, versionId));
        }
    }

    private @Nullable Key find(String name, String versionId) {
        return NeedFacts.find(rows, bucket, name, versionId);
    }

    private static Need reading(String name, String versionId) {
        return onVersion(Action.GET_OBJECT, "", name, versionId);
    }

    /** The action on a version has the word Version between the two parts of its name. */
    static Need onVersion(String verb, String part, String name, String versionId) {
        return Need.onObject(versionId.isEmpty() ? verb + part : verb + "Version" + part, name)
                .version(versionId);
    }
}
