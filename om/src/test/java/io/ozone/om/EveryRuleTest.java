package io.ozone.om;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import io.ozone.common.error.ErrorCode;
import io.ozone.common.error.OzoneException;
import io.ozone.wire.Caller;
import io.ozone.wire.om.AclObject;
import io.ozone.wire.om.OmCommand;
import io.ozone.wire.om.OmCommand.CommandCase;
import io.ozone.wire.om.OmQuery;
import io.ozone.wire.om.OmQuery.QueryCase;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends every command and query for a key of Alice: as Mallory, who has no rights, and as a gateway. */
@Tag("slow")
class EveryRuleTest extends OneOmTest {
    private static final Set<QueryCase> FOR_ALL = EnumSet.of(
            QueryCase.GET_READ_ONLY,
            QueryCase.SERVICE_LIST,
            QueryCase.LIST_VOLUMES,
            QueryCase.RENEW_LEASES,
            QueryCase.FIND_BUCKET,
            QueryCase.GET_SPACE);

    private long session;

    private void switchAclsOn() {
        client.put(V, B, "key", 1);
        session = client.open(OmCaller.opening(V, B, "key")).getSession();
        settings = settings.with(OmSettings.ACL_ENABLED, true).with(OmSettings.USER_GROUPS, "mallory=");
        restartAfter(om::close);
    }

    @Test
    void nobodyNeedsNoRights() {
        switchAclsOn();
        List<String> allowed = new ArrayList<>();
        try (OmCaller mallory = new OmCaller(om.address(), "mallory")) {
            for (CommandCase which : EnumSet.complementOf(EnumSet.of(CommandCase.COMMAND_NOT_SET))) {
                OmCommand.Builder command = OmCommand.newBuilder();
                fill(command, which.getNumber());
                if (mallory.refused(command) != ErrorCode.PERMISSION_DENIED) {
                    allowed.add(which.name());
                }
            }
            for (QueryCase which : EnumSet.complementOf(EnumSet.of(QueryCase.QUERY_NOT_SET))) {
                OmQuery.Builder query = OmQuery.newBuilder();
                fill(query, which.getNumber());
                if (FOR_ALL.contains(which)) {
                    mallory.query(query);
                } else if (mallory.refused(query) != ErrorCode.PERMISSION_DENIED) {
                    allowed.add(which.name());
                }
            }
        }
        assertThat(allowed).isEmpty();
    }

    @Test
    void aGatewayHasDecidedItself() {
        switchAclsOn();
        Caller gateway = Caller.newBuilder().setUser("mallory").setGateway(true).build();
        for (QueryCase which : EnumSet.complementOf(EnumSet.of(QueryCase.QUERY_NOT_SET))) {
            OmQuery.Builder query = OmQuery.newBuilder();
            fill(query, which.getNumber());
            try {
                client.queryAs(gateway, query);
            } catch (OzoneException e) {
                assertThat(e.code()).as(which.name()).isNotEqualTo(ErrorCode.PERMISSION_DENIED);
            }
        }
    }

    /** Sets the message of that number, with the names of what exists. */
    private void fill(Message.Builder whole, int number) {
        FieldDescriptor which = whole.getDescriptorForType().findFieldByNumber(number);
        Message.Builder message = whole.newBuilderForField(which);
        Map<String, Object> values = Map.ofEntries(
                Map.entry("volume", V),
                Map.entry("bucket", B),
                Map.entry("key", "key"),
                Map.entry("path", "key"),
                Map.entry("name", "key"),
                Map.entry("from_key", "key"),
                Map.entry("from_path", "key"),
                Map.entry("to_key", "other"),
                Map.entry("to_path", "other"),
                Map.entry("keys", List.of("key")),
                Map.entry("access_id", "alice"),
                Map.entry("session", session),
                Map.entry("object", AclObject.KEY_ACL.getValueDescriptor()));
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            Object value = values.get(field.getName());
            if (value != null
                    && field.isRepeated() == value instanceof List<?>
                    && field.getJavaType() != JavaType.MESSAGE) {
                message.setField(field, value);
            }
        }
        whole.setField(which, message.build());
    }
}
