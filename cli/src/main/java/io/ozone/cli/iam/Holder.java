package io.ozone.cli.iam;

import io.ozone.common.error.ErrorCode;
import io.ozone.s3.iam.Kind;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that name one user, group or role. */
final class Holder {
    @Option(names = "--user", paramLabel = "NAME", description = "The user.")
    private Optional<String> user = Optional.empty();

    @Option(names = "--group", paramLabel = "NAME", description = "Or the group.")
    private Optional<String> group = Optional.empty();

    @Option(names = "--role", paramLabel = "NAME", description = "Or the role.")
    private Optional<String> role = Optional.empty();

    boolean isGiven() {
        return user.isPresent() || group.isPresent() || role.isPresent();
    }

    Kind kind() {
        if (Stream.of(user, group, role).filter(Optional::isPresent).count() != 1) {
            throw ErrorCode.INVALID_ARGUMENT.failure("give exactly one of --user, --group and --role");
        }
        return user.isPresent() ? Kind.USER : group.isPresent() ? Kind.GROUP : Kind.ROLE;
    }

    String name() {
        return user.or(() -> group).or(() -> role).orElse("");
    }

    /** Such as "group readers". */
    String text() {
        return kind().noun() + " " + name();
    }
}
