import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.ozone.client.BegunUpload;
import io.ozone.client.BucketChange;
import io.ozone.client.BucketInfo;
import io.ozone.client.BucketOptions;
import io.ozone.client.ClientSettings;
import io.ozone.client.CompleteOptions;
import io.ozone.client.DeleteMarkerException;
import io.ozone.client.DeleteOptions;
import io.ozone.client.DeleteResult;
import io.ozone.client.DeletedVersion;
import io.ozone.client.Deletion;
import io.ozone.client.KeyInfo;
import io.ozone.client.KeyInputStream;
import io.ozone.client.KeyOutputStream;
import io.ozone.client.KeyPage;
import io.ozone.client.KeyPart;
import io.ozone.client.KeyVersion;
import io.ozone.client.OzoneBucket;
import io.ozone.client.OzoneClient;
import io.ozone.client.Page;
import io.ozone.client.PartInfo;
import io.ozone.client.PartPage;
import io.ozone.client.PutOptions;
import io.ozone.client.RequestOrigin;
import io.ozone.client.S3Secret;
import io.ozone.client.ServiceInfo;
import io.ozone.client.UploadInfo;
import io.ozone.client.UploadOptions;
import io.ozone.client.UploadPage;
import io.ozone.client.UploadedPart;
import io.ozone.client.VersionName;
import io.ozone.client.VersionPage;
import io.ozone.client.VolumeChange;
import io.ozone.client.VolumeInfo;
import io.ozone.client.VolumeOptions;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.common.settings.Setting;
import io.ozone.common.settings.Settings;
import io.ozone.wire.Block;
import io.ozone.wire.BlockId;
import io.ozone.wire.BlockLocation;
import io.ozone.wire.ChecksumType;
import io.ozone.wire.Datanode;
import io.ozone.wire.KeyValue;
import io.ozone.wire.Pipeline;
import io.ozone.wire.PipelineState;
import io.ozone.wire.Replication;
import io.ozone.wire.ReplicationType;
import io.ozone.wire.om.BucketAccess;
import io.ozone.wire.om.BucketConfiguration;
import io.ozone.wire.om.BucketConfigurationKind;
import io.ozone.wire.om.BucketLayout;
import io.ozone.wire.om.Condition;
import io.ozone.wire.om.DefaultRetention;
import io.ozone.wire.om.Encryption;
import io.ozone.wire.om.EncryptionKey;
import io.ozone.wire.om.EncryptionKeyVersion;
import io.ozone.wire.om.EncryptionScheme;
import io.ozone.wire.om.Expiration;
import io.ozone.wire.om.KeyLock;
import io.ozone.wire.om.Lifecycle;
import io.ozone.wire.om.LifecycleRule;
import io.ozone.wire.om.NotificationEvent;
import io.ozone.wire.om.NotificationRule;
import io.ozone.wire.om.NotificationRules;
import io.ozone.wire.om.Retention;
import io.ozone.wire.om.RetentionMode;
import io.ozone.wire.om.Versioning;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Uses each public member of the Java API of release 0.1 once; to be compiled, not run. */
@SuppressWarnings("all")
final class ClientProgram {
    static boolean aBoolean;
    static long aLong;
    static double adouble;
    static int anInt;
    static AutoCloseable autoCloseable;
    static BegunUpload begunUpload;
    static Block block;
    static Block.Builder blockBuilder;
    static BlockId blockId;
    static BlockId.Builder blockIdBuilder;
    static BlockLocation blockLocation;
    static BlockLocation.Builder blockLocationBuilder;
    static BucketAccess bucketAccess;
    static BucketAccess.Builder bucketAccessBuilder;
    static BucketChange bucketChange;
    static BucketConfiguration bucketConfiguration;
    static BucketConfiguration.Builder bucketConfigurationBuilder;
    static BucketConfigurationKind bucketConfigurationKind;
    static BucketInfo bucketInfo;
    static BucketLayout bucketLayout;
    static BucketOptions bucketOptions;
    static byte[] byteArray;
    static ByteBuffer byteBuffer;
    static ByteString byteString;
    static ChecksumType checksumType;
    static Class<ClientSettings.ChecksumChoice> classClientSettingsChecksumChoice;
    static ClientSettings.ChecksumChoice clientSettingsChecksumChoice;
    static Collection<? extends Setting<?>> collectionAnySettingAny;
    static CompleteOptions completeOptions;
    static Condition condition;
    static Condition.Builder conditionBuilder;
    static Datanode datanode;
    static Datanode.Builder datanodeBuilder;
    static DefaultRetention defaultRetention;
    static DefaultRetention.Builder defaultRetentionBuilder;
    static DeleteMarkerException deleteMarkerException;
    static DeleteOptions deleteOptions;
    static DeleteResult deleteResult;
    static DeletedVersion deletedVersion;
    static Deletion deletion;
    static Encryption encryption;
    static Encryption.Builder encryptionBuilder;
    static EncryptionKey encryptionKey;
    static EncryptionKey.Builder encryptionKeyBuilder;
    static EncryptionKeyVersion encryptionKeyVersion;
    static EncryptionKeyVersion.Builder encryptionKeyVersionBuilder;
    static EncryptionScheme encryptionScheme;
    static ErrorCode errorCode;
    static ErrorCode.Retry errorCodeRetry;
    static Expiration expiration;
    static Expiration.Builder expirationBuilder;
    static InputStream inputStream;
    static KeyInfo keyInfo;
    static KeyInputStream keyInputStream;
    static KeyLock keyLock;
    static KeyLock.Builder keyLockBuilder;
    static KeyOutputStream keyOutputStream;
    static KeyPage keyPage;
    static KeyPart keyPart;
    static KeyValue keyValue;
    static KeyValue.Builder keyValueBuilder;
    static KeyVersion keyVersion;
    static Lifecycle lifecycle;
    static Lifecycle.Builder lifecycleBuilder;
    static LifecycleRule lifecycleRule;
    static LifecycleRule.Builder lifecycleRuleBuilder;
    static List<BlockLocation> listBlockLocation;
    static List<BucketConfiguration> listBucketConfiguration;
    static List<Datanode> listDatanode;
    static List<DeletedVersion> listDeletedVersion;
    static List<EncryptionKeyVersion> listEncryptionKeyVersion;
    static List<KeyInfo> listKeyInfo;
    static List<KeyPart> listKeyPart;
    static List<KeyValue> listKeyValue;
    static List<KeyVersion> listKeyVersion;
    static List<LifecycleRule> listLifecycleRule;
    static List<NotificationEvent> listNotificationEvent;
    static List<NotificationRule> listNotificationRule;
    static List<PartInfo> listPartInfo;
    static List<ServiceInfo> listServiceInfo;
    static List<Setting<?>> listSettingAny;
    static List<String> listString;
    static List<UploadInfo> listUploadInfo;
    static List<UploadedPart> listUploadedPart;
    static List<VersionName> listVersionName;
    static Long longObject;
    static Map<String, Integer> mapStringInteger;
    static Map<String, String> mapStringString;
    static NotificationEvent notificationEvent;
    static NotificationRule notificationRule;
    static NotificationRule.Builder notificationRuleBuilder;
    static NotificationRules notificationRules;
    static NotificationRules.Builder notificationRulesBuilder;
    static Object object;
    static Object[] objects;
    static Optional<ErrorCode> optionalErrorCode;
    static Optional<String> optionalString;
    static OutputStream outputStream;
    static OzoneBucket ozoneBucket;
    static OzoneClient ozoneClient;
    static OzoneException ozoneException;
    static Page<BucketInfo> pageBucketInfo;
    static Page<String> pageString;
    static Page<VolumeInfo> pageVolumeInfo;
    static PartInfo partInfo;
    static PartPage partPage;
    static Path path;
    static Pipeline pipeline;
    static Pipeline.Builder pipelineBuilder;
    static PipelineState pipelineState;
    static PutOptions putOptions;
    static Replication replication;
    static Replication.Builder replicationBuilder;
    static ReplicationType replicationType;
    static RequestOrigin requestOrigin;
    static Retention retention;
    static Retention.Builder retentionBuilder;
    static RetentionMode retentionMode;
    static RuntimeException runtimeException;
    static S3Secret s3Secret;
    static ServiceInfo serviceInfo;
    static Setting<?> settingAny;
    static Setting<Boolean> settingBoolean;
    static Setting<ClientSettings.ChecksumChoice> settingClientSettingsChecksumChoice;
    static Setting<Double> settingDouble;
    static Setting<Duration> settingDuration;
    static Setting<InetSocketAddress> settingInetSocketAddress;
    static Setting<Integer> settingInteger;
    static Setting.Kind settingKind;
    static Setting<List<Path>> settingListPath;
    static Setting<List<String>> settingListString;
    static Setting<Long> settingLong;
    static Setting<String> settingString;
    static Settings settings;
    static Status.Code statusCode;
    static String[] stringArray;
    static String text;
    static Throwable throwable;
    static UploadInfo uploadInfo;
    static UploadOptions uploadOptions;
    static UploadPage uploadPage;
    static UploadedPart uploadedPart;
    static VersionName versionName;
    static VersionPage versionPage;
    static Versioning versioning;
    static VolumeChange volumeChange;
    static VolumeInfo volumeInfo;
    static VolumeOptions volumeOptions;

