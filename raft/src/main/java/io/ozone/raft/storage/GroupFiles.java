package io.ozone.raft.storage;

import java.nio.file.Path;

/** Where a peer of OM or SCM keeps its state. */
public record GroupFiles(Path metadataDirectory, Path versionFile, Path storeDirectory, Path raftDirectory) {}
