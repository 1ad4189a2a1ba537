package io.ozone.cli.iam;

import io.ozone.common.error.ErrorCode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A bucket, and a key or prefix in it. @param key empty = none */
record Place(String bucket, String key) {
    private static final Pattern WITH_VOLUME = Pattern.compile("(?s)(?:ofs://[^/]*)?/([^/]+)/(.*)");
    private static final Pattern BUCKET = Pattern.compile("[\\w.-]{1,63}");

    /** Takes {@code BUCKET/KEY}, also as an {@code s3://} URL or an ARN. */
    static Place parse(String text) {
        String path = text.replaceFirst("^(s3://|arn:aws:s3:::)", "");
        int slash = path.indexOf('/');
        Place place = slash < 0 ? new Place(path, "") : new Place(path.substring(0, slash), path.substring(slash + 1));
        if (!BUCKET.matcher(place.bucket).matches()) {
            throw ErrorCode.INVALID_ARGUMENT.failure(
                    "'%s' does not begin with the name of an S3 bucket; write BUCKET or BUCKET/NAME", text);
        }
        return place;
    }

    /** The volume of {@code /VOLUME/BUCKET/KEY}, which may also be an {@code ofs://} URL. */
    static Optional<String> volumeOf(String text) {
        Matcher path = WITH_VOLUME.matcher(text);
        return path.matches() ? Optional.of(path.group(1)) : Optional.empty();
    }

    /** As {@link #parse}, but the text may begin with {@code /VOLUME/}. */
    static Place parseWithVolume(String text) {
        Matcher path = WITH_VOLUME.matcher(text);
        return parse(path.matches() ? path.group(2) : text);
    }

    @Override
    public String toString() {
        return key.isEmpty() ? bucket : bucket + "/" + key;
    }
}