    static void begunUpload() {
        begunUpload = new BegunUpload(text, expiration);
        expiration = begunUpload.expiration();
        text = begunUpload.id();
    }

    static void bucketChange() {
        bucketChange = BucketChange.NONE;
        bucketChange = new BucketChange(text, longObject, longObject, replication, versioning);
        longObject = bucketChange.namespaceQuota();
        text = bucketChange.owner();
        replication = bucketChange.replication();
        longObject = bucketChange.spaceQuota();
        versioning = bucketChange.versioning();
        bucketChange = bucketChange.withNamespaceQuota(aLong);
        bucketChange = bucketChange.withOwner(text);
        bucketChange = bucketChange.withReplication(replication);
        bucketChange = bucketChange.withSpaceQuota(aLong);
        bucketChange = bucketChange.withVersioning(versioning);
    }

    static void bucketInfo() {
        bucketInfo = new BucketInfo(
                text,
                text,
                text,
                aLong,
                aLong,
                bucketLayout,
                replication,
                aLong,
                aLong,
                aLong,
                aLong,
                versioning,
                aBoolean);
        aLong = bucketInfo.createdMillis();
        bucketLayout = bucketInfo.layout();
        aLong = bucketInfo.modifiedMillis();
        text = bucketInfo.name();
        aLong = bucketInfo.namespaceQuota();
        aBoolean = bucketInfo.objectLock();
        text = bucketInfo.owner();
        replication = bucketInfo.replication();
        aLong = bucketInfo.spaceQuota();
        aLong = bucketInfo.usedBytes();
        aLong = bucketInfo.usedNamespace();
        versioning = bucketInfo.versioning();
        text = bucketInfo.volume();
    }

    static void bucketOptions() {
        bucketOptions = BucketOptions.DEFAULT;
        bucketOptions = new BucketOptions(text, bucketLayout, replication, aLong, aLong, listBucketConfiguration);
        listBucketConfiguration = bucketOptions.configurations();
        bucketLayout = bucketOptions.layout();
        aLong = bucketOptions.namespaceQuota();
        text = bucketOptions.owner();
        replication = bucketOptions.replication();
        aLong = bucketOptions.spaceQuota();
        bucketOptions = bucketOptions.withConfigurations(listBucketConfiguration);
        bucketOptions = bucketOptions.withLayout(bucketLayout);
        bucketOptions = bucketOptions.withNamespaceQuota(aLong);
        bucketOptions = bucketOptions.withOwner(text);
        bucketOptions = bucketOptions.withReplication(replication);
        bucketOptions = bucketOptions.withSpaceQuota(aLong);
    }

    static void clientSettings() {
        listSettingAny = ClientSettings.ALL;
        settingDuration = ClientSettings.ALLOCATE_TIMEOUT;
        settingDuration = ClientSettings.BAD_REPLICA_EXPIRY;
        settingLong = ClientSettings.BLOCK_SIZE;
        settingLong = ClientSettings.BYTES_PER_CHECKSUM;
        settingClientSettingsChecksumChoice = ClientSettings.CHECKSUM_TYPE;
        settingLong = ClientSettings.CHUNK_SIZE;
        anInt = ClientSettings.DEFAULT_OM_PORT;
        settingInteger = ClientSettings.FAILOVER_MAX_ATTEMPTS;
        settingBoolean = ClientSettings.FOLLOWER_READ;
        settingInteger = ClientSettings.MAX_RETRIES;
        settingString = ClientSettings.OM_ADDRESS;
        settingDuration = ClientSettings.OM_ATTEMPT_TIMEOUT;
        settingListString = ClientSettings.OM_SERVICE_IDS;
        settingDuration = ClientSettings.OM_TIMEOUT;
        settingDuration = ClientSettings.PIPELINE_PATIENCE;
        settingLong = ClientSettings.READ_AHEAD;
        settingInteger = ClientSettings.READ_MAX_RETRIES;
        settingDuration = ClientSettings.READ_RETRY_INTERVAL;
        settingDuration = ClientSettings.READ_TIMEOUT;
        settingDuration = ClientSettings.RETRY_INTERVAL;
        settingLong = ClientSettings.STREAM_CHUNK_SIZE;
        settingString = ClientSettings.USER;
        settingBoolean = ClientSettings.VERIFY_CHECKSUM;
        settingLong = ClientSettings.WRITE_MEMORY;
        settingLong = ClientSettings.WRITE_RETENTION;
        settingDuration = ClientSettings.WRITE_TIMEOUT;
        settingLong = ClientSettings.WRITE_WINDOW;
        listString = ClientSettings.omAddresses(settings);
    }

    static void completeOptions() {
        completeOptions = CompleteOptions.DEFAULT;
        completeOptions = new CompleteOptions(mapStringString, condition, aLong, aBoolean);
        condition = completeOptions.condition();
        aLong = completeOptions.expectedLength();
        mapStringString = completeOptions.metadata();
        aBoolean = completeOptions.partChecksums();
        completeOptions = completeOptions.withCondition(condition);
        completeOptions = completeOptions.withExpectedLength(aLong);
        completeOptions = completeOptions.withMetadata(mapStringString);
        completeOptions = completeOptions.withPartChecksums(aBoolean);
    }

