package io.ozone.cli.console;

import io.ozone.cli.Action;
import io.ozone.cli.Output;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code ozone daemonlog}, with the options of {@code hadoop daemonlog}. */
@Command(
        description = {
            "Show or change the level of a logger in a running daemon. A change lasts until the daemon" + " restarts.",
            "",
            "HOST:PORT is the address of the daemon's web console. In a secure cluster, only administrators"
                    + " can use this command."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone daemonlog -getlevel host1:9874 io.ozone.om",
            "  ozone daemonlog -setlevel host1:9875 io.ozone.om DEBUG -protocol https",
            "  ozone daemonlog -stacks host1:9876"
        })
public final class DaemonLogCommand extends Action {
    private static final Pattern LEVELS = Pattern.compile(" is at (\\w+), in effect (\\w+)[^,]*(, because .*)?$");

    enum Protocol {
        HTTP,
        HTTPS
    }

    @Option(
            names = {"-getlevel", "--getlevel"},
            arity = "2",
            paramLabel = "HOST:PORT LOGGER",
            hideParamSyntax = true,
            description = "Show the level of a logger, such as io.ozone.om or ROOT.")
    private List<String> get;

    @Option(
            names = {"-setlevel", "--setlevel"},
            arity = "3",
            paramLabel = "HOST:PORT LOGGER LEVEL",
            hideParamSyntax = true,
            description = "Set the level of a logger to TRACE, DEBUG, INFO, WARN, ERROR or OFF.")
    private List<String> set;

    @Option(
            names = {"-stacks", "--stacks"},
            paramLabel = "HOST:PORT",
            description = "Show the stack trace of each thread of the daemon.")
    private String stacks;

    @Option(
            names = {"-settings", "--settings"},
            paramLabel = "HOST:PORT",
            description = "Show the settings that the daemon uses.")
    private String settingsOf;

    @Option(
            names = {"-protocol", "--protocol"},
            paramLabel = "http|https",
            description =
                    "Protocol of the console (default: https if ozone.http.policy is HTTPS_ONLY, otherwise http).")
    private Protocol protocol;

    @Override
    protected void run() {
        long asked =
                Stream.of(get, set, stacks, settingsOf).filter(Objects::nonNull).count();
        if (asked != 1 || (get != null && get.size() > 2) || (set != null && set.size() > 3)) {
            throw ErrorCode.INVALID_ARGUMENT.failure("give exactly one of -getlevel, -setlevel, -stacks and -settings");
        }
        if (get != null) {
            showLevel(get.get(1), console(get.get(0)).send("GET", "/logLevel?log=" + encoded(get.get(1))));
        } else if (set != null) {
            String uri = "/logLevel?log=" + encoded(set.get(1)) + "&level=" + encoded(set.get(2));
            showLevel(set.get(1), console(set.get(0)).send("POST", uri));
        } else if (stacks != null) {
            String page = console(stacks).send("GET", "/stacks");
            output().lines(page, Map.of("stacks", page));
        } else {
            showSettings(console(settingsOf).send("GET", "/conf?format=json"));
        }
    }

    private ConsoleClient console(String address) {
        Settings settings = settings();
        boolean encrypted = protocol != null ? protocol == Protocol.HTTPS : ConsoleClient.needsHttps(settings);
        return new ConsoleClient(settings, address, encrypted);
    }

    private void showLevel(String logger, String page) {
        Matcher levels = LEVELS.matcher(page);
        if (!levels.find()) {
            throw ErrorCode.INVALID_ARGUMENT.failure("the answer names no level; give the address of a console");
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("logger", logger);
        fields.put("level", levels.group(1).equals("null") ? null : levels.group(1));
        fields.put("effectiveLevel", levels.group(2));
        output().done("Effective Level: " + levels.group(2), fields);
        if (levels.group(3) != null) {
            note("%s", page);
        }
    }

    private void showSettings(String json) {
        JsonNode properties = JsonMapper.shared().readTree(json).path("properties");
        try (Output.Rows rows = output().rows("name", "value")) {
            properties.forEach(property -> rows.add(
                    property.path("key").asString(), property.path("value").asString()));
        }
    }

    private static String encoded(String value) {
        if (value.isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure("a logger or level is empty; the topmost logger is ROOT");
        }
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
