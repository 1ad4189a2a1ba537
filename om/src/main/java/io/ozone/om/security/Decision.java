package io.ozone.om.security;

import com.google.protobuf.Message;
import io.ozone.access.BucketRules;
import io.ozone.common.acl.AclText;
import io.ozone.common.acl.Right;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.command.key.SyncedFiles;
import io.ozone.om.security.Demand.Target;
import io.ozone.om.state.BucketLinks;
import io.ozone.om.state.Namespace;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Rows;
import io.ozone.om.state.SessionKind;
import io.ozone.om.state.Versions;
import io.ozone.om.tree.AclPath;
import io.ozone.om.tree.PathEntry;
import io.ozone.wire.om.AclEntry;
import io.ozone.wire.om.AclObject;
import io.ozone.wire.om.AclType;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.DeleteKeyCommand;
import io.ozone.wire.om.DeleteKeysCommand;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.SetAttributesCommand;
import io.ozone.wire.om.SetBucketPropertyCommand;
import io.ozone.wire.om.Upload;
import io.ozone.wire.om.Volume;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What native entries, owners and modes say about one message of one caller. Where a name has no row, the right must be
 * inherited; without it the decision itself answers, and the operation does not run.
 */
final class Decision {
    private final AccessOptions options;
    private final Actor actor;
    private final Subject subject;
    private final Reader rows;
    private final Message message;
    private final boolean voidsPublicEntries;
    private final List<AccessRequest> granted = new ArrayList<>(2);
    private String owned = "";
    private boolean onlyNew;
    private boolean onlyOwn;

    /** For a native sign-in, outside of unified buckets. */
    Decision(Actor actor, Reader rows, Message message) {
        this(actor, rows, message, null);
    }

    /** @param rules of the bucket; null = they are not known, and don't count */
    Decision(Actor actor, Reader rows, Message message, BucketRules rules) {
        boolean unified = rules != null && rules.unified();
        this.options = actor.options();
        this.actor = actor;
        this.subject = actor.subject(unified || !actor.isNative());
        this.rows = rows;
        this.message = message;
        this.voidsPublicEntries = unified && rules.ignoresPublicAcls();
    }

    /** Whether the caller was admitted for a key that does not exist, and may not replace one that appears. */
    boolean allowsOnlyNew() {
        return onlyNew;
    }

    /** Whether the caller was admitted as the owner of a file, which another file may replace meanwhile. */
    boolean allowsOnlyOwn() {
        return onlyOwn;
    }

    /** @throws Refusal PERMISSION_DENIED, or what the message names does not exist */
    void require(Demand demand) {
        if (!demand.condition().test(message)) {
            return;
        }
        Object named = demand.target() == Target.NAMED ? Demand.field(message, "object") : null;
        if (demand.target() == Target.VOLUME
                || AclObject.VOLUME_ACL.getValueDescriptor().equals(named)) {
            Volume volume = Namespace.volume(rows, Demand.text(message, "volume"));
            if (!owns(volume)) {
                require(new AccessRequest(
                        subject,
                        demand.right(),
                        ObjectKind.VOLUME,
                        volume.getName(),
                        "",
                        "",
                        volume.getAclsList().stream()
                                .filter(entry -> !entry.getDefaultScope())
                                .toList()));
            }
            return;
        }
        Bucket bucket = bucket(demand.right());
        Volume volume = Namespace.volume(rows, bucket.getVolume());
        if (owns(bucket) || owns(volume)) {
            return;
        }
        if (demand.target() == Target.OWNED_BUCKET) {
            throw new Refusal(
                    ErrorCode.PERMISSION_DENIED,
                    "Only administrators, and the owners of bucket " + bucket.getName() + " and of its volume, may do"
                            + " this. Ask one of them");
        }
        if (demand.target() == Target.BUCKET
                || AclObject.BUCKET_ACL.getValueDescriptor().equals(named)) {
            require(request(bucket, demand.right(), "", new AclPath(rows, volume, bucket).here()));
            return;
        }
        for (String name : demand.names(message)) {
            AclPath path = new AclPath(rows, volume, bucket);
            switch (demand.target()) {
                case NAMES -> requireHere(bucket, Right.LIST, path.inside(name));
                case DIRECTORY -> requireHere(bucket, Right.LIST, path.inside(name.isEmpty() ? "" : name + "/"));
                case PLACE -> requireHere(bucket, demand.right(), path.to(name));
                case SESSION, COMMIT -> {
                    String written = writtenName(bucket, name);
                    require(bucket, demand, written, path.to(written));
                }
                default -> require(bucket, demand, name, path.to(name));
            }
        }
    }

