package io.ozone.cluster;

import io.ozone.common.erasure.Offer;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.erasure.Zones;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.rpc.Channels;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.common.time.Clock;
import io.ozone.om.OmSettings;
import io.ozone.s3.store.DatanodeCount;
import io.ozone.scm.ScmSettings;
import io.ozone.wire.Replication;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** The default replication of a cluster of nodes, and the others that would fit. */
@NullMarked
final class ReplicationOption {
    @Option(
            names = "--replication",
            paramLabel = "REPLICATION",
            description = "How buckets without a replication of their own store new keys: 1 or 3 replicas, or an"
                    + " erasure code, such as rs-2-1 for three machines or rs-4-2 for six. A node lists those that fit"
                    + " when it is up. Give all peers the same value (default: 3, or 1 with a single peer).")
    private Optional<String> replication = Optional.empty();

    Settings addTo(Settings given) {
        if (replication.isEmpty()) {
            return given;
        }
        Replication wanted = Schemes.parse(replication.get());
        boolean isSet = given.isSet(OmSettings.DEFAULT_REPLICATION);
        if (isSet && !OmSettings.defaultReplication(given).equals(wanted)) {
            throw ErrorCode.CONFIGURATION.failure(
                    "%s is set to '%s', but --replication is '%s'. Remove the setting",
                    OmSettings.DEFAULT_REPLICATION.name(),
                    given.get(OmSettings.DEFAULT_REPLICATION),
                    replication.get());
        }
        return given.with(OmSettings.DEFAULT_REPLICATION, new Offer(wanted).name());
    }

    /** Returns the lines for the banner of a node that is up. At a first start, SCM may not know all peers yet. */
    static List<String> describe(Settings settings, int peers, boolean isPeer) {
        try (Channels channels = new Channels(ClientCredentials.ofMember(settings))) {
            int known =
                    DatanodeCount.ofScm(settings, channels, Clock.SYSTEM).find().orElse(0);
            // Only OM's settings decide the default.
            return describe(
                    isPeer ? Optional.of(OmSettings.defaultReplication(settings)) : Optional.empty(),
                    Math.max(known, peers),
                    settings.get(ScmSettings.PLACEMENT_RACKS) == Zones.COUNT);
        }
    }

    static List<String> describe(Optional<Replication> current, int datanodes, boolean hasZones) {
        List<Offer> offers = new ArrayList<>(Offer.forDatanodes(datanodes));
        current.map(Offer::new).filter(own -> !offers.contains(own)).ifPresent(offers::add);
        List<String> lines = new ArrayList<>();
        lines.add("  Replication for --replication or for a bucket, with %d datanode%s:"
                .formatted(datanodes, datanodes == 1 ? "" : "s"));
        for (Offer offer : offers) {
            int needed = offer.replication().getFactor();
            lines.add("              %-8s %s%s%s%s"
                    .formatted(
                            offer.name(),
                            offer.summary(),
                            hasZones && !offer.survivesZone() ? ", and no lost zone" : "",
                            current.equals(Optional.of(offer.replication())) ? " (the default)" : "",
                            needed > datanodes ? "; writes fail until there are " + needed + " datanodes" : ""));
        }
        return lines;
    }
}
