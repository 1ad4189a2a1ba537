package io.ozone.cli.iam.foreign;

import io.ozone.cli.iam.foreign.Export.Holder;
import io.ozone.cli.iam.foreign.Export.Key;
import io.ozone.cli.iam.foreign.Export.Policy;
import io.ozone.cli.iam.foreign.Finding.Outcome;
import io.ozone.common.error.ErrorCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Reads the output of {@code aws iam get-account-authorization-details}. */
final class AwsExport {
    private static final String COMMAND = "'aws iam get-account-authorization-details --output json'";
    private static final String OF_AWS = "arn:aws:iam::aws:policy/";

    private final Node details;
    private final List<Finding> findings = new ArrayList<>();
    private final Map<String, Policy> policies = new TreeMap<>();
    private final Map<String, Node> writtenPolicies = new HashMap<>();
    private final Map<String, Translation> boundaries = new HashMap<>();

    private AwsExport(Node details) {
        this.details = details;
    }

    static Export read(Path file, Optional<Path> keyPairs) throws IOException {
        Node details;
        try (InputStream input = Files.newInputStream(file)) {
            details = Node.parse(Node.readText(input, file.toString()), file.toString());
        }
        if (details.get("UserDetailList").isAbsent()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s has no UserDetailList; give the output of %s, or the zip file of 'mc admin cluster iam export'",
                    file, COMMAND);
        }
        if (details.get("IsTruncated").textOr("").equals("true")
                || !details.get("NextToken").isAbsent()) {
            throw ErrorCode.INVALID_ARGUMENT.failure("%s is only one page; run %s without --max-items", file, COMMAND);
        }
        return new AwsExport(details).read(keyPairs.isPresent() ? KeyPairFile.read(keyPairs.get()) : List.of());
    }

    private Export read(List<Key> pairs) {
        details.get("Policies")
                .items()
                .forEach(policy -> writtenPolicies.put(policy.get("Arn").text(), policy));
        List<Holder> groups = details.get("GroupDetailList").items().stream()
                .map(group -> holder(group, "Group"))
                .toList();
        List<Holder> users = details.get("UserDetailList").items().stream()
                .map(user -> holder(user, "User"))
                .toList();
        List<Key> keys = keys(users, pairs);
        for (Node role : details.get("RoleDetailList").items()) {
            findings.add(new Finding(
                    Outcome.NOTE,
                    "role " + role.get("RoleName").text(),
                    "roles are not imported, because they trust principals of AWS; see 'ozone iam role create'"));
        }
        return new Export("AWS", policies, groups, users, keys, findings);
    }

    /** Only the policies that users and groups have are imported. An account has many more, for other services. */
    private Holder holder(Node written, String kind) {
        String name = written.get(kind + "Name").text();
        List<String> attached = written.get("AttachedManagedPolicies").items().stream()
                .map(policy -> policy.get("PolicyArn").text())
                .toList();
        for (String arn : attached) {
            policies.computeIfAbsent(
                    arn,
                    _ -> new Policy(arn.substring(arn.lastIndexOf('/') + 1), arn.startsWith(OF_AWS), managed(arn)));
        }
        Map<String, Translation> inline = new TreeMap<>();
        for (Node policy : written.get(kind + "PolicyList").items()) {
            inline.put(policy.get("PolicyName").text(), AwsPolicies.translate(policy.get("PolicyDocument")));
        }
        Map<String, String> tags = new TreeMap<>();
        written.get("Tags")
                .items()
                .forEach(tag -> tags.put(tag.get("Key").text(), tag.get("Value").text()));
        if (!written.get("PermissionsBoundary").isAbsent()) {
            addBoundary(
                    name,
                    written.get("PermissionsBoundary")
                            .get("PermissionsBoundaryArn")
                            .text());
        }
        return new Holder(name, attached, inline, written.get("GroupList").texts(), tags);
    }

    /** A key's policy has the same effect as a boundary. */
    private void addBoundary(String user, String arn) {
        boundaries.put(user, managed(arn));
        findings.add(new Finding(
                Outcome.NOTE,
                "user " + user,
                "its permissions boundary " + arn
                        + " limits only the imported keys; give new keys the same with 'ozone iam key policy'"));
    }

    private Translation managed(String arn) {
        Node policy = writtenPolicies.get(arn);
        return (policy == null
                        ? List.<Node>of()
                        : policy.get("PolicyVersionList").items())
                .stream()
                        .filter(version ->
                                version.get("IsDefaultVersion").textOr("").equals("true"))
                        .findFirst()
                        .map(version -> AwsPolicies.translate(version.get("Document")))
                        .orElseGet(() -> Translation.impossible("the export lacks it; export again without --filter"));
    }

    private List<Key> keys(List<Holder> users, List<Key> pairs) {
        Set<String> withKeys = new HashSet<>();
        pairs.forEach(pair -> withKeys.add(pair.user()));
        users.stream()
                .filter(user -> !withKeys.contains(user.name()))
                .forEach(user -> findings.add(
                        new Finding(Outcome.NOTE, "user " + user.name(), "it has no key pair; add one to --keys")));
        return pairs.stream()
                .map(pair ->
                        new Key(pair.user(), pair.id(), pair.secret(), pair.active(), 0, boundaries.get(pair.user())))
                .toList();
    }
}
