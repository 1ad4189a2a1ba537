package io.ozone.datanode.container;

import io.ozone.common.error.ErrorCode;
import io.ozone.datanode.file.CheckedText;
import io.ozone.wire.ContainerState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The small file {@code <id>.container} beside a container's data: YAML, one value a line, the last line a
 * checksum of those before it.
 *
 * @param pipelineId the pipeline that writes, or wrote, the container
 * @param scannedMillis when all its data was last read and found whole; 0 = never
 * @param replicaIndex of an erasure-coded container; else 0
 */
record Descriptor(
        long containerId,
        ContainerState state,
        String pipelineId,
        long createdMillis,
        long scannedMillis,
        Provenance provenance,
        int replicaIndex) {
    /**
     * Only one with a replica index has it. Releases before 0.2 then refuse it, and serve no shard as if it were a
     * block.
     */
    private static final int FORMAT_VERSION = 2;

    Descriptor(long containerId, ContainerState state, String pipelineId, long createdMillis) {
        this(containerId, state, pipelineId, createdMillis, 0, Provenance.UNKNOWN, 0);
    }

    static Path pathIn(Path directory, long containerId) {
        return directory.resolve(containerId + ".container");
    }

    /** @throws io.ozone.common.error.OzoneException CORRUPT when the file is cut off, changed or of a newer format */
    static Descriptor read(Path file) {
        Map<String, String> values = new HashMap<>();
        CheckedText.read(file).lines().forEach(line -> {
            int colon = line.indexOf(": ");
            if (colon > 0) {
                values.put(line.substring(0, colon), line.substring(colon + 2));
            }
        });
        try {
            int version = Integer.parseInt(values.get("formatVersion"));
            if (version > FORMAT_VERSION) {
                throw ErrorCode.CORRUPT.failure(
                        "%s has format %d, written by a newer release; this one reads up to %d",
                        file, version, FORMAT_VERSION);
            }
            return new Descriptor(
                    Long.parseLong(values.get("containerId")),
                    ContainerState.valueOf(values.get("state")),
                    values.getOrDefault("pipelineId", ""),
                    Long.parseLong(values.get("createdMillis")),
                    Long.parseLong(values.getOrDefault("scannedMillis", "0")),
                    new Provenance(
                            values.getOrDefault("origin", ""),
                            Boolean.parseBoolean(values.get("incomplete")),
                            Long.parseLong(values.getOrDefault("logTerm", "0")),
                            Long.parseLong(values.getOrDefault("logIndex", "0"))),
                    Integer.parseInt(values.getOrDefault("replicaIndex", "0")));
        } catch (IllegalArgumentException | NullPointerException e) {
            throw ErrorCode.CORRUPT.failure("%s lacks a value: %s", file, e.getMessage());
        }
    }

    /** Replaces the file atomically. The new one is on stable storage when this returns. */
    void write(Path file) throws IOException {
        String text = "formatVersion: " + (replicaIndex == 0 ? 1 : FORMAT_VERSION) + "\ncontainerId: " + containerId
                + "\nstate: " + state
                + "\npipelineId: " + pipelineId + "\ncreatedMillis: " + createdMillis + "\n"
                + (replicaIndex == 0 ? "" : "replicaIndex: " + replicaIndex + "\n")
                + (scannedMillis == 0 ? "" : "scannedMillis: " + scannedMillis + "\n")
                + (provenance.equals(Provenance.UNKNOWN) ? "" : provenanceLines());
        CheckedText.write(file, text);
    }

    private String provenanceLines() {
        return "origin: " + provenance.origin() + "\nincomplete: " + provenance.incomplete() + "\nlogTerm: "
                + provenance.logTerm() + "\nlogIndex: " + provenance.logIndex() + "\n";
    }

    Descriptor with(ContainerState next, Provenance from) {
        return new Descriptor(containerId, next, pipelineId, createdMillis, scannedMillis, from, replicaIndex);
    }

    Descriptor scanned(long millis) {
        return new Descriptor(containerId, state, pipelineId, createdMillis, millis, provenance, replicaIndex);
    }
}
