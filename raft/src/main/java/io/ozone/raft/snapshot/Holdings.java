package io.ozone.raft.snapshot;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet.Field;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a follower has already. A leader asks before each snapshot, in a request for the read index. A release before
 * 0.3 answers without files, and one before 0.4 without an entry.
 *
 * @param fingerprints of the {@link TableFiles} that a snapshot need not bring
 * @param committed the last entry that the follower knows to be committed, if any
 */
@NullMarked
public record Holdings(Set<String> fingerprints, @Nullable TermIndex committed) {
    private static final Logger LOG = LoggerFactory.getLogger(Holdings.class);
    /** Field numbers that Ratis does not use in its messages about the read index. */
    private static final int FILES_FIELD = 9_873;

    private static final int ENTRY_FIELD = 9_874;

    /** Returns nothing if the follower can't be reached, or answers late. */
    public static Optional<Holdings> ask(RaftServer.Division leader, RaftPeerId follower) {
        try {
            return Optional.of(in(leader.getRaftServer()
                    .getServerRpc()
                    .async()
                    .readIndexAsync(question(leader, follower))
                    .get()));
        } catch (IOException | ExecutionException e) {
            LOG.debug("Peer {} does not say what it has", follower, e);
            // Ratis gives this code to each error of the follower itself.
            return Status.fromThrowable(e).getCode() == Status.Code.INTERNAL
                    ? Optional.of(new Holdings(Set.of(), null))
                    : Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static ReadIndexRequestProto question(RaftServer.Division leader, RaftPeerId follower) {
        ReadIndexRequestProto.Builder question = ReadIndexRequestProto.newBuilder();
        question.getServerRequestBuilder()
                .setRequestorId(leader.getId().toByteString())
                .setReplyId(follower.toByteString())
                .getRaftGroupIdBuilder()
                .setId(leader.getMemberId().getGroupId().toByteString());
        return question.setUnknownFields(files(Set.of("")).build()).build();
    }

    public static boolean isQuestion(ReadIndexRequestProto request) {
        return request.getUnknownFields().hasField(FILES_FIELD);
    }

    public ReadIndexReplyProto toAnswer() {
        UnknownFieldSet.Builder fields = files(fingerprints);
        if (committed != null) {
            fields.addField(
                    ENTRY_FIELD,
                    Field.newBuilder()
                            .addVarint(committed.getTerm())
                            .addVarint(committed.getIndex())
                            .build());
        }
        return ReadIndexReplyProto.newBuilder().setUnknownFields(fields.build()).build();
    }

    private static Holdings in(ReadIndexReplyProto answer) {
        List<Long> entry = answer.getUnknownFields().getField(ENTRY_FIELD).getVarintList();
        return new Holdings(
                answer.getUnknownFields().getField(FILES_FIELD).getLengthDelimitedList().stream()
                        .map(ByteString::toStringUtf8)
                        .collect(Collectors.toSet()),
                entry.size() == 2 ? TermIndex.valueOf(entry.get(0), entry.get(1)) : null);
    }

    private static UnknownFieldSet.Builder files(Set<String> values) {
        Field.Builder field = Field.newBuilder();
        values.forEach(value -> field.addLengthDelimited(ByteString.copyFromUtf8(value)));
        return UnknownFieldSet.newBuilder().addField(FILES_FIELD, field.build());
    }
}