    static void deleteMarkerException() {
        deleteMarkerException = new DeleteMarkerException(errorCode, text, text, aLong);
        ozoneException = deleteMarkerException;
        aLong = deleteMarkerException.modifiedMillis();
        text = deleteMarkerException.versionId();
    }

    static void deleteOptions() {
        deleteOptions = DeleteOptions.DEFAULT;
        deleteOptions = new DeleteOptions(text, condition, aBoolean);
        aBoolean = deleteOptions.bypassGovernance();
        condition = deleteOptions.condition();
        text = deleteOptions.versionId();
        deleteOptions = deleteOptions.withBypassGovernance(aBoolean);
        deleteOptions = deleteOptions.withCondition(condition);
        deleteOptions = deleteOptions.withVersionId(text);
    }

    static void deleteResult() {
        deleteResult = new DeleteResult(listString, listString, text, listDeletedVersion);
        listString = deleteResult.deleted();
        text = deleteResult.markerVersionId();
        listString = deleteResult.missing();
        listDeletedVersion = deleteResult.versions();
    }

    static void deletedVersion() {
        deletedVersion = new DeletedVersion(versionName, aBoolean, aBoolean, aBoolean);
        aBoolean = deletedVersion.deleteMarker();
        aBoolean = deletedVersion.locked();
        aBoolean = deletedVersion.missing();
        versionName = deletedVersion.name();
    }

    static void deletion() {
        deletion = new Deletion(text, aBoolean);
        aBoolean = deletion.deleteMarker();
        text = deletion.versionId();
    }

    static void keyInfo() {
        keyInfo = new KeyInfo(
                text,
                text,
                text,
                aLong,
                aLong,
                aLong,
                text,
                replication,
                aLong,
                text,
                mapStringString,
                mapStringString,
                text,
                listKeyPart,
                expiration,
                keyLock,
                encryption,
                listBlockLocation);
        text = keyInfo.bucket();
        aLong = keyInfo.createdMillis();
        encryption = keyInfo.encryption();
        text = keyInfo.etag();
        expiration = keyInfo.expiration();
        aLong = keyInfo.generation();
        aBoolean = keyInfo.isEncrypted();
        aLong = keyInfo.length();
        listBlockLocation = keyInfo.locations();
        keyLock = keyInfo.lock();
        mapStringString = keyInfo.metadata();
        aLong = keyInfo.modifiedMillis();
        text = keyInfo.name();
        text = keyInfo.owner();
        listKeyPart = keyInfo.parts();
        replication = keyInfo.replication();
        mapStringString = keyInfo.tags();
        text = keyInfo.versionId();
        text = keyInfo.volume();
    }

    static void keyInputStream() throws IOException {
        inputStream = keyInputStream;
        anInt = keyInputStream.available();
        keyInputStream.close();
        aLong = keyInputStream.length();
        byteBuffer = keyInputStream.next();
        anInt = keyInputStream.read();
        anInt = keyInputStream.read(byteArray, anInt, anInt);
        aLong = keyInputStream.skip(aLong);
        aLong = keyInputStream.transferTo(outputStream);
    }

    static void keyOutputStream() throws IOException {
        outputStream = keyOutputStream;
        keyOutputStream.abort();
        keyOutputStream.close();
        keyInfo = keyOutputStream.info();
        aLong = keyOutputStream.kept();
        aLong = keyOutputStream.length();
        keyOutputStream.setChecksum(text);
        keyOutputStream.setEtag(text);
        keyOutputStream.setMetadata(mapStringString);
        keyOutputStream.settle();
        keyOutputStream.write(byteArray, anInt, anInt);
        keyOutputStream.write(anInt);
        keyOutputStream.write(byteBuffer);
    }

    static void keyPage() {
        keyPage = new KeyPage(listKeyInfo, listString, aBoolean, text);
        listString = keyPage.commonPrefixes();
        listKeyInfo = keyPage.keys();
        text = keyPage.next();
        aBoolean = keyPage.truncated();
    }

    static void keyPart() {
        keyPart = new KeyPart(anInt, aLong, aLong, text);
        keyPart = new KeyPart(anInt, aLong, aLong, text, byteString);
        text = keyPart.checksum();
        aLong = keyPart.length();
        byteString = keyPart.nonce();
        anInt = keyPart.number();
        aLong = keyPart.offset();
    }

    static void keyVersion() {
        keyVersion = new KeyVersion(keyInfo, aBoolean, aBoolean);
        aBoolean = keyVersion.deleteMarker();
        keyInfo = keyVersion.key();
        aBoolean = keyVersion.latest();
    }

    static void ozoneBucket() {
        ozoneBucket.abortUpload(text, text);
        keyInfo = ozoneBucket.completeUpload(text, text, listUploadedPart, completeOptions);
        begunUpload = ozoneBucket.createUpload(text, uploadOptions);
        deleteResult = ozoneBucket.deleteAll(listString);
        deleteResult = ozoneBucket.deleteAll(listString, listVersionName);
        deleteResult = ozoneBucket.deleteAll(listString, listVersionName, aBoolean);
        deletion = ozoneBucket.delete(text, deleteOptions);
        ozoneBucket.delete(text);
        keyInputStream = ozoneBucket.getStored(keyInfo, aLong, aLong);
        keyInputStream = ozoneBucket.get(keyInfo, aLong, aLong);
        keyInputStream = ozoneBucket.get(text);
        keyInfo = ozoneBucket.head(text);
        keyInfo = ozoneBucket.head(text, text);
        partPage = ozoneBucket.listParts(text, text, anInt, anInt);
        uploadPage = ozoneBucket.listUploads(text, text, text, text, anInt);
        versionPage = ozoneBucket.listVersions(text, text, text, text, anInt);
        keyPage = ozoneBucket.list(text, text, text, anInt);
        keyInfo = ozoneBucket.lookup(text);
        keyInfo = ozoneBucket.lookup(text, text);
        text = ozoneBucket.name();
        keyInfo = ozoneBucket.putPart(text, text, anInt, byteString, text, text);
        keyInfo = ozoneBucket.putPart(text, text, anInt, byteString, text, text, byteString);
        keyOutputStream = ozoneBucket.putPart(text, text, anInt, aLong);
        keyOutputStream = ozoneBucket.putPart(text, text, anInt, aLong, byteString);
        keyInfo = ozoneBucket.put(text, byteString, putOptions);
        keyInfo = ozoneBucket.put(text, byteBuffer, putOptions);
        keyOutputStream = ozoneBucket.put(text, putOptions);
        ozoneBucket.rename(text, text);
        text = ozoneBucket.setLock(text, text, keyLock, aBoolean);
        text = ozoneBucket.setMetadata(text, text, text, text);
        text = ozoneBucket.setTags(text, text, mapStringString);
        text = ozoneBucket.setTags(text, mapStringString);
        uploadInfo = ozoneBucket.upload(text, text);
        text = ozoneBucket.volume();
    }

