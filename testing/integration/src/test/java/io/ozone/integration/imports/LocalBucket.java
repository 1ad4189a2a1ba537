package io.ozone.integration.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.KeyInfo;
import io.ozone.client.KeyVersion;
import io.ozone.client.VersionPage;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.settings.Settings;
import io.ozone.integration.site.Site;
import io.ozone.s3.S3Settings;
import io.ozone.s3.store.ObjectStore;
import io.ozone.s3.store.OzoneObjectStore;
import io.ozone.wire.om.MirrorWrite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the local bucket in the model's terms. */
final class LocalBucket {
    static final Settings SETTINGS = Settings.defaults().with(S3Settings.VOLUME_NAME, Site.VOLUME);

    /** Later times are OM's own. */
    long switchedMillis = Long.MAX_VALUE;

    private final Site site;
    private final OzoneObjectStore reliable;

    LocalBucket(Site site) {
        this.site = site;
        this.reliable = OzoneObjectStore.over(site.gateway, SETTINGS);
    }

    /** All local rows, also of keys that are not settled. No fault disturbs this. */
    NavigableMap<String, Versions> rows() {
        ObjectStore store =
                site.findMirror().filter(row -> row.getSwitchedMillis() != 0).isPresent()
                        ? reliable.mirroring(
                                "observer", MirrorWrite.newBuilder().setClaim(2).build())
                        : reliable;
        VersionPage page = store.listVersions(Site.BUCKET, "", "", "", "", 0);
        assertThat(page.truncated())
                .as("whether the bucket has outgrown one page")
                .isFalse();
        NavigableMap<String, Versions> rows = new TreeMap<>();
        for (KeyVersion listed : page.versions().reversed()) {
            KeyInfo key = listed.key();
            Stored one = listed.deleteMarker() ? of(key, true, "") : read(store, key.name(), key.versionId());
            List<Stored> older = rows.getOrDefault(key.name(), Versions.NONE).all();
            rows.put(
                    key.name(),
                    new Versions(Stream.concat(Stream.of(one), older.stream()).toList()));
        }
        return rows;
    }

    Stored read(ObjectStore store, String key, String id) {
        KeyInfo found = store.lookup(Site.BUCKET, key, id);
        StringBuilder bytes = new StringBuilder();
        try (ObjectStore.Reader reader = store.read(found, 0, found.length())) {
            for (ByteBuffer piece = reader.next(); piece != null; piece = reader.next()) {
                bytes.append(UTF_8.decode(piece));
            }
        } catch (IOException e) {
            throw ErrorCode.IO_ERROR.failure("The download has failed: %s", e);
        }
        return of(found, false, bytes.toString());
    }

    String listed(KeyVersion version) {
        return of(version.key(), version.deleteMarker(), "?".repeat((int)
                                version.key().length()))
                .listed();
    }

    private Stored of(KeyInfo key, boolean isMarker, String bytes) {
        String named = key.versionId().isEmpty() ? Stored.NULL_ID : key.versionId();
        String id = named.equals(Stored.NULL_ID) || named.startsWith(Stored.SOURCE_ID) ? named : Stored.OWN_ID;
        long millis = key.modifiedMillis() > switchedMillis ? 0 : key.modifiedMillis();
        Map<String, String> metadata = new TreeMap<>(key.metadata());
        // The gateway's own entries reach no user.
        metadata.keySet().removeIf(name -> name.startsWith("ozone-"));
        return isMarker
                ? Stored.marker(id, millis)
                : new Stored(id, false, millis, key.etag(), bytes, metadata, key.tags());
    }
}
