package io.ozone.simulation.cluster;

/** What can go wrong. Each seed enables a random subset. */
enum Fault {
    KILL(Target.ANY),
    RESTART(Target.ANY),
    PAUSE(Target.ANY),
    STALLED_THREADS(Target.ANY),
    /** Threads of the datanodes and SCMs stand still in the middle of their work, while their other threads go on. */
    STUCK_THREADS(Target.CLUSTER),
    POWER_CUT(Target.ANY),
    POWER_CUT_IN_SYNC(Target.ANY),
    POWER_CUT_OF_ALL(Target.CLUSTER),
    CLOCK_JUMP(Target.ANY),
    ISOLATION(Target.ANY),
    ONE_WAY_CUT(Target.ANY),
    PARTITION(Target.CLUSTER),
    /** The leader of a pipeline keeps its clients, and loses the other members and SCM. */
    STRANDED_LEADER(Target.LEADER),
    LATE_MESSAGES(Target.CLUSTER),
    LOST_MESSAGES(Target.CLUSTER),
    DUPLICATED_MESSAGES(Target.CLUSTER),
    NOISY_NETWORK(Target.CLUSTER),
    SLOW_DISK(Target.ANY),
    DISK_ERRORS(Target.ANY),
    FULL_DISK(Target.ANY),
    /** Other programs take or free space on the data disks, so that the balancers move replicas. */
    OTHER_FILES(Target.NONE),
    NO_FILE_HANDLES(Target.ANY),
    /** An interrupt of one thread closes a file for all that use it. */
    CLOSED_FILES(Target.DATANODE),
    ABSENT_DISKS(Target.DATANODE),
    // These destroy data. Destruction says how much.
    FLIPPED_BITS(Target.DATANODE),
    ROTTEN_BLOCK(Target.NONE),
    DAMAGED_FILE(Target.DATANODE),
    LOST_ROW(Target.DATANODE),
    LOST_STORE(Target.DATANODE),
    LOST_DISK(Target.DATANODE),
    RESTORED_DATANODE(Target.DATANODE),
    DECOMMISSION(Target.DATANODE),
    MAINTENANCE(Target.DATANODE),
    /** The operator asks a datanode to leave that another fault has hit. */
    DEPARTURE_OF_FAILED(Target.NONE),
    BALANCING(Target.NONE),
    CLOSED_PIPELINE(Target.NONE),
    CLOSED_CONTAINER(Target.NONE),
    RECONCILIATION(Target.NONE),
    STOPPED_REPAIR(Target.NONE),
    SUPPRESSED_CONTAINERS(Target.NONE),
    NEW_DISK(Target.DATANODE),
    NEW_DATANODE(Target.NONE),
    /** The cluster usually begins at the oldest cluster version. */
    FINALIZATION(Target.NONE),
    /** A backup runs, and is killed or loses its power. In the end, OM is restored from it. */
    DISTURBED_BACKUP(Target.NONE),
    SECOND_WRITER(Target.NONE),
    CLONED_DATANODE(Target.DATANODE),
    CLONED_OM(Target.OM),
    CLONED_SCM(Target.SCM),
    REINITIALIZED_OM(Target.CLUSTER),
    REINITIALIZED_SCM(Target.CLUSTER),
    RESTORED_OM(Target.OM),
    RESTORED_SCM(Target.CLUSTER);

    /** What a fault disturbs. */
    enum Target {
        NONE,
        CLUSTER,
        ANY,
        OM,
        SCM,
        DATANODE,
        LEADER
    }

    final Target target;

    Fault(Target target) {
        this.target = target;
    }
}
