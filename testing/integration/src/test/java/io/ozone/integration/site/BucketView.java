package io.ozone.integration.site;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.collect.Maps;
import io.ozone.client.FileEntry;
import io.ozone.client.FilePage;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyPart;
import io.ozone.client.KeyVersion;
import io.ozone.client.OzoneBucket;
import io.ozone.client.VersionName;
import io.ozone.client.VersionPage;
import io.ozone.wire.om.BucketLayout;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A bucket as its users see it, and so without the copier's listings and comparisons.
 *
 * @param names the versions of each key, the newest first. The name of a directory ends with a slash
 */
record BucketView(SortedMap<String, List<Version>> names) {
    /** @param bytes null = a delete marker or a directory */
    record Version(String id, String bytes, String attributes, String directoryTimes) {
        Version(String id, String bytes, String attributes) {
            this(id, bytes, attributes, "");
        }
    }

    static BucketView of(Site site) {
        SortedMap<String, List<Version>> names = new TreeMap<>();
        if (site.user.bucketInfo(Site.VOLUME, Site.BUCKET).layout() == BucketLayout.FILE_SYSTEM_OPTIMIZED) {
            addDirectory(site, "", names);
        } else {
            addKeys(site, names);
        }
        return new BucketView(names);
    }

    private static void addKeys(Site site, Map<String, List<Version>> names) {
        OzoneBucket bucket = site.bucket();
        VersionPage page = new VersionPage(List.of(), List.of(), true, "", "");
        while (page.truncated()) {
            page = bucket.listVersions("", page.nextKey(), page.nextVersionId(), "", 0);
            for (KeyVersion listed : page.versions()) {
                KeyInfo key = listed.key();
                String id = key.versionId().isEmpty() ? VersionName.NULL_ID : key.versionId();
                names.computeIfAbsent(key.name(), any -> new ArrayList<>())
                        .add(
                                listed.deleteMarker()
                                        ? new Version(id, null, "marker of " + key.modifiedMillis())
                                        : version(site, id, bucket.lookup(key.name(), id), ""));
            }
        }
    }

    private static void addDirectory(Site site, String directory, Map<String, List<Version>> names) {
        OzoneBucket bucket = site.bucket();
        String next = "";
        do {
            FilePage page = bucket.files().list(directory, next, 0);
            for (FileEntry entry : page.entries()) {
                String path = directory.isEmpty() ? entry.name() : directory + "/" + entry.name();
                String attributes = line(
                        entry.owner(),
                        entry.attributes().toBuilder().clearEntriesMillis().build(),
                        bucket.files().attributes(path).extended());
                if (entry.isDirectory()) {
                    String times =
                            line(entry.modifiedMillis(), entry.attributes().getEntriesMillis());
                    names.put(path + "/", List.of(new Version("", null, attributes, times)));
                    addDirectory(site, path, names);
                } else {
                    names.put(path, List.of(version(site, "", bucket.lookup(path), attributes)));
                }
            }
            next = page.next();
        } while (!next.isEmpty());
    }

    private static Version version(Site site, String id, KeyInfo key, String ofFile) {
        return new Version(
                id,
                read(site.bucket(), key),
                line(
                        key.etag(),
                        key.createdMillis(),
                        key.modifiedMillis(),
                        key.owner(),
                        new TreeMap<>(Maps.transformValues(key.metadata(), value -> Ascii.truncate(value, 12, "..."))),
                        new TreeMap<>(key.tags()),
                        key.parts().stream().map(KeyPart::length).toList(),
                        key.lock(),
                        key.encryption().getNonce().toStringUtf8(),
                        new String(site.keys().unwrap().apply(key.encryption()), StandardCharsets.UTF_8),
                        ofFile));
    }

    static String read(OzoneBucket bucket, KeyInfo key) {
        try (InputStream in = bucket.getStored(key, 0, key.length())) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String line(Object... fields) {
        return CharMatcher.whitespace().collapseFrom(Arrays.toString(fields), ' ');
    }

    /** A restore gives a directory the present time when it changes its entries. */
    BucketView withoutDirectoryTimes() {
        return new BucketView(Maps.transformValues(
                names,
                versions -> versions.stream()
                        .map(one -> new Version(one.id, one.bytes, one.attributes))
                        .toList()));
    }

    SortedSet<String> namesThatDiffer(BucketView other) {
        return Stream.concat(names.keySet().stream(), other.names.keySet().stream())
                .filter(name -> !Objects.equals(names.get(name), other.names.get(name)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Empty = there are none. */
    String differencesFrom(BucketView wanted) {
        return namesThatDiffer(wanted).stream()
                .map(name -> "%n%s%n  is   %s%n  not  %s".formatted(name, names.get(name), wanted.names.get(name)))
                .collect(Collectors.joining());
    }
}
