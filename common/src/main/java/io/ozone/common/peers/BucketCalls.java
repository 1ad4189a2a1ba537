package io.ozone.common.peers;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import io.ozone.wire.om.AclObject;
import io.ozone.wire.om.ChangeAclCommand;
import io.ozone.wire.om.CreateBucketCommand;
import io.ozone.wire.om.GetAclQuery;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmQuery;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Tells the calls that go to the OM group of their bucket from those that the root serves. */
@NullMarked
public final class BucketCalls {
    private record Fields(FieldDescriptor volume, FieldDescriptor bucket) {}

    private static final Map<String, Fields> NAMING = findFields();

    private BucketCalls() {}

    private static Map<String, Fields> findFields() {
        Map<String, Fields> found = new HashMap<>();
        Stream.of(OmCommand.getDescriptor(), OmQuery.getDescriptor())
                .flatMap(whole -> whole.getOneofs().get(0).getFields().stream())
                .filter(call -> !call.getMessageType().equals(CreateBucketCommand.getDescriptor()))
                .forEach(call -> {
                    FieldDescriptor volume = call.getMessageType().findFieldByName("volume");
                    FieldDescriptor bucket = call.getMessageType().findFieldByName("bucket");
                    if (volume != null && bucket != null) {
                        found.put(call.getFullName(), new Fields(volume, bucket));
                    }
                });
        return found;
    }

    /**
     * Returns {@code /volume/bucket}, which may be a link; empty = the call concerns no bucket that exists already.
     *
     * @param whole an {@link OmCommand} or {@link OmQuery}, or its builder
     */
    public static Optional<String> bucketOf(MessageOrBuilder whole) {
        FieldDescriptor which = whole.getOneofFieldDescriptor(
                whole.getDescriptorForType().getOneofs().get(0));
        Fields fields = which == null ? null : NAMING.get(which.getFullName());
        if (fields == null) {
            return Optional.empty();
        }
        Message call = (Message) whole.getField(which);
        String bucket = (String) call.getField(fields.bucket);
        return bucket.isEmpty() || isOfVolume(call)
                ? Optional.empty()
                : Optional.of("/" + call.getField(fields.volume) + "/" + bucket);
    }

    private static boolean isOfVolume(Message call) {
        return (call instanceof ChangeAclCommand change && change.getObject() == AclObject.VOLUME_ACL)
                || (call instanceof GetAclQuery get && get.getObject() == AclObject.VOLUME_ACL);
    }
}
