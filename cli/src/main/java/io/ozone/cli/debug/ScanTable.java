package io.ozone.cli.debug;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.ozone.cli.Output;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Cursor;
import io.ozone.kv.Table;
import io.ozone.kv.rocks.Store;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        description = {
            "Print the rows of a table. The output is always JSON.",
            "",
            "If the daemon is running, the command shows the rows as of the daemon's last flush to disk. Give"
                    + " keys in the form in which the command prints them: text, numbers such as 7 or 7/42, or 0x followed"
                    + " by hex digits."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ozone debug ldb --db=ozone-data/scm/scm.db scan --with-keys --column_family=containers",
            "  ozone debug ldb --db=ozone-data/om/om.db scan --cf keyTable --startkey /vol1/ --length 10",
            "  ozone debug ldb --db=ozone-data/om/om.db scan --cf keyTable -l -1 --with-keys --fields length,blocks.id"
                    + " --compact --out keys.json",
            "  ozone debug ldb --db=ozone-data/scm/scm.db scan --cf containers --filter used_bytes:greater:0 --count"
        })
final class ScanTable extends TableAction {
    private static final int BUFFER = 64 << 10;

    @Option(names = "--with-keys", description = "Also print the key of each row.")
    private boolean withKeys;

    @Option(
            names = {"-l", "--length"},
            paramLabel = "N",
            defaultValue = "100",
            description = "Print at most this many rows (default: ${DEFAULT-VALUE}). With -1, print all rows.")
    private long length;

    @Option(
            names = {"--startkey", "--sk"},
            paramLabel = "KEY",
            description = "Start at this key.")
    private String startKey;

    @Option(
            names = {"--endkey", "--ek"},
            paramLabel = "KEY",
            description = "Stop after this key.")
    private String endKey;

    @Option(
            names = "--fields",
            paramLabel = "FIELDS",
            description =
                    "Print only these fields, such as length,blocks.id. 'ozone debug ldb value-schema' lists the fields.")
    private String fields;

    @Option(
            names = "--filter",
            paramLabel = "CONDITIONS",
            description =
                    "Print only the rows that meet all these conditions. Write each condition as FIELD:OPERATOR:VALUE,"
                            + " and separate conditions with commas. The operators are equals, lesser and greater.")
    private String filter;

    @Option(
            names = "--count",
            description = "Print only the number of matching rows. The limit of --length does not apply.")
    private boolean count;

    @Option(names = "--compact", description = "Print each row on one line.")
    private boolean compact;

    @Option(
            names = {"-o", "--out"},
            paramLabel = "FILE",
            description = "Write the output to this file, which must not exist yet.")
    private Path file;

    /** The rows that match the options. */
    private final class Rows {
        private final String table;
        private final Cursor<byte[], byte[]> cursor;
        private final byte[] last;
        private final FieldChoice choice;
        private final RowFilter condition;

        Rows(String table, Cursor<byte[], byte[]> cursor, byte[] last) {
            this.table = table;
            this.cursor = cursor;
            this.last = last;
            this.choice = fields == null ? new FieldChoice() : FieldChoice.parse(fields, schema("--fields"));
            this.condition = filter == null ? null : RowFilter.parse(filter, schema("--filter"));
        }

        boolean next() {
            while (cursor.next()) {
                if (last != null && Arrays.compareUnsigned(cursor.key(), last) > 0) {
                    return false;
                }
                if (condition == null || holds()) {
                    return true;
                }
            }
            return false;
        }

        Object value() {
            try {
                return RowForm.message(table, cursor.value())
                        .<Object>map(choice::of)
                        .orElseGet(() -> RowForm.text(cursor.value()));
            } catch (InvalidProtocolBufferException e) {
                return RowForm.damaged(table, cursor.value(), e);
            }
        }

        /** Damaged rows match, since they may be the ones that the user looks for. */
        private boolean holds() {
            try {
                Message message = RowForm.message(table, cursor.value()).orElseThrow();
                return condition.holds(message);
            } catch (InvalidProtocolBufferException e) {
                note("The row of key %s is damaged: %s", RowForm.text(cursor.key()), e.getMessage());
                return true;
            }
        }

        private Descriptor schema(String option) {
            return RowForm.schema(table)
                    .orElseThrow(() -> ErrorCode.INVALID_ARGUMENT.failure(
                            "%s: the fields of table %s are not known", option, table));
        }
    }

    @Override
    void run(Store store, String table) throws IOException {
        Table<byte[], byte[]> raw = Store.raw(table);
        byte[] sample = anyKey(store, raw);
        try (Cursor<byte[], byte[]> cursor = store.scan(raw, null, null)) {
            Rows rows = new Rows(table, cursor, endKey == null ? null : KeyBound.parse(endKey, sample));
            if (startKey != null) {
                cursor.seek(KeyBound.parse(startKey, sample));
            }
            if (count) {
                long counted = count(rows);
                output().done(Long.toString(counted), Map.of("table", table, "rows", counted));
            } else if (file == null) {
                print(rows, terminal().out());
            } else {
                try (PrintStream out = new PrintStream(
                        new BufferedOutputStream(
                                Files.newOutputStream(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                                BUFFER),
                        false,
                        StandardCharsets.UTF_8)) {
                    print(rows, out);
                    if (out.checkError()) {
                        throw ErrorCode.IO_ERROR.failure("%s could not be written in full: is the disk full?", file);
                    }
                }
            }
        }
    }

    private static byte[] anyKey(Store store, Table<byte[], byte[]> table) {
        try (Cursor<byte[], byte[]> first = store.scan(table, null, null)) {
            return first.next() ? first.key() : new byte[0];
        }
    }

    private static long count(Rows rows) {
        long counted = 0;
        while (rows.next()) {
            counted++;
        }
        return counted;
    }

    private void print(Rows rows, PrintStream out) {
        Output json = Output.json(out, compact);
        boolean more = false;
        try (Output.Rows listing = withKeys ? json.rows("key", "value") : json.rows("value")) {
            long printed = 0;
            while (rows.next()) {
                if (printed == length) {
                    more = true;
                    break;
                }
                printed++;
                if (withKeys) {
                    listing.add(RowForm.text(rows.cursor.key()), rows.value());
                } else {
                    listing.add(rows.value());
                }
            }
        }
        if (more) {
            note("There are more rows; -l -1 prints all.");
        }
    }
}
