package io.ozone.client;

import io.ozone.common.version.ClusterVersion;
import io.ozone.wire.om.BeginRound;
import io.ozone.wire.om.BegunRound;
import io.ozone.wire.om.BucketSettings;
import io.ozone.wire.om.ListRowsQuery;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.PortableRow;
import io.ozone.wire.om.PortableRows;
import io.ozone.wire.om.PortableSettings;
import org.jspecify.annotations.NullMarked;

/** The calls with which gateways serve a bucket to another site, and copy one from there. */
@NullMarked
public final class PortableBucket {
    private final OmCalls om;
    private final String volume;
    private final String bucket;

    PortableBucket(OmCalls om, String volume, String bucket) {
        this.om = om;
        this.volume = volume;
        this.bucket = bucket;
    }

    /** Takes a hidden snapshot. */
    public BegunRound begin(BeginRound round) {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getCreateSnapshotBuilder().setVolume(volume).setBucket(bucket).setRound(round);
        return calls().submit(command).getRound();
    }

    /** Deletes the follower's hidden snapshots. */
    public void release(String follower) {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getDeleteSnapshotBuilder().setVolume(volume).setBucket(bucket).setFollower(follower);
        calls().submit(command);
    }

    public BucketSettings settings() {
        OmQuery.Builder query = OmQuery.newBuilder();
        query.getGetSettingsBuilder().setVolume(volume).setBucket(bucket);
        return calls().query(query).getSettings();
    }

    public PortableRows rows(ListRowsQuery query) {
        return calls().query(OmQuery.newBuilder()
                        .setListRows(query.toBuilder().setVolume(volume).setBucket(bucket)))
                .getRows();
    }

    public void copySettings(PortableSettings settings) {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getCopySettingsBuilder().setVolume(volume).setBucket(bucket).setSettings(settings);
        calls().submit(command);
    }

    /** Makes the mirror's readers wait until a round has ended. */
    public void closeToReaders() {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getCopySettingsBuilder().setVolume(volume).setBucket(bucket);
        calls().submit(command);
    }

    public void copyRow(PortableRow row) {
        OmCommand.Builder command = OmCommand.newBuilder();
        command.getCopyRowBuilder().setVolume(volume).setBucket(bucket).setPortable(row);
        calls().submit(command);
    }

    private OmCalls calls() {
        om.requireVersion("A second site", ClusterVersion.MIRRORS);
        return om;
    }
}
