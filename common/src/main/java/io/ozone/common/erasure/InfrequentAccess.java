package io.ozone.common.erasure;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.wire.Replication;

/** The code of S3's storage class STANDARD_IA. Gateways use it for uploads, and OM for the transitions of lifecycles. */
public final class InfrequentAccess {
    public static final Setting<String> CODE = Setting.text(
            "ozone.s3.standard-ia.code",
            "rs-3-2",
            "The erasure code of objects that are uploaded as STANDARD_IA, or that a lifecycle moves to that class."
                    + " Give OMs and S3 gateways the same value.");

    private InfrequentAccess() {}

    /** @throws OzoneException CONFIGURATION when the setting names no code */
    public static Replication code(Settings settings) {
        try {
            return Schemes.parse("EC", settings.get(CODE));
        } catch (OzoneException e) {
            throw ErrorCode.CONFIGURATION.failure("%s: %s", CODE.name(), e.getMessage());
        }
    }
}
