package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.client.BucketOptions;
import io.ozone.client.OzoneClient;
import org.junit.jupiter.api.Test;

/** A bucket's rules hold for that bucket under each of its names, and for no later bucket of the same name. */
@Backend.Only(Backend.CLUSTER)
final class BucketNamesIT extends Conformance {
    @Test
    void aPolicyHoldsThroughALinkOfAnotherName(SharedCluster cluster) {
        putAll("open", "secret");
        s3.putBucketPolicy(r -> r.bucket(bucket).policy("""
                {"Statement": {"Effect": "Deny", "Principal": {"AWS": "stranger"}, "Action": "s3:GetObject",
                  "Resource": "arn:aws:s3:::%s/secret"}}""".formatted(bucket)));
        String link = newName();
        try (OzoneClient client = cluster.ozone()) {
            client.linkBucket("s3v", bucket, "s3v", link);
        }
        s3.putObject(r -> r.bucket(link).key("secret"), text("new"));
        assertThat(get("secret")).isEqualTo("new");
        other.headObject(r -> r.bucket(link).key("open"));
        refuses(403, () -> other.headObject(r -> r.bucket(link).key("secret")));
    }

    /** The gateway does not see the Java client's changes, and still has the first bucket's rules in its cache. */
    @Test
    void theOwnerOfADeletedBucketCannotConfigureItsSuccessor(SharedCluster cluster) {
        try (OzoneClient client = cluster.ozone()) {
            client.bucketInfo("s3v", bucket);
            s3.headBucket(r -> r.bucket(bucket));
            client.deleteBucket("s3v", bucket);
            client.as("stranger").createBucket("s3v", bucket, BucketOptions.DEFAULT);
            refuses(
                    403,
                    "AccessDenied",
                    () -> s3.putBucketAcl(r -> r.bucket(bucket).acl("public-read")));
            assertThat(client.bucketAccess("s3v", bucket).getConfigurationsList())
                    .isEmpty();
        }
    }
}
