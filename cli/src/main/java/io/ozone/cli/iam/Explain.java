package io.ozone.cli.iam;

import io.ozone.access.Reasons;
import io.ozone.access.Request;
import io.ozone.access.Rights;
import io.ozone.access.Rule;
import io.ozone.access.Sender;
import io.ozone.access.action.Action;
import io.ozone.cli.ShellWords;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.snapshot.SnapshotPath;
import io.ozone.common.time.Clock;
import io.ozone.s3.S3Settings;
import io.ozone.s3.error.PolicyErrors;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Paths;
import io.ozone.s3.operation.iam.IamOperations;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.AccessVerdict;
import io.ozone.wire.om.ExplainAccessQuery;
import io.ozone.wire.om.ExplainedAccess;
import io.ozone.wire.om.PrincipalRows;
import io.ozone.wire.security.IamGrant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = {
            "Show whether a user may do something, and which rule decides it: with an access key through S3 and the"
                    + " native interface, and after a sign-in with Kerberos or a token. The command changes nothing."
                    + " Its exit code is 0 for all answers.",
            "",
            "It assumes that the gateways have the same value of ozone.acl.enabled as OM. It does not consider session"
                    + " policies, object locks, quotas, or the permissions of whoever began a multipart upload."
        },
        footerHeading = IamAction.EXAMPLES,
        footer = {
            "  ozone iam explain alice read photos/cat.jpg",
            "  ozone iam explain role/backup list photos/2030/",
            "  ozone iam explain alice write /vol1/bucket1/report.csv",
            "  ozone iam explain anonymous read photos/cat.jpg --context aws:SourceIp=10.0.0.7",
            "  ozone iam explain alice iam:CreateAccessKey arn:aws:iam:::user/bob"
        })
final class Explain extends IamAction {
    private static final String ANONYMOUS = "anonymous";

    @Parameters(
            index = "0",
            paramLabel = "USER",
            description = "A user's name, role/NAME, or anonymous. user/NAME always means a user.")
    private String who = "";

