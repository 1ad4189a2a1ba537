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
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Reads the zip file of {@code mc admin cluster iam export}. */
final class MinioExport {
    private static final String DIRECTORY = "iam-assets/";
    private static final long MAX_ZIP_BYTES = 64 << 20;
    private static final Set<String> BUILT_IN =
            Set.of("consoleAdmin", "diagnostics", "readonly", "readwrite", "writeonly");

    /** These claims show a parent in LDAP or OpenID Connect, even if a user of MinIO has the same name. */
    private static final List<String> EXTERNAL_CLAIMS = List.of("ldapUser", "ldapUsername", "roleArn", "policy", "sub");

    private final Path file;
    private final ZipFile zip;
    private final List<Finding> findings = new ArrayList<>();
    private final List<Key> keys = new ArrayList<>();
    private final Map<String, List<String>> groupsOfUsers = new HashMap<>();

    private MinioExport(Path file, ZipFile zip) {
        this.file = file;
        this.zip = zip;
    }

    static boolean isZip(Path file) throws IOException {
        if (!Files.isRegularFile(file) && Files.exists(file)) {
            throw ErrorCode.INVALID_ARGUMENT.failure("%s is no regular file; save the export in one", file);
        }
        try (InputStream input = Files.newInputStream(file)) {
            return input.read() == 'P' && input.read() == 'K';
        }
    }

    static Export read(Path file) throws IOException {
        if (Files.size(file) > MAX_ZIP_BYTES) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s has more than %d MB; give the file of 'mc admin cluster iam export'",
                    file, MAX_ZIP_BYTES >> 20);
        }
        try (ZipFile zip = new ZipFile(file.toFile())) {
            return new MinioExport(file, zip).read();
        } catch (ZipException e) {
            throw ErrorCode.INVALID_ARGUMENT.failure("%s is damaged (%s); export it again", file, e.getMessage());
        }
    }

    private Export read() throws IOException {
        Map<String, Policy> policies = new TreeMap<>();
        entry("policies")
                .forEach((name, document) -> policies.put(
                        name, new Policy(name, BUILT_IN.contains(name), MinioPolicies.translate(document))));
        List<Holder> groups = groups(entry("groups"), entry("group_mappings"));
        Map<String, Node> accounts = entry("users");
        List<Holder> users = users(accounts, entry("user_mappings"));
        entry("svcaccts").forEach((id, account) -> addServiceAccount(id, account, accounts));
        for (String kind : List.of("user", "group")) {
            if (zip.getEntry(DIRECTORY + "sts" + kind + "_mappings.json") != null) {
                entry("sts" + kind + "_mappings").keySet().forEach(name -> reportExternal(kind + " " + name));
            }
        }
        findings.add(new Finding(
                Outcome.NOTE, "the root user", "MinIO does not export it; give its applications users of their own"));
        return new Export("MinIO", policies, groups, users, keys, findings);
    }

    /** A missing entry is an error, because it may have attached a Deny. */
    private Map<String, Node> entry(String kind) throws IOException {
        String name = DIRECTORY + kind + ".json";
        ZipEntry entry = zip.getEntry(name);
        if (entry == null) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "%s lacks %s; give the file of 'mc admin cluster iam export'", file, name);
        }
        try (InputStream input = zip.getInputStream(entry)) {
            return Node.parse(Node.readText(input, name), name).fields();
        }
    }

    private List<Holder> groups(Map<String, Node> written, Map<String, Node> mappings) {
        List<Holder> groups = new ArrayList<>();
        written.forEach((name, group) -> {
            for (String member : group.get("members").texts()) {
                groupsOfUsers.computeIfAbsent(member, _ -> new ArrayList<>()).add(name);
            }
            Map<String, Translation> inline = isEnabled(group)
                    ? Map.of()
                    : Map.of("disabled", Translation.impossible("the group is disabled in MinIO"));
            groups.add(new Holder(name, attached(mappings, name), inline, List.of(), Map.of()));
        });
        mappings.keySet().stream()
                .filter(name -> !written.containsKey(name))
                .forEach(name -> reportExternal("group " + name));
        return groups;
    }

    private List<Holder> users(Map<String, Node> written, Map<String, Node> mappings) {
        List<Holder> users = new ArrayList<>();
        written.forEach((name, user) -> {
            users.add(new Holder(name, attached(mappings, name), Map.of(), groupsOf(name), Map.of()));
            keys.add(new Key(name, name, user.get("secretKey").text(), isEnabled(user), 0, null));
        });
        mappings.keySet().stream()
                .filter(name -> !written.containsKey(name))
                .forEach(name -> reportExternal("user " + name));
        return users;
    }

    private List<String> groupsOf(String user) {
        return groupsOfUsers.getOrDefault(user, List.of());
    }

    private void addServiceAccount(String id, Node account, Map<String, Node> users) {
        String parent = account.get("parent").text();
        Node user = users.get(parent);
        Node claims = account.get("claims");
        if (user == null
                || EXTERNAL_CLAIMS.stream().anyMatch(claim -> !claims.get(claim).isAbsent())) {
            findings.add(new Finding(
                    Outcome.SKIPPED,
                    "key " + id,
                    "its parent " + parent
                            + " is the root user, or is in LDAP or OpenID Connect; create a user for it"));
            return;
        }
        Node policy = account.get("sessionPolicy");
        boolean inherits = claims.get("sa-policy").textOr("").equals("inherited-policy")
                && policy.get("Statement").items().isEmpty();
        Translation limit = inherits ? null : MinioPolicies.translate(policy);
        if (!groupsOf(parent).containsAll(account.get("groups").texts())) {
            limit = Translation.impossible("the service account has groups that its parent lacks");
        }
        keys.add(new Key(
                parent,
                id,
                account.get("secretKey").text(),
                isEnabled(account) && isEnabled(user),
                expiry(account.get("expiration")),
                limit));
    }

    /** MinIO writes "never" as the year 1970 or 1. */
    private static long expiry(Node time) {
        try {
            return time.isAbsent()
                    ? 0
                    : Math.max(0, OffsetDateTime.parse(time.text()).toInstant().toEpochMilli());
        } catch (DateTimeParseException | ArithmeticException e) {
            throw time.unexpected("a time");
        }
    }

    private static boolean isEnabled(Node identity) {
        return Set.of("enabled", "on").contains(identity.get("status").textOr(""));
    }

    private static List<String> attached(Map<String, Node> mappings, String name) {
        Node mapping = mappings.get(name);
        return mapping == null
                ? List.of()
                : Stream.of(mapping.get("policy").text().split(","))
                        .map(String::strip)
                        .filter(policy -> !policy.isEmpty())
                        .toList();
    }

    private void reportExternal(String subject) {
        findings.add(new Finding(
                Outcome.SKIPPED, subject, "it is in LDAP or OpenID Connect; give it a role, or create a user for it"));
    }
}
