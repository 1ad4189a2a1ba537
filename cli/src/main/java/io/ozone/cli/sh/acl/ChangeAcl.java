package io.ozone.cli.sh.acl;

import io.ozone.cli.sh.Address;
import io.ozone.cli.sh.ShellAction;
import io.ozone.client.ObjectAcl;
import io.ozone.client.OzoneClient;
import io.ozone.common.acl.AclText;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.om.AclEntry;
import io.ozone.wire.om.AclList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that change the ACL of a volume, bucket, prefix or key. */
public abstract class ChangeAcl extends ShellAction {
    private final AclTarget target;

    @Parameters(paramLabel = "ADDRESS", description = "Address of the volume, bucket, prefix or key.")
    private String address;

    @Option(
            names = {"-a", "-al", "--acls", "--acl"},
            paramLabel = "ENTRIES",
            required = true,
            description = {
                "Comma-separated entries of the form user|group|world|anonymous:NAME:PERMISSIONS[ACCESS|DEFAULT].",
                "Permissions: r read, w write, c create, l list, d delete, x read_acl, y write_acl, a all, n"
                        + " none.",
                "An entry with the scope ACCESS applies only to the address itself. An entry with the scope"
                        + " DEFAULT applies to everything below the address. If you omit the scope, it is ACCESS."
            })
    private String entries;

    private ChangeAcl(AclTarget target) {
        this.target = target;
    }

    abstract List<AclEntry> change(ObjectAcl acl, List<AclEntry> entries);

    /** False also when the user may not ask. */
    private static boolean isSplit(OzoneClient client, Address at) {
        try {
            return !client.access().isUnified(at.volume(), at.bucket());
        } catch (OzoneException e) {
            return false;
        }
    }

    @Override
    protected final void run() {
        Address at = target.address(address);
        List<AclEntry> parsed = AclText.parseAll(entries);
        try (OzoneClient client = connect(at)) {
            List<AclEntry> changed = change(target.acl(client, at), parsed);
            if (wantsJson()) {
                GetAcl.print(
                        output(), true, AclList.newBuilder().addAllAcls(changed).build());
            } else {
                String text = changed.stream().map(AclText::format).collect(Collectors.joining(", "));
                terminal().out().println("ACL of " + at.path() + ": " + (text.isEmpty() ? "no entries" : text));
            }
            if (at.volume().equals(s3Volume()) && !at.bucket().isEmpty() && isSplit(client, at)) {
                warn("S3 requests and access keys ignore this ACL, because the bucket is not unified. Use a policy for"
                        + " them, or see 'ozone iam unify --help'.");
            }
        }
    }

    @Command(
            description =
                    "Grant permissions to users or groups, in addition to their existing permissions. They apply to"
                            + " S3 requests only in unified buckets.",
            footerHeading = "%nExamples:%n",
            footer = {
                "  ozone sh volume addacl vol1 -a user:bob:lc",
                "  ozone sh bucket addacl vol1/bucket1 -a 'user:bob:lc,group:eng:r[DEFAULT]'",
                "  ozone sh prefix addacl vol1/bucket1/logs/ -a 'user:bob:a[DEFAULT]'",
                "  ozone sh key addacl vol1/bucket1/key1 -a world::r"
            })
    public static final class Add extends ChangeAcl {
        public Add(AclTarget target) {
            super(target);
        }

        @Override
        List<AclEntry> change(ObjectAcl acl, List<AclEntry> entries) {
            return acl.add(entries);
        }
    }

    @Command(
            description =
                    "Revoke the given permissions from users or groups. Their other permissions remain. The scopes"
                            + " ACCESS and DEFAULT are separate, so name each scope that you want to change.",
            footerHeading = "%nExamples:%n",
            footer = {
                "  ozone sh bucket removeacl vol1/bucket1 -a 'user:bob:c,user:bob:a[DEFAULT]'",
                "  ozone sh key removeacl vol1/bucket1/key1 -a world::a"
            })
    public static final class Remove extends ChangeAcl {
        public Remove(AclTarget target) {
            super(target);
        }

        @Override
        List<AclEntry> change(ObjectAcl acl, List<AclEntry> entries) {
            return acl.remove(entries);
        }
    }

    @Command(
            description =
                    "Replace all entries of an ACL. An empty ACL grants nothing, but owners and administrators keep"
                            + " their permissions.",
            footerHeading = "%nExamples:%n",
            footer = {
                "  ozone sh bucket setacl vol1/bucket1 -a 'user:bob:rl,group:eng:r[DEFAULT]'",
                "  ozone sh key setacl vol1/bucket1/key1 -a ''"
            })
    public static final class Replace extends ChangeAcl {
        public Replace(AclTarget target) {
            super(target);
        }

        @Override
        List<AclEntry> change(ObjectAcl acl, List<AclEntry> entries) {
            return acl.set(entries);
        }
    }
}
