package io.ozone.om.admission;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.snapshot.MirrorNames;
import io.ozone.om.state.Refusal;
import io.ozone.om.state.Versions;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.ChangeMirrorCommand;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.CreateMirrorCommand;
import io.ozone.wire.om.MirrorPass;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.PortableSettings;
import io.ozone.wire.om.Remote;
import io.ozone.wire.om.SetRemoteCommand;
import io.ozone.wire.om.SourceVersion;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Checks the commands for remotes and mirrors, and what a copier says of its source. */
@NullMarked
final class MirrorAdmission {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,254}");
    private static final Pattern ENDPOINT =
            Pattern.compile("https?://([A-Za-z0-9.-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}])(:\\d{1,5})?");

    /** These values become parts of headers. */
    private static final Pattern ETAG = Pattern.compile("[!#-~]{0,256}");

    private static final Pattern ACCESS_ID = Pattern.compile("[!-~]{1,256}");
    private static final int LONGEST_SECRET = 1024;
    private static final int LONGEST_ROOTS = 512 << 10;
    private static final Set<MirrorPass.Kind> REQUESTS =
            Set.of(MirrorPass.Kind.COPY, MirrorPass.Kind.LAST, MirrorPass.Kind.VERIFY, MirrorPass.Kind.VERIFY_BYTES);

    private MirrorAdmission() {}

    /** For every command. */
    static void checkCopier(OmCommand command) {
        if (!command.hasMirror()
                && !command.hasReportMirror()
                && !command.hasCopySettings()
                && !command.hasCopyRow()
                && !command.hasClaimKey()) {
            return;
        }
        if (!command.getCaller().getGateway()) {
            throw new Refusal(ErrorCode.PERMISSION_DENIED, "Only an S3 gateway copies into a mirror");
        }
        require(
                command.getMirror().getLease() != 0
                        || command.getMirror().getClaim() != 0
                        || command.getReportMirror().getLease() != 0
                        || command.getClaimKey().getClaim() != 0,
                "The lease is 0");
        if (command.getMirror().hasSource()) {
            SourceVersion source = command.getMirror().getSource();
            require(Versions.isForeignId(source.getVersionId()), "The source's version id is too long, or not ASCII");
            require(ETAG.matcher(source.getEtag()).matches(), "The source's ETag is too long, or not ASCII");
        }
    }

    static OmCommand setRemote(OmCommand command) {
        SetRemoteCommand set = command.getSetRemote();
        requireName("remote", set.getName());
        if (!set.hasRemote()) {
            return command;
        }
        Remote remote = set.getRemote();
        // The URL is not repeated, because it may have a password.
        require(
                ENDPOINT.matcher(remote.getEndpoint()).matches(),
                "The endpoint must be https://HOST or http://HOST, perhaps with a port, and without a path");
        requireName("region", remote.getRegion());
        require(ACCESS_ID.matcher(remote.getAccessId()).matches(), "The access key must be 1 to 256 ASCII characters");
        require(
                !remote.getSecret().isEmpty() && remote.getSecret().length() <= LONGEST_SECRET,
                "The secret key must have 1 to " + LONGEST_SECRET + " characters");
        require(remote.getTrustedRoots().length() <= LONGEST_ROOTS, "The certificates may take at most 512 KB");
        return command.toBuilder()
                .setSetRemote(set.toBuilder()
                        .setRemote(remote.toBuilder().setName(set.getName()).clearSealed()))
                .build();
    }

    /** @param createBucket admits the creation of a bucket */
    static OmCommand create(OmCommand command, UnaryOperator<OmCommand> createBucket) {
        CreateMirrorCommand request = command.getCreateMirror();
        boolean isOfAll = request.getSourceBucket().equals(MirrorNames.ALL_BUCKETS);
        if (!isOfAll) {
            Arrays.stream(request.getSourceBucket().split("/", 2)).forEach(name -> requireName("source bucket", name));
        }
        require(isOfAll || !request.getIdentities(), "Identities are followed together with all buckets of a site");
        requireRate(request.getBytesPerSecond());
        CreateBucketCommand.Builder plain = CreateBucketCommand.newBuilder()
                .setVolume(request.getCreate().getVolume())
                .setBucket(isOfAll ? "any" : request.getCreate().getBucket())
                .setOwner(request.getCreate().getOwner())
                .setLayout(BucketLayout.OBJECT_STORE);
        if (request.getCreate().hasReplication()) {
            plain.setReplication(request.getCreate().getReplication());
        }
        CreateBucketCommand.Builder admitted =
                createBucket.apply(command.toBuilder().setCreateBucket(plain).build()).getCreateBucket().toBuilder();
        if (isOfAll) {
            admitted.setBucket(MirrorNames.ofAllBuckets(request.getRemote()));
        }
        return command.toBuilder()
                .setCreateMirror(request.toBuilder()
                        .setCreate(admitted)
                        .setIdSuffix("-" + HexFormat.of().toHexDigits(RANDOM.nextInt())))
                .build();
    }

    /** Leaves out notifications for targets that this cluster lacks. The copier then reports the difference. */
    static OmCommand copySettings(OmCommand command, NotificationTargets targets) {
        if (!command.getCopySettings().hasSettings()) {
            return command;
        }
        OmCommand.Builder admitted = command.toBuilder();
        PortableSettings.Builder settings = admitted.getCopySettingsBuilder()
                .setNotificationLimit(targets.limit())
                .getSettingsBuilder()
                .clearConfigurations();
        Admission.checkText("owner", settings.getBucket().getOwner());
        require(
                Set.of(BucketLayout.OBJECT_STORE, BucketLayout.FILE_SYSTEM_OPTIMIZED)
                        .contains(settings.getBucket().getLayout()),
                "This release does not know the layout of the source. Upgrade this cluster");
        for (BucketConfiguration one : command.getCopySettings().getSettings().getConfigurationsList()) {
            ConfigurationAdmission.check(one);
            if (hasTargets(one, targets)) {
                settings.addConfigurations(one);
            }
        }
        return admitted.build();
    }

    private static boolean hasTargets(BucketConfiguration configuration, NotificationTargets targets) {
        try {
            targets.check(configuration.getNotification());
            return true;
        } catch (Refusal unknown) {
            return false;
        }
    }

    static OmCommand change(OmCommand command) {
        ChangeMirrorCommand change = command.getChangeMirror();
        requireRate(change.getBytesPerSecond());
        require(
                !change.hasRequest() || REQUESTS.contains(change.getRequest().getKind()),
                "A mirror can be asked only for a copy, its promotion or its verification");
        require(
                !change.getReadThrough()
                        || (change.getRequest().getKind() == MirrorPass.Kind.LAST && !change.getForce()),
                "Reading through needs a request for the last pass, and excludes a forced promotion");
        return command;
    }

    private static void requireRate(long bytesPerSecond) {
        require(bytesPerSecond >= 0, "The bandwidth can't be " + bytesPerSecond);
    }

    private static void requireName(String what, String name) {
        require(
                NAME.matcher(name).matches(),
                "'" + name + "' is not the name of a " + what + ". Use letters, digits, '-', '_' and '.'");
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new Refusal(ErrorCode.INVALID_ARGUMENT, otherwise);
        }
    }
}
