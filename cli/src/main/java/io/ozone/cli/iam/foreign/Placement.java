package io.ozone.cli.iam.foreign;

import com.google.common.hash.Hashing;
import io.ozone.access.BuiltInPolicy;
import io.ozone.s3.iam.Kind;
import io.ozone.s3.iam.Rows;
import io.ozone.s3.iam.Users;
import io.ozone.wire.om.IdentityRow;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/**
 * Where a user, group or policy of another store belongs in this cluster. Its row's description records the origin, so
 * that a repeated import finds the row, and never takes a local identity for its own.
 *
 * @param origin the row's description
 * @param existing the row that an earlier import has stored
 * @param renamed why the name differs from that at the source; empty = it is the same
 * @param taken whether the name at the source means something else here
 */
record Placement(String name, String origin, Optional<IdentityRow> existing, String renamed, boolean taken) {
    private static final int LONGEST_PART = 48;

    /** @param reserved whether the name is taken even without a row */
    static Placement find(Rows rows, Kind kind, String store, String source, boolean reserved) {
        String origin = "Imported from " + store + " as " + source;
        boolean valid = kind.isName(source);
        String prefix = store.toLowerCase(Locale.ROOT) + "-";
        String other = valid && kind.isName(prefix + source) ? prefix + source : prefix + simplified(source);
        Optional<IdentityRow> own = valid ? rows.find(kind, source) : Optional.empty();
        if (own.filter(row -> row.getDescription().equals(origin)).isPresent()) {
            return new Placement(source, origin, own, "", false);
        }
        Optional<IdentityRow> earlier =
                rows.find(kind, other).filter(row -> row.getDescription().equals(origin));
        boolean free = valid
                && own.isEmpty()
                && !reserved
                && !(kind == Kind.USER && Users.wasFirstAdministrator(rows, source))
                && !(kind == Kind.POLICY && BuiltInPolicy.named(source).isPresent());
        if (free && earlier.isEmpty()) {
            return new Placement(source, origin, Optional.empty(), "", false);
        }
        String reason = valid ? "the name " + source + " is taken here" : "Ozone does not allow its name";
        return new Placement(other, origin, earlier, reason, valid);
    }

    /** The hash keeps names apart that differ only in the replaced characters. */
    private static String simplified(String name) {
        String plain = name.replaceAll("[^\\w+=,.@-]", "_");
        return plain.substring(0, Math.min(plain.length(), LONGEST_PART)) + "-"
                + Hashing.sha256()
                        .hashString(name, StandardCharsets.UTF_8)
                        .toString()
                        .substring(0, 8);
    }
}
