package io.ozone.s3.operation.iam;

import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Rows;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One action of the IAM API. It needs the permission of its own name on its resource.
 *
 * @param resource the ARN that a request is about
 * @param selfService whether users need no permission when that ARN is their own
 */
record Action(String name, Function<Call, String> resource, boolean selfService, List<String> parameters, Work work) {

    /** Runs again after a conflict, with an empty result. */
    interface Work {
        void run(Call call, Rows rows, Result result);
    }

    /** An action on the identity that the parameter of its kind names. */
    static Action on(Kind kind, String name, Work work) {
        return new Action(name, call -> call.arn(kind), false, List.of(Call.parameterOf(kind)), work);
    }

    /** A list of all identities of a kind. */
    static Action listing(Kind kind, String name, Work work) {
        return new Action(name, call -> kind.arn(""), false, List.of(), work);
    }

    Action with(String... more) {
        return new Action(
                name,
                resource,
                selfService,
                Stream.concat(parameters.stream(), Stream.of(more)).toList(),
                work);
    }

    Action paged() {
        return with(Call.MARKER, Call.MAX_ITEMS);
    }

    Action tagged() {
        return with("Tags", "Tags.member.N.Key", "Tags.member.N.Value");
    }

    /** An empty list is sent as its bare name. */
    Action withList(String list) {
        return with(list, list + ".member.N");
    }

    /** The user's name may be left out, and then is the caller's. */
    Action forOneself() {
        return new Action(name, call -> Kind.USER.arn(call.userOrCaller()), true, parameters, work);
    }

    boolean changes() {
        return !name.startsWith("Get") && !name.startsWith("List");
    }
}
