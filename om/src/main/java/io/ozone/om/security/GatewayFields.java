package io.ozone.om.security;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.ozone.common.acl.GatewayMetadata;
import io.ozone.common.error.ErrorCode;
import io.ozone.kv.Reader;
import io.ozone.om.state.Refusal;
import io.ozone.wire.KeyValue;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.CreateKeyCommand;
import java.util.ArrayList;
import java.util.List;

/** Refuses {@link GatewayMetadata} in the commands of other clients, wherever a command has metadata. */
final class GatewayFields {
    private GatewayFields() {}

    /** A key that is written again may keep the ACL that is in force. */
    static void refuse(Reader stored, Message command) {
        for (KeyValue entry : metadataIn(command)) {
            if (GatewayMetadata.NAMES.contains(entry.getKey()) && !isKept(stored, command, entry)) {
                throw new Refusal(
                        ErrorCode.PERMISSION_DENIED,
                        "Only S3 gateways and administrators may set the metadata '" + entry.getKey()
                                + "'. Leave it out, and set the object's ACL through S3");
            }
        }
    }

    private static List<KeyValue> metadataIn(Message message) {
        List<KeyValue> found = new ArrayList<>();
        message.getAllFields().forEach((field, value) -> {
            if (field.getJavaType() != FieldDescriptor.JavaType.MESSAGE
                    || field.getName().equals("tags")) {
                return;
            }
            for (Object part : field.isRepeated() ? (List<?>) value : List.of(value)) {
                found.addAll(part instanceof KeyValue entry ? List.of(entry) : metadataIn((Message) part));
            }
        });
        return found;
    }

    private static boolean isKept(Reader stored, Message command, KeyValue entry) {
        if (!entry.getKey().equals(GatewayMetadata.ACL)
                || !(command instanceof CreateKeyCommand || command instanceof CommitKeyCommand)) {
            return false;
        }
        String name = command instanceof CommitKeyCommand commit
                ? KeptAcls.targetOf(stored, commit)
                : Demand.text(command, "key");
        String acl = KeptAcls.inForce(stored, Demand.text(command, "volume"), Demand.text(command, "bucket"), name);
        return !acl.isEmpty() && acl.equals(entry.getValue());
    }
}
