package io.ozone.cli.iam;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What {@code ozone iam grant} gives: one inline policy for each kind of access and each place. */
enum Access {
    READ,
    WRITE;

    private static final List<String> LISTING = List.of("s3:ListBucket", "s3:ListBucketVersions");
    private static final List<String> READING = List.of(
            "s3:GetObject",
            "s3:GetObjectVersion",
            "s3:GetObjectTagging",
            "s3:GetObjectVersionTagging",
            "s3:GetObjectAttributes",
            "s3:GetObjectVersionAttributes");
    private static final List<String> WRITING = List.of(
            "s3:PutObject",
            "s3:PutObjectTagging",
            "s3:DeleteObject",
            "s3:DeleteObjectTagging",
            "s3:AbortMultipartUpload",
            "s3:ListMultipartUploadParts");
    private static final String LISTING_UPLOADS = "s3:ListBucketMultipartUploads";
    private static final String LOCATING = "s3:GetBucketLocation";

    private static final int SHOWN_PREFIX = 32;
    private static final int HASH_BYTES = 6;

    /** The least access that includes the action. */
    static Optional<Access> including(String action) {
        if (LISTING.contains(action) || READING.contains(action) || action.equals(LOCATING)) {
            return Optional.of(READ);
        }
        return WRITING.contains(action) || action.equals(LISTING_UPLOADS) ? Optional.of(WRITE) : Optional.empty();
    }

    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Names of policies are short and have few characters, so a hash tells prefixes apart. */
    String policyName(Place place) {
        String name = text() + "@" + place.bucket();
        if (place.key().isEmpty()) {
            return name;
        }
        String shown = place.key().replaceAll("[^\\w.-]", "_");
        return name + "@" + shown.substring(0, Math.min(SHOWN_PREFIX, shown.length())) + "=" + hash(place.key());
    }

    String document(Place place) {
        String bucket = "arn:aws:s3:::" + place.bucket();
        String names = PolicyText.literal(place.key()) + "*";
        String objects = bucket + "/" + names;
        String onlyPrefix = place.key().isEmpty()
                ? ""
                : ", \"Condition\": {\"StringLike\": {\"s3:prefix\": " + PolicyText.string(names) + "}}";
        List<String> statements = new ArrayList<>(List.of(
                allow("Locate", List.of(LOCATING), bucket, ""),
                allow("List", LISTING, bucket, onlyPrefix),
                allow("Read", READING, objects, "")));
        if (this == WRITE) {
            statements.add(allow("ListUploads", List.of(LISTING_UPLOADS), bucket, onlyPrefix));
            statements.add(allow("Write", WRITING, objects, ""));
        }
        return PolicyText.document(statements);
    }

    private static String allow(String id, List<String> actions, String resource, String more) {
        return "{\"Sid\": \"%s\", \"Effect\": \"Allow\", \"Action\": %s, \"Resource\": %s%s}"
                .formatted(id, PolicyText.array(actions), PolicyText.string(resource), more);
    }

    private static String hash(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, HASH_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
