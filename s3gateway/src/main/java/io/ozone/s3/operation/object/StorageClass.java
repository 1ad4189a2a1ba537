package io.ozone.s3.operation.object;

import io.ozone.common.erasure.Schemes;
import io.ozone.common.error.OzoneException;
import io.ozone.s3.error.S3Error;
import io.ozone.wire.Replication;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** S3's storage classes, as replications. */
public enum StorageClass {
    STANDARD,
    REDUCED_REDUNDANCY,
    STANDARD_IA;

    public static final String HEADER = "x-amz-storage-class";

    /** Names another erasure code for STANDARD_IA. */
    private static final String CODE = "x-amz-meta-storage-config";

    private static final Set<String> NOT_SERVED = Set.of(
            "ONEZONE_IA",
            "INTELLIGENT_TIERING",
            "GLACIER",
            "DEEP_ARCHIVE",
            "OUTPOSTS",
            "GLACIER_IR",
            "SNOW",
            "EXPRESS_ONEZONE",
            "FSX_OPENZFS",
            "FSX_ONTAP");

    /**
     * @param headers by name; without a class the bucket decides, and this is null
     * @param infrequentAccess the code of STANDARD_IA, unless the headers name one
     */
    public static Replication replication(UnaryOperator<String> headers, Supplier<Replication> infrequentAccess) {
        String header = headers.apply(HEADER);
        if (header == null) {
            return null;
        }
        if (header.equals(STANDARD_IA.name()) && headers.apply(CODE) != null) {
            try {
                return Schemes.parse("EC", headers.apply(CODE));
            } catch (OzoneException e) {
                throw S3Error.INVALID_STORAGE_CLASS.failure(e, CODE + ": " + e.getMessage());
            }
        }

        for (StorageClass storageClass : values()) {
            if (storageClass.name().equals(header)) {
                return switch (storageClass) {
                    case STANDARD -> Schemes.THREE_COPIES;
                    case REDUCED_REDUNDANCY -> Schemes.ONE_COPY;
                    case STANDARD_IA -> infrequentAccess.get();
                };
            }
        }
        if (NOT_SERVED.contains(header)) {
            throw S3Error.NOT_IMPLEMENTED.failure(
                    "The storage class %s is not implemented; use STANDARD, STANDARD_IA or REDUCED_REDUNDANCY", header);
        }
        throw S3Error.INVALID_STORAGE_CLASS.failure("'%s' is not a storage class", header);
    }

    public static StorageClass of(Replication replication) {
        if (replication != null && Schemes.isStriped(replication)) {
            return STANDARD_IA;
        }
        return replication != null && replication.getFactor() == 1 ? REDUCED_REDUNDANCY : STANDARD;
    }
}
