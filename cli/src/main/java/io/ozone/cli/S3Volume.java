package io.ozone.cli;

import io.ozone.client.OzoneClient;
import io.ozone.client.VolumeOptions;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** The volume of the S3 buckets exists only once it has had a bucket. */
@NullMarked
public final class S3Volume {
    private S3Volume() {}

    /** Creates a bucket in that volume, and first the volume if it is missing. */
    public static <T> T withVolume(OzoneClient client, String volume, Consumer<String> notes, Supplier<T> creation) {
        try {
            return creation.get();
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.VOLUME_NOT_FOUND) {
                throw e;
            }
        }
        try {
            client.createVolume(volume, VolumeOptions.DEFAULT);
            notes.accept(("Volume %s created for the S3 buckets. As its owner, you have every right on all of them;"
                            + " 'ozone sh volume update %1$s --user USER' hands it over.")
                    .formatted(volume));
        } catch (OzoneException e) {
            if (e.code() != ErrorCode.VOLUME_ALREADY_EXISTS) {
                throw e;
            }
        }
        return creation.get();
    }
}
