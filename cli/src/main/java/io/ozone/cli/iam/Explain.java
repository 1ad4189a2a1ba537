package io.ozone.cli.iam;

import io.ozone.access.Rights;
import io.ozone.access.action.Action;
import io.ozone.cli.ShellWords;
import io.ozone.client.KeyInfo;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.snapshot.SnapshotPath;
import io.ozone.common.time.Clock;
import io.ozone.s3.S3Settings;
import io.ozone.s3.access.Asker;
import io.ozone.s3.access.Explanation;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Paths;
import io.ozone.s3.operation.iam.IamOperations;
import io.ozone.s3.store.OzoneObjectStore;
import io.ozone.wire.om.ExplainAccessQuery;
import io.ozone.wire.om.ExplainedAccess;
import io.ozone.wire.om.NativeOperation;
import io.ozone.wire.om.PrincipalRows;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        description = {
            "Show whether a user may do something through S3, and through the native interface, and why. The command"
                    + " changes nothing. Its exit code is 0 for both answers.",
            "",
            "It assumes that the gateways have the same value of ozone.acl.enabled as OM. It does not consider session"
                    + " policies, object locks, quotas, or the permissions of whoever began a multipart upload."
        },
        footerHeading = IamAction.EXAMPLES,
        footer = {
            "  ozone iam explain alice read photos/cat.jpg",
            "  ozone iam explain role/backup list photos/2030/",
            "  ozone iam explain anonymous read photos/cat.jpg --context aws:SourceIp=10.0.0.7",
            "  ozone iam explain alice iam:CreateAccessKey arn:aws:iam:::user/bob"
        })
final class Explain extends IamAction {
    private static final String ANONYMOUS = "anonymous";
    private static final String LIST_BUCKETS = "s3:ListAllMyBuckets";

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
            description = "The bucket or object. For a listing, KEY is the prefix. For an action of IAM, give an ARN.")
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
        ExplainAccessQuery query = ExplainAccessQuery.newBuilder()
                .setUser(name)
                .setOperation(kind == Kind.ROLE ? NativeOperation.NO_OPERATION : Actions.counterpart(action))
                .setVolume(volume())
                .setBucket(place.bucket())
                .setKey(place.key())
                .build();
        Optional<Rights> rights = rights(client, iam, kind, name);
        ExplainedAccess ofOm = client.explainAccess(query);
        Explanation s3;
        if (rights.isPresent()) {
            s3 = decide(
                    client,
                    new Asker(rights.get(), context(), Clock.SYSTEM.millis()),
                    action,
                    place,
                    ofOm.getAclsEnabled());
            if (s3.lacksGrant()) {
                notes.add(remedy(action, place, kind, name));
            }
        } else {
            s3 = new Explanation(false, "S3 has no user " + name, false, List.of());
            notes.add("To create the user: ozone iam user create " + ShellWords.quote(name));
        }
        print(action, s3, query.getOperation() == NativeOperation.NO_OPERATION ? null : ofOm);
    }

    private String volume() {
        return settings().get(S3Settings.VOLUME_NAME);
    }

    private Place place(String action) {
        if (action.startsWith("iam:")) {
            if (!target.startsWith("arn:aws:iam:")) {
                throw ErrorCode.INVALID_ARGUMENT.failure("%s needs an ARN, such as %s", action, Kind.USER.arn("bob"));
            }
            return new Place("", "");
        }
        if (action.equals(LIST_BUCKETS)) {
            return new Place("*", "");
        }
        Place place = Place.parse(target);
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

    private Map<String, List<String>> context() {
        Map<String, List<String>> values = new LinkedHashMap<>();
        for (String pair : context) {
            int equals = pair.indexOf('=');
            if (equals < 1) {
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "--context is '%s'; write KEY=VALUE, as in aws:SourceIp=10.0.0.7", pair);
            }
            values.computeIfAbsent(pair.substring(0, equals), key -> new ArrayList<>())
                    .add(pair.substring(equals + 1));
        }
        return values;
    }

    /** Empty = S3 has no such user. The native interface may still know the name. */
    private Optional<Rights> rights(OzoneClient client, Iam iam, Kind kind, String name) {
        if (who.equals(ANONYMOUS)) {
            return Optional.of(Rights.NONE);
        }
        PrincipalRows principal = client.identities().principal(kind.row(name));
        if (!principal.hasPrincipal()) {
            if (kind == Kind.ROLE) {
                throw ErrorCode.IDENTITY_NOT_FOUND.failure(
                        "There is no role %s; 'ozone iam role list' shows the names", name);
            }
            return Optional.empty();
        }
        if (kind == Kind.USER
                && iam.run(rows -> AccessKeys.of(rows, name)).stream()
                        .noneMatch(key -> KeyCommands.isActive(key.getKey()))) {
            notes.add("The user has no active key, so it can't sign requests. To create one: ozone iam key create "
                    + ShellWords.quote(name));
        }
        return Optional.of(Rights.of(principal));
    }

    private Explanation decide(OzoneClient client, Asker asker, String action, Place place, boolean aclsEnabled) {
        if (action.startsWith("iam:")) {
            return Explanation.ofIam(
                    asker,
                    action,
                    new Iam(client.identities(), Clock.SYSTEM).run(rows -> Paths.spellings(rows, target)),
                    IamOperations.isSelfService(action));
        }
        if (Action.of(action).isOfNoBucket()) {
            return Explanation.withoutBucket(asker, action, place.bucket());
        }
        return Explanation.onBucket(
                asker,
                action,
                new Explanation.Target(
                        place.bucket(),
                        OzoneObjectStore.asSeenIn(
                                volume(), place.bucket(), client.asGateway().bucketAccess(volume(), place.bucket())),
                        place.key(),
                        Action.of(action).isOfObjects() ? find(client, action, place) : null),
                aclsEnabled);
    }

    private @Nullable KeyInfo find(OzoneClient client, String action, Place place) {
        try {
            return client.asGateway().bucket(volume(), place.bucket()).head(place.key());
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.KEY_NOT_FOUND && e.code() != ErrorCode.IS_DELETE_MARKER) {
                throw e;
            }
            if (Action.of(action).isInspecting()) {
                notes.add("There is no object " + place + ".");
            }
            return null;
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

    /** @param ofOm null = the native interface has no such operation, or no such caller */
    private void print(String action, Explanation s3, @Nullable ExplainedAccess ofOm) {
        if (wantsJson()) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("action", action);
            fields.put("s3", verdict(s3.allowed(), s3.reason()));
            fields.put("missingContext", s3.missingKeys());
            fields.put("notes", notes);
            fields.put("native", ofOm == null ? null : verdict(ofOm.getAllowed(), ofOm.getReason()));
            output().record(fields);
            return;
        }
        // Each line is printed by itself, so that a line break in a name is escaped.
        line("S3:     %s %s. %s.", action, s3.allowed() ? "is allowed" : "is denied", s3.reason());
        if (!s3.missingKeys().isEmpty()) {
            line(
                    "        Policies ask for %s. This answer assumes no value; --context KEY=VALUE gives one.",
                    String.join(", ", s3.missingKeys()));
        }
        notes.forEach(note -> line("        %s", note));
        if (ofOm == null) {
            line(
                    "Native: not checked, because %s.",
                    who.startsWith(Kind.ROLE.row(""))
                            ? "roles exist only in S3"
                            : "no single operation matches this action");
        } else {
            line(
                    "Native: %s. %s",
                    ofOm.getAllowed() ? "allowed" : "denied", ofOm.getReason() + (ofOm.getAllowed() ? "." : ""));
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
