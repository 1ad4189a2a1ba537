package io.ozone.recon.sums;

import io.ozone.kv.Reader;
import io.ozone.kv.Tx;
import io.ozone.om.home.Homes;
import io.ozone.om.state.OmTables;
import io.ozone.om.state.Quotas;
import io.ozone.om.state.Rows;
import io.ozone.om.tree.Directories;
import io.ozone.wire.Block;
import io.ozone.wire.Replication;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.DeletedBlocks;
import io.ozone.wire.om.DeletedDirectory;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.Part;
import io.ozone.wire.om.SharedBlock;
import io.ozone.wire.om.Upload;
import io.ozone.wire.om.Volume;
import io.ozone.wire.recon.Amount;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What each row of OM adds to Recon's tables. A change subtracts the old row and adds the new one, so nothing here
 * knows OM's commands.
 */
final class RowSums {
    private static final double NEARLY_FULL = 0.9;
    private static final Amount ONE = Amount.newBuilder().setCount(1).build();

    private final Tx tx;
    private final DirectorySums directories;
    private final Map<String, Tally> totals = new HashMap<>();

    RowSums(Tx tx) {
        this.tx = tx;
        this.directories = new DirectorySums(tx);
    }

    /** Subtract all old rows before the first new one is added: a renamed directory has one link only. */
    Side subtracting(Reader before) {
        return new Side(before, -1);
    }

    Side adding() {
        return new Side(tx, 1);
    }

    void write() {
        directories.write();
        totals.forEach((name, tally) -> {
            if (tally.count() == 0) {
                tx.delete(SumTables.TOTALS, name);
            } else {
                tx.put(SumTables.TOTALS, name, tally.amount());
            }
        });
    }

    /** Rows without a bucket are left of a deleted tree: a flat bucket is deleted only when it is empty. */
    static boolean isTree(Reader rows, String bucketRow) {
        return rows.get(OmTables.BUCKETS, bucketRow).map(Directories::areIn).orElse(true);
    }

    private static Amount.Builder sized(long bytes, Replication replication) {
        return ONE.toBuilder().setBytes(bytes).setReplicatedBytes(Quotas.replicatedBytes(bytes, replication));
    }

    /** Blocks without their own replication are sized together, because stored totals were added up that way. */
    private static Amount sized(DeletedBlocks deleted) {
        long plainBytes = 0;
        long otherBytes = 0;
        long otherReplicatedBytes = 0;
        for (Block block : deleted.getBlocksList()) {
            if (block.hasReplication()) {
                otherBytes += block.getLength();
                otherReplicatedBytes += Quotas.replicatedBytes(block.getLength(), block.getReplication());
            } else {
                plainBytes += block.getLength();
            }
        }
        return ONE.toBuilder()
                .setBytes(plainBytes + otherBytes)
                .setReplicatedBytes(Quotas.replicatedBytes(plainBytes, deleted.getReplication()) + otherReplicatedBytes)
                .build();
    }

    private static Amount classified(Key key) {
        Amount.Builder amount =
                ONE.toBuilder().setBytes(key.getLength()).setReplicatedBytes(Quotas.replicatedBytes(key));
        for (long rest = key.getLength() >> 10; rest > 0; rest >>= 1) {
            amount.addSizeClasses(0);
        }
        return amount.addSizeClasses(1).build();
    }

    private static boolean isNearlyFull(long used, long quota) {
        return quota > 0 && used >= NEARLY_FULL * quota;
    }

    /** The rows before a change, or those after it. */
    final class Side {
        private final Reader rows;
        private final int sign;
        private final Map<String, Boolean> trees = new HashMap<>();

        private Side(Reader rows, int sign) {
            this.rows = rows;
            this.sign = sign;
        }

        void countIfPresent(Source source, String row) {
            rows.get(source.table, row).ifPresent(value -> count(source, row, value));
        }

        void count(Source source, String row, Object value) {
            switch (source) {
                case VOLUMES -> volume(row, (Volume) value);
                case BUCKETS -> bucket(row, (Bucket) value);
                case KEYS, VERSIONS -> key(source, row, (Key) value);
                case OPEN_KEYS -> pending(source, ONE, ((Key) value).getCreatedMillis());
                case UPLOADS -> pending(source, ONE, ((Upload) value).getCreatedMillis());
                case PARTS -> part(row, (Part) value);
                case SAVED_ROWS -> blocks(source, row, ((Key) value).getBlocksList());
                case SHARED_BLOCKS -> shared(row, (SharedBlock) value);
                case DELETED_KEYS -> {
                    DeletedBlocks deleted = (DeletedBlocks) value;
                    pending(source, sized(deleted), deleted.getDeletedMillis());
                }
                case DELETED_DIRECTORIES -> pending(source, ONE, ((DeletedDirectory) value).getDeletedMillis());
            }
        }

