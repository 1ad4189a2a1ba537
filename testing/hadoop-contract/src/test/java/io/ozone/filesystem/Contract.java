package io.ozone.filesystem;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.hadoop.fs.contract.AbstractFSContract;
import org.apache.hadoop.fs.contract.ContractOptions;

/** Tells Hadoop's tests which file system to test, and what it does where they allow a choice. */
final class Contract extends AbstractFSContract {
    /** Shortest part of a multipart upload that has another behind it. */
    static final int PART_BYTES = 5 << 20;

    private static final String VOLUME = "contract";
    private static final String BUCKET = "bucket";

    /** The choices of HDFS, but that a file appears when it is synced or closed. */
    private static final List<String> SUPPORTED = List.of(
            ContractOptions.IS_CASE_SENSITIVE,
            ContractOptions.CREATE_VISIBILITY_DELAYED,
            ContractOptions.METADATA_UPDATED_ON_HSYNC,
            ContractOptions.RENAME_RETURNS_FALSE_IF_DEST_EXISTS,
            ContractOptions.RENAME_RETURNS_FALSE_IF_SOURCE_MISSING,
            ContractOptions.SUPPORTS_ATOMIC_DIRECTORY_DELETE,
            ContractOptions.SUPPORTS_ATOMIC_RENAME,
            ContractOptions.SUPPORTS_BLOCK_LOCALITY,
            ContractOptions.SUPPORTS_GETFILESTATUS,
            ContractOptions.SUPPORTS_HFLUSH,
            ContractOptions.SUPPORTS_HSYNC,
            ContractOptions.SUPPORTS_APPEND,
            ContractOptions.SUPPORTS_CONCAT,
            ContractOptions.SUPPORTS_UNIX_PERMISSIONS,
            ContractOptions.SUPPORTS_SEEK,
            ContractOptions.REJECTS_SEEK_PAST_EOF,
            ContractOptions.SUPPORTS_SETTIMES,
            ContractOptions.SUPPORTS_STRICT_EXCEPTIONS,
            ContractOptions.SUPPORTS_UNBUFFER,
            ContractOptions.SUPPORTS_CONTENT_CHECK,
            ContractOptions.TEST_ROOT_TESTS_ENABLED);

    private final URI uri;
    private final Path directory;

    private Contract(Configuration configuration, URI uri, Path directory) {
        super(configuration);
        this.uri = uri;
        this.directory = directory;
        SUPPORTED.forEach(option -> configuration.setBoolean(getConfKey(option), true));
        configuration.setInt(getConfKey(ContractOptions.TEST_RANDOM_SEEK_COUNT), 100);
    }

    static Contract ofs(Configuration configuration) {
        URI uri = URI.create("ofs://" + SharedCluster.om());
        return new Contract(configuration, uri, new Path("/" + VOLUME + "/" + BUCKET + "/test"));
    }

    static Contract o3fs(Configuration configuration) {
        URI uri = URI.create("o3fs://" + BUCKET + "." + VOLUME + "." + SharedCluster.om());
        return new Contract(configuration, uri, new Path("/test"));
    }

    /** Has Hadoop use this class for its scheme. */
    static Configuration with(FileSystem example, Configuration configuration) {
        configuration.setClass("fs." + example.getScheme() + ".impl", example.getClass(), FileSystem.class);
        configuration.setBoolean("fs." + example.getScheme() + ".impl.disable.cache", true);
        return configuration;
    }

    @Override
    public void init() throws IOException {
        super.init();
        FileSystem cluster = FileSystem.get(URI.create("ofs://" + SharedCluster.om()), getConf());
        cluster.mkdirs(new Path("/" + VOLUME + "/" + BUCKET));
    }

    @Override
    public FileSystem getTestFileSystem() throws IOException {
        return FileSystem.get(uri, getConf());
    }

    @Override
    public String getScheme() {
        return uri.getScheme();
    }

    @Override
    public Path getTestPath() {
        return directory;
    }
}
