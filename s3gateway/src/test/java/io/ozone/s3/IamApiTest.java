package io.ozone.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.access.BuiltInPolicy;
import io.ozone.s3.iam.Grants;
import io.ozone.s3.iam.Kind;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.iam.model.AttachedPolicy;
import software.amazon.awssdk.services.iam.model.Group;
import software.amazon.awssdk.services.iam.model.Policy;
import software.amazon.awssdk.services.iam.model.PolicyVersion;
import software.amazon.awssdk.services.iam.model.Role;
import software.amazon.awssdk.services.iam.model.User;

/** The IAM API, as AWS' SDK sees it. */
@Tag("slow")
class IamApiTest extends IamGatewayTest {
    private static final String READ_ONLY = BuiltInPolicy.S3_READ_ONLY.arn();

    @Test
    void aUserIsCreatedTaggedAndDeleted() {
        String name = newName() + "+a=b,c.d@e_f";
        User created = iam.createUser(request -> request.userName(name)
                        .path("/")
                        .tags(tag -> tag.key("Team").value("R+D é")))
                .user();
        assertThat(created.arn()).isEqualTo("arn:aws:iam::100000000000:user/" + name);
        assertThat(created.createDate())
                .isBetween(
                        Instant.ofEpochMilli(gateway.clock.millis()).minusSeconds(600),
                        Instant.ofEpochMilli(gateway.clock.millis()));
        assertThat(iam.getUser(request -> request.userName(name)).user()).isEqualTo(created);
        assertFails("EntityAlreadyExists", () -> iam.createUser(request -> request.userName(name)));

        iam.tagUser(request -> request.userName(name)
                .tags(
                        tag -> tag.key("team").value("ops"),
                        tag -> tag.key("floor").value("")));
        assertThat(iam.listUserTags(request -> request.userName(name)).tags())
                .extracting(tag -> tag.key() + "=" + tag.value())
                .containsExactly("Team=ops", "floor=");
        iam.untagUser(request -> request.userName(name).tagKeys("TEAM", "floor"));
        assertThat(iam.listUserTags(request -> request.userName(name)).tags()).isEmpty();

        iam.deleteUser(request -> request.userName(name));
        assertFails("NoSuchEntity", () -> iam.getUser(request -> request.userName(name)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a/b", "a b", "a*", "arn:aws:iam:::role/x", "a\0b", "é"})
    void oddNamesAreRefused(String name) {
        assertFails("ValidationError", () -> iam.createUser(request -> request.userName(name)));
        assertFails("ValidationError", () -> iam.createGroup(request -> request.groupName(name)));
    }

    @Test
    void whatIsMissingSaysSo() {
        assertFails(
                "NotImplemented",
                () -> iam.createLoginProfile(request -> request.userName(user).password("p")));
        assertFails(
                "NotImplemented",
                () -> iam.updateUser(request -> request.userName(user).newUserName("other")));
        assertFails(
                "NotImplemented",
                () -> iam.createUser(request -> request.userName("other").permissionsBoundary(READ_ONLY)));
        assertFails("NoSuchEntity", () -> iam.getUser(request -> request.userName("other")));
    }

    @Test
    void listsComeInPages() {
        iam.createGroup(request -> request.groupName(user));
        List<String> members =
                IntStream.range(0, 5).mapToObj(i -> newName()).sorted().toList();
        for (String member : members) {
            iam.createUser(request -> request.userName(member));
            iam.addUserToGroup(request -> request.groupName(user).userName(member));
            iam.createPolicy(request -> request.policyName(member).policyDocument(policy(allow("s3:*", "*"))));
        }

        assertThat(iam.getGroupPaginator(request -> request.groupName(user).maxItems(2))
                        .users())
                .extracting(User::userName)
                .containsExactlyElementsOf(members);
        assertThat(iam.listUsersPaginator(request -> request.maxItems(2)).users())
                .extracting(User::userName)
                .containsAll(members)
                .contains("alice")
                .doesNotHaveDuplicates();
        assertThat(iam.listUsers(request -> request.pathPrefix("/team/")).users())
                .isEmpty();
        List<Policy> all = iam.listPolicies().policies();
        for (int size = 1; size <= 6; size++) {
            int maxItems = size;
            assertThat(iam.listPoliciesPaginator(request -> request.maxItems(maxItems))
                            .policies())
                    .containsExactlyElementsOf(all);
        }
        assertThat(all)
                .extracting(Policy::policyName)
                .containsAll(members)
                .contains("AdministratorAccess", "S3ReadWriteAccess");
        assertThat(iam.listPolicies(request -> request.scope("AWS")).policies()).hasSize(BuiltInPolicy.values().length);
        assertThat(iam.listPoliciesPaginator(
                                request -> request.onlyAttached(true).maxItems(2))
                        .policies())
                .extracting(Policy::policyName)
                .contains("AdministratorAccess")
                .doesNotContainAnyElementsOf(members);
    }

    @Test
    void nothingIsDeletedWhileSomethingDependsOnIt() {
        String arn = iam.createPolicy(request -> request.policyName(user).policyDocument(policy(allow("s3:*", "*"))))
                .policy()
                .arn();
        iam.createGroup(request -> request.groupName(user));
        iam.addUserToGroup(request -> request.groupName(user).userName(user));
        iam.attachGroupPolicy(request -> request.groupName(user).policyArn(arn));
        give(allow("s3:*", "*"));
        assertThat(iam.listGroupsForUser(request -> request.userName(user)).groups())
                .extracting(Group::groupName)
                .containsExactly(user);
        assertThat(iam.listAttachedGroupPolicies(request -> request.groupName(user))
                        .attachedPolicies())
                .extracting(AttachedPolicy::policyName)
                .containsExactly(user);
        assertThat(iam.listEntitiesForPolicy(request -> request.policyArn(arn)).policyGroups())
                .extracting(group -> group.groupName())
                .containsExactly(user);
        assertThat(iam.getPolicy(request -> request.policyArn(arn)).policy().attachmentCount())
                .isOne();

        List<Runnable> steps = List.of(
                () -> iam.deleteAccessKey(request -> request.userName(user).accessKeyId(key.accessKeyId())),
                () -> iam.removeUserFromGroup(request -> request.groupName(user).userName(user)),
                () -> iam.deleteUserPolicy(request -> request.userName(user).policyName("own")));
        for (Runnable step : steps) {
            assertFails("DeleteConflict", () -> iam.deleteUser(request -> request.userName(user)));
            assertFails("DeleteConflict", () -> iam.deleteGroup(request -> request.groupName(user)));
            assertFails("DeleteConflict", () -> iam.deletePolicy(request -> request.policyArn(arn)));
            step.run();
        }
        iam.deleteUser(request -> request.userName(user));
        iam.detachGroupPolicy(request -> request.groupName(user).policyArn(arn));
        iam.deleteGroup(request -> request.groupName(user));
        iam.deletePolicy(request -> request.policyArn(arn));
    }

    @Test
    void theDefaultVersionOfAPolicyIsInForce() {
        String first = policy(allow("s3:GetObject", "BUCKET/a b+c%é*"), allow("s3:GetObject", "BUCKET/file"));
        String arn = iam.createPolicy(request -> request.policyName(user).policyDocument(first))
                .policy()
                .arn();
        iam.attachUserPolicy(request -> request.userName(user).policyArn(arn));
        iam.createPolicyVersion(request -> request.policyArn(arn).policyDocument(policy(deny("s3:*", "*"))));
        assertThat(reads(key, "file")).isTrue();

        iam.setDefaultPolicyVersion(request -> request.policyArn(arn).versionId("v2"));
        assertThat(reads(key, "file")).isFalse();
        assertThat(iam.listPolicyVersions(request -> request.policyArn(arn)).versions())
                .extracting(PolicyVersion::versionId)
                .containsExactly("v2", "v1");
        String stored = iam.getPolicyVersion(request -> request.policyArn(arn).versionId("v1"))
                .policyVersion()
                .document();
        assertThat(URLDecoder.decode(stored, StandardCharsets.UTF_8)).isEqualTo(first);
        assertFails(
                "DeleteConflict",
                () -> iam.deletePolicyVersion(request -> request.policyArn(arn).versionId("v2")));
        iam.deletePolicyVersion(request -> request.policyArn(arn).versionId("v1"));
        assertFails(
                "UnmodifiableEntity",
                () -> iam.createPolicyVersion(
                        request -> request.policyArn(READ_ONLY).policyDocument(first)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'Effect':'Allow','Principal':'*','Action':'s3:*','Resource':'*'}",
                "{'Effect':'Deny','Action':'s3:GetObjects','Resource':'*'}",
                "{'Effect':'Deny','Action':'*','Resource':'*','Condition':{'ArnLike':{'aws:PrincipalArn':'arn:aws:iam::12:user/*'}}}",
                "{'Effect':'Deny','Action':'iam:*','Resource':'arn:aws:iam::123456789012:user/bob'}",
                "{'Effect':'Deny','Action':'*','Resource':'*','Condition':{'Bool':{'aws:MultiFactorAuthPresent':true}}}",
                "{'Effect':'Deny','Action':'*','Resource':'*','Condition':{'StringEquals':{'example.com:groups':'x'}}}",
                "{'Effect':'Allow','Action':'*','NotResource':'arn:aws:iam:::user/${aws:username}'}",
            })
    void aPolicyThatWouldNotDoWhatItSaysIsRefused(String statement) {
        assertFails("MalformedPolicyDocument", () -> give(statement));
    }

    @Test
    void rolesAndProvidersKeepWhatTheyWereGiven() {
        String trust = policy("{'Effect':'Allow','Principal':{'AWS':'alice'},'Action':'sts:AssumeRole'}");
        iam.createRole(request ->
                request.roleName(user).assumeRolePolicyDocument(trust).description("<jobs>"));
        iam.updateRole(request -> request.roleName(user).maxSessionDuration(7200));
        Role role = iam.getRole(request -> request.roleName(user)).role();
        assertThat(List.of(
                        role.description(),
                        role.maxSessionDuration(),
                        URLDecoder.decode(role.assumeRolePolicyDocument(), StandardCharsets.UTF_8)))
                .containsExactly("<jobs>", 7200, trust);
        assertThat(iam.listRoles().roles()).contains(role);

        String arn = iam.createOpenIDConnectProvider(request -> request.url("https://login.example/realms/a")
                        .clientIDList("b", "a")
                        .thumbprintList(List.of()))
                .openIDConnectProviderArn();
        iam.removeClientIDFromOpenIDConnectProvider(
                request -> request.openIDConnectProviderArn(arn).clientID("b"));
        assertThat(arn).isEqualTo("arn:aws:iam::100000000000:oidc-provider/login.example/realms/a");
        assertThat(iam.getOpenIDConnectProvider(request -> request.openIDConnectProviderArn(arn))
                        .clientIDList())
                .containsExactly("a");
        assertFails(
                "ValidationError",
                () -> iam.createOpenIDConnectProvider(request -> request.url("http://login.example")));
    }

    @Test
    void concurrentChangesOfOneUserAreAllKept() {
        IntStream.range(0, 16)
                .parallel()
                .forEach(i -> iam.tagUser(request ->
                        request.userName(user).tags(tag -> tag.key("k" + i).value("v"))));
        assertThat(iam.listUserTags(request -> request.userName(user)).tags()).hasSize(16);
    }

    @Test
    void aTransactionRunsAgainWhenARowThatItReadHasChanged() {
        List<Integer> seen = new ArrayList<>();
        stored().change(rows -> {
            seen.add(rows.get(Kind.USER, user).getInlinePoliciesCount());
            if (seen.size() == 1) {
                give(deny("s3:*", "*"));
            }
            Grants.attach(rows, Kind.USER, user, READ_ONLY);
        });
        assertThat(seen).containsExactly(0, 1);
        assertThat(reads(key, "file")).isFalse();
    }
}
