package io.ozone.client;

import io.ozone.client.datanode.WriteOptions;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.lane.SharedBuffer;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Writes a key whose value is in memory. A gateway writes a small one to a leased block, which saves a commit at OM.
 */
record WholeKey(
        OmCalls om,
        SharedState shared,
        String volume,
        String bucket,
        String key,
        PutOptions options,
        Supplier<String> etag) {
    KeyInfo write(SharedBuffer data) {
        WriteOptions limits = shared.datanodes().writeOptions();
        // OM checks the rights of other clients, and should do so before they write.
        if (!om.isGateway()
                || options.append()
                || data.length() == 0
                || data.length() > Math.min(limits.chunkSize(), limits.segmentLimit())) {
            return inSession(data);
        }
        LeasedBlocks.Stock stock = shared.leased().of(volume, bucket, options.replication(), data.length());
        Optional<LeasedBlocks.Leased> block =
                stock.take(om, data.length()).filter(leased -> data.length() <= leased.size());
        if (block.isEmpty()) {
            return inSession(data);
        }
        KeySession session = KeySession.open(om, volume, bucket, key, options, true);
        session.beginWith(block.get(), stock::discard);
        try {
            return KeyOutputStream.writeWhole(session, shared.datanodes(), data, etag);
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.SESSION_NOT_FOUND) {
                throw e;
            }
            stock.discard();
            return inSession(data);
        }
    }

    private KeyInfo inSession(SharedBuffer data) {
        return KeyOutputStream.writeWhole(
                KeySession.open(om, volume, bucket, key, options, data.length() == 0), shared.datanodes(), data, etag);
    }
}
