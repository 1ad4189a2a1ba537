package io.ozone.common.raftlog;

import io.ozone.common.storage.PrivateDirectories;
import java.io.Closeable;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The last entry of a Raft log that is known to be on stable storage, in a file beside the log.
 *
 * <p>The log alone does not distinguish damage from a power failure: both can leave a gap with complete entries after
 * it. An entry up to the mark was synced before the mark was written, so a gap there is damage. The mark is updated
 * at intervals, independently of the log's own syncs. Entries after it count as unsynced.
 *
 * <p>The mark must never be ahead of the log. A follower's log gets shorter when a new leader replaces its end, so
 * the log's writer calls {@link #lowerTo} before it removes entries.
 */
public final class SyncedMark implements Closeable {
    private static final String NAME = "synced";
    /** Fixed length, so that each write overwrites the last one within one sector. */
    private static final Pattern CONTENT = Pattern.compile("(-?\\d{1,20}) ([0-9a-f]{8})\n");

    private final FileChannel channel;
    /** The index in the file, or the one about to be written. */
    private volatile long marked;

    private SyncedMark(FileChannel channel) {
        this.channel = channel;
    }

    /** @return empty when there is no mark: release 0.1 wrote the log, or the mark is damaged */
    static OptionalLong read(Path group) throws IOException {
        Path file = group.resolve(NAME);
        if (!Files.exists(file)) {
            return OptionalLong.empty();
        }
        Matcher content = CONTENT.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
        if (!content.matches()) {
            return OptionalLong.empty();
        }
        // Twenty digits may exceed a long. What is left of them then differs from the file.
        long index = new BigInteger(content.group(1)).longValue();
        return content.group().equals(content(index)) ? OptionalLong.of(index) : OptionalLong.empty();
    }

    private static String content(long index) {
        String number = String.format(Locale.ROOT, "%020d", index);
        CRC32C crc = new CRC32C();
        crc.update(number.getBytes(StandardCharsets.US_ASCII));
        return String.format(Locale.ROOT, "%s %08x\n", number, crc.getValue());
    }

    /**
     * @param group the directory that Ratis keeps for a group
     * @param index the last entry on stable storage; -1 = none
     */
    public static SyncedMark open(Path group, long index) throws IOException {
        PrivateDirectories.create(group);
        FileChannel channel =
                FileChannel.open(group.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            SyncedMark mark = new SyncedMark(channel);
            // A damaged mark may be longer, and its rest would spoil every later one.
            channel.truncate(content(index).length());
            mark.write(index);
            RaftLogFiles.sync(group);
            return mark;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /**
     * Advances the mark.
     *
     * @param synced returns the last entry on stable storage at the time of the call; may decrease between calls
     */
    public synchronized void advance(LongSupplier synced) throws IOException {
        long before = marked;
        long index = synced.getAsLong();
        if (index <= before) {
            return;
        }
        // Set the field before the second check. Either that check sees that the log got shorter, or the log's writer
        // sees the field.
        marked = index;
        if (synced.getAsLong() < index) {
            marked = before;
            return;
        }
        write(index);
    }

    /**
     * Makes sure that the mark is not after an entry. It only reads one field if that is so already.
     *
     * @param synced the last entry that stays on stable storage
     */
    public void lowerTo(long synced) throws IOException {
        if (marked > synced) {
            lower(synced);
        }
    }

    private synchronized void lower(long synced) throws IOException {
        if (marked > synced) {
            write(synced);
        }
    }

    private void write(long index) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(content(index).getBytes(StandardCharsets.US_ASCII));
        while (bytes.hasRemaining()) {
            channel.write(bytes, bytes.position());
        }
        channel.force(false);
        marked = index;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
