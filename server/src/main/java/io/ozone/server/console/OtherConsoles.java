package io.ozone.server.console;

import io.ozone.common.settings.ConsoleEndpoints;
import io.ozone.common.settings.Settings;
import io.ozone.server.ServerSettings;
import java.util.Optional;

/** The URLs of the consoles that a daemon's settings name. */
public final class OtherConsoles {
    public static final String RECON = ConsoleEndpoints.RECON;
    public static final String S3_GATEWAY = ConsoleEndpoints.S3_GATEWAY;

    private OtherConsoles() {}

    /** The URL of one daemon's console, with a slash at the end; empty = the settings don't name it. */
    public static Optional<String> url(Settings settings, String daemon) {
        boolean secure = !settings.get(ServerSettings.HTTP_POLICY).isPlain();
        return Optional.ofNullable(ConsoleEndpoints.of(settings).get(daemon)).map(console -> url(console, secure));
    }

    /** @param console its plain address; see {@code HttpListeners} for the encrypted one */
    static String url(String console, boolean secure) {
        if (!secure) {
            return "http://" + console + "/";
        }
        int colon = console.lastIndexOf(':');
        return "https://" + console.substring(0, colon + 1) + (Integer.parseInt(console.substring(colon + 1)) + 1)
                + "/";
    }
}
