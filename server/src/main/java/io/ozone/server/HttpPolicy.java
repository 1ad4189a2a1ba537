package io.ozone.server;

/** How daemons serve HTTP. */
public enum HttpPolicy {
    HTTP_ONLY,
    HTTPS_ONLY,
    HTTP_AND_HTTPS;

    public boolean isPlain() {
        return this != HTTPS_ONLY;
    }

    boolean isSecure() {
        return this != HTTP_ONLY;
    }
}
