package io.ozone.om.admission;

import io.ozone.common.error.ErrorCode;
import io.ozone.om.state.Refusal;
import io.ozone.wire.om.JoinRootCommand;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmGroup;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Checks the commands that add an OM group. */
@NullMarked
final class GroupAdmission {
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,62}");
    private static final Pattern ADDRESS = Pattern.compile("[!-~]{1,255}:\\d{1,5}");
    private static final int MOST_ADDRESSES = 15;

    private GroupAdmission() {}

    static OmCommand add(OmCommand command) {
        OmGroup group = command.getAddGroup().getGroup();
        check(group.getName(), command.getAddGroup().getFamily(), group.getAddressesList());
        return command;
    }

    static OmCommand join(OmCommand command) {
        JoinRootCommand join = command.getJoinRoot();
        check(join.getName(), join.getFamily(), join.getRootAddressesList());
        return command;
    }

    private static void check(String name, long family, List<String> addresses) {
        if (family == 0) {
            throw new Refusal(ErrorCode.INVALID_ARGUMENT, "The family of a group must not be 0");
        }
        if (!NAME.matcher(name).matches() || name.equals("root")) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "The name of a group has 1 to 63 lower-case letters, digits and hyphens, and is not 'root'");
        }
        if (addresses.isEmpty()
                || addresses.size() > MOST_ADDRESSES
                || !addresses.stream().allMatch(ADDRESS.asMatchPredicate())) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT, "A group has 1 to " + MOST_ADDRESSES + " addresses, each as host:port");
        }
    }
}