    /** Call it after all grants were checked, because its refusals tell owners and modes. */
    void requireModes(Demand demand) {
        Object named = demand.target() == Target.NAMED ? Demand.field(message, "object") : null;
        if (!demand.condition().test(message)) {
            return;
        }
        if (demand.target() == Target.BUCKET
                || AclObject.BUCKET_ACL.getValueDescriptor().equals(named)) {
            requireModesOfBucket(demand.right());
            return;
        }
        if (demand.fields().isEmpty()
                || AclObject.VOLUME_ACL.getValueDescriptor().equals(named)) {
            return;
        }
        Bucket bucket = bucket(demand.right());
        if (!bucket.getAttributes().getEnforced()
                || isSuperuser(bucket)
                || (isReading(demand.right()) && actor.isReadOnlyAdministrator())) {
            return;
        }
        ModeCheck modes = new ModeCheck(subject, rows, bucket);
        for (String name : demand.names(message)) {
            switch (demand.target()) {
                case SESSION, COMMIT ->
                    modes.requireSession(session(bucket), writtenName(bucket, name), demand.target() == Target.COMMIT);
                case ATTRIBUTES -> onlyOwn |= modes.requireChange((SetAttributesCommand) message);
                case UPLOAD -> modes.requireUpload(name, Demand.text(message, "upload_id"));
                default -> modes.require(demand, message, name);
            }
        }
    }

    /**
     * A lifecycle or a notification would reach past the modes. Administrators of IAM must be able to repair a policy.
     */
    private void requireModesOfBucket(Right right) {
        boolean configures =
                right == Right.WRITE_ACL || right == Right.DELETE || message instanceof SetBucketPropertyCommand;
        // A deletion needs such a right only to bypass a lock.
        if (!configures || message instanceof DeleteKeyCommand || message instanceof DeleteKeysCommand) {
            return;
        }
        Bucket bucket = bucket(right);
        if (bucket.getAttributes().getEnforced()
                && !isUser(bucket.getOwner())
                && !isSuperuser(bucket)
                && (actor.isNative() || !actor.principal().rights().isAdministrator())) {
            throw new Refusal(
                    ErrorCode.PERMISSION_DENIED,
                    "Bucket " + bucket.getName()
                            + " enforces modes, so only its owners and administrators may configure or delete it");
        }
    }

    /** Whether no mode restricts the caller. */
    boolean isSuperuser(Bucket bucket) {
        return (isUser(bucket.getOwner()) && actor.principal().hasRightsOfOwners())
                || owns(Namespace.volume(rows, bucket.getVolume()));
    }

