package io.ozone.backup;

import com.google.common.collect.Lists;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.ozone.backup.History.CheckpointName;
import io.ozone.backup.History.SegmentName;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Environment;
import io.ozone.common.settings.Settings;
import io.ozone.common.token.SealingKeys;
import io.ozone.om.home.Homes;
import io.ozone.wire.backup.BackupInfo;
import io.ozone.wire.backup.Manifest;
import io.ozone.wire.backup.Segment;
import io.ozone.wire.backup.StoredFile;
import io.ozone.wire.om.OmGroup;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The encrypted files of one backup. Each is sealed with AES-GCM for its name, so a file that is damaged, cut or
 * renamed can't be read. Only this class and {@link History} know the names.
 */
public final class Archive implements AutoCloseable {
    public static final String KEY_VARIABLE = "OZONE_BACKUP_KEY";
    static final int PIECE_BYTES = 4 << 20;
    /** Enough for the manifest of a store of 4 TB. */
    static final int LARGEST_FILE_BYTES = 128 << 20;

    private static final int SHORTEST_KEY = 32;
    private static final int FEWEST_DIFFERENT = 8;
    private static final int FILES_TRIED = 20;
    private static final Pattern PIECE = Pattern.compile("\\w+/pieces/([0-9a-f]{32})-\\d+");
    private static final Pattern RECEIPT = Pattern.compile("\\w+/pieces/receipt-\\d+");

    private final Destination destination;
    private final SealingKeys keys;
    private final HashFunction names;

    /** Of all names in the destination; empty for the root. */
    private final String prefix;

    Archive(Destination destination, String key) {
        if (key.length() < SHORTEST_KEY || key.chars().distinct().count() < FEWEST_DIFFERENT) {
            throw ErrorCode.CONFIGURATION.failure(
                    "The backup key must have at least %d random characters; 'openssl rand -hex 32' creates one",
                    SHORTEST_KEY);
        }
        this.destination = destination;
        prefix = "";
        keys = new SealingKeys();
        HashFunction derivation = Hashing.hmacSha256(key.getBytes(StandardCharsets.UTF_8));
        keys.replace(
                derivation.hashString("backup content", StandardCharsets.UTF_8).asBytes());
        names = Hashing.hmacSha256(
                derivation.hashString("backup names", StandardCharsets.UTF_8).asBytes());
    }

    private Archive(Archive root, String prefix) {
        this.prefix = prefix;
        destination = root.destination;
        keys = root.keys;
        names = root.names;
    }

    /** The files of an OM group. Only the root's include those of SCM, and only the root's archive is closed. */
    public Archive ofGroup(String name) {
        return new Archive(this, name.equals(Homes.ROOT) ? "" : "groups/" + name + "/");
    }

    /** The names of the OM groups besides the root. */
    public static List<String> otherGroups(BackupInfo ofRoot) {
        return ofRoot.getGroups().getOthersList().stream().map(OmGroup::getName).toList();
    }

