package io.ozone.backup;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.IoReason;
import io.ozone.common.error.OzoneException;
import io.ozone.server.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A backup in a directory. */
record DirectoryDestination(Path root) implements Destination {
    @Override
    public void put(String name, byte[] content) {
        try {
            DurableFiles.replaceSecret(root.resolve(name), content);
        } catch (IOException e) {
            throw failure(name, "written", e);
        }
    }

    @Override
    public Optional<byte[]> get(String name) {
        try (InputStream in = Files.newInputStream(root.resolve(name))) {
            return Optional.of(in.readNBytes(Archive.LARGEST_FILE_BYTES));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw failure(name, "read", e);
        }
    }

    @Override
    public List<String> list(String directory) {
        List<String> names = new ArrayList<>();
        // No attributes are read, so a file that another thread renames meanwhile is no error.
        for (String folder : children(directory)) {
            if (folder.matches("\\d+|pieces")) {
                children(directory + folder).forEach(file -> names.add(directory + folder + "/" + file));
            }
        }
        return names;
    }

    private List<String> children(String directory) {
        try (Stream<Path> files = Files.list(root.resolve(directory))) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw failure(directory, "listed", e);
        } catch (UncheckedIOException e) {
            throw failure(directory, "listed", new IOException(e.getMessage(), e));
        }
    }

    @Override
    public void delete(String name) {
        try {
            Files.deleteIfExists(root.resolve(name));
            // The folder of a history disappears with its last file. A folder with files can't be deleted.
            boolean unused = root.resolve(name.substring(0, name.lastIndexOf('/')))
                    .toFile()
                    .delete();
        } catch (IOException e) {
            throw failure(name, "deleted", e);
        }
    }

    private OzoneException failure(String name, String verb, IOException cause) {
        return ErrorCode.IO_ERROR.failure("%s can't be %s: %s", root.resolve(name), verb, IoReason.of(cause));
    }

    @Override
    public String toString() {
        return root.toString();
    }
}
