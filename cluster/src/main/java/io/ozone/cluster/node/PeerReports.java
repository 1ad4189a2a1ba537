package io.ozone.cluster.node;

import com.google.protobuf.ByteString;
import io.ozone.cluster.node.Founding.Answer;
import io.ozone.cluster.node.Founding.Report;
import io.ozone.cluster.node.Founding.Silence;
import io.ozone.common.error.IoReason;
import io.ozone.common.settings.Units;
import io.ozone.server.console.ConsoleResponse;
import io.ozone.server.console.HttpConsole;
import io.ozone.server.security.ClusterSecret;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URL;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

/**
 * Asks other peers whether they are empty, and answers them. There are no certificates yet, so both messages carry an
 * HMAC. A report is valid only for the question's challenge and names its sender: nobody can repeat an old report, or
 * pass one peer's report off as another's.
 */
record PeerReports(ClusterSecret secret, int port) {
    static final String PATH = "/peer";

    private static final String QUESTION = "peer question";
    private static final String REPORT = "peer report";
    private static final String EMPTY = "empty";
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int LARGEST_REPORT_BYTES = 8 << 10;

    /** The lines are the sender, its peers, whether it is empty, the members, a restore's stage and the HMAC. */
    ConsoleResponse answer(HttpConsole.Query query, String self, Report report) {
        String challenge = query.parameter("challenge").orElse("");
        if (!isSame(query.parameter("proof").orElse(""), proof(QUESTION, challenge, ""))) {
            return ConsoleResponse.text(HttpURLConnection.HTTP_FORBIDDEN, "This page is for the cluster's nodes\n");
        }
        String text = String.join("\n", self, report.peers().toString(), report.isEmpty() ? EMPTY : "used") + "\n"
                + report.members().map(hosts -> String.join(",", hosts) + "\n").orElse("")
                + report.restore().map(stage -> stage + "\n").orElse("");
        return ConsoleResponse.text(text + proof(REPORT, challenge, text));
    }

    Answer ask(String peer) {
        String challenge = UUID.randomUUID().toString();
        String address = Units.format(peer, port);
        try {
            URL url = new URL("http://%s%s?challenge=%s&proof=%s"
                    .formatted(address, PATH, challenge, proof(QUESTION, challenge, "")));
            HttpURLConnection connection = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            connection.setInstanceFollowRedirects(false);
            try {
                return read(connection, peer, challenge);
            } finally {
                connection.disconnect();
            }
        } catch (UnknownHostException e) {
            return new Silence("has no address");
        } catch (IOException e) {
            return new Silence("does not answer at port %d (%s)".formatted(port, IoReason.of(e)));
        }
    }

    private Answer read(HttpURLConnection connection, String peer, String challenge) throws IOException {
        int status = connection.getResponseCode();
        if (status != HttpURLConnection.HTTP_OK) {
            return new Silence(
                    status == HttpURLConnection.HTTP_FORBIDDEN
                            ? "has another " + ClusterSecret.VARIABLE
                            : "answers with status " + status);
        }
        String body;
        try (InputStream in = connection.getInputStream()) {
            body = new String(in.readNBytes(LARGEST_REPORT_BYTES), StandardCharsets.UTF_8);
        }
        String text = body.substring(0, body.lastIndexOf('\n') + 1);
        if (!isSame(body.substring(text.length()), proof(REPORT, challenge, text))) {
            return new Silence("does not know the cluster secret");
        }
        List<String> lines = text.lines().toList();
        return lines.get(0).equals(peer)
                ? new Report(
                        Peers.of(List.of(lines.get(1).split(","))),
                        lines.get(2).equals(EMPTY),
                        lines.stream()
                                .skip(3)
                                .findFirst()
                                .map(hosts -> hosts.isEmpty() ? List.of() : List.of(hosts.split(","))),
                        lines.stream().skip(4).findFirst().map(RestoreStage::parse))
                : new Silence("calls itself " + lines.get(0) + "; correct its address or its --host");
    }

    private String proof(String purpose, String challenge, String text) {
        return HexFormat.of()
                .formatHex(secret.prove(purpose, ByteString.copyFromUtf8(challenge), ByteString.copyFromUtf8(text))
                        .toByteArray());
    }

    private static boolean isSame(String one, String other) {
        return MessageDigest.isEqual(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
    }
}
