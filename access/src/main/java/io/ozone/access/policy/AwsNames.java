package io.ozone.access.policy;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Names that policies for AWS use, and that mean nothing here. Knowing them tells them from typing errors. */
@NullMarked
final class AwsNames {
    /** Actions of S3 on accounts, access points, jobs and the like. */
    static final Set<String> ACCOUNT_ACTIONS = ActionPatterns.prefixed("""
            AssociateAccessGrantsIdentityCenter CreateAccessGrant CreateAccessGrantsInstance
            CreateAccessGrantsLocation CreateAccessPoint CreateAccessPointForObjectLambda CreateJob
            CreateMultiRegionAccessPoint CreateStorageLensGroup DeleteAccessGrant DeleteAccessGrantsInstance
            DeleteAccessGrantsInstanceResourcePolicy DeleteAccessGrantsLocation DeleteAccessPoint
            DeleteAccessPointForObjectLambda DeleteAccessPointPolicy DeleteAccessPointPolicyForObjectLambda
            DeleteJobTagging DeleteMultiRegionAccessPoint DeleteStorageLensConfiguration
            DeleteStorageLensConfigurationTagging DeleteStorageLensGroup DescribeJob
            DescribeMultiRegionAccessPointOperation DissociateAccessGrantsIdentityCenter GetAccessGrant
            GetAccessGrantsInstance GetAccessGrantsInstanceForPrefix GetAccessGrantsInstanceResourcePolicy
            GetAccessGrantsLocation GetAccessPoint GetAccessPointConfigurationForObjectLambda
            GetAccessPointForObjectLambda GetAccessPointPolicy GetAccessPointPolicyForObjectLambda
            GetAccessPointPolicyStatus GetAccessPointPolicyStatusForObjectLambda GetAccountPublicAccessBlock
            GetDataAccess GetJobTagging GetMultiRegionAccessPoint GetMultiRegionAccessPointPolicy
            GetMultiRegionAccessPointPolicyStatus GetMultiRegionAccessPointRoutes GetStorageLensConfiguration
            GetStorageLensConfigurationTagging GetStorageLensDashboard GetStorageLensGroup ListAccessGrants
            ListAccessGrantsInstances ListAccessGrantsLocations ListAccessPoints ListAccessPointsForObjectLambda
            ListCallerAccessGrants ListJobs ListMultiRegionAccessPoints ListStorageLensConfigurations
            ListStorageLensGroups PutAccessGrantsInstanceResourcePolicy PutAccessPointConfigurationForObjectLambda
            PutAccessPointPolicy PutAccessPointPolicyForObjectLambda PutAccessPointPublicAccessBlock
            PutAccountPublicAccessBlock PutJobTagging PutMultiRegionAccessPointPolicy PutStorageLensConfiguration
            PutStorageLensConfigurationTagging SubmitMultiRegionAccessPointRoutes UpdateAccessGrantsLocation
            UpdateJobPriority UpdateJobStatus UpdateStorageLensGroup
            """);

    /** Operations of S3 that need an action of another name. AWS stores policies with them, and they have no effect. */
    static final Set<String> OPERATIONS = ActionPatterns.prefixed("""
            CompleteMultipartUpload CopyObject CreateBucketMetadataConfiguration CreateMultipartUpload CreateSession
            DeleteBucketAnalyticsConfiguration DeleteBucketCors DeleteBucketEncryption
            DeleteBucketIntelligentTieringConfiguration DeleteBucketInventoryConfiguration DeleteBucketLifecycle
            DeleteBucketMetadataConfiguration DeleteBucketMetricsConfiguration DeleteBucketReplication
            DeleteBucketTagging DeleteObjectAnnotation DeleteObjects DeletePublicAccessBlock
            GetBucketAccelerateConfiguration GetBucketAnalyticsConfiguration GetBucketDefaultStorageClass
            GetBucketEncryption GetBucketIntelligentTieringConfiguration GetBucketInventoryConfiguration
            GetBucketLifecycle GetBucketLifecycleConfiguration GetBucketMetadataConfiguration
            GetBucketMetricsConfiguration GetBucketNotificationConfiguration GetBucketReplication GetObjectAnnotation
            GetObjectLockConfiguration GetPart GetPublicAccessBlock HeadBucket HeadObject
            ListBucketAnalyticsConfigurations ListBucketIntelligentTieringConfigurations
            ListBucketInventoryConfigurations ListBucketMetricsConfigurations ListBuckets ListDirectoryBuckets
            ListMultipartUploads ListObjectAnnotations ListObjectVersions ListObjects ListObjectsV2 ListParts
            PutBucketAccelerateConfiguration PutBucketAnalyticsConfiguration PutBucketDefaultStorageClass
            PutBucketEncryption PutBucketIntelligentTieringConfiguration PutBucketInventoryConfiguration
            PutBucketLifecycle PutBucketLifecycleConfiguration PutBucketMetricsConfiguration
            PutBucketNotificationConfiguration PutBucketReplication PutObjectAnnotation PutObjectLockConfiguration
            PutPublicAccessBlock RenameObject SelectObjectContent UpdateBucketMetadataAnnotationTableConfiguration
            UploadPart UploadPartCopy WriteGetObjectResponse
            """);

