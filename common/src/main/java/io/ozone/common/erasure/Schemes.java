package io.ozone.common.erasure;

import io.ozone.common.error.ErrorCode;
import io.ozone.wire.ErasureCode;
import io.ozone.wire.Replication;
import io.ozone.wire.ReplicationType;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The replications that there are, and their names. */
public final class Schemes {
    public static final Replication ONE_COPY = copies(1);
    public static final Replication THREE_COPIES = copies(3);

    /** A page of a lookup is sized for this many replica indexes. */
    private static final int WIDEST = 14;

    private static final int MOST_PARITY = 4;

    private static final String KNOWN =
            "1 or 3 copies, xor-2-1, or rs-DATA-PARITY, such as rs-2-1, rs-4-2 or rs-6-3. DATA is at least 2, PARITY is 1 to "
                    + MOST_PARITY + " and at most DATA, and their sum is at most " + WIDEST
                    + ". A code can end with a cell size of 512k, 1024k, 2048k or 4096k, as in rs-6-3-1024k";
    private static final Pattern CODE = Pattern.compile("(rs-[1-9][0-9]?-[1-9]|xor-2-1)(?:-(512|1024|2048|4096)k)?");
    private static final Pattern FIRST_CODES = Pattern.compile("(rs-3-2|rs-6-3|rs-10-4|xor-2-1)-.*");
    private static final int KILOBYTE = 1024;

    private Schemes() {}

    private static Replication copies(int count) {
        return Replication.newBuilder()
                .setType(ReplicationType.RATIS)
                .setFactor(count)
                .build();
    }

    public static boolean isStriped(Replication replication) {
        return replication.getType() == ReplicationType.EC;
    }

    /**
     * @param text in any case: 3, THREE, RATIS/3, rs-6-3, EC/rs-6-3-1024k
     * @throws OzoneException INVALID_ARGUMENT
     */
    public static Replication parse(String text) {
        int slash = text.indexOf('/');
        return parse(slash < 0 ? null : text.substring(0, slash), text.substring(slash + 1));
    }

    /**
     * @param type RATIS, EC, or STAND_ALONE for one copy; null = as the scheme has it
     * @param scheme null = three copies for RATIS, rs-3-2 for EC
     */
    public static Replication parse(String type, String scheme) {
        ReplicationType wanted = type == null ? null : type(type);
        if (wanted == ReplicationType.STAND_ALONE) {
            if (scheme != null && !parse(null, scheme).equals(ONE_COPY)) {
                throw ErrorCode.INVALID_ARGUMENT.failure(
                        "the replication type STAND_ALONE keeps one copy, not '%s'; use ONE, or the type RATIS or EC",
                        scheme);
            }
            return ONE_COPY;
        }
        String name = scheme != null
                ? scheme.strip().toLowerCase(Locale.ROOT)
                : wanted == ReplicationType.EC ? "rs-3-2" : "3";
        Replication parsed = switch (name) {
            case "1", "one", "stand_alone", "standalone" -> ONE_COPY;
            case "3", "three" -> THREE_COPIES;
            default ->
                code(name)
                        .orElseThrow(() -> ErrorCode.INVALID_ARGUMENT.failure(
                                "'%s' is not a number of copies or an erasure code; use %s", scheme, KNOWN));
        };
        if (wanted != null && wanted != parsed.getType()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "'%s' is a replication of the type %s, not %s; use %s", scheme, parsed.getType(), wanted, KNOWN);
        }
        return parsed;
    }

    private static ReplicationType type(String type) {
        String name = type.strip().toUpperCase(Locale.ROOT);
        return switch (name) {
            case "RATIS" -> ReplicationType.RATIS;
            case "EC" -> ReplicationType.EC;
            case "STAND_ALONE", "STANDALONE" -> ReplicationType.STAND_ALONE;
            default ->
                throw ErrorCode.INVALID_ARGUMENT.failure("'%s' is not a replication type; use RATIS or EC", type);
        };
    }

    private static Optional<Replication> code(String name) {
        Matcher matcher = CODE.matcher(name);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String[] words = matcher.group(1).split("-", -1);
        ErasureCode.Builder code = ErasureCode.newBuilder()
                .setCodec(ErasureCode.Codec.valueOf(words[0].toUpperCase(Locale.ROOT)))
                .setData(Integer.parseInt(words[1]))
                .setParity(Integer.parseInt(words[2]))
                .setCellBytes(KILOBYTE * Integer.parseInt(Objects.requireNonNullElse(matcher.group(2), "1024")));
        if (code.getData() < 2
                || code.getParity() > Math.min(code.getData(), MOST_PARITY)
                || code.getData() + code.getParity() > WIDEST) {
            return Optional.empty();
        }
        return Optional.of(Replication.newBuilder()
                .setType(ReplicationType.EC)
                .setFactor(code.getData() + code.getParity())
                .setCode(code)
                .build());
    }

    /** Returns the form that servers accept: one STAND_ALONE copy is stored as one RATIS copy. */
    public static Replication canonical(Replication replication) {
        boolean oneCopy = replication.getType() == ReplicationType.STAND_ALONE
                && !replication.hasCode()
                && (replication.getFactor() == 0 || replication.getFactor() == 1);
        return oneCopy ? ONE_COPY : replication;
    }

    /** @throws OzoneException NOT_IMPLEMENTED or INVALID_ARGUMENT unless {@link #parse} could have returned it */
    public static void check(Replication replication) {
        if (replication.getType() == ReplicationType.RATIS) {
            if (!replication.equals(ONE_COPY) && !replication.equals(THREE_COPIES)) {
                throw ErrorCode.INVALID_ARGUMENT.failure("RATIS keeps 1 or 3 copies, not %d", replication.getFactor());
            }
        } else if (!isStriped(replication) || !code(scheme(replication)).equals(Optional.of(replication))) {
            throw ErrorCode.NOT_IMPLEMENTED.failure("Replication %s is not served; use %s", name(replication), KNOWN);
        }
    }

    /** Whether this is a code that releases before 0.4 refuse. */
    public static boolean isNewCode(Replication replication) {
        return isStriped(replication)
                && !FIRST_CODES.matcher(scheme(replication)).matches();
    }

    /** RATIS/3, EC/rs-6-3-1024k. */
    public static String name(Replication replication) {
        return replication.getType() + "/" + scheme(replication);
    }

    private static String scheme(Replication replication) {
        ErasureCode code = replication.getCode();
        return replication.hasCode()
                ? code.getCodec().name().toLowerCase(Locale.ROOT) + "-" + code.getData() + "-" + code.getParity() + "-"
                        + code.getCellBytes() / KILOBYTE + "k"
                : Integer.toString(replication.getFactor());
    }

    /** What a key of this length takes on the disks. Quotas count it, so it never changes. */
    public static long storedBytes(long length, Replication replication) {
        return isStriped(replication)
                ? new StripeLayout(replication.getCode(), length).storedBytes()
                : length * Math.max(1, replication.getFactor());
    }
}
