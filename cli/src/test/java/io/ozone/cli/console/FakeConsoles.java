package io.ozone.cli.console;

import static io.ozone.cli.console.FakeConsole.HOST;

import io.ozone.cli.Shell;
import io.ozone.common.settings.Settings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The consoles of two OMs and an SCM, on a host whose datanode does not run. */
final class FakeConsoles implements AutoCloseable {
    final FakeConsole om1 = new FakeConsole();
    final FakeConsole om2 = new FakeConsole();
    final FakeConsole scm = new FakeConsole();
    final List<FakeConsole> all = List.of(om1, om2, scm);
    final Map<String, String> settings = new HashMap<>();

    /** Refuses connections, and keeps other tests from getting its port. */
    private final Socket stopped = new Socket();

    private final Shell shell = new Shell();
    private final Path configuration;

    FakeConsoles(Path configuration) throws IOException {
        this.configuration = configuration;
        stopped.bind(new InetSocketAddress(HOST, 0));
        scm.serve("GET /datanodes", "");
        settings.put("ozone.om.service.ids", "oms");
        settings.put("ozone.om.nodes.oms", "om1,om2");
        Map.of("om1", om1, "om2", om2).forEach((id, console) -> {
            settings.put("ozone.om.address.oms." + id, console.address());
            settings.put("ozone.om.http-address.oms." + id, console.address());
        });
        settings.put("ozone.scm.client.address", stoppedAddress());
        settings.put("ozone.scm.http-address", scm.address());
        settings.put("hdds.datanode.http-address", stoppedAddress());
        settings.put("ozone.s3g.webadmin.http-address", "off");
    }

    String stoppedAddress() {
        return HOST + ":" + stopped.getLocalPort();
    }

    /** Runs {@code ozone admin}, and returns the exit code. */
    int run(String... command) throws IOException {
        Files.writeString(
                configuration.resolve(Settings.SITE_FILE), Settings.of(settings).toSiteFile());
        List<String> words = new ArrayList<>(List.of("admin"));
        words.addAll(List.of(command));
        words.addAll(List.of("--config", configuration.toString()));
        return shell.run(words.toArray(String[]::new));
    }

    String out() {
        return shell.out();
    }

    String err() {
        return shell.err();
    }

    /** Those of all consoles. */
    List<String> requests() {
        return all.stream().flatMap(console -> console.requests.stream()).toList();
    }

    @Override
    public void close() throws IOException {
        all.forEach(FakeConsole::close);
        stopped.close();
    }
}