    /** MinIO's own actions, whose operations the gateway lacks. */
    static final Set<String> OF_MINIO = ActionPatterns.prefixed("""
            ForceDeleteBucket ListenBucketNotification ListenNotification PutObjectFanOut ResetBucketReplicationState
            """);

    /** Keys that describe networks, organizations and features of AWS, so that no request here has them. */
    private static final Set<String> ABSENT_KEYS = lowerCase("""
            aws:AssumedRoot aws:CalledVia aws:CalledViaAWSMCP aws:CalledViaFirst aws:CalledViaLast
            aws:ChatbotSourceArn aws:Ec2InstanceSourcePrivateIPv4 aws:Ec2InstanceSourceVpc aws:IsMcpServiceAction
            aws:MultiFactorAuthAge aws:PrincipalOrgID aws:PrincipalOrgPaths aws:ResourceOrgID aws:ResourceOrgPaths
            aws:SourceIdentity aws:SourceOrgID aws:SourceOrgPaths aws:SourceOwner aws:SourceVpc aws:SourceVpcArn
            aws:SourceVpce aws:ViaAWSMCPService aws:VpcSourceIp aws:VpceAccount aws:VpceOrgID aws:VpceOrgPaths
            iam:AWSServiceName iam:AssociatedResourceArn iam:PassedToService iam:PermissionsBoundary
            s3:AccessGrantScope s3:AccessGrantsInstanceArn s3:AccessGrantsLocationScope s3:AccessPointNetworkOrigin
            s3:AccessPointTag/ s3:DataAccessPointAccount s3:DataAccessPointArn s3:ExistingJobOperation
            s3:ExistingJobPriority s3:InventoryAccessibleOptionalFields s3:JobSuspendedCause s3:RequestJobOperation
            s3:RequestJobPriority sts:AWSServiceName sts:SourceIdentity sts:DurationSeconds s3:BucketTag/
            s3:annotation-prefix s3:deliverySourceArn s3:destinationRegion s3:isReplicationPauseRequest s3:logType
            s3:max-annotation-results s3:object-lock-event-hold s3:object-lock-event-hold-duration-days
            s3:resourceArnBeingAuthorized s3:x-amz-bucket-namespace s3:x-amz-object-annotation-directive
            s3:x-amz-object-if-match iam:AccountPropertyNamespaces iam:DelegationDuration iam:DelegationRequestOwner
            iam:FIDO-FIPS-140-2-certification iam:FIDO-FIPS-140-3-certification iam:FIDO-certification
            iam:NotificationChannel iam:OrganizationsPolicyId iam:RegisterSecurityKey iam:RoleTemplateARN
            iam:ServiceSpecificCredentialAgeDays iam:ServiceSpecificCredentialServiceName iam:TemplateArn
            sts:IdentityTokenAudience sts:RequestContext/ sts:RequestContextProviders sts:RoleAuthorizedByIdp
            sts:SigningAlgorithm sts:TaskPolicyArn
            """);

    private static final Pattern OTHER_RESOURCE = Pattern.compile(
            "arn:aws:s3:[^:]*:[^:]*:(accesspoint|access-grants|async-request|job|storage-lens(-group)?)[/*].*");

    private AwsNames() {}

    static boolean isAbsentKey(String written) {
        return ABSENT_KEYS.contains(withoutTag(written));
    }

    /** Whether the ARN names something of S3 that is no bucket and no object. */
    static boolean isOtherResource(String arn) {
        return OTHER_RESOURCE.matcher(arn).matches();
    }

    /** Whether no request to the gateway needs any of the actions, because they belong to other services. */
    static boolean areOfOtherServices(List<String> actions) {
        return actions.stream().allMatch(action -> action.matches("(?!(?i:s3|iam|sts|ozone):)[A-Za-z0-9-]+:.+"));
    }

    private static String withoutTag(String key) {
        return key.substring(0, key.contains("/") ? key.indexOf('/') + 1 : key.length())
                .toLowerCase(Locale.ROOT);
    }

    private static Set<String> lowerCase(String names) {
        return Stream.of(names.strip().toLowerCase(Locale.ROOT).split("\\s+")).collect(Collectors.toUnmodifiableSet());
    }
}
