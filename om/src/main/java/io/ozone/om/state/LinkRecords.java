package io.ozone.om.state;

import io.ozone.kv.Cursor;
import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.LinkRecord;
import io.ozone.wire.om.LinkTarget;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Which links are names of a bucket in S3. Identity policies grant access to names, so such a link is a grant. It
 * counts only while it leads to the bucket that was recorded when its creator had the right to grant that.
 */
@NullMarked
public final class LinkRecords {
    private LinkRecords() {}

    /** Returns the link with its target. Stores no record if the target was replaced since the leader looked. */
    public static Bucket add(Tx tx, Bucket link, LinkTarget target) {
        Bucket recorded = link.toBuilder().setTarget(target.getName()).build();
        long id = tx.get(OmTables.BUCKETS, rowOf(target.getName()))
                .map(Bucket::getObjectId)
                .orElse(0L);
        if (target.hasRecord() && id == target.getBucketId()) {
            tx.put(OmTables.LINKS, rowOf(recorded), target.getRecord());
        }
        return recorded;
    }

    public static void remove(Tx tx, Bucket link) {
        if (link.hasTarget()) {
            tx.delete(OmTables.LINKS, rowOf(link));
        }
    }

    /**
     * Lets the links to a name lead to a new bucket, if it is for the user whom they expect.
     *
     * @param trusted whether its creator has every right in the volume anyway
     */
    public static void passTo(Tx tx, Bucket created, String creator, boolean trusted) {
        records(tx, created).forEach((row, record) -> {
            boolean expected = record.getEarly()
                    ? trusted
                    : record.getOwner().equals(creator)
                            || (trusted && record.getOwner().equals(created.getOwner()));
            if (expected && !created.hasSource()) {
                tx.put(
                        OmTables.LINKS,
                        row,
                        LinkRecord.newBuilder().setOwner(created.getOwner()).build());
            } else {
                tx.delete(OmTables.LINKS, row);
            }
        });
    }

    /** @param link with a target */
    public static boolean exposes(Reader rows, Bucket link) {
        return rows.contains(OmTables.LINKS, rowOf(link))
                && link.getTarget().equals(BucketLinks.source(rows, link.getVolume(), link.getName()));
    }

    /** The links that expose the bucket now, in all volumes. */
    public static List<BucketName> of(Reader rows, Bucket bucket) {
        int start = Rows.bucket(bucket.getVolume(), bucket.getName()).length();
        List<BucketName> links = new ArrayList<>();
        for (String row : records(rows, bucket).keySet()) {
            Bucket link = rows.get(OmTables.BUCKETS, row.substring(start)).orElse(null);
            try {
                if (link != null && exposes(rows, link)) {
                    links.add(nameOf(link));
                }
            } catch (Refusal loop) {
                // Such a link leads to no bucket, and must not disturb the others.
            }
        }
        return links;
    }

    public static BucketName nameOf(Bucket bucket) {
        return BucketName.newBuilder()
                .setVolume(bucket.getVolume())
                .setBucket(bucket.getName())
                .build();
    }

    private static Map<String, LinkRecord> records(Reader rows, Bucket bucket) {
        Map<String, LinkRecord> records = new LinkedHashMap<>();
        try (Cursor<String, LinkRecord> all =
                rows.scan(OmTables.LINKS, Rows.keysOf(bucket.getVolume(), bucket.getName()), null)) {
            while (all.next()) {
                records.put(all.key(), all.value());
            }
        }
        return records;
    }

    private static String rowOf(Bucket link) {
        return rowOf(link.getTarget()) + Rows.bucket(link.getVolume(), link.getName());
    }

    private static String rowOf(BucketName name) {
        return Rows.bucket(name.getVolume(), name.getBucket());
    }
}