    static void ozoneClient() {
        autoCloseable = ozoneClient;
        ozoneClient = ozoneClient.as(text);
        bucketAccess = ozoneClient.bucketAccess(text, text);
        bucketConfiguration = ozoneClient.bucketConfiguration(text, text, bucketConfigurationKind);
        bucketInfo = ozoneClient.bucketInfo(text, text);
        ozoneBucket = ozoneClient.bucket(text, text);
        ozoneClient.close();
        ozoneClient = OzoneClient.connect(settings);
        ozoneClient = OzoneClient.connect(settings, listString, text);
        bucketInfo = ozoneClient.createBucket(text, text, bucketOptions);
        ozoneClient.createEncryptionKey(text, aBoolean);
        volumeInfo = ozoneClient.createVolume(text, volumeOptions);
        ozoneClient.deleteBucketConfiguration(text, text, bucketConfigurationKind);
        ozoneClient.deleteBucket(text, text);
        ozoneClient.deleteVolume(text);
        encryptionKey = ozoneClient.encryptionKey(text);
        pageBucketInfo = ozoneClient.listBuckets(text, text, text, anInt);
        pageVolumeInfo = ozoneClient.listVolumes(text, text, text, anInt);
        ozoneClient = ozoneClient.madeFor(requestOrigin);
        ozoneClient.putBucketConfiguration(text, text, bucketConfiguration);
        ozoneClient.revokeS3Secret(text);
        s3Secret = ozoneClient.s3Secret(text);
        listServiceInfo = ozoneClient.services();
        ozoneClient.setBucket(text, text, bucketChange);
        ozoneClient.setS3Secret(text, text, text);
        ozoneClient.setVolume(text, volumeChange);
        text = ozoneClient.user();
        volumeInfo = ozoneClient.volume(text);
    }

    static void page() {
        pageString = new Page<>(listString, aBoolean);
        listString = pageString.items();
        aBoolean = pageString.truncated();
    }

    static void partInfo() {
        partInfo = new PartInfo(anInt, aLong, aLong, text, text);
        text = partInfo.checksum();
        text = partInfo.etag();
        aLong = partInfo.length();
        aLong = partInfo.modifiedMillis();
        anInt = partInfo.number();
    }

    static void partPage() {
        partPage = new PartPage(uploadInfo, listPartInfo, aBoolean);
        listPartInfo = partPage.parts();
        aBoolean = partPage.truncated();
        uploadInfo = partPage.upload();
    }

    static void putOptions() {
        putOptions = PutOptions.DEFAULT;
        putOptions = new PutOptions(
                aLong, replication, mapStringString, mapStringString, text, condition, keyLock, encryption);
        condition = putOptions.condition();
        encryption = putOptions.encryption();
        text = putOptions.etag();
        aLong = putOptions.expectedLength();
        keyLock = putOptions.lock();
        mapStringString = putOptions.metadata();
        replication = putOptions.replication();
        mapStringString = putOptions.tags();
        putOptions = putOptions.withCondition(condition);
        putOptions = putOptions.withEncryption(encryption);
        putOptions = putOptions.withEtag(text);
        putOptions = putOptions.withExpectedLength(aLong);
        putOptions = putOptions.withLock(keyLock);
        putOptions = putOptions.withMetadata(mapStringString);
        putOptions = putOptions.withReplication(replication);
        putOptions = putOptions.withTags(mapStringString);
    }

    static void requestOrigin() {
        requestOrigin = new RequestOrigin(text, text, text);
        text = requestOrigin.operation();
        text = requestOrigin.requestId();
        text = requestOrigin.sourceAddress();
    }

    static void s3Secret() {
        s3Secret = new S3Secret(text, text, text);
        text = s3Secret.accessId();
        text = s3Secret.secret();
        text = s3Secret.user();
    }

    static void serviceInfo() {
        serviceInfo = new ServiceInfo(text, text, text, mapStringInteger, aBoolean);
        text = serviceInfo.host();
        aBoolean = serviceInfo.leader();
        text = serviceInfo.name();
        text = serviceInfo.nodeId();
        mapStringInteger = serviceInfo.ports();
    }

    static void uploadInfo() {
        uploadInfo = new UploadInfo(
                text,
                text,
                aLong,
                replication,
                text,
                mapStringString,
                mapStringString,
                text,
                text,
                encryption,
                expiration);
        text = uploadInfo.checksumAlgorithm();
        text = uploadInfo.checksumType();
        aLong = uploadInfo.createdMillis();
        encryption = uploadInfo.encryption();
        expiration = uploadInfo.expiration();
        text = uploadInfo.key();
        mapStringString = uploadInfo.metadata();
        text = uploadInfo.owner();
        replication = uploadInfo.replication();
        mapStringString = uploadInfo.tags();
        text = uploadInfo.uploadId();
    }

    static void uploadOptions() {
        uploadOptions = UploadOptions.DEFAULT;
        uploadOptions =
                new UploadOptions(replication, mapStringString, mapStringString, text, text, keyLock, encryption);
        text = uploadOptions.checksumAlgorithm();
        text = uploadOptions.checksumType();
        encryption = uploadOptions.encryption();
        keyLock = uploadOptions.lock();
        mapStringString = uploadOptions.metadata();
        replication = uploadOptions.replication();
        mapStringString = uploadOptions.tags();
        uploadOptions = uploadOptions.withChecksum(text, text);
        uploadOptions = uploadOptions.withEncryption(encryption);
        uploadOptions = uploadOptions.withLock(keyLock);
        uploadOptions = uploadOptions.withMetadata(mapStringString);
        uploadOptions = uploadOptions.withReplication(replication);
        uploadOptions = uploadOptions.withTags(mapStringString);
    }

    static void uploadPage() {
        uploadPage = new UploadPage(listUploadInfo, listString, aBoolean, text, text);
        listString = uploadPage.commonPrefixes();
        text = uploadPage.nextKey();
        text = uploadPage.nextUploadId();
        aBoolean = uploadPage.truncated();
        listUploadInfo = uploadPage.uploads();
    }

    static void uploadedPart() {
        uploadedPart = new UploadedPart(anInt, text);
        uploadedPart = new UploadedPart(anInt, text, text);
        text = uploadedPart.checksum();
        text = uploadedPart.etag();
        anInt = uploadedPart.number();
    }

    static void versionName() {
        text = VersionName.NULL_ID;
        versionName = new VersionName(text, text);
        aBoolean = VersionName.isId(text);
        text = versionName.key();
        text = versionName.versionId();
    }

    static void versionPage() {
        versionPage = new VersionPage(listKeyVersion, listString, aBoolean, text, text);
        listString = versionPage.commonPrefixes();
        text = versionPage.nextKey();
        text = versionPage.nextVersionId();
        aBoolean = versionPage.truncated();
        listKeyVersion = versionPage.versions();
    }

    static void volumeChange() {
        volumeChange = VolumeChange.NONE;
        volumeChange = new VolumeChange(text, longObject, longObject);
        longObject = volumeChange.namespaceQuota();
        text = volumeChange.owner();
        longObject = volumeChange.spaceQuota();
        volumeChange = volumeChange.withNamespaceQuota(aLong);
        volumeChange = volumeChange.withOwner(text);
        volumeChange = volumeChange.withSpaceQuota(aLong);
    }

