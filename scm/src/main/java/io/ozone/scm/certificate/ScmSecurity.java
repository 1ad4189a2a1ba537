package io.ozone.scm.certificate;

import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.settings.TokenSettings;
import io.ozone.common.time.Clock;
import io.ozone.common.tls.Role;
import io.ozone.scm.ScmSettings;
import io.ozone.scm.service.LeaderGate;
import io.ozone.scm.state.ScmLog;
import io.ozone.server.Metrics;
import io.ozone.server.PeriodicTasks;
import io.ozone.server.security.Issuer;
import io.ozone.server.security.OwnCertificate;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.raft.KeyFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * This SCM's part in its cluster's security: the authority with which it signs, and its own certificate. Without
 * security it has neither.
 *
 * @param authority null when security is off
 */
public record ScmSecurity(AuthorityFiles authority, ServerSecurity own) {
    /**
     * Reads this SCM's keys, or creates them.
     *
     * @param clusterId null = that of the SCMs that run, which sign this one's authority
     * @param host that this SCM serves at
     */
    public static ScmSecurity open(Settings settings, Path directory, String clusterId, String host, Clock clock) {
        if (!settings.get(SecuritySettings.ENABLED)) {
            return new ScmSecurity(null, ServerSecurity.off());
        }
        TokenSettings.check(settings);
        AuthorityFiles authority = clusterId == null
                ? AuthorityFiles.join(settings, directory, host, clock)
                : AuthorityFiles.create(settings, directory, clusterId, host, clock);
        OwnCertificate certificate = OwnCertificate.of(directory, Role.SCM, host);
        return new ScmSecurity(authority, ServerSecurity.open(settings, certificate, authority::sign, clock));
    }

    /** What a backup needs to restore this cluster's authority. */
    public List<KeyFile> keyFiles() {
        return authority == null ? List.of() : authority.keyFiles();
    }

    /** The service that signs for others; empty when security is off. Keeps this SCM's own keys current as well. */
    public Optional<SecurityService> serve(
            Settings settings, ScmLog log, LeaderGate gate, PeriodicTasks tasks, Metrics metrics, Clock clock) {
        if (authority == null) {
            return Optional.empty();
        }
        SecurityRows rows = new SecurityRows(
                log,
                clock,
                settings.get(ScmSettings.SECRET_KEY_ROTATION),
                settings.get(ScmSettings.SECRET_KEY_LIFETIME),
                settings.get(ScmSettings.REQUEST_TIMEOUT));
        SecurityService service = new SecurityService(authority, rows, gate, own, settings, clock);
        own.schedule(tasks, metrics, service::keysForOwn);
        Issuer others = own.byOtherScms();
        tasks.add("authority", settings.get(SecuritySettings.REFRESH_INTERVAL), () -> authority.renewIfDue(others));
        return Optional.of(service);
    }
}
