package io.ozone.cli.iam.foreign;

import io.ozone.common.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The identities of another store under their names there, with policies that are already translated. */
public final class Export {
    /** @param reserved whether the store has defined it, so that its name may mean another policy here */
    record Policy(String name, boolean reserved, Translation translation) {}

    /**
     * A user or a group.
     *
     * @param attached the keys of {@link Export#policies}
     */
    record Holder(
            String name,
            List<String> attached,
            Map<String, Translation> inline,
            List<String> groups,
            Map<String, String> tags) {}

    /**
     * @param expiresMillis 0 = never
     * @param limit null = the key has all permissions of its user
     */
    record Key(
            String user,
            String id,
            String secret,
            boolean active,
            long expiresMillis,
            @Nullable Translation limit) {
        @Override
        public String toString() {
            return id;
        }
    }

    final String store;
    final Map<String, Policy> policies;
    final List<Holder> groups;
    final List<Holder> users;
    final List<Key> keys;
    final List<Finding> findings;

    /** @param policies by the text with which holders refer to them */
    Export(
            String store,
            Map<String, Policy> policies,
            List<Holder> groups,
            List<Holder> users,
            List<Key> keys,
            List<Finding> findings) {
        this.store = store;
        this.policies = policies;
        this.groups = groups;
        this.users = users;
        this.keys = keys;
        this.findings = findings;
    }

    /** The content tells which store has written the file. */
    public static Export read(Path file, Optional<Path> keyPairs) throws IOException {
        if (!MinioExport.isZip(file)) {
            return AwsExport.read(file, keyPairs);
        }
        if (keyPairs.isPresent()) {
            throw ErrorCode.INVALID_ARGUMENT.failure("%s is MinIO's export, which has the secrets; omit --keys", file);
        }
        return MinioExport.read(file);
    }
}
