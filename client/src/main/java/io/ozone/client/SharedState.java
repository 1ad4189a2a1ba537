package io.ozone.client;

import io.ozone.client.datanode.Datanodes;
import io.ozone.common.settings.Settings;
import org.jspecify.annotations.NullMarked;

/** What a client shares with all its views, such as those for other users. */
@NullMarked
record SharedState(Datanodes datanodes, KeyReplication replication, LeasedBlocks leased, LeaseRenewer fileLeases) {
    SharedState(Datanodes datanodes, Settings settings) {
        this(
                datanodes,
                KeyReplication.from(settings),
                new LeasedBlocks(settings.get(ClientSettings.LEASED_BLOCKS)),
                new LeaseRenewer());
    }

    void close() {
        fileLeases.close();
        datanodes.close();
    }
}
