package io.ozone.cli.admin;

import io.ozone.cli.Output;
import io.ozone.cli.group.MemberReply;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.scm.SafeModeRequest;
import io.ozone.wire.scm.SafeModeRule;
import io.ozone.wire.scm.SafeModeStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        description = {
            "Show whether SCM is in safe mode, and which rules keep it there.",
            "",
            "The command shows the state of the SCM leader, because only the leader's safe mode affects clients."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  ozone admin safemode status", "  ozone admin safemode status -a"})
final class SafeModeStatusCommand extends ScmAction {
    @Option(
            names = {"-a", "--all"},
            description = "Show the state of every SCM, one on each line.")
    private boolean all;

    @Override
    void run(Calls scm) {
        if (all) {
            showEach(scm);
        } else {
            output().record(fields(scm.call(stub -> stub.getSafeMode(SafeModeRequest.getDefaultInstance()))));
        }
    }

    private void showEach(Calls scm) {
        int answers = 0;
        try (Output.Rows rows = output().rows("node", "address", "safeMode", "detail")) {
            for (MemberReply<SafeModeStatus> one :
                    scm.each(stub -> stub.getSafeMode(SafeModeRequest.getDefaultInstance()))) {
                try {
                    SafeModeStatus status = one.await();
                    rows.add(one.endpoint().node(), one.endpoint().address(), status.getOn(), pendingRules(status));
                    answers++;
                } catch (OzoneException failure) {
                    rows.add(one.endpoint().node(), one.endpoint().address(), null, failure.code());
                    note("%s: %s", one.endpoint().address(), failure.getMessage());
                }
            }
        }
        if (answers == 0) {
            throw ErrorCode.UNREACHABLE.failure("no SCM answers; the lines above have the reasons");
        }
    }

    private static String pendingRules(SafeModeStatus status) {
        return status.getRulesList().stream()
                .filter(rule -> status.getOn() && !rule.getPassed())
                .map(SafeModeRule::getName)
                .collect(Collectors.joining(", "));
    }

    static Map<String, Object> fields(SafeModeStatus status) {
        List<Map<String, Object>> rules = new ArrayList<>();
        status.getRulesList().forEach(rule -> {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("rule", rule.getName());
            fields.put("passed", rule.getPassed());
            fields.put("detail", rule.getDetail());
            rules.add(fields);
        });
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("safeMode", status.getOn());
        fields.put("rules", rules);
        return fields;
    }
}
