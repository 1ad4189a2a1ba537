package io.ozone.om.security;

import io.ozone.wire.KeyValue;
import io.ozone.wire.om.Bucket;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What the leader records in the metadata of a new link. The link's owner proves nothing, because a link can be given
 * to anybody.
 *
 * @param byAdministrator such a link outlasts its creator's rights, as an administrator's grants do
 * @param sourceOwner empty = the source did not exist
 */
@NullMarked
record LinkOrigin(String creator, boolean byAdministrator, String sourceOwner) {
    private static final String BY_ADMINISTRATOR = "ozone-link-by-administrator";
    private static final String CREATOR = "ozone-link-creator";
    private static final String SOURCE_OWNER = "ozone-link-source-owner";

    /** Empty for a link of an earlier release. */
    static Optional<LinkOrigin> of(Bucket link) {
        return find(link, CREATOR)
                .map(creator -> new LinkOrigin(
                        creator,
                        find(link, BY_ADMINISTRATOR).map(Boolean::parseBoolean).orElse(false),
                        find(link, SOURCE_OWNER).orElse("")));
    }

    /** Sorted by name, as rows hold metadata. */
    List<KeyValue> metadata() {
        return List.of(
                entry(BY_ADMINISTRATOR, Boolean.toString(byAdministrator)),
                entry(CREATOR, creator),
                entry(SOURCE_OWNER, sourceOwner));
    }

    private static Optional<String> find(Bucket link, String name) {
        return link.getMetadataList().stream()
                .filter(entry -> entry.getKey().equals(name))
                .map(KeyValue::getValue)
                .findAny();
    }

    private static KeyValue entry(String name, String value) {
        return KeyValue.newBuilder().setKey(name).setValue(value).build();
    }
}
