package io.ozone.common.erasure;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.wire.Replication;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** The code of S3's storage class STANDARD_IA. Gateways use it for uploads, and OM for lifecycle transitions. */
public final class InfrequentAccess {
    public static final String AUTO = "auto";

    public static final Setting<String> CODE = Setting.text(
            "ozone.s3.standard-ia.code",
            "rs-3-2",
            "The erasure code of objects that are uploaded as STANDARD_IA, or that a lifecycle moves to that class."
                    + " With auto, the default of 'ozone node', three datanodes use rs-2-1, four rs-2-2, and more"
                    + " rs-3-2. Give OMs and S3 gateways the same value.");

    private InfrequentAccess() {}

    /**
     * @param datanodes called for each code, and only if the setting is {@link #AUTO}
     * @throws OzoneException CONFIGURATION when the setting names no code
     */
    public static Supplier<Replication> code(Settings settings, IntSupplier datanodes) {
        if (settings.get(CODE).equalsIgnoreCase(AUTO)) {
            return () -> fitting(datanodes.getAsInt());
        }
        try {
            Replication code = Schemes.parse("EC", settings.get(CODE));
            return () -> code;
        } catch (OzoneException e) {
            throw ErrorCode.CONFIGURATION.failure("%s: %s", CODE.name(), e.getMessage());
        }
    }

    /** Survives two failures, as STANDARD does, wherever a code can. */
    private static Replication fitting(int datanodes) {
        return Schemes.parse(datanodes >= 5 ? "rs-3-2" : datanodes == 4 ? "rs-2-2" : "rs-2-1");
    }
}