    @Parameters(
            index = "1",
            paramLabel = "ACTION",
            description = "read, write, delete, list, or an action such as s3:PutBucketPolicy or iam:CreateUser.")
    private String typedAction = "";

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "BUCKET[/KEY]",
            description =
                    "The bucket or object, also as /VOLUME/BUCKET/KEY. For a listing, KEY is the prefix. For an action of"
                            + " IAM, give an ARN.")
    private String target = "";

    @Option(
            names = "--context",
            paramLabel = "KEY=VALUE",
            description = "The request's value of a condition key. Can be repeated.")
    private List<String> context = new ArrayList<>();

    private final List<String> notes = new ArrayList<>();

    @Override
    void run(OzoneClient client, Iam iam) {
        String action = Actions.named(typedAction);
        Kind kind = who.startsWith(Kind.ROLE.row("")) ? Kind.ROLE : Kind.USER;
        String name = who.startsWith(kind.row("")) ? who.substring(kind.row("").length()) : who;
        Place place = place(action);
        String user = who.equals(ANONYMOUS) ? "" : name;
        Rights rights = user.isEmpty() ? Rights.NONE : rights(client, iam, kind, name);
        ExplainedAccess answer = action.startsWith("iam:")
                ? ofIam(iam, rights, kind == Kind.ROLE ? kind.arn(name) : user, action)
                : client.explainAccess(ExplainAccessQuery.newBuilder()
                        .setUser(user)
                        .setRole(kind == Kind.ROLE)
                        .setAction(action)
                        .addAllContext(context())
                        .setS3Volume(s3Volume())
                        .setVolume(Place.volumeOf(target).orElse(s3Volume()))
                        .setBucket(place.bucket())
                        .setKey(place.key())
                        .build());
        if (!answer.hasS3()) {
            throw ErrorCode.NOT_IMPLEMENTED.failure(
                    "OM runs an earlier release; use the 'ozone iam explain' of that one");
        }
        if (Action.of(action).isInspecting()) {
            noteIfMissing(client, place);
        }
        if (answer.getS3().getLacksGrant()
                && Place.volumeOf(target).orElse(s3Volume()).equals(s3Volume())) {
            notes.add(remedy(action, place, kind, name));
        }
        print(action, answer);
    }

    private String s3Volume() {
        return settings().get(S3Settings.VOLUME_NAME);
    }

    private Place place(String action) {
        if (action.startsWith("iam:")) {
            if (!target.startsWith("arn:aws:iam:")) {
                throw ErrorCode.INVALID_ARGUMENT.failure("%s needs an ARN, such as %s", action, Kind.USER.arn("bob"));
            }
            return new Place("", "");
        }
        if (action.equals(Action.LIST_BUCKETS)) {
            return new Place("*", "");
        }
        Place place = Place.parseWithVolume(target);
        if (Action.of(action).isOfObjects() && place.key().isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s is an action on an object; write %s/KEY", action, place.bucket());
        }
        if (!Action.of(action).isOfObjects()
                && !action.startsWith(Action.LIST_BUCKET)
                && !place.key().isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s is an action on a bucket; write only %s", action, place.bucket());
        }
        if (SnapshotPath.isReserved(place.key())) {
            throw ErrorCode.NOT_IMPLEMENTED.failure(
                    "Access to %s in a snapshot is not explained; ask for its original name", place);
        }
        return place;
    }

    private List<KeyValue> context() {
        List<KeyValue> values = new ArrayList<>();
        for (String pair : context) {
            int equals = pair.indexOf('=');
            if (equals < 1) {
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "--context is '%s'; write KEY=VALUE, as in aws:SourceIp=10.0.0.7", pair);
            }
            values.add(KeyValue.newBuilder()
                    .setKey(pair.substring(0, equals))
                    .setValue(pair.substring(equals + 1))
                    .build());
        }
        return values;
    }

    /** Also notes what keeps the user from signing requests. */
    private Rights rights(OzoneClient client, Iam iam, Kind kind, String name) {
        PrincipalRows principal = client.identities().principal(kind.row(name));
        if (!principal.hasPrincipal()) {
            if (kind == Kind.ROLE) {
                throw ErrorCode.IDENTITY_NOT_FOUND.failure(
                        "There is no role %s; 'ozone iam role list' shows the names", name);
            }
            notes.add("To create the user: ozone iam user create " + ShellWords.quote(name));
        } else if (kind == Kind.USER
                && iam.run(rows -> AccessKeys.of(rows, name)).stream()
                        .noneMatch(key -> KeyCommands.isActive(key.getKey()))) {
            notes.add("The user has no active key, so it can't sign requests. To create one: ozone iam key create "
                    + ShellWords.quote(name));
        }
        return Rights.of(principal);
    }

    /** Only gateways serve IAM, and only the caller's own policies decide there. */
    private ExplainedAccess ofIam(Iam iam, Rights rights, String name, String action) {
        Paths.Spellings arn = iam.run(rows -> Paths.spellings(rows, target));
        Sender.Values given = PolicyErrors.read(() -> Sender.Values.given(context()));
        Sender sender = new Sender(
                name.isEmpty() ? null : name, rights, IamGrant.getDefaultInstance(), Clock.SYSTEM.millis(), given);
        Request request = new Request(sender, action, arn.whole(), Sender.Values.NONE) {
            @Override
            public String resourceByName() {
                return arn.byName();
            }
        };
        Rule rule = switch (rights.decide(request)) {
            case DENIED -> Rule.IDENTITY_DENY;
            case ALLOWED -> Rule.IDENTITY_ALLOW;
            case OPEN -> Rule.NO_GRANT;
        };
        boolean onItself = rule == Rule.NO_GRANT
                && IamOperations.isSelfService(action)
                && rights.principal().hasUser()
                && rights.arn().filter(arn.whole()::equals).isPresent();
        return ExplainedAccess.newBuilder()
                .setS3(AccessVerdict.newBuilder()
                        .setAllowed(rule.allows() || onItself)
                        .setLacksGrant(rule == Rule.NO_GRANT && !onItself)
                        .setReason(
                                onItself
                                        ? "Users may see themselves, and list, create, deactivate and delete their own keys"
                                        : Reasons.withoutBucket(rule, rights, request)))
                .addAllMissingKeys(request.missingKeys())
                .build();
    }

    private void noteIfMissing(OzoneClient client, Place place) {
        try {
            client.bucket(Place.volumeOf(target).orElse(s3Volume()), place.bucket())
                    .head(place.key());
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.KEY_NOT_FOUND && e.code() != ErrorCode.IS_DELETE_MARKER) {
                throw e;
            }
            notes.add("There is no object " + place + ".");
        }
    }

    private String remedy(String action, Place place, Kind kind, String name) {
        if (who.equals(ANONYMOUS)) {
            return "Only a bucket's policy or an S3 ACL can allow requests without a signature.";
        }
        String holder = " --" + kind.noun() + " " + ShellWords.quote(name);
        // The folder of the key, because a grant for the key's name would also cover all longer names.
        Place folder =
                new Place(place.bucket(), place.key().substring(0, place.key().lastIndexOf('/') + 1));
        return Access.including(action)
                .map(access -> "To allow it in all of " + folder + ": ozone iam grant " + access.text() + " "
                        + ShellWords.quote(folder.toString()) + holder)
                .orElse("To allow it, write a policy with an Allow for " + action
                        + ", and run: ozone iam policy attach POLICY" + holder);
    }

    private void print(String action, ExplainedAccess answer) {
        AccessVerdict s3 = answer.getS3();
        AccessVerdict withKey = answer.getNativeWithKey();
        if (wantsJson()) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("action", action);
            fields.put("s3", verdict(s3.getAllowed(), s3.getReason()));
            fields.put("missingContext", answer.getMissingKeysList());
            fields.put("notes", notes);
            fields.put(
                    "native", answer.getReason().isEmpty() ? null : verdict(answer.getAllowed(), answer.getReason()));
            fields.put(
                    "nativeWithKey",
                    answer.hasNativeWithKey() ? verdict(withKey.getAllowed(), withKey.getReason()) : null);
            fields.put("unified", answer.getUnified());
            output().record(fields);
            return;
        }
        // Each line is printed by itself, so that a line break in a name is escaped.
        line("S3:     %s %s. %s.", action, s3.getAllowed() ? "is allowed" : "is denied", s3.getReason());
        if (answer.hasNativeWithKey()) {
            line(
                    "        With its access key, %s",
                    withKey.getAllowed() == s3.getAllowed()
                            ? "the user gets the same answer from ofs://, ozone sh and the Java client."
                            : "ofs://, ozone sh and the Java client " + (withKey.getAllowed() ? "allow" : "deny")
                                    + " it. " + withKey.getReason() + ".");
        }
        if (answer.getMissingKeysCount() > 0) {
            line(
                    "        Policies ask for %s. This answer assumes no value; --context KEY=VALUE gives one.",
                    String.join(", ", answer.getMissingKeysList()));
        }
        notes.forEach(note -> line("        %s", note));
        if (answer.getReason().isEmpty()) {
            line(
                    "Native: not checked, because %s.",
                    who.startsWith(Kind.ROLE.row(""))
                            ? "roles have only temporary keys"
                            : "no single operation matches this action");
        } else {
            line(
                    "Native: %s. With Kerberos or a token: %s",
                    answer.getAllowed() ? "allowed" : "denied", answer.getReason() + (answer.getAllowed() ? "." : ""));
        }
    }

    private static Map<String, Object> verdict(boolean allowed, String reason) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("allowed", allowed);
        fields.put("reason", reason);
        return fields;
    }

    private void line(String format, Object... values) {
        terminal().out().println(format.formatted(values));
    }
}
