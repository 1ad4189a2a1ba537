package io.ozone.raft.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.MD5FileUtil;

/**
 * What leader and follower say about RocksDB's table files, so that a snapshot brings only the missing ones. Table
 * files never change. A follower has some from a broken transfer, or from a snapshot that it installed before.
 *
 * <p>The follower names their fingerprints in its {@link Holdings}. For each match the leader sends a <i>reference</i>:
 * a chunk with the fingerprint and the file's digest, without the file.
 */
public final class TableFiles {
    /** The offset of a chunk that is a reference. */
    static final long REFERENCE = -1;

    /** The end of a table file has its properties, with its number and the id of the process that wrote it. */
    private static final int END_BYTES = 4096;

    private TableFiles() {}

    static boolean isTable(Path file) {
        return file.toString().endsWith(".sst");
    }

    /** Only a hint that two files are equal, but cheap. */
    public static String fingerprint(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            long size = Files.size(file);
            in.skipNBytes(Math.max(0, size - END_BYTES));
            return size + "-" + HexFormat.of().formatHex(MD5FileUtil.newMD5().digest(in.readAllBytes()));
        }
    }

    public static ByteString digest(Path file) throws IOException {
        return ByteString.copyFrom(MD5FileUtil.computeMd5ForFile(file.toFile()).getDigest());
    }
}
