package io.ozone.om.security;

import static io.ozone.common.acl.Right.CREATE;
import static io.ozone.common.acl.Right.DELETE;
import static io.ozone.common.acl.Right.LIST;
import static io.ozone.common.acl.Right.READ;
import static io.ozone.common.acl.Right.READ_ACL;
import static io.ozone.common.acl.Right.WRITE;
import static io.ozone.common.acl.Right.WRITE_ACL;
import static io.ozone.om.security.Demand.bucket;
import static io.ozone.om.security.Demand.commit;
import static io.ozone.om.security.Demand.directory;
import static io.ozone.om.security.Demand.key;
import static io.ozone.om.security.Demand.named;
import static io.ozone.om.security.Demand.names;
import static io.ozone.om.security.Demand.place;
import static io.ozone.om.security.Demand.session;
import static io.ozone.om.security.Demand.stored;
import static io.ozone.om.security.Demand.upload;
import static io.ozone.om.security.Demand.volume;

import com.google.protobuf.Message;
import io.ozone.om.security.CallRule.Who;
import io.ozone.om.state.KeyLocks;
import io.ozone.wire.om.CheckWriteQuery;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.OmCommand.CommandCase;
import io.ozone.wire.om.OmQuery.QueryCase;
import io.ozone.wire.om.RenameKeyCommand;
import io.ozone.wire.om.RenamePathCommand;
import io.ozone.wire.om.SetAttributesCommand;
import io.ozone.wire.om.SetBucketPropertyCommand;
import io.ozone.wire.om.SetVolumePropertyCommand;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The permission that each command and query needs, and on which object. {@code docs/reference/access-rules.md} has
 * the same table.
 *
 * <p>Rights are needed on the names in a message, neither on what contains them nor on what lies below them.
 */
final class Rules {

    // A lock takes rights from the bucket's owner, so the right to write a key is not enough for it.
    private static final Demand LOCKING = bucket(WRITE_ACL)
            .when("to lock the version", message -> !KeyLocks.isNone((KeyLock) Demand.field(message, "lock")));
    private static final Demand SHARING = key(READ, "source_key")
            .when(
                    "to share its blocks",
                    message -> !Demand.text(message, "source_key").isEmpty());
    private static final Demand BYPASSING = bucket(WRITE_ACL)
            .when("to bypass a retention", message -> (Boolean) Demand.field(message, "bypass_governance"));

    static final Map<CommandCase, CallRule> COMMANDS = new EnumMap<>(CommandCase.class);
    static final Map<QueryCase, CallRule> QUERIES = new EnumMap<>(QueryCase.class);

    private Rules() {}

