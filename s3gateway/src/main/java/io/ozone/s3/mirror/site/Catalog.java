package io.ozone.s3.mirror.site;

import io.ozone.client.Mirrors;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.SiteBuckets;
import io.ozone.wire.om.Volume;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The volumes, buckets and links of one site, by their names at this site. The volumes of S3 may have different names.
 *
 * @param buckets the name of each at its own site
 */
record Catalog(Map<String, Volume> volumes, Map<String, String> buckets, Map<String, Link> links) {
    record Link(String target, String owner) {}

    static Catalog read(Function<String, SiteBuckets> pageAfter, Mirrors mirrors) {
        Catalog all = new Catalog(new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        String position = "";
        do {
            SiteBuckets page = pageAfter.apply(position);
            UnaryOperator<String> here = volume -> volume.equals(page.getS3Volume()) ? mirrors.volumeOf("") : volume;
            page.getVolumesList().forEach(volume -> all.volumes.put(here.apply(volume.getName()), volume));
            for (Bucket bucket : page.getBucketsList()) {
                String name = mirrors.nameOf(here.apply(bucket.getVolume()), bucket.getName());
                BucketName target = bucket.getSource();
                if (bucket.hasSource()) {
                    all.links.put(
                            name,
                            new Link(
                                    mirrors.nameOf(here.apply(target.getVolume()), target.getBucket()),
                                    bucket.getOwner()));
                } else {
                    boolean isOfS3 = bucket.getVolume().equals(page.getS3Volume());
                    all.buckets.put(name, (isOfS3 ? "" : bucket.getVolume() + "/") + bucket.getName());
                }
            }
            position = page.getNext();
        } while (!position.isEmpty());
        return all;
    }

    /** The bucket at the end of a link. */
    String endOf(String link) {
        return chainOf(link).getLast();
    }

    /** A link records the end of its chain when it is created, so the links to which it leads come first. */
    List<String> linksFromTheirEnds() {
        return links.keySet().stream()
                .sorted(Comparator.comparingInt(link -> chainOf(link).size()))
                .toList();
    }

    private List<String> chainOf(String link) {
        List<String> chain = new ArrayList<>(List.of(link));
        // The pages of a listing can show a loop that has never existed.
        for (Link next = links.get(link); next != null && !chain.contains(next.target()); ) {
            chain.add(next.target());
            next = links.get(next.target());
        }
        return chain;
    }
}