    /** Opens the destination of the settings. */
    public static Archive open(Settings settings, Environment environment) {
        String where = settings.get(BackupSettings.DESTINATION).strip();
        if (where.isEmpty()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "Name the backup's directory or S3 URL, or set %s", BackupSettings.DESTINATION.name());
        }
        String key = settings.get(BackupSettings.KEY_FILE).stream()
                .findFirst()
                .map(file -> Environment.readSecret(BackupSettings.KEY_FILE.name(), file))
                .or(() -> environment.secret(KEY_VARIABLE))
                .orElseThrow(() -> ErrorCode.CONFIGURATION.failure(
                        "A backup needs its key in %s or %1$s_FILE. For a new backup, create one with 'openssl rand -hex 32',"
                                + " and keep it outside of the cluster",
                        KEY_VARIABLE));
        Destination destination = Destination.of(where, settings.get(BackupSettings.S3_REGION), environment);
        try {
            return new Archive(destination, key);
        } catch (RuntimeException e) {
            destination.close();
            throw e;
        }
    }

    /** The files of one group. */
    record Listing(List<History> histories, Set<String> pieces, List<String> receipts) {}

    Listing list(Group group) {
        List<String> all = destination.list(prefix + group.directory()).stream()
                .map(name -> name.substring(prefix.length()))
                .toList();
        return new Listing(
                History.of(group, all),
                all.stream().filter(PIECE.asMatchPredicate()).collect(Collectors.toCollection(TreeSet::new)),
                all.stream().filter(RECEIPT.asMatchPredicate()).toList());
    }

    /** The oldest first. */
    public List<History> histories(Group group) {
        return list(group).histories();
    }

    /**
     * What the newest readable file says about the backup; empty when there are no files.
     *
     * @throws OzoneException PERMISSION_DENIED when the key opens none of them
     */
    public Optional<BackupInfo> findInfo(List<History> histories) {
        for (History history : Lists.reverse(histories)) {
            Optional<BackupInfo> info = findLastSegment(history)
                    .map(found -> found.getValue().getInfo())
                    .or(() -> findLastManifest(history)
                            .map(found -> found.getValue().getInfo()));
            if (info.isPresent()) {
                return info;
            }
        }
        if (!histories.isEmpty()) {
            throw ErrorCode.PERMISSION_DENIED.failure(
                    "The key opens no file of the backup in %s: give the key with which it was written", this);
        }
        return Optional.empty();
    }

    /** As {@link #findInfo}, for a backup that must exist. */
    public BackupInfo info(List<History> histories) {
        return findInfo(histories)
                .orElseThrow(() -> ErrorCode.INVALID_ARGUMENT.failure("There is no backup in %s", this));
    }

    Optional<Map.Entry<SegmentName, Segment>> findLastSegment(History history) {
        return findLast(history.segments(), this::read);
    }

    Optional<Map.Entry<CheckpointName, Manifest>> findLastManifest(History history) {
        return findLast(history.checkpoints(), this::read);
    }

    private static <N, F> Optional<Map.Entry<N, F>> findLast(List<N> names, Function<N, F> reader) {
        for (N name : Lists.reverse(names.subList(Math.max(0, names.size() - FILES_TRIED), names.size()))) {
            Optional<F> file = unlessDamaged(() -> reader.apply(name));
            if (file.isPresent()) {
                return Optional.of(Map.entry(name, file.get()));
            }
        }
        return Optional.empty();
    }

    /** Empty for a damaged or missing file. A failure of the storage proves neither, and is thrown. */
    static <T> Optional<T> unlessDamaged(Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.CORRUPT) {
                throw e;
            }
            return Optional.empty();
        }
    }

    Manifest read(CheckpointName name) {
        return parse(name, Manifest.parser());
    }

    Segment read(SegmentName name) {
        return parse(name, Segment.parser());
    }

    StoredFile readReceipt(String name) {
        return parse(name, StoredFile.parser());
    }

    private <M> M parse(Object name, Parser<M> parser) {
        try {
            return parser.parseFrom(readFile(name.toString()));
        } catch (InvalidProtocolBufferException e) {
            throw ErrorCode.CORRUPT.failure("The file %s of the backup can't be parsed: %s", name, e.getMessage());
        }
    }

    /** @throws OzoneException CORRUPT when the file is missing or damaged */
    ByteString readFile(String file) {
        String name = prefix + file;
        byte[] sealed = destination
                .get(name)
                .orElseThrow(() -> ErrorCode.CORRUPT.failure("The file %s of the backup is missing", name));
        return unlessDamaged(() -> keys.open(name, UnsafeByteOperations.unsafeWrap(sealed)))
                .orElseThrow(() -> ErrorCode.CORRUPT.failure("The file %s of the backup is damaged", name));
    }

    void write(Object name, ByteString content) {
        destination.put(prefix + name, keys.seal(prefix + name, content).toByteArray());
    }

    void delete(Object name) {
        destination.delete(prefix + name);
    }

    /** A keyed hash, so that names tell nothing about the content. */
    String hash(ByteString content) {
        return names.hashBytes(content.asReadOnlyByteBuffer()).toString().substring(0, 32);
    }

    /** Always a new name, because another process may still be deleting an earlier piece with this content. */
    static String pieceName(Group group, String hash) {
        return group.directory() + "pieces/" + hash + "-" + (new SecureRandom().nextLong() >>> 1);
    }

    static String receiptName(Group group) {
        return group.directory() + "pieces/receipt-" + (new SecureRandom().nextLong() >>> 1);
    }

    static String hashOfPiece(String name) {
        return PIECE.matcher(name).replaceFirst("$1");
    }

    /** Frees the connections to an S3 destination. */
    @Override
    public void close() {
        destination.close();
    }

    @Override
    public String toString() {
        return prefix.isEmpty() ? destination.toString() : destination + "/" + prefix;
    }
}
