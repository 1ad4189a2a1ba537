package io.ozone.integration.compatibility;

import io.ozone.harness.check.Operation;
import io.ozone.harness.check.Operation.Outcome;
import io.ozone.harness.load.BucketClient;
import io.ozone.harness.load.Payload;
import io.ozone.harness.load.Surprises;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;

/** Files through Hadoop's API. A file has no metadata, so its content tells which write made it. */
final class FileClient implements BucketClient {
    private final FileSystem files;
    private final Path root;
    private final Surprises surprises;
    /** By file, the newest first. */
    private final Map<String, Deque<Long>> writes = new ConcurrentHashMap<>();

    FileClient(Map<String, String> settings, String volume, String bucket, Surprises surprises) throws IOException {
        Configuration configuration = new Configuration();
        configuration.setClassLoader(FileClient.class.getClassLoader());
        configuration.set("fs.ofs.impl", "org.apache.hadoop.fs.ozone.RootedOzoneFileSystem");
        settings.forEach(configuration::set);
        root = new Path("ofs://" + settings.get("ozone.om.service.ids") + "/" + volume + "/" + bucket);
        files = FileSystem.newInstance(root.toUri(), configuration);
        this.surprises = surprises;
    }

    @Override
    public Outcome put(String key, long write) {
        writes.computeIfAbsent(key, name -> new ConcurrentLinkedDeque<>()).addFirst(write);
        try (OutputStream out = files.create(new Path(root, key))) {
            out.write(Payload.of(write));
        } catch (IOException e) {
            return failed("create " + key, e);
        }
        return Outcome.DONE;
    }

    @Override
    public Found get(String key) {
        byte[] content;
        try (InputStream in = files.open(new Path(root, key))) {
            content = in.readAllBytes();
        } catch (FileNotFoundException e) {
            return new Found(Outcome.NOT_FOUND, Operation.ABSENT);
        } catch (IOException e) {
            return new Found(failed("read " + key, e), Operation.ABSENT);
        }
        return writes.getOrDefault(key, new ArrayDeque<>()).stream()
                .filter(write -> Arrays.equals(Payload.of(write), content))
                .findFirst()
                .map(write -> new Found(Outcome.DONE, write))
                .orElseGet(
                        () -> new Found(failed("read " + key, new IOException("nobody wrote this")), Operation.ABSENT));
    }

    @Override
    public Outcome delete(String key) {
        try {
            return files.delete(new Path(root, key), false) ? Outcome.DONE : Outcome.NOT_FOUND;
        } catch (IOException e) {
            return failed("delete " + key, e);
        }
    }

    private Outcome failed(String what, IOException failure) {
        surprises.note("ofs %s: %s", what, failure);
        return Outcome.UNKNOWN;
    }

    @Override
    public Outcome create(String key, long write) {
        throw new UnsupportedOperationException("the churn creates no key conditionally");
    }

    @Override
    public boolean canRename() {
        return false;
    }

    @Override
    public Outcome rename(String from, String to) {
        throw new UnsupportedOperationException("the churn renames nothing");
    }

    @Override
    public Set<String> list(String prefix) {
        throw new UnsupportedOperationException("the churn lists nothing");
    }

    @Override
    public void close() {
        try {
            files.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
