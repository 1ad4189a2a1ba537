package io.ozone.backup;

import io.ozone.common.settings.Setting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Settings of {@code ozone backup}. */
public final class BackupSettings {
    public static final Setting<String> DESTINATION = Setting.text(
            "ozone.backup.destination",
            "",
            "The backup is stored in this directory, or below this S3 URL: https://HOST/BUCKET/PREFIX.");
    public static final Setting<List<Path>> KEY_FILE = Setting.paths(
            "ozone.backup.key.file",
            "",
            "This file has the key that encrypts the backup. If not set, the key comes from OZONE_BACKUP_KEY.");
    public static final Setting<Duration> KEEP = Setting.duration(
            "ozone.backup.keep",
            "7d",
            "The backup can restore every time up to this long ago. If not set, an existing backup keeps its value.");
    public static final Setting<Duration> INTERVAL =
            Setting.duration("ozone.backup.interval", "2s", "The backup copies new log entries at this interval.");
    public static final Setting<Duration> CHECKPOINT_INTERVAL = Setting.duration(
            "ozone.backup.checkpoint.interval",
            "6h",
            "The backup adds a checkpoint at this interval, and earlier when the log has grown long.");
    public static final Setting<Duration> OVERDUE_AFTER = Setting.duration(
            "ozone.backup.overdue.after",
            "10m",
            "Recon and the alerts report a backup whose newest state is older than this. If not set, 'ozone backup"
                    + " --once' uses 26h.");
    public static final Setting<String> S3_REGION = Setting.text(
            "ozone.backup.s3.region", "us-east-1", "Requests to an S3 destination are signed for this region.");

    public static final List<Setting<?>> ALL =
            List.of(DESTINATION, KEY_FILE, KEEP, INTERVAL, CHECKPOINT_INTERVAL, OVERDUE_AFTER, S3_REGION);

    private BackupSettings() {}
}
