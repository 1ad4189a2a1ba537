package io.ozone.cli.group;

import io.ozone.cli.Action;
import io.ozone.cli.CliSettings;
import io.ozone.cli.SettingNames;
import io.ozone.client.ClientSettings;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows settings as daemons and clients read them. */
@Command(
        description = {
            "Show the values of settings, as a program that starts now would read them.",
            "",
            "confKey NAME shows one setting. ozonemanagers and storagecontainermanagers show the host:port at"
                    + " which each OM or SCM serves clients, one per line. You can also write each of these"
                    + " words as an option, such as -confKey NAME."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone getconf confKey ozone.om.address",
            "  ozone getconf ozonemanagers",
            "  ozone getconf storagecontainermanagers"
        })
public final class GetConf extends Action {
    @Option(
            names = {"-confKey", "--confKey"},
            paramLabel = "NAME",
            description = "Show the value of this setting, or its default if it is not set.")
    private String name;

    @Option(
            names = {"-ozonemanagers", "--ozonemanagers"},
            description = "Show the addresses of the Ozone Managers.")
    private boolean ozoneManagers;

    @Option(
            names = {"-storagecontainermanagers", "--storagecontainermanagers"},
            description = "Show the addresses of the Storage Container Managers.")
    private boolean storageContainerManagers;

    @Parameters(
            arity = "0..2",
            paramLabel = "WHAT",
            description = "What to show: confKey NAME, ozonemanagers or storagecontainermanagers.")
    private List<String> words = new ArrayList<>();

    @Override
    protected void run() {
        readWords();
        Settings settings = settings();
        if (name != null) {
            String value = value(settings);
            output().lines(value, Map.of("name", name, "value", value));
        } else if (ozoneManagers) {
            show(Endpoints.om(settings, ""));
        } else if (storageContainerManagers) {
            show(Endpoints.scm(settings));
        } else {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "say what to show: confKey NAME, ozonemanagers or storagecontainermanagers");
        }
    }

    private void readWords() {
        if (words.isEmpty()) {
            return;
        }
        switch (words.get(0)) {
            case "confKey" -> {
                if (words.size() < 2) {
                    throw ErrorCode.INVALID_ARGUMENT.failure("confKey needs the name of a setting");
                }
                name = words.get(1);
            }
            case "ozonemanagers" -> ozoneManagers = true;
            case "storagecontainermanagers" -> storageContainerManagers = true;
            default ->
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "'%s' is not confKey, ozonemanagers or storagecontainermanagers", words.get(0));
        }
    }

    private String value(Settings settings) {
        return settings.text(name)
                .or(this::declaredDefault)
                .or(this::documentedDefault)
                .orElseThrow(() -> ErrorCode.INVALID_ARGUMENT.failure("%s is not set and has no default", name));
    }

    private Optional<String> declaredDefault() {
        return Stream.concat(ClientSettings.ALL.stream(), CliSettings.ALL.stream())
                .filter(setting -> setting.name().equals(name))
                .map(Setting::defaultText)
                .findFirst();
    }

    /** The daemons' defaults, from the distribution's ozone-default.xml. */
    private Optional<String> documentedDefault() {
        return SettingNames.documented()
                .flatMap(defaults -> Optional.ofNullable(
                        defaults.empty().contains(name) ? "" : defaults.given().get(name)));
    }

    private void show(List<Endpoint> endpoints) {
        List<String> addresses = endpoints.stream().map(Endpoint::address).toList();
        output().lines(String.join(System.lineSeparator(), addresses), Map.of("addresses", addresses));
    }
}