    static void volumeInfo() {
        volumeInfo = new VolumeInfo(text, text, aLong, aLong, aLong, aLong, aLong, aLong);
        aLong = volumeInfo.createdMillis();
        aLong = volumeInfo.modifiedMillis();
        text = volumeInfo.name();
        aLong = volumeInfo.namespaceQuota();
        aLong = volumeInfo.objectId();
        text = volumeInfo.owner();
        aLong = volumeInfo.spaceQuota();
        aLong = volumeInfo.usedNamespace();
    }

    static void volumeOptions() {
        volumeOptions = VolumeOptions.DEFAULT;
        volumeOptions = new VolumeOptions(text, aLong, aLong);
        aLong = volumeOptions.namespaceQuota();
        text = volumeOptions.owner();
        aLong = volumeOptions.spaceQuota();
        volumeOptions = volumeOptions.withNamespaceQuota(aLong);
        volumeOptions = volumeOptions.withOwner(text);
        volumeOptions = volumeOptions.withSpaceQuota(aLong);
    }

    static void expiration() {
        expiration = Expiration.getDefaultInstance();
        expirationBuilder = Expiration.newBuilder();
        aLong = expiration.getMillis();
        expirationBuilder = expirationBuilder.setMillis(aLong);
        text = expiration.getRuleId();
        expirationBuilder = expirationBuilder.setRuleId(text);
        expiration = expirationBuilder.build();
    }

    static void replication() {
        replication = Replication.getDefaultInstance();
        replicationBuilder = Replication.newBuilder();
        replicationType = replication.getType();
        replicationBuilder = replicationBuilder.setType(replicationType);
        anInt = replication.getFactor();
        replicationBuilder = replicationBuilder.setFactor(anInt);
        replication = replicationBuilder.build();
    }

    static void versioning() {
        versioning = Versioning.ENABLED;
        versioning = Versioning.SUSPENDED;
        versioning = Versioning.UNVERSIONED;
    }

    static void bucketLayout() {
        bucketLayout = BucketLayout.BUCKET_LAYOUT_UNSPECIFIED;
        bucketLayout = BucketLayout.FILE_SYSTEM_OPTIMIZED;
        bucketLayout = BucketLayout.LEGACY;
        bucketLayout = BucketLayout.OBJECT_STORE;
    }

    static void bucketConfiguration() {
        bucketConfiguration = BucketConfiguration.getDefaultInstance();
        bucketConfigurationBuilder = BucketConfiguration.newBuilder();
        bucketConfigurationKind = bucketConfiguration.getKind();
        bucketConfigurationBuilder = bucketConfigurationBuilder.setKind(bucketConfigurationKind);
        byteString = bucketConfiguration.getDocument();
        bucketConfigurationBuilder = bucketConfigurationBuilder.setDocument(byteString);
        lifecycle = bucketConfiguration.getLifecycle();
        aBoolean = bucketConfiguration.hasLifecycle();
        bucketConfigurationBuilder = bucketConfigurationBuilder.setLifecycle(lifecycle);
        aLong = bucketConfiguration.getUpdateId();
        bucketConfigurationBuilder = bucketConfigurationBuilder.setUpdateId(aLong);
        aLong = bucketConfiguration.getModifiedMillis();
        bucketConfigurationBuilder = bucketConfigurationBuilder.setModifiedMillis(aLong);
        defaultRetention = bucketConfiguration.getDefaultRetention();
        aBoolean = bucketConfiguration.hasDefaultRetention();
        bucketConfigurationBuilder = bucketConfigurationBuilder.setDefaultRetention(defaultRetention);
        notificationRules = bucketConfiguration.getNotification();
        aBoolean = bucketConfiguration.hasNotification();
        bucketConfigurationBuilder = bucketConfigurationBuilder.setNotification(notificationRules);
        bucketConfiguration = bucketConfigurationBuilder.build();
    }

    static void setting() {
        settingInetSocketAddress = Setting.address(text, text, anInt, text);
        listString = settingString.aliases();
        settingString = settingString.alias(stringArray);
        settingClientSettingsChecksumChoice =
                Setting.choice(text, classClientSettingsChecksumChoice, clientSettingsChecksumChoice, text);
        settingDouble = Setting.decimal(text, adouble, adouble, adouble, text);
        text = settingString.defaultText();
        text = settingString.doc();
        settingDuration = Setting.duration(text, text, text);
        settingBoolean = Setting.flag(text, aBoolean, text);
        settingInteger = Setting.integer(text, anInt, anInt, anInt, text);
        settingKind = settingString.kind();
        settingListString = Setting.list(text, text, text);
        settingString = settingString.named(text);
        text = settingString.name();
        settingListPath = Setting.paths(text, text, text);
        settingLong = Setting.size(text, text, text);
        settingString = Setting.text(text, text, text);
    }

    static void clientSettingsChecksumChoice() {
        clientSettingsChecksumChoice = ClientSettings.ChecksumChoice.CRC32;
        clientSettingsChecksumChoice = ClientSettings.ChecksumChoice.CRC32C;
        clientSettingsChecksumChoice = ClientSettings.ChecksumChoice.MD5;
        clientSettingsChecksumChoice = ClientSettings.ChecksumChoice.NONE;
        clientSettingsChecksumChoice = ClientSettings.ChecksumChoice.SHA256;
        checksumType = clientSettingsChecksumChoice.type();
    }

    static void settings() {
        text = Settings.SITE_FILE;
        settings.check(collectionAnySettingAny);
        path = Settings.defaultDirectory();
        settings = Settings.defaults();
        text = settings.get(settingString);
        mapStringString = settings.given();
        aBoolean = settings.isSet(settingAny);
        settings = Settings.loadFile(path, mapStringString);
        settings = Settings.load(path, mapStringString);
        settings = Settings.of(mapStringString);
        listString = settings.problems(collectionAnySettingAny);
        optionalString = settings.text(text);
        settings = settings.with(settingAny, object);
        settings = settings.with(text, text);
    }

    static void condition() {
        condition = Condition.getDefaultInstance();
        conditionBuilder = Condition.newBuilder();
        aBoolean = condition.getExists();
        conditionBuilder = conditionBuilder.setExists(aBoolean);
        aBoolean = condition.getAbsent();
        conditionBuilder = conditionBuilder.setAbsent(aBoolean);
        text = condition.getEtag();
        conditionBuilder = conditionBuilder.setEtag(text);
        text = condition.getNotEtag();
        conditionBuilder = conditionBuilder.setNotEtag(text);
        aLong = condition.getModifiedSeconds();
        aBoolean = condition.hasModifiedSeconds();
        conditionBuilder = conditionBuilder.setModifiedSeconds(aLong);
        aLong = condition.getSize();
        aBoolean = condition.hasSize();
        conditionBuilder = conditionBuilder.setSize(aLong);
        aLong = condition.getUpdateId();
        conditionBuilder = conditionBuilder.setUpdateId(aLong);
        condition = conditionBuilder.build();
    }

