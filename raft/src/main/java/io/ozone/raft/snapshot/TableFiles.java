package io.ozone.raft.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.ReadIndexReplyProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.util.MD5FileUtil;

/**
 * What leader and follower say about RocksDB's table files, so that a snapshot brings only the missing ones. Table
 * files never change. A follower has some from a broken transfer, or from a snapshot that it installed before.
 *
 * <p>The leader asks for their fingerprints in a request for the read index, which a release before 0.3 answers without
 * any. For each match it sends a <i>reference</i>: a chunk with the fingerprint and the file's digest, without the
 * file.
 */
public final class TableFiles {
    /** The offset of a chunk that is a reference. */
    static final long REFERENCE = -1;

    /** A field number that Ratis does not use in its messages about the read index. */
    private static final int FIELD = 9_873;

    /** The end of a table file has its properties, with its number and the id of the process that wrote it. */
    private static final int END_BYTES = 4096;

    private TableFiles() {}

    static boolean isTable(Path file) {
        return file.toString().endsWith(".sst");
    }

    /** Only a hint that two files are equal, but cheap. */
    public static String fingerprint(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            long size = Files.size(file);
            in.skipNBytes(Math.max(0, size - END_BYTES));
            return size + "-" + HexFormat.of().formatHex(MD5FileUtil.newMD5().digest(in.readAllBytes()));
        }
    }

    public static ByteString digest(Path file) throws IOException {
        return ByteString.copyFrom(MD5FileUtil.computeMd5ForFile(file.toFile()).getDigest());
    }

    static ReadIndexRequestProto question(RaftServer.Division leader, RaftPeerId follower) {
        ReadIndexRequestProto.Builder question = ReadIndexRequestProto.newBuilder();
        question.getServerRequestBuilder()
                .setRequestorId(leader.getId().toByteString())
                .setReplyId(follower.toByteString())
                .getRaftGroupIdBuilder()
                .setId(leader.getMemberId().getGroupId().toByteString());
        return question.setUnknownFields(fields(Set.of(""))).build();
    }

    public static boolean isQuestion(ReadIndexRequestProto request) {
        return request.getUnknownFields().hasField(FIELD);
    }

    public static ReadIndexReplyProto answer(Set<String> fingerprints) {
        return ReadIndexReplyProto.newBuilder()
                .setUnknownFields(fields(fingerprints))
                .build();
    }

    static Set<String> fingerprintsIn(ReadIndexReplyProto answer) {
        return answer.getUnknownFields().getField(FIELD).getLengthDelimitedList().stream()
                .map(ByteString::toStringUtf8)
                .collect(Collectors.toSet());
    }

    private static UnknownFieldSet fields(Set<String> values) {
        UnknownFieldSet.Field.Builder field = UnknownFieldSet.Field.newBuilder();
        values.forEach(value -> field.addLengthDelimited(ByteString.copyFromUtf8(value)));
        return UnknownFieldSet.newBuilder().addField(FIELD, field.build()).build();
    }
}
