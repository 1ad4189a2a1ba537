package io.ozone.cli.sh.bucket;

import io.ozone.cli.group.Endpoint;
import io.ozone.cli.group.Endpoints;
import io.ozone.cli.sh.Address;
import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.OzoneException;
import io.ozone.common.rpc.Channels;
import io.ozone.common.rpc.LeaderCalls;
import io.ozone.common.rpc.RetryPolicy;
import io.ozone.common.settings.Settings;
import io.ozone.common.signin.ClientCredentials;
import io.ozone.wire.Replication;
import io.ozone.wire.scm.DatanodeInfo;
import io.ozone.wire.scm.ListDatanodesRequest;
import io.ozone.wire.scm.NodeHealth;
import io.ozone.wire.scm.OperationalState;
import io.ozone.wire.scm.ScmAdminGrpc;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Warns about a bucket's replication that needs more datanodes than the cluster has. */
final class ClusterSize {
    /** The bucket is already changed, so the command does not wait long for SCM. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private ClusterSize() {}

    /** @param replication null = the bucket has no replication of its own */
    static Optional<String> warning(Replication replication, Address bucket, Settings settings) {
        if (replication == null || replication.getFactor() == 1) {
            return Optional.empty();
        }
        String need = "%s needs %d datanodes".formatted(Schemes.name(replication), replication.getFactor());
        OptionalLong usable = bucket.host().isEmpty() && knowsScm(settings) ? usable(settings) : OptionalLong.empty();
        if (usable.isEmpty()) {
            return Schemes.isStriped(replication)
                    ? Optional.of(need + ". This command could not ask SCM how many datanodes the cluster has.")
                    : Optional.empty();
        }
        if (usable.getAsLong() >= replication.getFactor()) {
            return Optional.empty();
        }
        return Optional.of(("%s, but the cluster has %d healthy and in service. Writes with this replication will fail."
                        + " Add datanodes, or run 'ozone sh bucket set-replication-config %s -r %d'.")
                .formatted(need, usable.getAsLong(), bucket.path(), usable.getAsLong() >= 3 ? 3 : 1));
    }

    /** If the settings name only OM, an SCM at the default address may belong to another cluster. */
    private static boolean knowsScm(Settings settings) {
        return hasAny(settings, "ozone.scm.client.address", "ozone.scm.names", "ozone.scm.service.ids")
                || !hasAny(settings, "ozone.om.address", "ozone.om.service.ids");
    }

    private static boolean hasAny(Settings settings, String... names) {
        return Stream.of(names).anyMatch(name -> settings.text(name).isPresent());
    }

    private static OptionalLong usable(Settings settings) {
        try (Channels channels = new Channels(ClientCredentials.of(settings))) {
            List<String> addresses =
                    Endpoints.scm(settings).stream().map(Endpoint::address).toList();
            List<DatanodeInfo> datanodes = new LeaderCalls(channels, addresses, RetryPolicy.growing(TIMEOUT, TIMEOUT))
                    .call((channel, deadline) -> ScmAdminGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS)
                            .listDatanodes(ListDatanodesRequest.getDefaultInstance()))
                    .getDatanodesList();
            return OptionalLong.of(datanodes.stream()
                    .filter(datanode -> datanode.getHealth() == NodeHealth.HEALTHY
                            && datanode.getOperationalState() == OperationalState.IN_SERVICE)
                    .count());
        } catch (OzoneException e) {
            return OptionalLong.empty();
        }
    }
}