    static void errorCode() {
        errorCode = ErrorCode.ACCESS_ID_NOT_FOUND;
        errorCode = ErrorCode.ATOMIC_WRITE_CONFLICT;
        errorCode = ErrorCode.BLOCK_ALREADY_COMMITTED;
        errorCode = ErrorCode.BLOCK_NOT_COMMITTED;
        errorCode = ErrorCode.BLOCK_NOT_FOUND;
        errorCode = ErrorCode.BUCKET_ALREADY_EXISTS;
        errorCode = ErrorCode.BUCKET_CONFIGURATION_NOT_FOUND;
        errorCode = ErrorCode.BUCKET_NOT_EMPTY;
        errorCode = ErrorCode.BUCKET_NOT_FOUND;
        errorCode = ErrorCode.BUSY;
        errorCode = ErrorCode.CHECKSUM_MISMATCH;
        errorCode = ErrorCode.CONFIGURATION;
        errorCode = ErrorCode.CONTAINER_NOT_FOUND;
        errorCode = ErrorCode.CONTAINER_NOT_OPEN;
        errorCode = ErrorCode.CONTAINER_UNHEALTHY;
        errorCode = ErrorCode.CORRUPT;
        errorCode = ErrorCode.DISK_OUT_OF_SPACE;
        errorCode = ErrorCode.ENCRYPTION_KEY_NOT_FOUND;
        errorCode = ErrorCode.ENTITY_TOO_LARGE;
        errorCode = ErrorCode.ENTITY_TOO_SMALL;
        errorCode = ErrorCode.ETAG_MATCH;
        errorCode = ErrorCode.ETAG_MISMATCH;
        errorCode = ErrorCode.ETAG_NOT_AVAILABLE;
        errorCode = ErrorCode.INTERNAL_ERROR;
        errorCode = ErrorCode.INVALID_ARGUMENT;
        errorCode = ErrorCode.INVALID_BUCKET_NAME;
        errorCode = ErrorCode.INVALID_BUCKET_STATE;
        errorCode = ErrorCode.INVALID_KEY_NAME;
        errorCode = ErrorCode.INVALID_PART;
        errorCode = ErrorCode.INVALID_PART_ORDER;
        errorCode = ErrorCode.INVALID_RANGE;
        errorCode = ErrorCode.INVALID_STATE;
        errorCode = ErrorCode.INVALID_VOLUME_NAME;
        errorCode = ErrorCode.IO_ERROR;
        errorCode = ErrorCode.IS_DELETE_MARKER;
        errorCode = ErrorCode.KEY_ALREADY_EXISTS;
        errorCode = ErrorCode.KEY_IS_ENCRYPTED;
        errorCode = ErrorCode.KEY_NAME_TOO_LONG;
        errorCode = ErrorCode.KEY_NOT_FOUND;
        errorCode = ErrorCode.METADATA_TOO_LARGE;
        errorCode = ErrorCode.NOT_IMPLEMENTED;
        errorCode = ErrorCode.NOT_LEADER;
        errorCode = ErrorCode.NOT_READY;
        errorCode = ErrorCode.NO_OBJECT_LOCK;
        errorCode = ErrorCode.NO_PIPELINE;
        errorCode = ErrorCode.NO_SUCH_UPLOAD;
        errorCode = ErrorCode.NO_SUCH_VERSION;
        errorCode = ErrorCode.OBJECT_LOCKED;
        errorCode = ErrorCode.PERMISSION_DENIED;
        errorCode = ErrorCode.PIPELINE_NOT_FOUND;
        errorCode = ErrorCode.QUOTA_ERROR;
        errorCode = ErrorCode.QUOTA_EXCEEDED;
        errorCode = ErrorCode.SCM_IN_SAFE_MODE;
        errorCode = ErrorCode.SESSION_NOT_FOUND;
        errorCode = ErrorCode.SIZE_MISMATCH;
        errorCode = ErrorCode.TIMEOUT;
        errorCode = ErrorCode.TIME_MISMATCH;
        errorCode = ErrorCode.TOO_MANY_BUCKETS;
        errorCode = ErrorCode.UNKNOWN_DATANODE;
        errorCode = ErrorCode.UNREACHABLE;
        errorCode = ErrorCode.VOLUME_ALREADY_EXISTS;
        errorCode = ErrorCode.VOLUME_NOT_EMPTY;
        errorCode = ErrorCode.VOLUME_NOT_FOUND;
        errorCode = ErrorCode.WRONG_CLUSTER;
        anInt = errorCode.exitCode();
        ozoneException = errorCode.failure(text);
        ozoneException = errorCode.failure(text, objects);
        optionalErrorCode = ErrorCode.find(text);
        statusCode = errorCode.grpc();
        anInt = errorCode.httpStatus();
        errorCodeRetry = errorCode.retry();
        text = errorCode.s3Code();
    }

    static void ozoneException() {
        ozoneException = new OzoneException(errorCode, text);
        ozoneException = new OzoneException(errorCode, text, throwable);
        runtimeException = ozoneException;
        errorCode = ozoneException.code();
        optionalString = ozoneException.leader();
        ozoneException = OzoneException.notLeader(text, text);
    }

    static void keyLock() {
        keyLock = KeyLock.getDefaultInstance();
        keyLockBuilder = KeyLock.newBuilder();
        retention = keyLock.getRetention();
        aBoolean = keyLock.hasRetention();
        keyLockBuilder = keyLockBuilder.setRetention(retention);
        aBoolean = keyLock.getLegalHold();
        aBoolean = keyLock.hasLegalHold();
        keyLockBuilder = keyLockBuilder.setLegalHold(aBoolean);
        keyLock = keyLockBuilder.build();
    }

    static void encryption() {
        encryption = Encryption.getDefaultInstance();
        encryptionBuilder = Encryption.newBuilder();
        encryptionScheme = encryption.getScheme();
        encryptionBuilder = encryptionBuilder.setScheme(encryptionScheme);
        byteString = encryption.getWrappedKey();
        encryptionBuilder = encryptionBuilder.setWrappedKey(byteString);
        byteString = encryption.getNonce();
        encryptionBuilder = encryptionBuilder.setNonce(byteString);
        text = encryption.getKeyId();
        encryptionBuilder = encryptionBuilder.setKeyId(text);
        text = encryption.getProvider();
        encryptionBuilder = encryptionBuilder.setProvider(text);
        text = encryption.getContext();
        encryptionBuilder = encryptionBuilder.setContext(text);
        aBoolean = encryption.getBucketKey();
        encryptionBuilder = encryptionBuilder.setBucketKey(aBoolean);
        encryption = encryptionBuilder.build();
    }

    static void blockLocation() {
        blockLocation = BlockLocation.getDefaultInstance();
        blockLocationBuilder = BlockLocation.newBuilder();
        block = blockLocation.getBlock();
        aBoolean = blockLocation.hasBlock();
        blockLocationBuilder = blockLocationBuilder.setBlock(block);
        pipeline = blockLocation.getPipeline();
        aBoolean = blockLocation.hasPipeline();
        blockLocationBuilder = blockLocationBuilder.setPipeline(pipeline);
        byteString = blockLocation.getToken();
        blockLocationBuilder = blockLocationBuilder.setToken(byteString);
        blockLocation = blockLocationBuilder.build();
    }

