package io.ozone.s3.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.s3.mirror.KeyWalk.Marker;
import io.ozone.s3.mirror.SourcePages.Entry;
import io.ozone.s3.mirror.SourcePages.Listed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Lists random buckets in short pages, as SeaweedFS cuts them. {@code SeaweedImportIT} has the real store. */
class DirectoryListingTest {
    private static final List<String> PIECES = List.of("a", "a", "b", "-", ".", ".v", ".w", " ", "0", "/x");

    /** A version, or a directory. The store reads files in the order of their names. */
    private record File(String name, String key, Optional<Version> version) {
        String id() {
            return version.map(Version::id).orElse("");
        }
    }

    @Test
    void everyVersionBehindThePositionIsListedInTheOrderOfS3() {
        for (int seed = 0; seed < 2_000; seed++) {
            Random random = new Random(seed);
            boolean hasVersions = random.nextBoolean();
            List<Version> all = bucket(random, hasVersions);
            int size = 6 + random.nextInt(5);
            String position = random.nextBoolean() ? "" : name(random);
            KeyWalk walk = new KeyWalk(
                    hasVersions
                            ? DirectoryListing.ofVersions(
                                    (prefix, marker) -> versions(files(all, prefix), marker, size), one -> one)
                            : DirectoryListing.ofObjects((prefix, marker) -> objects(files(all, prefix), marker, size)),
                    KeyWalk.Listing.EMPTY,
                    position);

            assertThat(Stream.generate(walk::next)
                            .takeWhile(Optional::isPresent)
                            .flatMap(key -> key.orElseThrow().source().reversed().stream())
                            .toList())
                    .as("seed %d", seed)
                    .isEqualTo(all.stream()
                            .filter(one -> one.key().compareTo(position) > 0)
                            .toList());
        }
    }

    private static String name(Random random) {
        return random.ints(1 + random.nextInt(4), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining("", "k", ""));
    }

    /** In the order of S3. Newer versions have smaller ids, and the null version is the oldest. */
    private static List<Version> bucket(Random random, boolean hasVersions) {
        List<Version> all = new ArrayList<>();
        for (String key : Stream.generate(() -> name(random))
                .limit(random.nextInt(60))
                .distinct()
                .sorted()
                .toList()) {
            int versions = hasVersions ? random.nextInt(random.nextInt(10) == 0 ? 30 : 3) : 0;
            for (int number = 0; number < versions; number++) {
                all.add(new Version(key, "%02d".formatted(number), random.nextBoolean(), "etag", 0, 1));
            }
            if (versions == 0 || random.nextBoolean()) {
                all.add(new Version(key, "null", false, "etag", 0, 1));
            }
        }
        return all;
    }

    private static List<File> files(List<Version> all, String prefix) {
        TreeMap<String, File> files = new TreeMap<>();
        for (Version version : all) {
            String name = version.key() + (version.isNull() ? "" : ".versions");
            int slash = name.indexOf('/', prefix.length());
            if (name.startsWith(prefix)) {
                File file = slash < 0
                        ? new File(name, version.key(), Optional.of(version))
                        : new File(name.substring(0, slash), name.substring(0, slash + 1), Optional.empty());
                files.put(file.name + "\0" + file.id(), file);
            }
        }
        return List.copyOf(files.values());
    }

    private static Listed objects(List<File> files, Marker marker, int size) {
        int from = marker.versionId().isEmpty() ? 0 : Integer.parseInt(marker.versionId());
        int to = Math.min(files.size(), from + size);
        return listed(
                files.subList(from, to), Optional.of(new Marker("", "" + to)).filter(_ -> to < files.size()));
    }

    /** The page is sorted after it is cut, so the next page skips files. */
    private static Listed versions(List<File> files, Marker marker, int size) {
        List<File> read = files.stream()
                .filter(file -> file.key.compareTo(marker.key()) > 0
                        || (file.key.equals(marker.key()) && file.id().compareTo(marker.versionId()) > 0))
                .limit(size + 1L)
                .sorted(Comparator.comparing(File::key).thenComparing(File::id))
                .toList();
        if (read.size() <= size) {
            return listed(read, Optional.empty());
        }
        File last = read.get(size - 1);
        return listed(read.subList(0, size), Optional.of(new Marker(last.key, last.id())));
    }

    private static Listed listed(List<File> files, Optional<Marker> next) {
        return new Listed(
                files.stream()
                        .flatMap(file -> file.version.stream())
                        .map(version -> new Entry(
                                version, version.isNull() || version.id().equals("00")))
                        .toList(),
                files.stream()
                        .filter(file -> file.version.isEmpty())
                        .map(File::key)
                        .toList(),
                next.orElse(null));
    }
}
