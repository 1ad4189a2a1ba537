package io.ozone.recon.sums;

import io.ozone.kv.Codec;
import io.ozone.kv.Schema;
import io.ozone.kv.Table;
import io.ozone.om.state.OmTables;
import io.ozone.wire.recon.Amount;
import io.ozone.wire.recon.CopyProgress;
import io.ozone.wire.recon.DirectoryRow;
import java.util.HexFormat;
import java.util.stream.Stream;

/** Recon's own tables, beside OM's in its copy of their store. The messages are in {@code recon.proto}. */
public final class SumTables {
    /** Id of a directory → its place and what is below it; see {@link DirectorySums}. */
    static final Table<String, DirectoryRow> DIRECTORIES =
            new Table<>("directorySumTable", Codec.TEXT, Codec.message(DirectoryRow.parser()));

    /** Id of a directory U+0000 name → id of the directory of that name in it. */
    static final Table<String, String> CHILDREN = new Table<>("childDirectoryTable", Codec.TEXT, Codec.TEXT);

    /** Container, symbol of a {@link Source}, row there → the row's bytes in the container. */
    static final Table<String, Long> CONTAINER_KEYS = new Table<>("containerKeyTable", Codec.TEXT, Codec.LONG);

    /** Name → a sum: of a {@link Source}, of its rows of one minute, of a container, of a quota that is nearly full. */
    static final Table<String, Amount> TOTALS = new Table<>("totalTable", Codec.TEXT, Codec.message(Amount.parser()));

    static final Table<String, CopyProgress> PROGRESS =
            new Table<>("copyProgressTable", Codec.TEXT, Codec.message(CopyProgress.parser()));

    static final String PROGRESS_ROW = "#PROGRESS";
    static final String NEARLY_FULL = "quota";

    public static final Schema SCHEMA = new Schema(
            "recon",
            Stream.<Table<?, ?>>concat(
                            OmTables.SCHEMA.tables().stream(),
                            Stream.of(DIRECTORIES, CHILDREN, CONTAINER_KEYS, TOTALS, PROGRESS))
                    .toList());

    private SumTables() {}

    static String child(String parent, String name) {
        return parent + '\0' + name;
    }

    static String container(long id) {
        return HexFormat.of().toHexDigits(id);
    }

    /** Row of {@link #TOTALS}: the references to the blocks that were forwarded out of a container. */
    static String forwardedFrom(long id) {
        return "forwarded/" + container(id);
    }

    static String minutesOf(Source source) {
        return source + "/";
    }
}