    static void bucketAccess() {
        bucketAccess = BucketAccess.getDefaultInstance();
        bucketAccessBuilder = BucketAccess.newBuilder();
        text = bucketAccess.getOwner();
        bucketAccessBuilder = bucketAccessBuilder.setOwner(text);
        listBucketConfiguration = bucketAccess.getConfigurationsList();
        bucketAccessBuilder = bucketAccessBuilder.addConfigurations(bucketConfiguration);
        text = bucketAccess.getVolumeOwner();
        bucketAccessBuilder = bucketAccessBuilder.setVolumeOwner(text);
        bucketAccess = bucketAccessBuilder.build();
    }

    static void bucketConfigurationKind() {
        bucketConfigurationKind = BucketConfigurationKind.ACL;
        bucketConfigurationKind = BucketConfigurationKind.BUCKET_CONFIGURATION_KIND_UNSPECIFIED;
        bucketConfigurationKind = BucketConfigurationKind.CORS;
        bucketConfigurationKind = BucketConfigurationKind.ENCRYPTION;
        bucketConfigurationKind = BucketConfigurationKind.LIFECYCLE;
        bucketConfigurationKind = BucketConfigurationKind.LOGGING;
        bucketConfigurationKind = BucketConfigurationKind.NOTIFICATION;
        bucketConfigurationKind = BucketConfigurationKind.OBJECT_LOCK;
        bucketConfigurationKind = BucketConfigurationKind.OWNERSHIP_CONTROLS;
        bucketConfigurationKind = BucketConfigurationKind.POLICY;
        bucketConfigurationKind = BucketConfigurationKind.PUBLIC_ACCESS_BLOCK;
        bucketConfigurationKind = BucketConfigurationKind.TAGGING;
    }

    static void encryptionKey() {
        encryptionKey = EncryptionKey.getDefaultInstance();
        encryptionKeyBuilder = EncryptionKey.newBuilder();
        text = encryptionKey.getName();
        encryptionKeyBuilder = encryptionKeyBuilder.setName(text);
        listEncryptionKeyVersion = encryptionKey.getVersionsList();
        encryptionKeyBuilder = encryptionKeyBuilder.addVersions(encryptionKeyVersion);
        encryptionKey = encryptionKeyBuilder.build();
    }

    static void replicationType() {
        replicationType = ReplicationType.EC;
        replicationType = ReplicationType.RATIS;
        replicationType = ReplicationType.REPLICATION_TYPE_UNSPECIFIED;
        replicationType = ReplicationType.STAND_ALONE;
    }

    static void lifecycle() {
        lifecycle = Lifecycle.getDefaultInstance();
        lifecycleBuilder = Lifecycle.newBuilder();
        listLifecycleRule = lifecycle.getRulesList();
        lifecycleBuilder = lifecycleBuilder.addRules(lifecycleRule);
        lifecycle = lifecycleBuilder.build();
    }

    static void defaultRetention() {
        defaultRetention = DefaultRetention.getDefaultInstance();
        defaultRetentionBuilder = DefaultRetention.newBuilder();
        retentionMode = defaultRetention.getMode();
        defaultRetentionBuilder = defaultRetentionBuilder.setMode(retentionMode);
        anInt = defaultRetention.getDays();
        defaultRetentionBuilder = defaultRetentionBuilder.setDays(anInt);
        anInt = defaultRetention.getYears();
        defaultRetentionBuilder = defaultRetentionBuilder.setYears(anInt);
        defaultRetention = defaultRetentionBuilder.build();
    }

    static void notificationRules() {
        notificationRules = NotificationRules.getDefaultInstance();
        notificationRulesBuilder = NotificationRules.newBuilder();
        listNotificationRule = notificationRules.getRulesList();
        notificationRulesBuilder = notificationRulesBuilder.addRules(notificationRule);
        aBoolean = notificationRules.getUntested();
        notificationRulesBuilder = notificationRulesBuilder.setUntested(aBoolean);
        notificationRules = notificationRulesBuilder.build();
    }

    static void settingKind() {
        settingKind = Setting.Kind.ADDRESS;
        settingKind = Setting.Kind.BOOLEAN;
        settingKind = Setting.Kind.CHOICE;
        settingKind = Setting.Kind.DECIMAL;
        settingKind = Setting.Kind.DURATION;
        settingKind = Setting.Kind.INTEGER;
        settingKind = Setting.Kind.LIST;
        settingKind = Setting.Kind.PATHS;
        settingKind = Setting.Kind.SIZE;
        settingKind = Setting.Kind.TEXT;
    }

    static void checksumType() {
        checksumType = ChecksumType.CHECKSUM_CRC32;
        checksumType = ChecksumType.CHECKSUM_CRC32C;
        checksumType = ChecksumType.CHECKSUM_MD5;
        checksumType = ChecksumType.CHECKSUM_NONE;
        checksumType = ChecksumType.CHECKSUM_SHA256;
    }

    static void errorCodeRetry() {
        errorCodeRetry = ErrorCode.Retry.ELSEWHERE;
        errorCodeRetry = ErrorCode.Retry.LATER;
        errorCodeRetry = ErrorCode.Retry.NEVER;
    }

    static void retention() {
        retention = Retention.getDefaultInstance();
        retentionBuilder = Retention.newBuilder();
        retentionMode = retention.getMode();
        retentionBuilder = retentionBuilder.setMode(retentionMode);
        aLong = retention.getUntilMillis();
        retentionBuilder = retentionBuilder.setUntilMillis(aLong);
        retention = retentionBuilder.build();
    }

    static void encryptionScheme() {
        encryptionScheme = EncryptionScheme.ENCRYPTION_SCHEME_UNSPECIFIED;
        encryptionScheme = EncryptionScheme.SSE_C;
        encryptionScheme = EncryptionScheme.SSE_KMS;
        encryptionScheme = EncryptionScheme.SSE_S3;
    }

    static void block() {
        block = Block.getDefaultInstance();
        blockBuilder = Block.newBuilder();
        blockId = block.getId();
        aBoolean = block.hasId();
        blockBuilder = blockBuilder.setId(blockId);
        aLong = block.getLength();
        blockBuilder = blockBuilder.setLength(aLong);
        aLong = block.getBcsid();
        blockBuilder = blockBuilder.setBcsid(aLong);
        block = blockBuilder.build();
    }

    static void pipeline() {
        pipeline = Pipeline.getDefaultInstance();
        pipelineBuilder = Pipeline.newBuilder();
        text = pipeline.getId();
        pipelineBuilder = pipelineBuilder.setId(text);
        replication = pipeline.getReplication();
        aBoolean = pipeline.hasReplication();
        pipelineBuilder = pipelineBuilder.setReplication(replication);
        pipelineState = pipeline.getState();
        pipelineBuilder = pipelineBuilder.setState(pipelineState);
        listDatanode = pipeline.getMembersList();
        pipelineBuilder = pipelineBuilder.addMembers(datanode);
        text = pipeline.getLeader();
        pipelineBuilder = pipelineBuilder.setLeader(text);
        aLong = pipeline.getCreatedMillis();
        pipelineBuilder = pipelineBuilder.setCreatedMillis(aLong);
        pipeline = pipelineBuilder.build();
    }

