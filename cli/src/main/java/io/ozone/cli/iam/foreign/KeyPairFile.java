package io.ozone.cli.iam.foreign;

import io.ozone.cli.iam.foreign.Export.Key;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads key pairs in the CSV format of AWS' console. Errors name a line and never its content. */
final class KeyPairFile {
    private static final String USER = "username";
    private static final String ID = "accesskeyid";
    private static final String SECRET = "secretaccesskey";
    private static final String STATUS = "status";

    /** Ids and users are printed. A secret in the wrong column has small letters, and is no user of the export. */
    private static final Pattern ID_FORM = Pattern.compile("[A-Z0-9_]{16,128}");

    private final Path file;
    private int line;

    private KeyPairFile(Path file) {
        this.file = file;
    }

    static List<Key> read(Path file) throws IOException {
        try (InputStream input = Files.newInputStream(file)) {
            return new KeyPairFile(file).parse(Node.readText(input, file.toString()));
        }
    }

    private List<Key> parse(String text) {
        List<Key> keys = new ArrayList<>();
        Set<String> ids = new HashSet<>();
        List<String> columns = List.of();
        // Files that were joined have a byte-order mark and a header each.
        for (String row : text.replace("\uFEFF", "").lines().toList()) {
            line++;
            if (row.isBlank()) {
                continue;
            }
            List<String> cells = cells(row);
            List<String> names = cells.stream().map(KeyPairFile::column).toList();
            if (columns.isEmpty() || names.contains(ID)) {
                if (!names.containsAll(List.of(USER, ID, SECRET))) {
                    throw wrong("must be the header 'User name,Access key ID,Secret access key'; add what it lacks");
                }
                columns = names;
            } else {
                Key key = key(columns, cells);
                if (!ids.add(key.id())) {
                    throw wrong("repeats the access key ID " + key.id() + "; delete one of the lines");
                }
                keys.add(key);
            }
        }
        return keys;
    }

    private Key key(List<String> columns, List<String> cells) {
        if (cells.size() != columns.size()) {
            throw wrong("has " + cells.size() + " values, but the header has " + columns.size() + "; correct it");
        }
        String id = cells.get(columns.indexOf(ID));
        if (!ID_FORM.matcher(id).matches()) {
            throw wrong("has no access key ID of 16 to 128 capital letters and digits; check the order of its values");
        }
        String status = columns.contains(STATUS) ? cells.get(columns.indexOf(STATUS)) : "Active";
        if (!status.equalsIgnoreCase("Active") && !status.equalsIgnoreCase("Inactive")) {
            throw wrong("has an unknown status; write Active or Inactive");
        }
        return new Key(
                cells.get(columns.indexOf(USER)),
                id,
                cells.get(columns.indexOf(SECRET)),
                status.equalsIgnoreCase("Active"),
                0,
                null);
    }

    private static String column(String header) {
        String name = header.toLowerCase(Locale.ROOT).replaceAll("[ _-]", "");
        return name.equals("user") ? USER : name;
    }

    private List<String> cells(String row) {
        List<String> cells = new ArrayList<>();
        StringBuilder cell = new StringBuilder();
        boolean quoted = false;
        for (int i = 0; i < row.length(); i++) {
            char next = row.charAt(i);
            if (quoted && row.startsWith("\"\"", i)) {
                cell.append(row.charAt(i++));
            } else if (next == '"') {
                quoted = !quoted;
            } else if (next == ',' && !quoted) {
                cells.add(cell.toString().strip());
                cell.setLength(0);
            } else {
                cell.append(next);
            }
        }
        if (quoted) {
            throw wrong("has an open quotation mark; close it");
        }
        cells.add(cell.toString().strip());
        return cells;
    }

    private OzoneException wrong(String problem) {
        return ErrorCode.INVALID_ARGUMENT.failure("Line %d of %s %s", line, file, problem);
    }
}
