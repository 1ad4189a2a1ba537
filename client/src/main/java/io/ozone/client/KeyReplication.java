package io.ozone.client;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Settings;
import io.ozone.wire.Replication;
import io.ozone.wire.om.InfoBucketQuery;
import io.ozone.wire.om.OmQuery;

/**
 * Chooses the replication that the client requests for a new key. The write's own replication takes precedence, then
 * the bucket's, then {@code ozone.replication}, then OM's default. A setting in a shared site file therefore never
 * reduces the redundancy that a bucket's owner chose.
 *
 * <p>Only writes parse the settings. Releases before 0.3 ignored them, so a site file may hold a value that is not
 * served, and that must not keep a client from reading.
 */
record KeyReplication(String type, String scheme) {
    static KeyReplication from(Settings settings) {
        return new KeyReplication(
                settings.get(ClientSettings.REPLICATION_TYPE), settings.get(ClientSettings.REPLICATION));
    }

    /**
     * @return null = the client's settings name no replication
     * @throws OzoneException CONFIGURATION when the settings name an unknown replication
     */
    Replication configured() {
        // The type RATIS alone leaves the number of copies to the cluster.
        if (scheme.isEmpty() && (type.isEmpty() || type.equalsIgnoreCase("RATIS"))) {
            return null;
        }
        try {
            return type.isEmpty() ? Schemes.parse(scheme) : Schemes.parse(type, scheme.isEmpty() ? null : scheme);
        } catch (OzoneException e) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s with %s: %s",
                    ClientSettings.REPLICATION.name(), ClientSettings.REPLICATION_TYPE.name(), e.getMessage());
        }
    }

    PutOptions apply(PutOptions options, OmCalls om, String volume, String bucket) {
        return options.withReplication(choose(options.replication(), om, volume, bucket));
    }

    /**
     * @param requested null = the write names no replication
     * @return null = OM chooses
     */
    Replication choose(Replication requested, OmCalls om, String volume, String bucket) {
        if (requested != null) {
            return Schemes.canonical(requested);
        }
        Replication configured = configured();
        if (configured == null) {
            return null;
        }
        OmQuery.Builder query = OmQuery.newBuilder()
                .setInfoBucket(InfoBucketQuery.newBuilder().setVolume(volume).setBucket(bucket));
        try {
            return om.query(query).getBucket().hasReplication() ? null : configured;
        } catch (OzoneException e) {
            // A user may have permission to write keys without permission to read the bucket's properties.
            if (e.code() == ErrorCode.PERMISSION_DENIED) {
                return null;
            }
            throw e;
        }
    }
}
