package io.ozone.om.admission;

import io.ozone.common.error.ErrorCode;
import io.ozone.om.state.Refusal;
import io.ozone.wire.Caller;
import io.ozone.wire.om.AbortMultipartUploadCommand;
import io.ozone.wire.om.CommitKeyCommand;
import io.ozone.wire.om.CompleteMultipartUploadCommand;
import io.ozone.wire.om.CompletedPart;
import io.ozone.wire.om.CreateKeyCommand;
import io.ozone.wire.om.CreateMultipartUploadCommand;
import io.ozone.wire.om.OmCommand;

/** Admission of commands on multipart uploads. {@link KeyAdmission} admits the writes of parts. */
final class UploadAdmission {
    /**
     * S3's limit. With the longest texts allowed here, a list of all parts takes less than three megabytes, which fits
     * a log entry.
     */
    private static final int MAX_PARTS = 10_000;

    private static final int MAX_PART_TEXT = 128;

    private static final int ID_RANDOM_BYTES = 16;

    private final Limits limits;
    private final KeyAdmission keys;

    UploadAdmission(Limits limits, KeyAdmission keys) {
        this.limits = limits;
        this.keys = keys;
    }

    OmCommand create(OmCommand command) {
        CreateMultipartUploadCommand request = command.getCreateMultipartUpload();
        keys.checkNames(request.getVolume(), request.getBucket(), request.getKey());
        checkText("checksum algorithm", request.getChecksumAlgorithm());
        checkText("checksum type", request.getChecksumType());
        Locks.check(request.getLock());
        PathAdmission.checkMode(request.getMode());
        EncryptionAdmission.check(request);
        checkRandomness(command.getCaller(), request.getIdRandomness().size());
        return command.toBuilder()
                .setCreateMultipartUpload(request.toBuilder()
                        .setReplication(
                                request.hasReplication()
                                        ? KeyAdmission.checked(request.getReplication())
                                        : keys.defaultOf(request.getVolume(), request.getBucket()))
                        .setOwner(command.getCaller().getUser())
                        .clearMetadata()
                        .addAllMetadata(
                                Annotations.normalised("metadata", request.getMetadataList(), limits.metadataBytes()))
                        .clearTags()
                        .addAllTags(keys.tags(request.getTagsList())))
                .build();
    }

    OmCommand complete(OmCommand command) {
        CompleteMultipartUploadCommand request = command.getCompleteMultipartUpload();
        keys.checkNames(request.getVolume(), request.getBucket(), request.getKey());
        checkId(request.getUploadId());
        if (request.getPartsCount() == 0 || request.getPartsCount() > MAX_PARTS) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "An upload is completed with 1 to " + MAX_PARTS + " parts, not " + request.getPartsCount());
        }
        for (CompletedPart part : request.getPartsList()) {
            checkNumber(part.getNumber());
            checkText("ETag", part.getEtag());
            checkText("checksum", part.getChecksum());
        }
        return command.toBuilder()
                .setCompleteMultipartUpload(request.toBuilder()
                        .clearMetadata()
                        .addAllMetadata(
                                Annotations.normalised("metadata", request.getMetadataList(), limits.metadataBytes())))
                .build();
    }

    OmCommand abort(OmCommand command) {
        AbortMultipartUploadCommand request = command.getAbortMultipartUpload();
        keys.checkNames(request.getVolume(), request.getBucket(), request.getKey());
        checkId(request.getUploadId());
        return command.toBuilder()
                .setAbortMultipartUpload(request.toBuilder().clearLifecycleId())
                .build();
    }

    static void checkPart(CreateKeyCommand request) {
        checkId(request.getUploadId());
        checkNumber(request.getPartNumber());
        // A sync would store the part as the key, without the right and the checks for replacing one.
        if (request.hasFile()) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "Part " + request.getPartNumber() + " can't be written as a file; write a part or a file");
        }
        if (request.getMetadataCount() + request.getTagsCount() > 0 || request.hasLock()) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "Part " + request.getPartNumber()
                            + " can have neither metadata nor tags nor a lock; its upload can");
        }
    }

    static void checkPart(CommitKeyCommand request) {
        checkText("checksum", request.getChecksum());
    }

    private static void checkRandomness(Caller caller, int bytes) {
        if (bytes != 0 && (!caller.getGateway() || bytes != ID_RANDOM_BYTES)) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "Only gateways may send random bytes for an upload's id, and there must be " + ID_RANDOM_BYTES
                            + "; this call has " + bytes);
        }
    }

    private static void checkId(String id) {
        if (id.isEmpty()) {
            throw new Refusal(ErrorCode.NO_SUCH_UPLOAD, "The id of the upload is missing");
        }
    }

    private static void checkNumber(int number) {
        if (number < 1 || number > MAX_PARTS) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT, "A part's number must be 1 to " + MAX_PARTS + ", not " + number);
        }
    }

    private static void checkText(String what, String text) {
        if (text.length() > MAX_PART_TEXT) {
            throw new Refusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "The " + what + " of an upload or part must have at most " + MAX_PART_TEXT + " characters, not "
                            + text.length());
        }
    }
}