    static {
        on(CommandCase.CREATE_VOLUME, Who.ADMINISTRATORS);
        on(
                CommandCase.SET_VOLUME_PROPERTY,
                volume(WRITE),
                volume(WRITE_ACL).when("to change its owner", Rules::changesVolumeOwner));
        on(CommandCase.DELETE_VOLUME, volume(DELETE));

        on(CommandCase.CREATE_BUCKET, volume(CREATE));
        on(
                CommandCase.SET_BUCKET_PROPERTY,
                bucket(WRITE),
                bucket(WRITE_ACL).when("to change its owner", Rules::changesBucketOwner));
        on(CommandCase.SET_BUCKET_LIMIT, Who.ADMINISTRATORS);
        on(CommandCase.SET_OWNER_QUOTA, Who.ADMINISTRATORS);
        on(CommandCase.UNIFY, Who.ADMINISTRATORS);
        on(CommandCase.DELETE_BUCKET, bucket(DELETE));
        on(CommandCase.PUT_BUCKET_CONFIGURATION, bucket(WRITE_ACL));
        on(CommandCase.DELETE_BUCKET_CONFIGURATION, bucket(WRITE_ACL));

        on(CommandCase.CREATE_SNAPSHOT, bucket(WRITE_ACL));
        on(CommandCase.RENAME_SNAPSHOT, bucket(WRITE_ACL));
        on(CommandCase.DELETE_SNAPSHOT, bucket(WRITE_ACL));
        on(CommandCase.SET_SNAPSHOT_SCHEDULE, bucket(WRITE_ACL));
        on(CommandCase.RESTORE_SNAPSHOT, Demand.ownership());
        // It can lower the redundancy of all keys, also of those in snapshots.
        on(CommandCase.REWRITE_BUCKET, Demand.ownership());
        on(CommandCase.CREATE_KEY, stored(WRITE, "key"), upload(), LOCKING, SHARING);
        on(CommandCase.LEASE_BLOCKS, bucket(WRITE));
        on(CommandCase.ALLOCATE_BLOCK, session());
        on(CommandCase.SYNC_FILE, commit());
        on(CommandCase.COMMIT_KEY, commit());
        on(CommandCase.ABORT_KEY, session());
        on(CommandCase.CREATE_MULTIPART_UPLOAD, stored(WRITE, "key"), LOCKING);
        on(CommandCase.COMPLETE_MULTIPART_UPLOAD, stored(WRITE, "key"), upload());
        on(CommandCase.ABORT_MULTIPART_UPLOAD, upload());
        on(
                CommandCase.RENAME_KEY,
                key(DELETE, "from_key"),
                stored(WRITE, "to_key"),
                replacing(stored(DELETE, "to_key")),
                replacing(place(CREATE, "to_key")));
        on(CommandCase.DELETE_KEY, key(DELETE, "key"), BYPASSING);
        on(CommandCase.DELETE_KEYS, key(DELETE, "keys", "versions.key"), BYPASSING);
        on(CommandCase.SET_KEY_TAGS, key(WRITE, "key"));
        on(CommandCase.SET_KEY_METADATA, key(WRITE, "key"));
        on(CommandCase.SET_KEY_LOCK, key(WRITE, "key"), bucket(WRITE_ACL));

        on(CommandCase.CREATE_DIRECTORY, stored(READ, "path"));
        // What is renamed keeps its entries, so it takes the place of what it replaces as a new key would.
        on(
                CommandCase.RENAME_PATH,
                key(DELETE, "from_path"),
                stored(WRITE, "to_path"),
                replacing(stored(DELETE, "to_path")),
                replacing(place(CREATE, "to_path")));
        on(CommandCase.DELETE_PATH, key(DELETE, "path"));
        on(CommandCase.SET_PATH_TIME, key(WRITE, "path"));
        on(CommandCase.RECOVER_LEASE, key(WRITE, "path"));

        on(CommandCase.APPEND_FILE, key(WRITE, "path"));
        on(CommandCase.TRUNCATE_FILE, key(WRITE, "path"));
        on(CommandCase.CONCAT_FILES, key(WRITE, "path"), key(READ, "source_path"), key(DELETE, "source_path"));
        on(
                CommandCase.SET_ATTRIBUTES,
                setting(
                        Demand.attributes(),
                        "in a bucket",
                        set -> !set.getBucket().isEmpty()),
                setting(volume(WRITE), "for a volume", set -> set.getBucket().isEmpty()),
                setting(
                        key(WRITE_ACL, "path"),
                        "to change its owner",
                        set -> set.getChange().hasOwner()),
                setting(
                        bucket(WRITE_ACL),
                        "to switch the enforcement of modes",
                        set -> set.getChange().hasEnforced()));
        on(CommandCase.CHANGE_ACL, named(WRITE_ACL));
        on(CommandCase.SET_S3_SECRET, Who.USER_OF_SECRET);
        on(CommandCase.REVOKE_S3_SECRET, Who.USER_OF_SECRET);
        on(CommandCase.CREATE_ENCRYPTION_KEY, Who.ADMINISTRATORS);
        on(CommandCase.CHANGE_IDENTITIES, Who.ADMINISTRATORS);
        on(CommandCase.RECORD_KEY_USE, Who.ADMINISTRATORS);
        on(CommandCase.SET_READ_ONLY, Who.ADMINISTRATORS);
        on(CommandCase.SET_REMOTE, Who.ADMINISTRATORS);
        on(CommandCase.CREATE_MIRROR, Who.ADMINISTRATORS);
        on(CommandCase.CHANGE_MIRROR, Who.ADMINISTRATORS);
        on(CommandCase.REPORT_MIRROR, Who.ADMINISTRATORS);
        on(CommandCase.COPY_SETTINGS, Who.ADMINISTRATORS);
        on(CommandCase.COPY_ROW, Who.ADMINISTRATORS);
        on(CommandCase.CLAIM_KEY, Who.ADMINISTRATORS);

        on(CommandCase.ADD_GROUP, Who.ADMINISTRATORS);
        on(CommandCase.JOIN_ROOT, Who.ADMINISTRATORS);
        on(CommandCase.MOVE_BUCKET, Who.ADMINISTRATORS);
        on(CommandCase.DELETE_OPEN_KEYS, Who.OM_ITSELF);
        on(CommandCase.END_BLOCK_LEASES, Who.OM_ITSELF);
        on(CommandCase.EXPIRE_KEYS, Who.OM_ITSELF);
        on(CommandCase.EXPIRE_VERSIONS, Who.OM_ITSELF);
        on(CommandCase.PURGE_KEYS, Who.OM_ITSELF);
        on(CommandCase.PURGE_DIRECTORIES, Who.OM_ITSELF);
        on(CommandCase.PURGE_SNAPSHOT, Who.OM_ITSELF);
        on(CommandCase.PURGE_SETTLED_KEYS, Who.OM_ITSELF);
        on(CommandCase.CONTINUE_RESTORE, Who.OM_ITSELF);
        on(CommandCase.SETTLE_NOTIFICATIONS, Who.OM_ITSELF);
        on(CommandCase.CREATE_DELEGATION_TOKEN, Who.OM_ITSELF);
        on(CommandCase.RENEW_DELEGATION_TOKEN, Who.OM_ITSELF);
        on(CommandCase.DELETE_DELEGATION_TOKENS, Who.OM_ITSELF);
        on(CommandCase.SEAL_SECRETS, Who.OM_ITSELF);
        on(CommandCase.RECORD_LINK, Who.OM_ITSELF);
        on(CommandCase.SET_VERSION, Who.OM_ITSELF);
        on(CommandCase.HOLD_DELETIONS, Who.OM_ITSELF);
        on(CommandCase.RELEASE_HOLD, Who.OM_ITSELF);
        on(CommandCase.LIMIT_HOLDS, Who.OM_ITSELF);
        on(CommandCase.RECORD_TASK, Who.OM_ITSELF);
        on(CommandCase.CONFIRM_RESTORE, Who.OM_ITSELF);
        on(CommandCase.FREE_ORPHANS, Who.OM_ITSELF);
        on(CommandCase.NOTE_DEFAULT_REPLICATION, Who.OM_ITSELF);
        on(CommandCase.SWEEP_CONTAINERS, Who.OM_ITSELF);
        on(CommandCase.CONTINUE_REWRITE_PASS, Who.OM_ITSELF);
        on(CommandCase.TRANSITION_KEYS, Who.OM_ITSELF);
        on(CommandCase.LEASE_COPIES, Who.OM_ITSELF);
        on(CommandCase.REPLACE_BLOCKS, Who.OM_ITSELF);
        on(CommandCase.PAUSE_REWRITES, Who.OM_ITSELF);
        on(CommandCase.MOVE_STEP, Who.OM_ITSELF);
        on(CommandCase.REPORT_BUCKETS, Who.OM_ITSELF);
        on(CommandCase.ROOT_NEWS, Who.OM_ITSELF);
        on(CommandCase.NOTE_OLD_CLIENT, Who.OM_ITSELF);

        on(QueryCase.INFO_VOLUME, volume(READ));
        on(QueryCase.LIST_VOLUMES, Who.USER_OF_VOLUMES);
        on(QueryCase.INFO_BUCKET, bucket(READ));
        on(QueryCase.LIST_BUCKETS, volume(LIST));
        on(QueryCase.GET_BUCKET_CONFIGURATION, bucket(READ_ACL));
        on(QueryCase.GET_BUCKET_ACCESS, bucket(READ_ACL));
        on(QueryCase.LIST_SNAPSHOTS, bucket(LIST));
        // It shows names in all directories, whatever their modes are.
        on(QueryCase.LIST_CHANGES, bucket(WRITE_ACL));
        on(QueryCase.PLAN_RESTORE, Demand.ownership());
        on(QueryCase.PLAN_REWRITE, Demand.ownership());
        on(QueryCase.GET_BUCKET_REWRITE, Demand.ownership());
        on(QueryCase.LOOKUP_KEY, key(READ, "key"));
        on(QueryCase.LIST_KEYS, names("prefix"));
        on(QueryCase.LIST_KEY_VERSIONS, names("prefix"));
        on(QueryCase.LIST_MULTIPART_UPLOADS, names("prefix"));
        on(QueryCase.LIST_PARTS, upload());
        on(QueryCase.GET_PATH, key(READ, "path"));
        on(QueryCase.LIST_DIRECTORY, directory("path"));
        on(QueryCase.CHECK_FILE, stored(WRITE, "path"));
        on(
                QueryCase.CHECK_WRITE,
                checking(key(WRITE, "path"), "for a file", check -> !check.getCreate()),
                checking(
                        stored(WRITE, "path"),
                        "for a directory",
                        check -> check.getCreate() && !check.getBucket().isEmpty()),
                checking(
                        volume(CREATE),
                        "for a volume",
                        check -> check.getBucket().isEmpty()));
        on(QueryCase.GET_ACL, named(READ_ACL));
        on(QueryCase.GET_S3_SECRET, Who.USER_OF_SECRET);
        on(QueryCase.GET_ENCRYPTION_KEY, Who.ADMINISTRATORS);
        on(QueryCase.READ_IDENTITIES, Who.READING_ADMINISTRATORS);
        on(QueryCase.GET_PRINCIPAL, Who.READING_ADMINISTRATORS);
        on(QueryCase.EXPLAIN_ACCESS, Who.READING_ADMINISTRATORS);
        on(QueryCase.PLAN_UNIFICATION, Who.READING_ADMINISTRATORS);
        on(QueryCase.CHECK_ENTRIES, Who.ADMINISTRATORS);
        on(QueryCase.LIST_OWNER_QUOTAS, Who.READING_ADMINISTRATORS);
        on(QueryCase.LIST_MIRRORS, Who.READING_ADMINISTRATORS);
        on(QueryCase.LIST_REMOTES, Who.ADMINISTRATORS);
        on(QueryCase.LIST_ROWS, Who.ADMINISTRATORS);
        on(QueryCase.GET_SETTINGS, Who.ADMINISTRATORS);
        on(QueryCase.GET_SETTLED_KEYS, Who.ADMINISTRATORS);
        on(QueryCase.LIST_OPEN_FILES, Who.READING_ADMINISTRATORS);
        on(QueryCase.RENEW_LEASES, Who.EVERYBODY);
        on(QueryCase.GET_SPACE, Who.EVERYBODY);
        on(QueryCase.GET_READ_ONLY, Who.EVERYBODY);
        on(QueryCase.FIND_BUCKET, Who.EVERYBODY);
        on(QueryCase.LIST_GROUPS, Who.READING_ADMINISTRATORS);
        on(QueryCase.SERVICE_LIST, Who.EVERYBODY);
    }

