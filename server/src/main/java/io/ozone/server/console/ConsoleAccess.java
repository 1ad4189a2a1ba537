package io.ozone.server.console;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.kerberos.AuthToLocal;
import io.ozone.common.settings.KerberosSettings;
import io.ozone.common.settings.SecuritySettings;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ConsolePasses;
import io.ozone.common.time.Clock;
import io.ozone.server.audit.AuditLine;
import io.ozone.server.audit.AuditLog;
import io.ozone.server.console.HttpConsole.Page;
import io.ozone.server.console.HttpConsole.Query;
import io.ozone.server.security.ServerSecurity;
import io.ozone.wire.security.ConsolePass;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Admits only administrators to the pages that show or change the inside of a daemon, and audits these pages.
 *
 * <p>An administrator shows a pass ({@link ConsolePasses}), a Kerberos login, or the console's password where it has
 * one. Without security and password the pages are open. The settings alone decide that, so a console that has not got
 * its daemon's certificate yet refuses passes and stays closed.
 */
final class ConsoleAccess {
    private static final String BY_PASSWORD = "password";

    private final Settings settings;
    private final boolean secure;
    private final Challenges challenges = new Challenges(Clock.SYSTEM);
    private volatile ServerSecurity security = ServerSecurity.off();
    /** Null = the console has no password. */
    private volatile HttpConsole.Password password;
    /** Null = the console belongs to no daemon. */
    private volatile AuditLog audit;

    /** @param refusal empty = the request may pass */
    private record Verdict(String user, Optional<ConsoleResponse> refusal) {
        static Verdict admit(String user) {
            return new Verdict(user, Optional.empty());
        }

        static Verdict refuse(String user, ConsoleResponse response) {
            return new Verdict(user, Optional.of(response));
        }
    }

    ConsoleAccess(Settings settings) {
        this.settings = settings;
        this.secure = settings.get(SecuritySettings.ENABLED);
    }

    void checkPassesWith(ServerSecurity own) {
        security = own;
    }

    void accept(HttpConsole.Password check) {
        password = check;
    }

    void auditTo(AuditLog log) {
        audit = log;
    }

    /** Whether this class checks the request's pass, which then takes the place of a Kerberos login. */
    boolean checksPass(String authorization) {
        return secure && authorization != null && authorization.startsWith(ConsolePasses.SCHEME);
    }

    /** Answers with the page when an administrator asks. */
    ConsoleResponse forAdministrators(String operation, Page page, Query query) throws Exception {
        String authorization = query.authorization().orElse(null);
        if (checksPass(authorization) && authorization.equals(ConsolePasses.SCHEME)) {
            return ConsoleResponse.text(401, "Send a pass for this challenge\n")
                    .withHeader("WWW-Authenticate", ConsolePasses.SCHEME + " " + challenges.draw());
        }
        Verdict verdict = decide(query);
        return audited(
                operation,
                verdict.user(),
                verdict.refusal().isPresent() ? any -> verdict.refusal().get() : page,
                query);
    }

    /**
     * Browsers add a stored login to the requests that other sites cause. Such a request is a GET, or names its origin.
     *
     * @throws OzoneException INVALID_ARGUMENT or PERMISSION_DENIED when the request may not change anything
     */
    void requireChange(Query query) {
        if (secure && !query.method().equals("POST")) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "A secure cluster accepts changes by POST only, not by %s; 'ozone daemonlog' sends them",
                    query.method());
        }
        if (secure && query.isFromWebPage()) {
            throw ErrorCode.PERMISSION_DENIED.failure("Web pages may not change a daemon; use 'ozone daemonlog'");
        }
    }

    /** Answers with the page, and writes the result to the audit log. */
    ConsoleResponse audited(String operation, String user, Page page, Query query) throws Exception {
        long start = System.nanoTime();
        AuditLine line = new AuditLine(user, query.address(), operation);
        for (String name : List.of("log", "level", "name", "value", "part")) {
            query.parameter(name).ifPresent(value -> line.with(name, value));
        }
        try {
            ConsoleResponse response = page.answer(query);
            if (response.status() == 200) {
                write(log -> log.succeeded(operation, () -> line.succeeded(System.nanoTime() - start)));
            } else {
                boolean isWrong = response.status() == 400 || response.status() == 404;
                ErrorCode code = isWrong ? ErrorCode.INVALID_ARGUMENT : ErrorCode.PERMISSION_DENIED;
                failed(line, code, "HTTP status " + response.status(), start);
            }
            return response;
        } catch (Exception e) {
            ErrorCode code = e instanceof OzoneException known ? known.code() : ErrorCode.INTERNAL_ERROR;
            failed(line, code, String.valueOf(e.getMessage()), start);
            throw e;
        }
    }

    private void failed(AuditLine line, ErrorCode code, String message, long startNanos) {
        write(log -> log.failed(() -> line.failed(code.name(), message, System.nanoTime() - startNanos)));
    }

    private void write(Consumer<AuditLog> line) {
        Optional.ofNullable(audit).ifPresent(line);
    }

    private Verdict decide(Query query) {
        if (!secure && password == null) {
            return Verdict.admit(query.principal().orElse(""));
        }
        try {
            if (checksPass(query.authorization().orElse(null))) {
                return Verdict.admit(holderOfPass(query));
            }
            if (query.principal().isPresent()) {
                return byKerberos(query.principal().get());
            }
        } catch (OzoneException e) {
            return Verdict.refuse(query.principal().orElse(""), ConsoleResponse.text(403, e.getMessage() + "\n"));
        }
        if (password != null) {
            return password.refusal(query)
                    .map(refusal -> Verdict.refuse("", refusal))
                    .orElse(Verdict.admit(BY_PASSWORD));
        }
        return Verdict.refuse(
                "",
                ConsoleResponse.text(401, "This page is for administrators; 'ozone daemonlog' signs in to it\n")
                        .withHeader("WWW-Authenticate", ConsolePasses.SCHEME));
    }

    private String holderOfPass(Query query) {
        if (!security.isOn()) {
            throw ErrorCode.NOT_READY.failure("This daemon is starting, and can't check a pass yet; ask again");
        }
        ConsolePass pass = ConsolePasses.parse(query.authorization().orElseThrow());
        // This check is the cheaper one, so it comes first.
        if (!challenges.redeem(pass.getChallenge())) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "The pass is used, has expired, or is for another console; run the command again");
        }
        return ConsolePasses.verify(
                pass, query.method(), query.uri(), security.credentials().trust());
    }

    private Verdict byKerberos(String principal) {
        String user = new AuthToLocal(settings.get(KerberosSettings.AUTH_TO_LOCAL), AuthToLocal.Mechanism.HADOOP)
                .user(principal);
        List<String> administrators = settings.get(SecuritySettings.ADMINISTRATORS);
        return administrators.contains(user) || administrators.contains("*")
                ? Verdict.admit(user)
                : Verdict.refuse(
                        user,
                        ConsoleResponse.text(
                                403,
                                "User '%s' is not in %s\n".formatted(user, SecuritySettings.ADMINISTRATORS.name())));
    }
}
