package io.ozone.client;

import io.ozone.common.error.OzoneException;

/** A read or a write failed at a datanode, after all retries. The message names the datanode. */
public final class DatanodeException extends OzoneException {
    private static final long serialVersionUID = 1L;

    private final String address;

    public DatanodeException(String address, OzoneException failure) {
        super(failure.code(), message(address, String.valueOf(failure.getMessage())), failure);
        this.address = address;
    }

    /** host:port of the datanode. */
    public String address() {
        return address;
    }

    private static String message(String address, String reason) {
        return reason.contains(address) ? reason : "Datanode " + address + ": " + reason;
    }
}
