package io.ozone.kv.rocks;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.common.storage.PrivateDirectories;
import io.ozone.kv.Table;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Opens a RocksDB with all column families of the schema and of the disk. A family that only the disk has, written by
 * a newer release, is opened and not used.
 */
public final class RocksOpening {
    private static final String DEFAULT_FAMILY = "default";
    private static final int READ_ONLY_ATTEMPTS = 50;

    private final Path directory;
    private final Map<String, Table<?, ?>> tables;
    private final RocksConfig config;

    private RocksOpening(Path directory, List<Table<?, ?>> tables, RocksConfig config) {
        this.directory = directory;
        this.tables = tables.stream().collect(Collectors.toMap(Table::name, Function.identity()));
        this.config = config;
    }

    public static Rocks open(
            Path directory, List<Table<?, ?>> tables, StoreOptions options, boolean concurrentWriters) {
        RocksOpening opening = new RocksOpening(directory, tables, new RocksConfig(options, concurrentWriters));
        return opening.run(false);
    }

    static Rocks openReadOnly(Path directory) {
        if (!Files.exists(directory.resolve("CURRENT"))) {
            throw ErrorCode.INVALID_ARGUMENT.failure("there is no store in %s", directory);
        }
        // All files stay open, so that a daemon may delete them while this process reads. A file that it deletes
        // between the listing and the opening is not damage, and the next attempt gets a new list.
        StoreOptions options = StoreOptions.defaults().withMaxOpenFiles(-1);
        for (int attempt = 1; ; attempt++) {
            try {
                return new RocksOpening(directory, List.of(), new RocksConfig(options, false)).run(true);
            } catch (OzoneException e) {
                if (attempt == READ_ONLY_ATTEMPTS || !e.getMessage().contains("No such file")) {
                    throw e;
                }
            }
        }
    }

    /** Opens one table of a checkpoint for reading. It changes no file, and opens no file of another table. */
    public static Rocks openTableOfCopy(Path directory, Table<?, ?> table, StoreOptions options) {
        RocksOpening opening = new RocksOpening(directory, List.of(table), new RocksConfig(options, false));
        try {
            return opening.open(List.of(table.name(), DEFAULT_FAMILY), true);
        } catch (RocksDBException e) {
            Rocks.closeAll(opening.config.natives);
            throw RocksErrors.ofOpen(directory, e);
        }
    }

    private Rocks run(boolean readOnly) {
        try {
            Set<String> onDisk = onDisk();
            if (!readOnly) {
                PrivateDirectories.tighten(directory);
            }
            Set<String> names = new LinkedHashSet<>(tables.keySet());
            names.addAll(onDisk);
            names.add(DEFAULT_FAMILY);
            return open(List.copyOf(names), readOnly);
        } catch (RocksDBException e) {
            Rocks.closeAll(config.natives);
            throw RocksErrors.ofOpen(directory, e);
        } catch (RuntimeException e) {
            Rocks.closeAll(config.natives);
            throw e;
        }
    }

    private Rocks open(List<String> names, boolean readOnly) throws RocksDBException {
        List<ColumnFamilyDescriptor> descriptors = names.stream()
                .map(name -> new ColumnFamilyDescriptor(name.getBytes(StandardCharsets.UTF_8), config.family))
                .toList();
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        String path = directory.toString();
        RocksDB database = readOnly
                ? RocksDB.openReadOnly(config.database, path, descriptors, handles)
                : RocksDB.open(config.database, path, descriptors, handles);
        Map<String, Family> families = new LinkedHashMap<>();
        for (int number = 0; number < handles.size(); number++) {
            String name = names.get(number);
            families.put(
                    name,
                    new Family(
                            name, tables.get(name), number, handles.get(number).getID(), handles.get(number)));
        }
        return new Rocks(directory, database, families, config.natives, readOnly);
    }

    private Set<String> onDisk() throws RocksDBException {
        try {
            PrivateDirectories.createMissing(directory);
            if (Files.notExists(directory.resolve("CURRENT"))) {
                requireNoTableFiles();
                return Set.of();
            }
        } catch (IOException e) {
            throw new OzoneException(
                    ErrorCode.IO_ERROR, "cannot open the store in " + directory + ": " + IoReason.of(e), e);
        }
        try (Options options = new Options()) {
            return RocksDB.listColumnFamilies(options, directory.toString()).stream()
                    .map(name -> new String(name, StandardCharsets.UTF_8))
                    .collect(Collectors.toCollection(LinkedHashSet::new));
        }
    }

    /** Without the file CURRENT, RocksDB would create an empty store over the remaining files of a damaged one. */
    private void requireNoTableFiles() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            List<String> remains = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".sst"))
                    .sorted()
                    .toList();
            if (!remains.isEmpty()) {
                throw RocksErrors.damaged(directory, "CURRENT is missing but there is " + remains.get(0), null);
            }
        }
    }
}
