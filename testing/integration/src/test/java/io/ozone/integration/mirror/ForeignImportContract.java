package io.ozone.integration.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ozone.harness.process.Shell;
import io.ozone.harness.store.ForeignStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;

/** An import from another store, in which an independent script looks for differences. */
abstract class ForeignImportContract extends ImportContract {
    private final ForeignStore store;
    private CompareBuckets script;

    ForeignImportContract(ForeignStore store) {
        this.store = store;
    }

    @Override
    final String startSource(Path directory) throws Exception {
        store.start(directory.resolve("store"));
        source = store.client();
        script = new CompareBuckets(store, cluster, directory);
        return store.endpoint().toString();
    }

    @AfterAll
    final void stopSource() throws IOException {
        store.close();
    }

    @Override
    final AwsBasicCredentials sourceKey() {
        return ForeignStore.KEY;
    }

    @Override
    final void assertEqual(String bucket, String copy) {
        Shell.Result compared = script.run(bucket, copy);
        assertThat(compared.output()).matches("[1-9]\\d* versions at the source, 0 differences\n");
        assertThat(compared.status()).isZero();
    }

    @Override
    final void assertEqualAfterLocking(String bucket, String copy, String id) {
        if (changesTimeWithLock()) {
            assertThat(script.run(bucket, copy).output()).contains(id + "): time is", ", 1 differences");
        } else {
            assertEqual(bucket, copy);
        }
    }

    @Test
    void theScriptReportsPlantedDifferences() {
        source.createBucket(
                request -> request.bucket("planted").objectLockEnabledForBucket(hasVersions() ? true : null));
        String id = put("planted", "kept", 1);
        put("planted", "deleted", 1);
        source.putObject(request -> request.bucket("planted").key("replaced"), RequestBody.fromString("old"));
        String copy = follow("planted");
        mirror("promote " + copy);
        assertEqual("planted", copy);

        target.deleteObject(request -> request.bucket(copy).key("deleted"));
        target.putObject(
                request -> request.bucket(copy).key("replaced").metadata(Map.of("planted", "yes")),
                RequestBody.fromString("new"));
        target.putObjectTagging(request -> request.bucket(copy)
                .key("kept")
                .tagging(tags -> tags.tagSet(tag -> tag.key("planted").value("yes"))));
        List<String> expected = new ArrayList<>(List.of("'deleted': current version", "): tags is {}"));
        if (hasVersions()) {
            target.putObjectLegalHold(request ->
                    request.bucket(copy).key("kept").legalHold(hold -> hold.status(ObjectLockLegalHoldStatus.ON)));
            expected.addAll(List.of("'replaced': versions", id + "): legal hold"));
        } else {
            Stream.of("SHA-256", "ETag", "time", "Metadata")
                    .forEach(fact -> expected.add("'replaced' (null): " + fact));
        }

        Shell.Result compared = script.run("planted", copy);
        assertThat(compared.output()).contains(expected);
        assertThat(compared.status()).isOne();
    }

    @Test
    void objectsFromBeforeTheVersioningArriveAndDeleteMarkersFollowTheSource() {
        assumeTrue(hasVersions(), "the store has no versions");
        source.createBucket(request -> request.bucket("earlier"));
        put("earlier", "empty", 0);
        put("earlier", "large", 20 << 20);
        putInParts("earlier", "parts", PART_BYTES, 1);
        setVersioning("earlier", BucketVersioningStatus.ENABLED);
        ODD_NAMES.forEach(name -> put("earlier", name, 1));
        String marker = source.deleteObject(request -> request.bucket("earlier").key("dir0"))
                .versionId();
        String copy = follow("earlier");
        assertEqual("earlier", copy);

        source.deleteObject(request -> request.bucket("earlier").key("dir0").versionId(marker));
        mirror("promote " + copy);
        assertEqual("earlier", copy);
    }

    /**
     * The first page ends among the numbered keys. SeaweedFS then skips keys, and Ceph names a marker that is not
     * encoded. The script would be misled too, so this test compares the mirror with what it has written.
     */
    @Test
    void noKeyIsSkippedAtTheEndOfAPage() {
        source.createBucket(request -> request.bucket("pages"));
        if (hasVersions()) {
            setVersioning("pages", BucketVersioningStatus.ENABLED);
        }
        List<String> written = Stream.concat(
                        Stream.of("a%7A", "a%7A-", "a%7A-1/x", "a%7A-1/y", "a%7A.w/x", "b/x", "b-1"),
                        IntStream.range(0, 1_010).mapToObj("a%%7A-1-%04d"::formatted))
                .parallel()
                .map(key -> key + " " + idAfterPut(key))
                .toList();

        String copy = follow("pages");

        assertThat(target
                        .listObjectVersionsPaginator(
                                request -> request.bucket(copy).encodingType(EncodingType.URL))
                        .versions()
                        .stream()
                        .map(version -> version.key() + " " + version.versionId()))
                .containsExactlyInAnyOrderElementsOf(written);
        mirror("pause " + copy);
    }

    private String idAfterPut(String key) {
        String id = put("pages", key, 1);
        return hasVersions() ? id : "null";
    }
}
