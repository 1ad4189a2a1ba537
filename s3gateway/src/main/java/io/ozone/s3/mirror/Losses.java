package io.ozone.s3.mirror;

import com.google.common.hash.Hashing;
import io.ozone.wire.om.MirrorFinding;
import io.ozone.wire.om.MirrorPass;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/** A short code for all that a mirror lacks. An administrator names it, and so accepts those losses and no others. */
public final class Losses {
    private Losses() {}

    /** Empty = nothing is lost. */
    public static String code(MirrorPass pass, List<String> lostSettings) {
        if (pass.getFindingCount() == 0 && lostSettings.isEmpty()) {
            return "";
        }
        long sum = pass.getFindingSum()
                + lostSettings.stream().mapToLong(Losses::hash).sum();
        return HexFormat.of().toHexDigits((int) sum);
    }

    /** Without the reason, which can name a request. */
    static long hash(MirrorFinding finding) {
        return hash(finding.getKey() + "\0" + finding.getVersionId());
    }

    /** A finding can stand for a whole key, or for a null version that is overwritten later. */
    static long hash(List<Version> ofKey) {
        return ofKey.stream()
                .mapToLong(version -> hash(version.id() + "\0" + version.etag() + "\0" + version.modifiedMillis()))
                .sum();
    }

    public static long hash(String text) {
        return Hashing.sha256().hashString(text, StandardCharsets.UTF_8).asLong();
    }
}
