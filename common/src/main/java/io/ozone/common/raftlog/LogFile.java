package io.ozone.common.raftlog;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * The bytes of one file of a Raft log: a header, entries, and zeros written ahead. An entry is a length (a protobuf
 * varint), as many bytes of a {@code LogEntryProto}, and the CRC32C of both.
 *
 * <p>Ratis' own reader takes a damaged length for the end, names no position, and reports damage and errors of the disk
 * alike. So everything but a running Raft server reads logs with this class.
 */
public final class LogFile {
    private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
    private static final int LENGTH_BYTES = 5;
    private static final int NUMBER_BYTES = 10;
    private static final int CHECKSUM_BYTES = 4;
    /** A disk writes a sector completely or not at all. */
    private static final int SECTOR_BYTES = 512;
    /** Tags of the first fields of a {@code LogEntryProto}: term and index. */
    private static final int TERM_TAG = 0x08;

    private static final int INDEX_TAG = 0x10;

    private static final int READ_BYTES = 64 << 10;

    /** @param bytes a {@code LogEntryProto} */
    public record Entry(long index, int position, ByteString bytes) {}

    private final byte[] bytes;
    /** Index of the first entry, by the file's name. */
    private final long first;
    /** Position after the last byte that is not zero. */
    private final int written;

    private int end;
    private int lastEntry;
    private int entries;

    /** @param first -1 = that of the first entry in the file */
    LogFile(byte[] bytes, long first) {
        this.bytes = bytes;
        this.first = first >= 0 ? first : firstIndex();
        int last = bytes.length;
        while (last > 0 && bytes[last - 1] == 0) {
            last--;
        }
        written = last;
        int header = Math.min(written, HEADER.length);
        if (!Arrays.equals(bytes, 0, header, HEADER, 0, header)) {
            return; // damaged from the first byte on
        }
        end = HEADER.length;
        while (end < written && isWhole(end) && field(end, INDEX_TAG) == nextEntry()) {
            lastEntry = end;
            end = (int) endOf(end);
            entries++;
        }
    }

    private long firstIndex() {
        return bytes.length > HEADER.length && isWhole(HEADER.length) ? field(HEADER.length, INDEX_TAG) : 0;
    }

    public static LogFile read(Path file) throws IOException {
        return named(file, Files.readAllBytes(file));
    }

