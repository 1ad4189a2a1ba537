package io.ozone.scm.health;

import io.ozone.wire.scm.ContainerHealth;
import java.util.Collections;
import java.util.List;

/**
 * What is wrong with a container and what repairs it.
 *
 * @param reason for an administrator; empty when nothing is wrong
 * @param nextStep what SCM does about it, or what an administrator can do
 * @param whole replicas that count as copies: complete, and on a datanode that stays
 * @param sources replicas that can be copied
 * @param surplus replicas that are not whole: they are deleted once the whole ones are enough and have their blocks, or
 *     when a new copy finds no other datanode
 * @param extra number of whole replicas too many
 * @param indexes replica indexes of the copies to make; 0 for each when the container is not erasure-coded
 * @param lives how many more replicas must be lost for data to be lost
 */
public record Verdict(
        ContainerHealth health,
        String reason,
        String nextStep,
        List<Replica> whole,
        List<Replica> sources,
        List<Replica> surplus,
        int extra,
        List<Integer> indexes,
        int lives) {
    /** Of a container that is kept in copies. */
    public Verdict(
            ContainerHealth health,
            String reason,
            String nextStep,
            List<Replica> whole,
            int missing,
            List<Replica> sources,
            List<Replica> surplus,
            int extra) {
        this(health, reason, nextStep, whole, sources, surplus, extra, Collections.nCopies(missing, 0), whole.size());
    }

    /** Number of copies to make. */
    public int missing() {
        return indexes.size();
    }

    static Verdict of(ContainerHealth health, String reason, String nextStep) {
        return new Verdict(health, reason, nextStep, List.of(), 0, List.of(), List.of(), 0);
    }

    public boolean isHealthy() {
        return health == ContainerHealth.CONTAINER_HEALTHY;
    }

    /** Also true while only more datanodes could improve its spread over the zones. */
    public boolean needsNoRepair() {
        return isHealthy() || (health == ContainerHealth.CONTAINER_MIS_REPLICATED && missing() == 0);
    }

    /** Whether blocks may be lost, so that each replica that is left may be the last one with some. */
    public boolean isAtRisk() {
        return health == ContainerHealth.CONTAINER_MISSING
                || health == ContainerHealth.CONTAINER_UNHEALTHY
                || health == ContainerHealth.CONTAINER_UNHEALTHY_UNDER_REPLICATED
                || health == ContainerHealth.CONTAINER_UNHEALTHY_OVER_REPLICATED;
    }
}
