package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ozone.access.Rights;
import io.ozone.access.policy.ConditionKey;
import io.ozone.access.policy.Question;
import io.ozone.client.Identities;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.OzoneException;
import io.ozone.common.time.Clock;
import io.ozone.s3.MemoryIdentities;
import io.ozone.s3.error.S3Exception;
import io.ozone.s3.iam.AccessKeys;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Groups;
import io.ozone.s3.iam.Iam;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Policies;
import io.ozone.s3.iam.Rows;
import io.ozone.s3.iam.Users;
import io.ozone.wire.om.IdentityRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Holds the identities in memory, on which the gateway's tests run, to those of an OM. */
@ExtendWith(SharedCluster.Extension.class)
final class IdentitiesContractIT {
    private static final int STEPS = 400;

    private record Reading(String user, String action, String resource) implements Question {
        @Override
        public List<String> values(ConditionKey key, String name) {
            return List.of();
        }
    }

    @Test
    void theSameTransactionsHaveTheSameResults(SharedCluster cluster) {
        List<String> inMemory = history(new MemoryIdentities());
        try (OzoneClient client = cluster.ozone()) {
            assertThat(history(client.identities())).containsExactlyElementsOf(inMemory);
        }
        assertThat(String.join("\n", inMemory))
                .contains(
                        "DeleteConflict",
                        "NoSuchEntity",
                        "EntityAlreadyExists",
                        "ALLOWED",
                        "DENIED",
                        "OPEN",
                        "after 2 attempts");
    }

    @Test
    void aRevocationIsCompleteOrFailsWhateverAThiefDoesMeanwhile(SharedCluster cluster) {
        try (OzoneClient client = cluster.ozone()) {
            for (Identities stored : List.of(new MemoryIdentities(), client.identities())) {
                Iam iam = new Iam(stored, Clock.SYSTEM);
                iam.change(rows -> Users.create(rows, "robbed"));
                String kept = iam.run(rows -> AccessKeys.create(rows, "robbed", 0))
                        .key()
                        .getName();
                String stolen = createWith(iam, kept);
                String child = createWith(iam, stolen);

                String late = iam.run(rows -> {
                    AccessKeys.revoke(rows, "robbed", stolen);
                    iam.change(thiefs -> AccessKeys.update(thiefs, "robbed", stolen, key -> key.setInactive(true)));
                    return createWith(iam, child);
                });

                List<IdentityRow> left = iam.run(rows -> AccessKeys.of(rows, "robbed"));
                assertThat(left).extracting(IdentityRow::getName).containsExactly(kept);
                assertThatThrownBy(() -> stored.signer(late)).isInstanceOf(OzoneException.class);

                assertThat(outcome(iam, rows -> {
                            AccessKeys.revoke(rows, "robbed", kept);
                            iam.change(thiefs -> AccessKeys.delete(thiefs, "robbed", kept));
                        }))
                        .isEqualTo("NoSuchEntity");
            }
        }
    }

    private static String createWith(Iam iam, String parent) {
        return iam.run(rows -> {
            String created = AccessKeys.create(rows, "robbed", 0).key().getName();
            AccessKeys.setParent(rows, created, AccessKeys.get(rows, "robbed", parent));
            return created;
        });
    }

    private static List<String> history(Identities stored) {
        Iam iam = new Iam(stored, Clock.SYSTEM);
        Random random = new Random(1);
        List<String> history = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            Consumer<Rows> work = work(random);
            Consumer<Rows> meanwhile = work(random);
            List<String> attempts = new ArrayList<>();
            String outcome = outcome(iam, rows -> {
                work.accept(rows);
                attempts.add(attempts.isEmpty() ? outcome(iam, meanwhile) : "again");
            });
            history.add(outcome + " after " + attempts.size() + " attempts " + attempts + " "
                    + state(iam, stored, name(random)));
        }
        return history;
    }

    private static String outcome(Iam iam, Consumer<Rows> work) {
        try {
            iam.change(work);
            return "done";
        } catch (S3Exception e) {
            return e.code();
        }
    }

    private static String state(Iam iam, Identities stored, String user) {
        List<IdentityRow> keys =
                iam.run(rows -> rows.find(Kind.USER, user).isEmpty() ? List.of() : AccessKeys.of(rows, user));
        return keys.stream()
                .map(key -> Rights.of(stored.signer(key.getName()).principal()))
                .map(rights -> rights.grants().size() + " " + rights.decide(new Reading(user, "s3:GetObject", "b/k")))
                .toList()
                .toString();
    }

    private static String name(Random random) {
        // One name is the prefix of the other.
        return random.nextBoolean() ? "contract" : "contract2";
    }

    private static Consumer<Rows> work(Random random) {
        String one = name(random);
        String other = name(random);
        Kind holder = random.nextBoolean() ? Kind.USER : Kind.GROUP;
        boolean flag = random.nextBoolean();
        String arn = Kind.POLICY.arn(other);
        String document = "{\"Statement\":{\"Effect\":\"%s\",\"Action\":\"*\",\"Resource\":\"*\"}}"
                .formatted(random.nextInt(3) == 0 ? "Deny" : "Allow");
        return switch (random.nextInt(13)) {
            case 0 -> rows -> Users.create(rows, one);
            case 1 -> rows -> Users.delete(rows, one);
            case 2 -> rows -> Groups.create(rows, one);
            case 3 -> rows -> Groups.delete(rows, one);
            case 4 -> rows -> Groups.add(rows, one, other);
            case 5 -> rows -> Groups.remove(rows, one, other);
            case 6 -> rows -> Policies.create(rows, other, document);
            case 7 -> rows -> Policies.delete(rows, arn);
            case 8 -> rows -> Policies.addVersion(rows, arn, document, flag);
            case 9 -> rows -> Grants.attach(rows, holder, one, arn);
            case 10 -> rows -> Grants.detach(rows, holder, one, arn);
            case 11 -> rows -> AccessKeys.create(rows, one, 0);
            default -> rows -> AccessKeys.of(rows, one).forEach(key -> AccessKeys.delete(rows, one, key.getName()));
        };
    }
}
