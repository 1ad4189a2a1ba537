package io.ozone.client;

/**
 * The credentials that sign a user's S3 requests.
 *
 * @param accessId the access key id, which requests show
 * @param user on whose behalf OM runs the requests
 * @param former the secret before this one, while requests may still be signed with it; else empty
 */
public record S3Secret(String accessId, String secret, String user, String former) {
    /** Without a former secret. */
    public S3Secret(String accessId, String secret, String user) {
        this(accessId, secret, user, "");
    }

    static S3Secret of(io.ozone.wire.om.S3Secret row) {
        return new S3Secret(
                row.getAccessId(),
                row.getSecret(),
                row.getUser(),
                row.getFormer().getSecret());
    }

    /** Leaves the secret out, so that it does not get into a log. */
    @Override
    public String toString() {
        return "S3Secret[accessId=" + accessId + ", user=" + user + "]";
    }
}
