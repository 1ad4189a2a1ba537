package io.ozone.integration.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.ozone.common.error.ErrorCode;
import io.ozone.common.time.Clock;
import io.ozone.integration.s3.StoreCalls.Call;
import io.ozone.s3.MemoryObjectStore;
import io.ozone.s3.store.ObjectStore;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The store in memory, on which the gateway's own tests rely, answers as the store of a cluster does. */
@ExtendWith(SharedCluster.Extension.class)
@Timeout(300)
class MemoryStoreContractIT {
    private static final int SEEDS = Integer.getInteger("contract.seeds", 3);
    private static final int STEPS = 600;
    /** The methods of a store that ask nothing by themselves. */
    private static final Set<String> VIEWS =
            Set.of("as", "forRequest", "basedOn", "boundTo", "expectingSnapshots", "close");
    /** The memory store has no snapshots, quotas, blocks or sources, and refuses to rename. */
    private static final Set<String> ONLY_IN_CLUSTERS = Set.of(
            "checkEntries",
            "createBucketWithDirectories",
            "explain",
            "logIn",
            "hasSnapshots",
            "share",
            "snapshots",
            "changeBucket",
            "requireLocal",
            "settleSettings",
            "rename");
    /** The operations that a healthy cluster does not refuse to a gateway. */
    private static final Set<String> NEVER_REFUSED =
            Set.of("listBuckets", "createEncryptionKey", "read", "defaultReplication");

    @Test
    void theSameCallsHaveTheSameResults(SharedCluster cluster) {
        List<Call> calls = new ArrayList<>();
        List<String> differences = new ArrayList<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            MemoryObjectStore memory = new MemoryObjectStore(Clock.SYSTEM);
            String accessId = SharedGateway.OWNER.accessKeyId();
            memory.addSecret(accessId, SharedGateway.OWNER.secretAccessKey(), accessId);
            try (ObjectStore real = cluster.store("contract-" + seed)) {
                List<Call> ofCluster = StoreCalls.make(real, seed, STEPS);
                String difference = firstDifference(ofCluster, StoreCalls.make(memory, seed, STEPS));
                if (!difference.isEmpty()) {
                    differences.add("Seed " + seed + ", " + difference);
                }
                calls.addAll(ofCluster);
            }
        }

        assertThat(String.join("\n", differences)).isEmpty();
        assertEverythingWasReached(calls);
    }

    /** Later differences may only follow from the first. Empty = there is none. */
    private static String firstDifference(List<Call> ofCluster, List<Call> inMemory) {
        for (int i = 0; i < ofCluster.size(); i++) {
            if (!ofCluster.get(i).equals(inMemory.get(i))) {
                return "call %d:%n  cluster: %s%n  memory:  %s".formatted(i, ofCluster.get(i), inMemory.get(i));
            }
        }
        return "";
    }

    private static void assertEverythingWasReached(List<Call> calls) {
        List<String> operations = Arrays.stream(ObjectStore.class.getMethods())
                .map(Method::getName)
                .filter(name -> !VIEWS.contains(name) && !ONLY_IN_CLUSTERS.contains(name))
                .toList();
        assertThat(operations(calls, false)).as("operations that succeeded").containsAll(operations);
        assertThat(operations(calls, true))
                .as("operations that were refused")
                .containsAll(operations.stream()
                        .filter(name -> !NEVER_REFUSED.contains(name))
                        .toList());
        assertThat(calls.stream().map(Call::refusal).distinct())
                .contains(
                        ErrorCode.ATOMIC_WRITE_CONFLICT,
                        ErrorCode.BUCKET_ALREADY_EXISTS,
                        ErrorCode.BUCKET_CONFIGURATION_NOT_FOUND,
                        ErrorCode.BUCKET_NOT_EMPTY,
                        ErrorCode.BUCKET_NOT_FOUND,
                        ErrorCode.ENTITY_TOO_SMALL,
                        ErrorCode.ETAG_MATCH,
                        ErrorCode.ETAG_MISMATCH,
                        ErrorCode.INVALID_ARGUMENT,
                        ErrorCode.INVALID_BUCKET_NAME,
                        ErrorCode.INVALID_BUCKET_STATE,
                        ErrorCode.INVALID_PART,
                        ErrorCode.INVALID_PART_ORDER,
                        ErrorCode.IS_DELETE_MARKER,
                        ErrorCode.KEY_ALREADY_EXISTS,
                        ErrorCode.KEY_NOT_FOUND,
                        ErrorCode.NO_OBJECT_LOCK,
                        ErrorCode.NO_SUCH_UPLOAD,
                        ErrorCode.NO_SUCH_VERSION,
                        ErrorCode.OBJECT_LOCKED,
                        ErrorCode.SIZE_MISMATCH,
                        ErrorCode.TIME_MISMATCH);
        assertThat(calls.stream()
                        .filter(call -> call.result().contains("truncated=true"))
                        .map(Call::operation)
                        .distinct())
                .as("listings of several pages")
                .contains("listBuckets", "list", "listVersions", "listUploads", "listParts");
        assertThat(calls.stream()
                        .filter(call -> call.result().matches(".*commonPrefixes=\\[[^]].*"))
                        .map(Call::operation)
                        .distinct())
                .as("listings with common prefixes")
                .contains("list", "listVersions", "listUploads");
    }

    private static Set<String> operations(List<Call> calls, boolean refused) {
        return calls.stream()
                .filter(call -> refused == (call.refusal() != null))
                .map(Call::operation)
                .collect(Collectors.toSet());
    }
}
