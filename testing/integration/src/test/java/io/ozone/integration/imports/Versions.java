package io.ozone.integration.imports;

import io.ozone.wire.om.Versioning;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of one key, with S3's rules for its changes.
 *
 * @param all the newest first
 */
record Versions(List<Stored> all) {
    static final Versions NONE = new Versions(List.of());

    /** @param id empty = the newest. A delete marker is no object */
    Optional<Stored> object(String id) {
        return all.stream()
                .filter(one -> id.isEmpty() || one.id().equals(id))
                .findFirst()
                .filter(one -> !one.isMarker());
    }

    Versions with(Stored newest) {
        Versions kept = newest.id().equals(Stored.NULL_ID) ? without(Stored.NULL_ID) : this;
        return new Versions(Stream.concat(Stream.of(newest), kept.all.stream()).toList());
    }

    Versions without(String id) {
        return new Versions(all.stream().filter(one -> !one.id().equals(id)).toList());
    }

    Versions afterDeletion(Versioning versioning, Stored marker) {
        return versioning == Versioning.UNVERSIONED ? NONE : with(marker);
    }

    Versions replacing(Stored old, Stored other) {
        return new Versions(
                all.stream().map(one -> one.equals(old) ? other : one).toList());
    }

    /** @param ofVersions otherwise as a listing of objects shows it, which has no ids */
    List<String> listed(boolean ofVersions) {
        return ofVersions
                ? all.stream().map(Stored::listed).toList()
                : object("").stream()
                        .map(one -> one.etag() + " " + one.bytes().length())
                        .toList();
    }
}
