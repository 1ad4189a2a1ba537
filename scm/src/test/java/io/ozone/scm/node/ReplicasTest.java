package io.ozone.scm.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.ozone.wire.ContainerState;
import io.ozone.wire.scm.ContainerReport;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ReplicasTest {
    private static final int CONTAINERS = 40;
    private static final int DATANODES = 200;

    private final Names names = new Names();
    private final Replicas replicas = new Replicas(names);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void behavesLikeAMapOfReports(long seed) {
        Random random = new Random(seed);
        Map<Long, Map<String, ContainerReport>> model = new HashMap<>();
        for (int step = 0; step < 5_000; step++) {
            long id = 1 + random.nextInt(CONTAINERS);
            String uuid = "dn" + random.nextInt(random.nextInt(1 + DATANODES) + 1);
            Map<String, ContainerReport> own = model.computeIfAbsent(id, key -> new LinkedHashMap<>());
            if (random.nextInt(3) == 0) {
                replicas.remove(names.number(uuid), id);
                own.remove(uuid);
            } else {
                ContainerReport report = report(random, id);
                assertThat(replicas.put(names.number(uuid), report)).isEqualTo(!report.equals(own.put(uuid, report)));
            }
            // With the order, which placement and clients see.
            assertThat(List.copyOf(replicas.of(id).entrySet())).isEqualTo(List.copyOf(own.entrySet()));
            assertThat(replicas.known().contains(id)).isEqualTo(!own.isEmpty());
            assertThat(replicas.unclosed().contains(id))
                    .isEqualTo(own.values().stream()
                            .anyMatch(report -> report.getState() != ContainerState.CONTAINER_CLOSED));
        }
    }

    /** Few different ones, so that replicas agree as they do in a cluster. */
    private static ContainerReport report(Random random, long id) {
        return ContainerReport.newBuilder()
                .setContainerId(id)
                .setState(
                        random.nextInt(10) == 0
                                ? ContainerState.CONTAINER_QUASI_CLOSED
                                : ContainerState.CONTAINER_CLOSED)
                .setUsedBytes(5_000_000_000L + random.nextInt(2))
                .setPipelineId("pipeline" + id)
                .setOrigin(random.nextInt(5) == 0 ? "dn" + random.nextInt(DATANODES) : "")
                .build();
    }

    @Test
    void noFieldOfAReportIsLost() {
        ContainerReport.Builder report = ContainerReport.newBuilder();
        for (FieldDescriptor field : ContainerReport.getDescriptor().getFields()) {
            report.setField(field, field.isRepeated() ? List.of(value(field)) : value(field));
        }
        replicas.put(names.number("dn"), report.build());
        assertThat(replicas.of(report.getContainerId())).containsExactly(Map.entry("dn", report.build()));
    }

    private static Object value(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT -> field.getNumber();
            case LONG -> (long) field.getNumber() << 40;
            case BOOLEAN -> true;
            case STRING -> "text" + field.getNumber();
            case ENUM -> value(field.getEnumType());
            default -> throw new IllegalArgumentException("add a value for " + field);
        };
    }

    private static Object value(EnumDescriptor type) {
        return type.getValues().get(1);
    }
}
