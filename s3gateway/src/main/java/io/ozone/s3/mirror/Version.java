package io.ozone.s3.mirror;

import io.ozone.client.VersionName;

/**
 * A version or delete marker, as a listing of either side shows it.
 *
 * @param etag without quotes; empty = the store names none
 */
record Version(String key, String id, boolean isMarker, String etag, long length, long modifiedMillis) {
    boolean isNull() {
        return id.equals(VersionName.NULL_ID);
    }

    /**
     * Whether the local version is a copy of this one. The null version's id says nothing about that, so its time must
     * be equal. Otherwise id and ETag suffice: SeaweedFS changes the time with a lock, which must not delete the copy.
     */
    boolean isCopiedBy(Version local) {
        boolean isIdentified = !isNull() && !etag.isEmpty();
        return id.equals(local.id)
                && isMarker == local.isMarker
                && (isIdentified || modifiedMillis == local.modifiedMillis)
                && (isMarker || (length == local.length && (etag.isEmpty() || etag.equals(local.etag))));
    }
}
