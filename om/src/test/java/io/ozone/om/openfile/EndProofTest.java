package io.ozone.om.openfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ozone.common.erasure.Schemes;
import io.ozone.wire.Block;
import io.ozone.wire.ContainerState;
import io.ozone.wire.Datanode;
import io.ozone.wire.Pipeline;
import io.ozone.wire.datanode.FindEndReply;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndProofTest {
    /** An answer has a state, the origin (in lower case if its log was damaged) and a length. */
    @ParameterizedTest
    @CsvSource({
        "LEADS A 5, true, 5, true",
        "CLOSED A 9 QUASI_CLOSED B 9, true, 9, true",
        "OPEN A 5 OPEN B 6 OPEN C 6, false, 6, false",
        "CLOSED A 5, false, 5, false",
        "CLOSED A 5 CLOSED A 5, false, 5, false",
        "CLOSED A 5 QUASI_CLOSED b 9 QUASI_CLOSED c 3, false, 9, false",
        "CLOSED A 5 QUASI_CLOSED B 9, true, 9, false",
        "CLOSED A 5 CLOSED A 5 UNHEALTHY B 9, true, 9, false",
        "CLOSED a 5 CLOSED b 7 CLOSED c 6, true, 7, false"
    })
    void aLeaderAMajorityOfLogsOrAllReplicasProveTheEnd(String given, boolean holds, long length, boolean closes) {
        String[] words = given.split(" ", -1);
        Map<String, FindEndReply> answers = new HashMap<>();
        for (int i = 0; i < words.length; i += 3) {
            answers.put(
                    "datanode" + i,
                    FindEndReply.newBuilder()
                            .setLeads(words[i].equals("LEADS"))
                            .setState(ContainerState.valueOf("CONTAINER_" + words[i].replace("LEADS", "OPEN")))
                            .setOrigin(words[i + 1])
                            .setIncomplete(Character.isLowerCase(words[i + 1].charAt(0)))
                            .setBlock(Block.newBuilder().setLength(Long.parseLong(words[i + 2])))
                            .build());
        }
        Pipeline replicas = Pipeline.newBuilder()
                .setReplication(Schemes.THREE_COPIES)
                .addAllMembers(Collections.nCopies(3, Datanode.getDefaultInstance()))
                .build();
        EndProof proof = EndProof.of(Block.getDefaultInstance(), replicas, answers);
        assertThat(proof.holds()).isEqualTo(holds);
        assertThat(proof.end().getLength()).isEqualTo(length);
        assertThat(catchThrowable(proof::durableEnd) == null).isEqualTo(closes);
    }
}