    /** What has allowed the demands so far, as a sentence. */
    String ground() {
        if (!granted.isEmpty()) {
            return subject + " has " + granted.stream().map(this::describe).collect(Collectors.joining(", and "));
        }
        if (!owned.isEmpty()) {
            return subject + " owns " + owned;
        }
        return subject
                + (actor.isReadOnlyAdministrator()
                        ? " is a read-only administrator of OM"
                        : " needs no ACL entry for this");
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

    /** What owning a bucket gives to an access key is a rule of S3. */
    private boolean owns(Bucket bucket) {
        boolean owns = actor.isNative() && isUser(bucket.getOwner());
        owned = owns ? "the bucket " + bucket.getVolume() + "/" + bucket.getName() : owned;
        return owns;
    }

    private boolean owns(Volume volume) {
        boolean owns = actor.isNative() && isUser(volume.getOwner());
        owned = owns ? "the volume " + volume.getName() : owned;
        return owns;
    }

    private void require(Bucket bucket, Demand demand, String name, AclPath path) {
        if (name.isEmpty()) {
            requireHere(bucket, demand.right(), path);
            return;
        }
        boolean prefix = demand.target() == Target.NAMED
                && Demand.field(message, "object").equals(AclObject.PREFIX_ACL.getValueDescriptor());
        List<AclEntry> own = prefix ? path.ofPrefix(name) : demand.namesPaths() ? path.ofPath(name) : path.ofKey(name);
        AccessRequest request = request(bucket, demand.right(), name, path.with(own == null ? List.of() : own));
        if (own == null && demand.target() == Target.STORED_KEY) {
            requireHere(bucket, Right.CREATE, path);
        }
        if (allows(request)) {
            return;
        }
        boolean allowed = switch (demand.target()) {
            case STORED_KEY -> own == null && admitAsNew(bucket, name);
            case SESSION -> isUser(session(bucket).getOwner());
            case COMMIT -> mayCommit(bucket, name, own == null);
            case ATTRIBUTES -> {
                onlyOwn = true;
                yield allows(request(bucket, Right.CREATE, path.place(), path.here()));
            }
            case UPLOAD -> isOwnUpload(bucket, name, path);
            default -> {
                if (own == null && namesOneKey(demand) && maySee(bucket, path)) {
                    throw missing(bucket, demand, name);
                }
                yield false;
            }
        };
        if (!allowed) {
            throw denied(request);
        }
    }

    /** A part replaces no key, and a session that has synced can replace only its own file, unless it appends. */
    private boolean mayCommit(Bucket bucket, String name, boolean absent) {
        Key open = session(bucket);
        SessionKind kind = SessionKind.of(open);
        return isUser(open.getOwner())
                && (kind == SessionKind.PART
                        || kind.hasSynced() && open.getReopenedId() == 0
                        || absent && admitAsNew(bucket, name));
    }

    /** With suspended versioning, a new key would replace a null version that lies under a delete marker. */
    private boolean admitAsNew(Bucket bucket, String name) {
        onlyNew = true;
        Key replaced = Versions.replaced(rows, bucket, name, null);
        return replaced == null || replaced.getDeleteMarker();
    }

    /** A missing session is refused here, because its creation may be in the log ahead of this command. */
    private Key session(Bucket bucket) {
        return Namespace.session(rows, bucket, Demand.text(message, "key"), (Long) Demand.field(message, "session"));
    }

    /** Commands name a session as it was opened, but change its file, which may have been renamed since. */
    private String writtenName(Bucket bucket, String opened) {
        long session = (Long) Demand.field(message, "session");
        return rows.get(OmTables.OPEN_KEYS, Rows.openKey(bucket.getVolume(), bucket.getName(), opened, session))
                .map(open -> SyncedFiles.currentName(rows, bucket, open, opened))
                .orElse(opened);
    }

    /** Also when the message is about no upload. */
    private boolean isOwnUpload(Bucket bucket, String name, AclPath path) {
        String id = Demand.text(message, "upload_id");
        if (id.isEmpty() && message instanceof CreateKeyCommand) {
            return true;
        }
        Optional<Upload> upload =
                rows.get(OmTables.UPLOADS, Rows.upload(bucket.getVolume(), bucket.getName(), name, id));
        if (upload.isEmpty() && maySee(bucket, path)) {
            throw Namespace.noUpload(bucket, name, id);
        }
        return upload.isPresent() && isUser(upload.get().getOwner());
    }

    /** Who may list or create in a place may know that nothing there has a name. */
    private boolean maySee(Bucket bucket, AclPath path) {
        return allows(request(bucket, Right.LIST, path.place(), path.here()))
                || allows(request(bucket, Right.CREATE, path.place(), path.here()));
    }

    /** A version can exist without its key, and "not found" is no answer for a whole batch. */
    private boolean namesOneKey(Demand demand) {
        return demand.fields().size() == 1
                && (message.getDescriptorForType().findFieldByName("version_id") == null
                        || Demand.text(message, "version_id").isEmpty());
    }

    private Refusal missing(Bucket bucket, Demand demand, String name) {
        if (demand.target() == Target.KEY && demand.namesPaths()) {
            PathEntry.require(rows, bucket, name);
        }
        return Namespace.noKey(bucket.getVolume(), bucket.getName(), name);
    }

    private void requireHere(Bucket bucket, Right right, AclPath path) {
        require(request(bucket, right, path.place(), path.here()));
    }

    /** What a link shows is that of its bucket. */
    private Bucket bucket(Right right) {
        Bucket found = Namespace.bucketOrLink(rows, Demand.text(message, "volume"), Demand.text(message, "bucket"));
        if (!found.hasSource() || right != Right.READ) {
            return found;
        }
        BucketName source;
        try {
            source = BucketLinks.source(rows, found.getVolume(), found.getName());
        } catch (Refusal loop) {
            return found;
        }
        return rows.get(OmTables.BUCKETS, Rows.bucket(source.getVolume(), source.getBucket()))
                .orElse(found);
    }

    private boolean isUser(String name) {
        return !subject.anonymous() && subject.user().equals(name);
    }

    private AccessRequest request(Bucket bucket, Right right, String name, List<AclEntry> acls) {
        ObjectKind kind = name.isEmpty() ? ObjectKind.BUCKET : name.endsWith("/") ? ObjectKind.PREFIX : ObjectKind.KEY;
        List<AclEntry> inForce = !voidsPublicEntries
                ? acls
                : acls.stream()
                        .filter(entry ->
                                entry.getType() != AclType.ACL_WORLD && entry.getType() != AclType.ACL_ANONYMOUS)
                        .toList();
        return new AccessRequest(subject, right, kind, bucket.getVolume(), bucket.getName(), name, inForce);
    }

    private boolean allows(AccessRequest request) {
        return (isReading(request.right()) && actor.isReadOnlyAdministrator())
                || (options.rights().allows(request) && granted.add(request));
    }

    private void require(AccessRequest request) {
        if (!allows(request)) {
            throw denied(request);
        }
    }

    private Refusal denied(AccessRequest request) {
        return new Refusal(
                ErrorCode.PERMISSION_DENIED,
                subject + " has no right '" + request.right().text() + "' on "
                        + request.kind().text() + " " + request.path() + ". " + nextStep(request));
    }

    private String nextStep(AccessRequest request) {
        if (!(options.rights() instanceof NativeAuthorizer)) {
            return "Rights are given by " + options.rights().getClass().getName();
        }
        String who = subject.anonymous() ? "anonymous:" : "user:" + subject.user();
        return "Its owner or an administrator can give it: ozone sh "
                + request.kind().text() + " addacl /" + request.path() + " -a " + who + ":"
                + request.right().letter();
    }

    static boolean isReading(Right right) {
        return right == Right.READ || right == Right.LIST || right == Right.READ_ACL;
    }
}