    /**
     * Reads a file that may have a bad sector. A file that can't be opened is always an error.
     *
     * @param errorIsDamage asked after an error of the disk; true = the file ends there
     */
    public static LogFile salvage(Path file, Predicate<IOException> errorIsDamage) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(channel.size()));
            try {
                do {
                    bytes.limit((int) Math.min(bytes.capacity(), (long) bytes.position() + READ_BYTES));
                } while (channel.read(bytes) > 0);
            } catch (ClosedChannelException interrupted) {
                throw interrupted;
            } catch (IOException e) {
                if (!errorIsDamage.test(e)) {
                    throw e;
                }
            }
            return named(file, bytes.array());
        }
    }

    private static LogFile named(Path file, byte[] bytes) {
        return new LogFile(bytes, LogFileName.find(file).map(LogFileName::first).orElse(-1L));
    }

    /**
     * The entries up to {@link #end}. Their indexes have no gap.
     *
     * @param last by the file's name. A power failure may have undone a truncation, and left a former leader's entries
     */
    public List<Entry> entries(OptionalLong last) {
        long count = Math.min(entries, last.orElse(nextEntry()) - first + 1);
        List<Entry> all = new ArrayList<>(entries);
        for (int start = HEADER.length; all.size() < count; start = (int) endOf(start)) {
            int body = skipNumber(start);
            int length = (int) endOf(start) - CHECKSUM_BYTES - body;
            all.add(new Entry(first + all.size(), start, UnsafeByteOperations.unsafeWrap(bytes, body, length)));
        }
        return all;
    }

    /** Whether it has only zeros. */
    public boolean isEmpty() {
        return written == 0;
    }

    /** Index of the entry after the last complete one. */
    public long nextEntry() {
        return first + entries;
    }

    /** Term of the last complete entry; 0 when there is none. */
    long lastTerm() {
        return entries == 0 ? 0 : field(lastEntry, TERM_TAG);
    }

    /** The bytes up to {@link #end}. */
    ByteBuffer whole() {
        return ByteBuffer.wrap(bytes, 0, Math.min(end, bytes.length));
    }

    /** End of the last complete entry. */
    public int end() {
        return end;
    }

    /** Whether other bytes than zeros follow after {@link #end}. */
    public boolean isDamaged() {
        return end < written;
    }

    /** What is wrong at {@link #end} of a damaged file. */
    public String describeDamage() {
        if (end == 0) {
            return "a segment of a Raft log begins with " + new String(HEADER, StandardCharsets.US_ASCII);
        }
        if (isWhole(end)) {
            return "there is entry " + field(end, INDEX_TAG) + " where " + nextEntry() + " belongs";
        }
        if (endOf(end) < 0) {
            return "no entry begins here, but there are bytes behind it, the last at " + (written - 1);
        }
        return endOf(end) > bytes.length
                ? "an entry begins, and the file ends within it: a torn write"
                : "an entry does not match its checksum: a flipped bit or a torn write";
    }

    /**
     * Whether the damage is an incomplete write: part of an entry never reached the disk.
     *
     * @param mostBehind most later entries that may have reached the disk nevertheless, because unsynced sectors are
     *     written in any order
     */
    boolean isTorn(int mostBehind) {
        // A complete entry ends the log only when it has the wrong index, which no incomplete write explains.
        if (end < HEADER.length || isWhole(end)) {
            return false;
        }
        int next = nextWhole(end);
        if (next < 0) {
            return (endOf(end) > bytes.length || lacksSector(end, endOf(end))) && !isWholeButForItsLength(end);
        }
        return mostBehind > 0 && lacksSector(end, next) && entriesBehind(next) <= mostBehind;
    }

    /** End of the entry that starts here, by its length; may be beyond the end of the file. -1 = no valid length. */
    private long endOf(int start) {
        long length = 0;
        for (int i = 0; i < LENGTH_BYTES; i++) {
            if (start + i == bytes.length) {
                return Long.MAX_VALUE;
            }
            length |= (bytes[start + i] & 0x7fL) << (7 * i);
            if (bytes[start + i] >= 0) {
                return length == 0 ? -1 : start + i + 1 + length + CHECKSUM_BYTES;
            }
        }
        return -1;
    }

    private boolean isWhole(int start) {
        long stop = endOf(start);
        if (stop < 0 || stop > bytes.length) {
            return false;
        }
        int body = (int) stop - CHECKSUM_BYTES;
        CRC32C crc = new CRC32C();
        crc.update(bytes, start, body - start);
        return (int) crc.getValue() == checksumAt(body);
    }

    private int checksumAt(int position) {
        return ByteBuffer.wrap(bytes).getInt(position);
    }

    /** Whether any sector of this range has only zeros, or the rest of the sector in which the range starts. */
    private boolean lacksSector(int start, long stop) {
        int from = start;
        do {
            int to = Math.min(sectorEnd(from), bytes.length);
            if (isZero(from, to)) {
                return true;
            }
            from = to;
        } while (from < Math.min(stop, bytes.length));
        return false;
    }

    private static int sectorEnd(int position) {
        return (position / SECTOR_BYTES + 1) * SECTOR_BYTES;
    }

    private boolean isZero(int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] != 0) {
                return false;
            }
        }
        return true;
    }

    /** Whether only the length is damaged. A flipped bit there looks like an entry whose end was not written. */
    private boolean isWholeButForItsLength(int start) {
        for (int stop = written; stop <= Math.min(written + CHECKSUM_BYTES, bytes.length); stop++) {
            int body = stop - CHECKSUM_BYTES;
            for (int prefix = 1; prefix <= LENGTH_BYTES && start + prefix < body; prefix++) {
                CRC32C crc = new CRC32C();
                int rest = body - start - prefix;
                for (int i = 1; i < prefix; i++, rest >>>= 7) {
                    crc.update(rest & 0x7f | 0x80);
                }
                crc.update(rest);
                crc.update(bytes, start + prefix, body - start - prefix);
                if (rest < 0x80 && (int) crc.getValue() == checksumAt(body)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Start of the next complete entry after this position; -1 = none. */
    private int nextWhole(int place) {
        for (int start = place + 1; start < written; start++) {
            if (looksLikeEntry(start) && isWhole(start)) {
                return start;
            }
        }
        return -1;
    }

    /** Distance of the last complete entry from the damaged one, by index. */
    private long entriesBehind(int next) {
        long last = 0;
        for (int start = next; start >= 0; start = nextWhole((int) endOf(start) - 1)) {
            last = field(start, INDEX_TAG);
        }
        return last - nextEntry();
    }

    /** Term or index of the complete entry that starts here. Protobuf leaves out a field whose value is 0. */
    private long field(int start, int tag) {
        int stop = (int) endOf(start) - CHECKSUM_BYTES;
        int at = skipNumber(start);
        if (tag == INDEX_TAG && bytes[at] == TERM_TAG) {
            at = skipNumber(at + 1);
        }
        int after = skipNumber(at + 1);
        if (after > stop || bytes[at] != tag) {
            return 0;
        }
        long value = 0;
        for (int i = after - 1; i > at; i--) {
            value = (value << 7) | (bytes[i] & 0x7f);
        }
        return value;
    }

    /** A cheap test, so that checksums are computed at few positions. */
    private boolean looksLikeEntry(int start) {
        int term = skipNumber(start);
        int index = term < bytes.length && bytes[term] == TERM_TAG ? skipNumber(term + 1) : bytes.length;
        return index < bytes.length && bytes[index] == INDEX_TAG;
    }

    /** Stops at the length of the longest number, or each position in a run of ones would read the whole run. */
    private int skipNumber(int start) {
        int position = start;
        while (position < bytes.length && position - start < NUMBER_BYTES - 1 && bytes[position] < 0) {
            position++;
        }
        return position + 1;
    }
}
