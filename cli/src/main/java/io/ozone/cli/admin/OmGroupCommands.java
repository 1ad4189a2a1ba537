package io.ozone.cli.admin;

import static io.ozone.cli.Word.word;

import io.ozone.cli.Group;
import io.ozone.cli.Output;
import io.ozone.cli.group.Endpoint;
import io.ozone.cli.group.Endpoints;
import io.ozone.client.OmGroups;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Units;
import io.ozone.wire.om.GroupList;
import io.ozone.wire.om.GroupLoad;
import io.ozone.wire.om.Move;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ozone admin om group}. */
@NullMarked
final class OmGroupCommands {
    private static final int CLIENT_PORT = 9862;

    private OmGroupCommands() {}

    static Group group() {
        return new Group("Share the buckets among several groups of OMs. See docs/operating/om-groups.md.")
                .add(word("add", "Make a new OM service a further group", Add::new))
                .add(word("list ls", "List the groups with their buckets, keys and moves", All::new))
                .example("ozone admin om group list");
    }

    @Command(
            description = "Make an OM service that has never been used a further group of this cluster. New buckets"
                    + " then go to the group with the fewest keys. A group can't be removed. Repeat the command"
                    + " when a group was restored at other addresses.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin om group add second host4,host5,host6")
    static final class Add extends OmAction {
        @Parameters(index = "0", paramLabel = "NAME", description = "Lower-case letters, digits and hyphens.")
        private String name = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                split = ",",
                paramLabel = "HOST[:PORT]",
                description = "The OMs of the new service (default port: 9862).")
        private List<String> hosts = List.of();

        @Override
        void run(OzoneClient client) {
            List<String> addresses = hosts.stream().map(Add::address).toList();
            client.omGroups().add(name, addresses);
            output().done(
                            "The OMs at %s are group %s.".formatted(String.join(",", addresses), name),
                            Map.of("group", name, "addresses", addresses));
        }

        private static String address(String host) {
            try {
                return Units.format(Units.parseAddress(host.strip(), "", CLIENT_PORT));
            } catch (IllegalArgumentException e) {
                throw ErrorCode.INVALID_ARGUMENT.failure("'%s' %s", host, e.getMessage());
            }
        }
    }

    @Command(
            description = "List the OM groups, with their buckets and keys, and the buckets that move to each.",
            footerHeading = "%nExample:%n",
            footer = "  ozone admin om group list --json")
    static final class All extends OmAction {
        @Override
        void run(OzoneClient client) {
            GroupList list = client.omGroups().describe();
            try (Output.Rows rows = output().rows("group", "buckets", "keys", "addresses", "arriving")) {
                for (GroupLoad load : list.getGroupsList()) {
                    String group = load.getGroup().getName();
                    List<String> addresses = group.equals(OmGroups.ROOT)
                            ? Endpoints.om(settings(), service()).stream()
                                    .map(Endpoint::address)
                                    .toList()
                            : load.getGroup().getAddressesList();
                    String arriving = list.getMovesList().stream()
                            .filter(move -> move.getTarget().equals(group)
                                    && move.getFailure().isEmpty())
                            .map(Move::getBucket)
                            .collect(Collectors.joining(","));
                    rows.add(
                            OmGroups.toName(group),
                            load.getBuckets(),
                            load.getKeys(),
                            String.join(",", addresses),
                            arriving.isEmpty() ? null : arriving);
                }
            }
        }
    }
}
