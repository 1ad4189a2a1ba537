package io.ozone.om.state;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.wire.om.Bucket;
import io.ozone.wire.om.BucketName;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmCommand.CommandCase;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmQuery.QueryCase;
import java.util.HashSet;
import java.util.Set;

/**
 * Links are names for buckets of other volumes. Before a command enters the log, and before a query is answered, the
 * name of a link in it is replaced by that of the bucket. Only what concerns the link itself keeps its name.
 */
public final class BucketLinks {
    private static final Set<CommandCase> OF_LINK =
            Set.of(CommandCase.CREATE_BUCKET, CommandCase.DELETE_BUCKET, CommandCase.SET_BUCKET_PROPERTY);

    private BucketLinks() {}

    /** @throws Refusal DETECTED_LOOP_IN_BUCKET_LINKS */
    public static OmCommand follow(Reader reader, OmCommand command) {
        return OF_LINK.contains(command.getCommandCase()) ? command : (OmCommand) followInside(reader, command);
    }

    /** @throws Refusal DETECTED_LOOP_IN_BUCKET_LINKS */
    public static OmQuery follow(Reader reader, OmQuery query) {
        return query.getQueryCase() == QueryCase.INFO_BUCKET ? query : (OmQuery) followInside(reader, query);
    }

    /** @param whole has one of several messages, which names the bucket */
    private static Message followInside(Reader reader, Message whole) {
        FieldDescriptor which = whole.getOneofFieldDescriptor(
                whole.getDescriptorForType().getOneofs().get(0));
        if (which == null) {
            return whole;
        }
        Message named = (Message) whole.getField(which);
        Message followed = follow(reader, named);
        return followed == named
                ? whole
                : whole.toBuilder().setField(which, followed).build();
    }

    /** For any message with a volume and a bucket. */
    public static Message follow(Reader reader, Message named) {
        FieldDescriptor volume = named.getDescriptorForType().findFieldByName("volume");
        FieldDescriptor bucket = named.getDescriptorForType().findFieldByName("bucket");
        if (volume == null || bucket == null) {
            return named;
        }
        BucketName source = source(reader, (String) named.getField(volume), (String) named.getField(bucket));
        return source == null
                ? named
                : named.toBuilder()
                        .setField(volume, source.getVolume())
                        .setField(bucket, source.getBucket())
                        .build();
    }

    /** The bucket for which a link stands, which may be missing; null = it is no link. */
    public static BucketName source(Reader reader, String volume, String bucket) {
        BucketName last = null;
        Set<BucketName> seen = new HashSet<>();
        Bucket row = reader.get(OmTables.BUCKETS, Rows.bucket(volume, bucket)).orElse(null);
        while (row != null && row.hasSource()) {
            last = row.getSource();
            if (!seen.add(last)) {
                throw new Refusal(
                        ErrorCode.DETECTED_LOOP_IN_BUCKET_LINKS,
                        "Bucket " + volume + "/" + bucket + " is a link that leads to itself by way of "
                                + last.getVolume() + "/" + last.getBucket() + "; delete one of these links");
            }
            row = reader.get(OmTables.BUCKETS, Rows.bucket(last.getVolume(), last.getBucket()))
                    .orElse(null);
        }
        return last;
    }
}