        private void volume(String row, Volume volume) {
            total(Source.VOLUMES.name(), ONE);
            directories.link(row + "/", DirectorySums.ROOT, volume.getName(), sign);
            if (isNearlyFull(volume.getUsedNamespace(), volume.getNamespaceQuota())) {
                total(SumTables.NEARLY_FULL + row, ONE);
            }
        }

        private void bucket(String row, Bucket bucket) {
            total(Source.BUCKETS.name(), ONE);
            String id = Directories.areIn(bucket) ? DirectorySums.idInTree(row, Directories.root(bucket)) : row + "/";
            String volume = Rows.bucketsOf(bucket.getVolume());
            // Only the root group has the rows of volumes.
            if (sign > 0
                    && !directories.isLinked(volume)
                    && !Homes.stateOf(rows).getName().equals(Homes.ROOT)) {
                directories.link(volume, DirectorySums.ROOT, bucket.getVolume(), sign);
            }
            directories.link(id, volume, bucket.getName(), sign);
            if (isNearlyFull(bucket.getUsedBytes(), bucket.getSpaceQuota())
                    || isNearlyFull(bucket.getUsedNamespace(), bucket.getNamespaceQuota())) {
                total(SumTables.NEARLY_FULL + row, ONE);
            }
        }

        private void key(Source source, String row, Key key) {
            // A release before 0.3 stored the ACL of a tree's prefix "/" in a row without a name, which is no key.
            if (key.getDeleteMarker() || row.isEmpty()) {
                return;
            }
            String bucketRow = Rows.bucketOf(row);
            boolean inTree = trees.computeIfAbsent(bucketRow, name -> isTree(rows, name));
            String parent = inTree ? DirectorySums.idInTree(bucketRow, Directories.directoryOf(row)) : "";
            if (inTree && Directories.isDirectory(key)) {
                String name = Directories.nameOf(row);
                directories.linkDirectory(
                        DirectorySums.idInTree(bucketRow, key.getDirectoryId()),
                        parent,
                        name.substring(0, name.length() - 1),
                        sign);
                if (key.getLength() == 0) {
                    return; // else S3 has given it content, and it is a key as well
                }
            }
            Amount amount = classified(key);
            if (inTree) {
                directories.add(parent, amount, sign);
            } else {
                directories.addByPrefix(bucketRow, row, amount, sign);
            }
            total(source.name(), amount);
            blocks(source, row, key.getBlocksList());
        }

        private void part(String row, Part part) {
            Upload upload = rows.get(OmTables.UPLOADS, Rows.uploadOfPart(row)).orElseThrow();
            total(
                    Source.PARTS.name(),
                    sized(part.getLength(), upload.getReplication()).build());
            blocks(Source.PARTS, row, part.getBlocksList());
        }

        /** A forward changes no row that names the block, so those rows stay in the sums of the old container. */
        private void shared(String row, SharedBlock shared) {
            if (shared.hasForward()) {
                long references = (long) shared.getLive() + shared.getSaved();
                total(
                        SumTables.forwardedFrom(Long.parseLong(row.substring(0, row.indexOf('/')))),
                        Amount.newBuilder()
                                .setCount(references)
                                .setBytes(references * shared.getForward().getLength())
                                .build());
                blocks(Source.SHARED_BLOCKS, row, List.of(shared.getForward()));
            }
        }

        private void blocks(Source source, String row, List<Block> blocks) {
            Map<Long, Long> byContainer = new TreeMap<>();
            blocks.forEach(block -> byContainer.merge(block.getId().getContainerId(), block.getLength(), Long::sum));
            byContainer.forEach((id, bytes) -> {
                String container = SumTables.container(id);
                total(container, ONE.toBuilder().setBytes(bytes).build());
                if (sign > 0) {
                    tx.put(SumTables.CONTAINER_KEYS, container + source.symbol() + row, bytes);
                } else {
                    tx.delete(SumTables.CONTAINER_KEYS, container + source.symbol() + row);
                }
            });
        }

        /** A row for each minute tells the age of the oldest, without an index that is as large as the table. */
        private void pending(Source source, Amount amount, long sinceMillis) {
            total(source.name(), amount);
            total(SumTables.minutesOf(source) + HexFormat.of().toHexDigits(sinceMillis - sinceMillis % 60_000), ONE);
        }

        private void total(String name, Amount amount) {
            totals.computeIfAbsent(
                            name, key -> new Tally(tx.get(SumTables.TOTALS, key).orElse(Amount.getDefaultInstance())))
                    .add(amount, sign);
        }
    }
}