    private static void on(CommandCase which, Demand... demands) {
        COMMANDS.put(which, CallRule.of(demands));
    }

    private static void on(CommandCase which, Who who) {
        COMMANDS.put(which, CallRule.of(who));
    }

    private static void on(QueryCase which, Demand... demands) {
        QUERIES.put(which, CallRule.of(demands));
    }

    private static void on(QueryCase which, Who who) {
        QUERIES.put(which, CallRule.of(who));
    }

    private static Demand setting(Demand demand, String why, Predicate<SetAttributesCommand> onlyIf) {
        return demand.when(why, message -> onlyIf.test((SetAttributesCommand) message));
    }

    private static Demand checking(Demand demand, String why, Predicate<CheckWriteQuery> onlyIf) {
        return demand.when(why, message -> onlyIf.test((CheckWriteQuery) message));
    }

    private static Demand replacing(Demand demand) {
        return demand.when(
                "when the rename may replace",
                message -> message instanceof RenameKeyCommand key
                        ? key.getReplacedGeneration() != 0
                        : ((RenamePathCommand) message).getReplace());
    }

    private static boolean changesVolumeOwner(Message message) {
        return ((SetVolumePropertyCommand) message).hasOwner();
    }

    private static boolean changesBucketOwner(Message message) {
        return ((SetBucketPropertyCommand) message).hasOwner();
    }
}
