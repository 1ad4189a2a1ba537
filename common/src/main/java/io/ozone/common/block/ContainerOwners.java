package io.ozone.common.block;

/** For whom OM allocates blocks. Each container has the blocks of one owner. */
public final class ContainerOwners {
    public static final String CLIENTS = "OZONE";

    /** Data that has lasted stays apart from data that may soon be deleted. */
    public static final String REWRITER = "REWRITER";

    private ContainerOwners() {}
}
