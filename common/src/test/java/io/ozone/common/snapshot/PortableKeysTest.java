package io.ozone.common.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.ozone.wire.om.Key;
import org.junit.jupiter.api.Test;

class PortableKeysTest {
    /** A field that nobody has classified would be lost at a second site, and no verification would notice. */
    @Test
    void everyFieldOfAKeyIsCopiedOrKnownToBelongToOneCluster() {
        assertThat(Key.getDescriptor().getFields().stream()
                        .filter(field -> !PortableKeys.of(withValue(field))
                                .getAllFields()
                                .containsKey(field))
                        .map(FieldDescriptor::getName))
                .containsExactlyInAnyOrder("""
                        object_id update_id replication blocks part_number version null_place
                        directory_id writer other_name children writer_order first_session
                        rename_order lease growing reopened_id pinned cut_ends revoked""".split("\\s+"));
    }

    private static Key withValue(FieldDescriptor field) {
        Key.Builder key = Key.newBuilder();
        Object value = switch (field.getJavaType()) {
            case MESSAGE -> key.newBuilderForField(field).build();
            case STRING -> "text";
            case BOOLEAN -> true;
            case INT -> 1;
            default -> 1L;
        };
        return (field.isRepeated() ? key.addRepeatedField(field, value) : key.setField(field, value)).build();
    }

    @Test
    void aTimeThatAClientSetsNeitherChangesTheContentNorHidesAChange() {
        Key written = Key.newBuilder().setEtag("chosen").setModifiedMillis(10).build();
        Key touched =
                written.toBuilder().setModifiedMillis(5).setWrittenMillis(10).build();
        Key rewritten = written.toBuilder().setWrittenMillis(20).build();

        assertThat(PortableKeys.content(touched)).isEqualTo(PortableKeys.content(written));
        assertThat(PortableKeys.content(rewritten)).isNotEqualTo(PortableKeys.content(written));
    }
}
