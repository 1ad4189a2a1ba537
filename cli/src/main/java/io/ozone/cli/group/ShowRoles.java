package io.ozone.cli.group;

import io.ozone.cli.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        description = {
            "Show the group's leader, its followers, and the missing members.",
            "",
            "LEADER and FOLLOWER are members that answer. UNREACHABLE is a configured peer that does not"
                    + " answer. NOT_A_MEMBER is a peer that answers, but was never added to the group or was"
                    + " removed. UNLISTED is a member that is missing from the settings. The command fails if"
                    + " the group has no leader."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ozone admin om roles -id cluster1", "  ozone admin scm roles --json"})
final class ShowRoles extends GroupAction {
    @Option(names = "--table", description = "Print a table, which is the default.")
    private boolean table;

    ShowRoles(GroupChoice choice) {
        super(choice);
    }

    @Override
    void run(RaftGroup group) {
        GroupView view = group.query();
        Output output = output();
        try (Output.Rows rows = output.rows("node", "id", "address", "raftAddress", "role", "term", "appliedIndex")) {
            for (Member member : view.all()) {
                rows.add(
                        member.node(),
                        member.id(),
                        member.address(),
                        member.raftAddress(),
                        member.role(),
                        member.term(),
                        member.appliedIndex());
            }
        }
        view.remarks().forEach(remark -> note("%s", remark));
        view.requireLeader();
    }
}
