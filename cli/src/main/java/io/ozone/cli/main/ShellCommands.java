package io.ozone.cli.main;

import static io.ozone.cli.Word.absent;
import static io.ozone.cli.Word.word;

import io.ozone.cli.Group;
import io.ozone.cli.Word;
import io.ozone.cli.sh.TokenCommand;
import io.ozone.cli.sh.acl.AclTarget;
import io.ozone.cli.sh.acl.ChangeAcl;
import io.ozone.cli.sh.acl.GetAcl;
import io.ozone.cli.sh.bucket.ClearBucketQuota;
import io.ozone.cli.sh.bucket.CreateBucket;
import io.ozone.cli.sh.bucket.DeleteBucket;
import io.ozone.cli.sh.bucket.InfoBucket;
import io.ozone.cli.sh.bucket.LinkBucket;
import io.ozone.cli.sh.bucket.ListBuckets;
import io.ozone.cli.sh.bucket.RewriteBucket;
import io.ozone.cli.sh.bucket.SetBucketQuota;
import io.ozone.cli.sh.bucket.SetBucketReplication;
import io.ozone.cli.sh.bucket.UpdateBucket;
import io.ozone.cli.sh.key.CatKey;
import io.ozone.cli.sh.key.CopyKey;
import io.ozone.cli.sh.key.DeleteKey;
import io.ozone.cli.sh.key.GetKey;
import io.ozone.cli.sh.key.InfoKey;
import io.ozone.cli.sh.key.ListKeys;
import io.ozone.cli.sh.key.PutKey;
import io.ozone.cli.sh.key.RenameKey;
import io.ozone.cli.sh.key.RewriteKey;
import io.ozone.cli.sh.key.UndeleteKey;
import io.ozone.cli.sh.snapshot.CreateSnapshot;
import io.ozone.cli.sh.snapshot.DeleteSnapshot;
import io.ozone.cli.sh.snapshot.DiffSnapshots;
import io.ozone.cli.sh.snapshot.InfoSnapshot;
import io.ozone.cli.sh.snapshot.ListSnapshots;
import io.ozone.cli.sh.snapshot.RenameSnapshot;
import io.ozone.cli.sh.snapshot.RestoreSnapshot;
import io.ozone.cli.sh.snapshot.ScheduleSnapshots;
import io.ozone.cli.sh.volume.ClearVolumeQuota;
import io.ozone.cli.sh.volume.CreateVolume;
import io.ozone.cli.sh.volume.DeleteVolume;
import io.ozone.cli.sh.volume.InfoVolume;
import io.ozone.cli.sh.volume.ListVolumes;
import io.ozone.cli.sh.volume.SetVolumeQuota;
import io.ozone.cli.sh.volume.UpdateVolume;
import java.util.List;

/** The commands of {@code ozone sh}. */
public final class ShellCommands {
    private ShellCommands() {}

    public static Group group() {
        return new Group("Work with volumes, buckets and keys. An address is [o3://host[:port]/]volume/bucket/key.")
                .add(word("volume vol", "Manage volumes, which hold buckets", ShellCommands::volume))
                .add(word("bucket", "Manage buckets, which hold keys", ShellCommands::bucket))
                .add(word("key", "Write, read and manage keys (objects)", ShellCommands::key))
                .add(word("prefix", "Manage the ACLs of key prefixes", ShellCommands::prefix))
                .add(word("token", "Manage tokens for signing in to a secure cluster", ShellCommands::token))
                .add(word("snapshot", "Take, compare and restore snapshots of buckets", ShellCommands::snapshot))
                .add(absent("user"))
                .example("ozone sh volume create vol1")
                .example("ozone sh bucket create vol1/bucket1")
                .example("ozone sh key put vol1/bucket1/dir/key1 file.bin");
    }

    private static Group volume() {
        return new Group("Manage volumes, the top level of the namespace. A volume has an owner, quotas and buckets.")
                .add(word("create", "Create a volume", CreateVolume::new))
                .add(word("info", "Show the properties of a volume", InfoVolume::new))
                .add(word("list ls", "List volumes", ListVolumes::new))
                .add(word("update", "Change the owner of a volume", UpdateVolume::new))
                .add(word("setquota", "Set the quotas of a volume", SetVolumeQuota::new))
                .add(word("clrquota", "Remove the quotas of a volume", ClearVolumeQuota::new))
                .add(word("delete", "Delete a volume; -r also deletes its buckets and keys", DeleteVolume::new))
                .add(acls(AclTarget.VOLUME))
                .example("ozone sh volume create vol1 --space-quota 10GB");
    }

