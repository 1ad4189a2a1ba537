package io.ozone.access.action;

/** What a grant of an S3 ACL gives. */
public enum Permission {
    READ,
    WRITE,
    READ_ACP,
    WRITE_ACP,
    FULL_CONTROL
}
