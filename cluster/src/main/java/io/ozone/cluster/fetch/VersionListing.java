package io.ozone.cluster.fetch;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Lists;
import io.ozone.client.KeyVersion;
import io.ozone.client.OzoneBucket;
import io.ozone.client.VersionPage;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The versions and delete markers below a prefix, read page by page. A key without versions has one. */
final class VersionListing extends AbstractIterator<KeyVersion> {
    /** Most listings are for one key, and must not fetch a long page of the keys that begin with its name. */
    private static final int FIRST_PAGE = 8;

    private final OzoneBucket bucket;
    private final String prefix;
    private VersionPage page;
    private Iterator<KeyVersion> rest;

    VersionListing(OzoneBucket bucket, String prefix) {
        this.bucket = bucket;
        this.prefix = prefix;
        page = bucket.listVersions(prefix, "", "", "", FIRST_PAGE);
        rest = page.versions().iterator();
    }

    /** Takes the versions of this key, if it is the next one. The oldest version comes first. */
    List<Version> take(String name) {
        List<Version> versions = new ArrayList<>();
        while (hasNext() && nextName().equals(name)) {
            versions.add(Version.of(Objects.requireNonNull(next())));
        }
        return Lists.reverse(versions);
    }

    String nextName() {
        return Objects.requireNonNull(peek()).key().name();
    }

    @Override
    protected @Nullable KeyVersion computeNext() {
        while (!rest.hasNext() && page.truncated()) {
            page = bucket.listVersions(prefix, page.nextKey(), page.nextVersionId(), "", 0);
            rest = page.versions().iterator();
        }
        return rest.hasNext() ? rest.next() : endOfData();
    }
}
