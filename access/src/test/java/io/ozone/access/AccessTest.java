package io.ozone.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.access.Acl.Grant;
import io.ozone.access.Acl.Grantee;
import io.ozone.access.Resource.Kind;
import io.ozone.access.Resource.ObjectRules;
import io.ozone.access.action.Action;
import io.ozone.access.action.Permission;
import io.ozone.access.policy.BucketPolicy;
import io.ozone.access.policy.ConditionKey;
import io.ozone.access.policy.IdentityPolicy;
import io.ozone.access.policy.Question;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.IdentityRow;
import io.ozone.wire.om.PrincipalRows;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;

@NullUnmarked
final class AccessTest {
    private static final List<String> USERS = List.of("ann", "bob", "eve");
    private static final List<String> PATTERNS = List.of("*", "s3:*", "s3:Get*", "s3:Put*", "s3:List*", "s3:*Policy");
    private static final List<Action> ACTIONS = Action.all()
            .filter(action -> !action.isOfNoBucket())
            .filter(action ->
                    !Set.of("ozone:PutBucketOwner", "ozone:PutNativeAcl").contains(action.name()))
            .sorted(Comparator.comparing(Action::name))
            .toList();

    private final Random random = new Random(1);

    private record Asked(String user, String action, String resource) implements Question {
        @Override
        public List<String> values(ConditionKey key, String name) {
            return List.of();
        }
    }

    private record Facts(Kind kind, BucketRules bucket, ObjectRules object, boolean isOwnUpload) implements Resource {
        @Override
        public Rule byNativeRules() {
            throw new AssertionError("native rules don't count for an access key in a split bucket");
        }
    }

    @Test
    void randomRulesGetTheAnswersOfTheFormerEvaluators() {
        Set<Rule> seen = EnumSet.of(Rule.ADMINISTRATOR, Rule.NATIVE_GRANT, Rule.NATIVE_CREATE);
        for (int world = 0; world < 2_000; world++) {
            String user = mostly(() -> any(USERS));
            Principal principal = user == null ? new Principal(Rights.NONE, null) : principal(user);
            BucketRules bucket = bucket();
            ObjectRules object = mostly(() -> new ObjectRules(any(USERS), mostly(() -> acl().text())));
            boolean strict = random.nextInt(4) > 0;
            for (Action action : ACTIONS) {
                Kind kind = action.isOfObjects() ? any(List.of(Kind.OBJECT, Kind.NEW_OBJECT)) : Kind.BUCKET;
                Question question = new Asked(
                        user, action.name(), kind == Kind.BUCKET ? "pail" : any(List.of("pail/a/1", "pail/b/1")));
                Resource facts = new Facts(kind, bucket, object, user != null && random.nextBoolean());

                Rule rule = Access.decide(principal, question, facts, strict);

                assertThat(rule.allows())
                        .as("%s by %s in world %d", question, rule, world)
                        .isEqualTo(FormerEvaluator.allows(principal, question, facts, strict));
                seen.add(rule);
            }
        }
        assertThat(seen).containsExactly(Rule.values());
    }

    @Test
    void aSessionsLimitNeedsNoFactsAboutTheBucket() {
        Principal limited = new Principal(Rights.NONE, IdentityPolicy.parse(Rights.DENIES_ALL));
        Resource unknown = new Facts(Kind.BUCKET, null, null, false);

        assertThat(Access.decide(limited, new Asked("ann", Action.LIST_BUCKET, "pail"), unknown, true))
                .isEqualTo(Rule.SESSION_LIMIT);
    }

    private Principal principal(String user) {
        IdentityRow.Builder row = IdentityRow.newBuilder().setName(user);
        row.getUserBuilder().setDefaultRights(random.nextBoolean());
        if (random.nextBoolean()) {
            row.addInlinePolicies(KeyValue.newBuilder().setKey("own").setValue(policy(false)));
        }
        if (random.nextInt(10) == 0) {
            row.addAttachedPolicies(BuiltInPolicy.ADMINISTRATOR.arn());
        }
        Rights rights = Rights.of(PrincipalRows.newBuilder().setPrincipal(row).build());
        return new Principal(rights, random.nextInt(5) == 0 ? IdentityPolicy.parse(policy(false)) : null);
    }

    private BucketRules bucket() {
        return new BucketRules(
                "pail",
                any(List.of(List.<String>of(), List.<String>of(), List.of("source"))),
                false,
                any(USERS),
                any(USERS),
                mostly(() -> BucketPolicy.parse(ByteBuffer.wrap(policy(true).getBytes(UTF_8)), "pail")),
                mostly(this::acl),
                random.nextInt(4) == 0,
                random.nextInt(4) == 0,
                random.nextInt(4) == 0);
    }

    private String policy(boolean ofBucket) {
        return Stream.generate(() -> statement(ofBucket))
                .limit(1 + random.nextInt(2))
                .collect(Collectors.joining(",", "{'Statement':[", "]}"))
                .replace('\'', '"');
    }

    private String statement(boolean ofBucket) {
        String bucket = "arn:aws:s3:::" + (ofBucket ? "pail" : any(List.of("pail", "source")));
        String who = any(List.of("'*'", "{'AWS':'arn:aws:iam:::user/" + any(USERS) + "'}"));
        return "{%s'Effect':'%s','Action':'%s','Resource':['%s','%s']}"
                .formatted(
                        ofBucket ? "'Principal':" + who + "," : "",
                        any(List.of("Allow", "Allow", "Deny")),
                        any(PATTERNS),
                        bucket,
                        bucket + any(List.of("/*", "/a/*")));
    }

    private Acl acl() {
        return new Acl(Stream.generate(() -> new Grant(
                        any(List.of(Grantee.ALL, Grantee.KNOWN, Grantee.LOGS, Grantee.user(any(USERS)))),
                        any(List.of(Permission.values()))))
                .limit(random.nextInt(4))
                .toList());
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private <T> T mostly(Supplier<T> value) {
        return random.nextInt(4) == 0 ? null : value.get();
    }
}
