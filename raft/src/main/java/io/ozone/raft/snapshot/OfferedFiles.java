package io.ozone.raft.snapshot;

import io.ozone.common.storage.PrivateDirectories;
import io.ozone.raft.storage.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.MD5FileUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link TableFiles} that a member offers for its next snapshot. They are hard links in one directory, named by
 * their fingerprints, so they outlast the broken transfer or the checkpoint that they come from. Not thread-safe.
 */
public final class OfferedFiles {
    public static final String DIRECTORY = "offered";

    private static final Logger LOG = LoggerFactory.getLogger(OfferedFiles.class);

    /** Fingerprints whose file could not be used. The next transfer brings that file. */
    private final Set<String> refused = new HashSet<>();

    /**
     * By fingerprint. Reading files takes time that Ratis counts against the transfer, so each is read at most once.
     */
    private final Map<String, ByteString> digests = new HashMap<>();

    /** @param installed the files of this member's latest checkpoint */
    public Set<String> collect(Path receiving, List<Path> installed) throws IOException {
        Path offered = receiving.resolve(DIRECTORY);
        PrivateDirectories.create(offered);
        List<Path> files = new ArrayList<>(installed);
        files.addAll(ofTransfers(receiving));
        for (Path file : files) {
            try {
                if (TableFiles.isTable(file)) {
                    add(offered, file);
                }
            } catch (IOException | UnsupportedOperationException e) {
                LOG.trace("{} is offered already, or can't be", file, e);
            }
        }
        return StoreFiles.children(offered).stream()
                .map(file -> file.getFileName().toString())
                .filter(fingerprint -> !refused.contains(fingerprint))
                .collect(Collectors.toSet());
    }

    /**
     * Keeps only the table files that an earlier process has received. Their stored digests prove nothing, because a
     * power failure may have damaged the files since. So each file is read before it is used.
     */
    static void recover(Path receiving) throws IOException {
        for (Path file : ofTransfers(receiving)) {
            if (!TableFiles.isTable(file)) {
                StoreFiles.delete(file);
            }
        }
    }

    private static List<Path> ofTransfers(Path receiving) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path transfer : StoreFiles.children(receiving)) {
            for (Path checkpoint : StoreFiles.children(transfer)) {
                files.addAll(StoreFiles.children(checkpoint));
            }
        }
        return files;
    }

    private void add(Path offered, Path file) throws IOException {
        String fingerprint = TableFiles.fingerprint(file);
        Files.createLink(offered.resolve(fingerprint), file);
        digests.remove(fingerprint);
        MD5Hash received = MD5FileUtil.readStoredMd5ForFile(file.toFile());
        if (received != null) {
            digests.put(fingerprint, ByteString.copyFrom(received.getDigest()));
        }
    }

    /** Puts the file of a reference into the checkpoint that is being received, if it has the leader's digest. */
    public void use(Path receiving, FileChunkProto reference, Path checkpoint) throws IOException {
        String fingerprint = reference.getData().toStringUtf8();
        if (!fingerprint.matches("[0-9a-f-]+") || !reference.getFilename().matches("\\d+\\.sst")) {
            throw new IOException("the snapshot refers to a file that is not a table");
        }
        Path file = receiving.resolve(DIRECTORY).resolve(fingerprint);
        try {
            if (!digests.containsKey(fingerprint)) {
                digests.put(fingerprint, TableFiles.digest(file));
            }
            if (!digests.get(fingerprint).equals(reference.getFileDigest())) {
                throw new IOException(file + " differs from the leader's " + reference.getFilename());
            }
            PrivateDirectories.create(checkpoint);
            Path linked = Files.createLink(checkpoint.resolve(reference.getFilename()), file);
            // The installation verifies it again, like the files that were sent.
            MD5FileUtil.saveMD5File(
                    linked.toFile(),
                    MD5Hash.newInstance(reference.getFileDigest().toByteArray()));
        } catch (IOException e) {
            refused.add(fingerprint);
            throw e;
        }
    }
}
