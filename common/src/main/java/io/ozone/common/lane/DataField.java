package io.ozone.common.lane;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.grpc.MethodDescriptor;

/** The field {@code data} of a message. gRPC carries it within the message, the lane beside it. */
public final class DataField {
    private static final String NAME = "data";

    private DataField() {}

    /** Empty for a message without that field. */
    public static SharedBuffer of(Message message) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByName(NAME);
        return field == null ? SharedBuffer.EMPTY : SharedBuffer.wrap((ByteString) message.getField(field));
    }

    /** The message with the data, which may be released afterwards: gRPC keeps messages for as long as it likes. */
    @SuppressWarnings("unchecked")
    public static <M extends Message> M with(M message, SharedBuffer data) {
        return data.length() == 0
                ? message
                : (M) message.toBuilder()
                        .setField(message.getDescriptorForType().findFieldByName(NAME), data.lasting())
                        .build();
    }

    /** The parser of the messages of a generated service. */
    @SuppressWarnings("unchecked")
    public static <M> Parser<M> parser(MethodDescriptor.Marshaller<M> marshaller) {
        return (Parser<M>) ((Message) ((MethodDescriptor.PrototypeMarshaller<M>) marshaller).getMessagePrototype())
                .getParserForType();
    }
}