    static void encryptionKeyVersion() {
        encryptionKeyVersion = EncryptionKeyVersion.getDefaultInstance();
        encryptionKeyVersionBuilder = EncryptionKeyVersion.newBuilder();
        byteString = encryptionKeyVersion.getMaterial();
        encryptionKeyVersionBuilder = encryptionKeyVersionBuilder.setMaterial(byteString);
        aLong = encryptionKeyVersion.getCreatedMillis();
        encryptionKeyVersionBuilder = encryptionKeyVersionBuilder.setCreatedMillis(aLong);
        encryptionKeyVersion = encryptionKeyVersionBuilder.build();
    }

    static void lifecycleRule() {
        lifecycleRule = LifecycleRule.getDefaultInstance();
        lifecycleRuleBuilder = LifecycleRule.newBuilder();
        text = lifecycleRule.getId();
        lifecycleRuleBuilder = lifecycleRuleBuilder.setId(text);
        aBoolean = lifecycleRule.getEnabled();
        lifecycleRuleBuilder = lifecycleRuleBuilder.setEnabled(aBoolean);
        text = lifecycleRule.getPrefix();
        lifecycleRuleBuilder = lifecycleRuleBuilder.setPrefix(text);
        listKeyValue = lifecycleRule.getTagsList();
        lifecycleRuleBuilder = lifecycleRuleBuilder.addTags(keyValue);
        aLong = lifecycleRule.getSizeGreaterThan();
        aBoolean = lifecycleRule.hasSizeGreaterThan();
        lifecycleRuleBuilder = lifecycleRuleBuilder.setSizeGreaterThan(aLong);
        aLong = lifecycleRule.getSizeLessThan();
        aBoolean = lifecycleRule.hasSizeLessThan();
        lifecycleRuleBuilder = lifecycleRuleBuilder.setSizeLessThan(aLong);
        anInt = lifecycleRule.getExpirationDays();
        lifecycleRuleBuilder = lifecycleRuleBuilder.setExpirationDays(anInt);
        aLong = lifecycleRule.getExpirationDateMillis();
        lifecycleRuleBuilder = lifecycleRuleBuilder.setExpirationDateMillis(aLong);
        anInt = lifecycleRule.getAbortUploadDays();
        lifecycleRuleBuilder = lifecycleRuleBuilder.setAbortUploadDays(anInt);
        anInt = lifecycleRule.getNoncurrentDays();
        lifecycleRuleBuilder = lifecycleRuleBuilder.setNoncurrentDays(anInt);
        anInt = lifecycleRule.getNewerNoncurrentVersions();
        lifecycleRuleBuilder = lifecycleRuleBuilder.setNewerNoncurrentVersions(anInt);
        aBoolean = lifecycleRule.getExpiredDeleteMarkers();
        aBoolean = lifecycleRule.hasExpiredDeleteMarkers();
        lifecycleRuleBuilder = lifecycleRuleBuilder.setExpiredDeleteMarkers(aBoolean);
        lifecycleRule = lifecycleRuleBuilder.build();
    }

    static void retentionMode() {
        retentionMode = RetentionMode.COMPLIANCE;
        retentionMode = RetentionMode.GOVERNANCE;
        retentionMode = RetentionMode.RETENTION_MODE_UNSPECIFIED;
    }

    static void notificationRule() {
        notificationRule = NotificationRule.getDefaultInstance();
        notificationRuleBuilder = NotificationRule.newBuilder();
        text = notificationRule.getId();
        notificationRuleBuilder = notificationRuleBuilder.setId(text);
        text = notificationRule.getTarget();
        notificationRuleBuilder = notificationRuleBuilder.setTarget(text);
        listNotificationEvent = notificationRule.getEventsList();
        notificationRuleBuilder = notificationRuleBuilder.addEvents(notificationEvent);
        text = notificationRule.getPrefix();
        notificationRuleBuilder = notificationRuleBuilder.setPrefix(text);
        text = notificationRule.getSuffix();
        notificationRuleBuilder = notificationRuleBuilder.setSuffix(text);
        notificationRule = notificationRuleBuilder.build();
    }

    static void blockId() {
        blockId = BlockId.getDefaultInstance();
        blockIdBuilder = BlockId.newBuilder();
        aLong = blockId.getContainerId();
        blockIdBuilder = blockIdBuilder.setContainerId(aLong);
        aLong = blockId.getLocalId();
        blockIdBuilder = blockIdBuilder.setLocalId(aLong);
        blockId = blockIdBuilder.build();
    }

    static void pipelineState() {
        pipelineState = PipelineState.PIPELINE_ALLOCATED;
        pipelineState = PipelineState.PIPELINE_CLOSED;
        pipelineState = PipelineState.PIPELINE_DORMANT;
        pipelineState = PipelineState.PIPELINE_OPEN;
        pipelineState = PipelineState.PIPELINE_STATE_UNSPECIFIED;
    }

    static void datanode() {
        datanode = Datanode.getDefaultInstance();
        datanodeBuilder = Datanode.newBuilder();
        text = datanode.getUuid();
        datanodeBuilder = datanodeBuilder.setUuid(text);
        text = datanode.getHost();
        datanodeBuilder = datanodeBuilder.setHost(text);
        anInt = datanode.getDataPort();
        datanodeBuilder = datanodeBuilder.setDataPort(anInt);
        anInt = datanode.getRatisPort();
        datanodeBuilder = datanodeBuilder.setRatisPort(anInt);
        text = datanode.getLocation();
        datanodeBuilder = datanodeBuilder.setLocation(text);
        datanode = datanodeBuilder.build();
    }

    static void keyValue() {
        keyValue = KeyValue.getDefaultInstance();
        keyValueBuilder = KeyValue.newBuilder();
        text = keyValue.getKey();
        keyValueBuilder = keyValueBuilder.setKey(text);
        text = keyValue.getValue();
        keyValueBuilder = keyValueBuilder.setValue(text);
        keyValue = keyValueBuilder.build();
    }

    static void notificationEvent() {
        notificationEvent = NotificationEvent.LIFECYCLE_EXPIRATION_DELETE;
        notificationEvent = NotificationEvent.LIFECYCLE_EXPIRATION_DELETE_MARKER_CREATED;
        notificationEvent = NotificationEvent.NOTIFICATION_EVENT_UNSPECIFIED;
        notificationEvent = NotificationEvent.OBJECT_ACL_PUT;
        notificationEvent = NotificationEvent.OBJECT_CREATED_COMPLETE_MULTIPART_UPLOAD;
        notificationEvent = NotificationEvent.OBJECT_CREATED_COPY;
        notificationEvent = NotificationEvent.OBJECT_CREATED_POST;
        notificationEvent = NotificationEvent.OBJECT_CREATED_PUT;
        notificationEvent = NotificationEvent.OBJECT_REMOVED_DELETE;
        notificationEvent = NotificationEvent.OBJECT_REMOVED_DELETE_MARKER_CREATED;
        notificationEvent = NotificationEvent.OBJECT_TAGGING_DELETE;
        notificationEvent = NotificationEvent.OBJECT_TAGGING_PUT;
        notificationEvent = NotificationEvent.TEST_EVENT;
    }
}
