package io.ozone.cluster;

import io.ozone.cli.ShellWords;
import io.ozone.client.OzoneClient;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.util.ArrayList;
import java.util.List;

/**
 * Commands with which new users try a cluster. Each works when pasted into a shell. Commands that would create an
 * existing volume or bucket are omitted.
 */
final class FirstSteps {
    /**
     * Address and credentials for the S3 gateway.
     *
     * @param endpoint URL
     */
    record S3Access(String endpoint, String accessKey, String secretKey, String region) {}

    private static final String S3_VOLUME = "s3v";

    private FirstSteps() {}

    /** @param ozone call of {@code ozone} for this cluster, with its options */
    static List<String> with(OzoneClient client, String ozone) {
        List<String> commands = new ArrayList<>();
        if (!exists(() -> client.volume("v1"))) {
            commands.add(ozone + " sh volume create v1");
        }
        if (!exists(() -> client.bucketInfo("v1", "b1"))) {
            commands.add(ozone + " sh bucket create v1/b1");
        }
        commands.add(ozone + " sh key put v1/b1/hello /etc/hosts");
        commands.add(ozone + " sh key cat v1/b1/hello");
        return commands;
    }

    /** Commands for the {@code aws} command line. */
    static List<String> with(OzoneClient client, S3Access s3) {
        List<String> commands = new ArrayList<>();
        commands.add("export AWS_ACCESS_KEY_ID=%s AWS_SECRET_ACCESS_KEY=%s AWS_DEFAULT_REGION=%s"
                .formatted(
                        ShellWords.quote(s3.accessKey()),
                        ShellWords.quote(s3.secretKey()),
                        ShellWords.quote(s3.region())));
        String aws = "aws --endpoint-url " + s3.endpoint() + " s3 ";
        if (!exists(() -> client.bucketInfo(S3_VOLUME, "demo"))) {
            commands.add(aws + "mb s3://demo");
        }
        commands.add(aws + "cp /etc/hosts s3://demo/hello");
        return commands;
    }

    private static boolean exists(Runnable query) {
        try {
            query.run();
            return true;
        } catch (OzoneException e) {
            if (e.code() == ErrorCode.VOLUME_NOT_FOUND || e.code() == ErrorCode.BUCKET_NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }
}
