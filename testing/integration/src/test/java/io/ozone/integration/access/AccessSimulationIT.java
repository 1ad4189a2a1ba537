package io.ozone.integration.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.OzoneClient;
import io.ozone.cluster.EmbeddedCluster;
import io.ozone.integration.access.AccessModel.Act;
import io.ozone.integration.access.AccessModel.Caller;
import io.ozone.integration.access.AccessTrial.Way;
import io.ozone.integration.group.OtherGroup;
import io.ozone.wire.om.AccessChange;
import io.ozone.wire.om.UnificationPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Drives S3 and native calls against one {@link AccessModel}, in buckets with random rules: first while they are split,
 * and then when they are unified. {@code explain} must agree with both, and {@code unify} must list what changes.
 * Every second bucket is in another OM group than the identities, volumes and links.
 */
@Timeout(3600)
final class AccessSimulationIT {
    private static final long FIRST = Long.getLong("access.simulation.first", 1);
    private static final int SEEDS = Integer.getInteger("access.simulation.seeds", 8);
    private static final int REQUESTS = 80;

    @Test
    void everyWayIntoTheClusterGetsTheAnswerOfTheModel(@TempDir Path directory) throws Exception {
        Set<String> seen = new TreeSet<>();
        try (EmbeddedCluster cluster = SecureEndpoints.cluster(directory).start()) {
            cluster.awaitWritable(Duration.ofSeconds(60));
            SecureEndpoints endpoints = SecureEndpoints.of(cluster);
            try (OzoneClient administrator = endpoints.administrator();
                    var _ = new OtherGroup(cluster, "second")) {
                administrator.access().setNewBucketsUnified(false);
                List<Way> all = List.of(Way.values());
                for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
                    AccessWorld world = new AccessWorld(endpoints, seed);
                    try (AccessTrial trial = new AccessTrial(world, List.of(all, all), REQUESTS)) {
                        if (seed % 2 == 0) {
                            OtherGroup.move(administrator, world.volume, world.bucket, "second");
                        }
                        seen.addAll(trial.runRound(true));
                        assertThatThePlanListsEveryChange(world);
                        administrator.access().setUnified(world.volume, world.bucket, true);
                        world.model.unified = true;
                        seen.addAll(trial.runRound(true));
                    }
                }
            }
        }
        if (SEEDS >= 8) {
            assertThat(seen)
                    .as("each request by each way, served and refused; S3 renames no directory")
                    .hasSize(46);
        }
    }

    private static void assertThatThePlanListsEveryChange(AccessWorld world) {
        List<AccessChange> listed = new ArrayList<>();
        String position = "";
        do {
            UnificationPlan page = world.cluster.administrator().access().planUnification("s3v", world.name, position);
            listed.addAll(page.getChangesList());
            position = page.getNext();
        } while (!position.isEmpty());

        List<Caller> callers = new ArrayList<>(List.of(
                new Caller(null, true, null),
                new Caller(AccessWorld.ROLE, true, null),
                new Caller("stranger", false, null)));
        AccessWorld.USERS.forEach(
                user -> callers.addAll(List.of(new Caller(user, true, null), new Caller(user, false, null))));
        for (Caller caller : callers) {
            Set<String> names = caller.name() == null
                    ? Set.of("anonymous")
                    : Set.of(
                            "other users",
                            caller.is(AccessWorld.ROLE)
                                    ? "role " + world.roleName()
                                    : "user " + world.real(caller.name()));
            for (Act act : Act.values()) {
                for (String name : act == Act.LIST ? AccessWorld.DIRECTORIES : AccessWorld.FILES) {
                    boolean before = world.model.allows(caller, act, name, caller.withKey());
                    world.model.unified = true;
                    boolean after = world.model.allows(caller, act, name, caller.withKey());
                    world.model.unified = false;
                    boolean isListed = listed.stream()
                            .anyMatch(change -> names.contains(change.getWho())
                                    && change.getWithKey() == caller.withKey()
                                    && change.getGain() == after
                                    && change.getAction().equals(act.action));
                    assertThat(before == after || isListed)
                            .as("%s %s %s in %s with %s", caller, act, name, world.name, world.model)
                            .isTrue();
                }
            }
        }
    }
}