    private static Group bucket() {
        return new Group("Manage buckets. A bucket belongs to a volume and holds keys.")
                .add(word("create", "Create a bucket", CreateBucket::new))
                .add(word("link", "Create a link, which is another name for a bucket", LinkBucket::new))
                .add(word("info", "Show the properties of a bucket", InfoBucket::new))
                .add(word("list ls", "List the buckets of a volume", ListBuckets::new))
                .add(word("update", "Change the owner of a bucket", UpdateBucket::new))
                .add(word("set-replication-config", "Set how new keys are replicated", SetBucketReplication::new))
                .add(word("rewrite", "Convert the existing keys to another replication", RewriteBucket::new))
                .add(word("setquota", "Set the quotas of a bucket", SetBucketQuota::new))
                .add(word("clrquota", "Remove the quotas of a bucket", ClearBucketQuota::new))
                .add(word("delete", "Delete a bucket; -r also deletes its keys", DeleteBucket::new))
                .add(acls(AclTarget.BUCKET))
                .add(absent("set-encryption-key"))
                .example("ozone sh bucket create vol1/bucket1 --replication 3");
    }

    private static Group snapshot() {
        return new Group("Manage snapshots. A snapshot keeps the keys of a bucket as they were at one moment.")
                .add(word("create", "Take a snapshot", CreateSnapshot::new))
                .add(word("info", "Show the properties of a snapshot", InfoSnapshot::new))
                .add(word("list ls", "List the snapshots of a bucket", ListSnapshots::new))
                .add(word("diff", "List the changes after a snapshot", DiffSnapshots::new))
                .add(word("rename", "Rename a snapshot", RenameSnapshot::new))
                .add(word("delete", "Delete a snapshot", DeleteSnapshot::new))
                .add(word("restore", "Set a bucket, directory or key back to a snapshot", RestoreSnapshot::new))
                .add(word("schedule", "Show or change the snapshots that OM takes by itself", ScheduleSnapshots::new))
                .add(absent("listDiff"))
                .example("ozone sh snapshot create vol1/bucket1 monday");
    }

    private static Group token() {
        return new Group("Manage tokens. Anyone who has a token can sign in to a secure cluster as the token's user.")
                .add(word("get", "Get a token for yourself or another user", TokenCommand.Get::new))
                .add(word("renew", "Extend the validity of a token", TokenCommand.Renew::new))
                .add(word("list ls", "List valid tokens", TokenCommand.ListAll::new))
                .add(word("cancel", "Cancel tokens", TokenCommand.Cancel::new))
                .add(word("print", "Show the properties of a token", TokenCommand.Print::new))
                .example("ozone sh token get --user alice -t alice.token");
    }

    private static Group key() {
        return new Group("Write, read and manage keys. A key is what S3 calls an object: named data of any length.")
                .add(word("put", "Upload a file or a directory", PutKey::new))
                .add(word("get", "Download a key, or all keys below a prefix", GetKey::new))
                .add(word("cat", "Print the content of a key", CatKey::new))
                .add(word("info", "Show the properties of a key and the locations of its blocks", InfoKey::new))
                .add(word("list ls", "List the keys of a bucket", ListKeys::new))
                .add(word("cp", "Copy a key, or all keys below a prefix", CopyKey::new))
                .add(word("rename mv", "Rename a key within its bucket", RenameKey::new))
                .add(word("rewrite", "Rewrite a key with a different replication", RewriteKey::new))
                .add(word("delete rm", "Delete a key", DeleteKey::new))
                .add(word("undelete", "Bring a deleted key back from its versions", UndeleteKey::new))
                .add(acls(AclTarget.KEY))
                .add(absent("checksum"))
                .example("ozone sh key put vol1/bucket1/dir/key1 file.bin")
                .example("ozone sh key get vol1/bucket1/dir/key1 copy.bin");
    }

    private static Group prefix() {
        return new Group("Manage the ACLs of prefixes. A prefix is the start of a key name up to a slash, such as a"
                        + " directory.")
                .add(acls(AclTarget.PREFIX))
                .example("ozone sh prefix addacl vol1/bucket1/logs/ -a 'group:eng:r[DEFAULT]'");
    }

    private static List<Word> acls(AclTarget target) {
        return List.of(
                word("getacl", "Show the access control list (ACL)", () -> new GetAcl(target)),
                word("addacl", "Grant permissions to users or groups", () -> new ChangeAcl.Add(target)),
                word("removeacl", "Revoke permissions from users or groups", () -> new ChangeAcl.Remove(target)),
                word("setacl", "Replace all entries of the ACL", () -> new ChangeAcl.Replace(target)));
    }
}
