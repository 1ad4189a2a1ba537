package io.ozone.om.openfile;

import io.ozone.om.command.key.SyncedFiles;
import io.ozone.om.query.KeyWindow;
import io.ozone.wire.Block;
import io.ozone.wire.om.Key;
import io.ozone.wire.om.KeyInfo;
import io.ozone.wire.om.KeyVersion;
import io.ozone.wire.om.OmAnswer;
import io.ozone.wire.om.OmQuery;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Gives the growing files in an answer their present lengths. Readers need a proof, and listings don't. */
@NullMarked
public final class GrowingLengths {
    private GrowingLengths() {}

    public static CompletableFuture<OmAnswer> add(BlockEnds ends, OmQuery query, OmAnswer answer) {
        if (!hasGrowingFile(answer)) {
            return CompletableFuture.completedFuture(answer);
        }
        // A reader that refreshes locations knows its length already.
        boolean opens = query.hasLookupKey() && query.getLookupKey().getRefreshContainersCount() == 0;
        OmAnswer.Builder current = answer.toBuilder();
        List<Key.Builder> files =
                keysIn(current).filter(Key.Builder::hasGrowing).toList();
        List<CompletableFuture<Block>> found = files.stream()
                .map(Key.Builder::getGrowing)
                .map(opens ? ends::find : ends::estimate)
                .toList();
        return CompletableFuture.allOf(found.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> {
                    for (int i = 0; i < files.size(); i++) {
                        Key grown = SyncedFiles.grown(
                                files.get(i).build(), found.get(i).join());
                        files.get(i).clear().mergeFrom(grown);
                    }
                    if (query.getLookupKey().hasRange()) {
                        KeyWindow.narrow(
                                current.getKeyBuilder(), query.getLookupKey().getRange());
                    }
                    return current.build();
                });
    }

    private static boolean hasGrowingFile(OmAnswer answer) {
        return switch (answer.getAnswerCase()) {
            case KEY -> answer.getKey().getKey().hasGrowing();
            case KEYS ->
                answer.getKeys().getKeysList().stream()
                        .anyMatch(entry -> entry.getKey().hasGrowing());
            case DIRECTORY ->
                answer.getDirectory().getEntriesList().stream()
                        .anyMatch(entry -> entry.getKey().hasGrowing());
            case VERSIONS ->
                answer.getVersions().getVersionsList().stream()
                        .anyMatch(entry -> entry.getKey().hasGrowing());
            default -> false;
        };
    }

    private static Stream<Key.Builder> keysIn(OmAnswer.Builder answer) {
        return switch (answer.getAnswerCase()) {
            case KEYS -> answer.getKeysBuilder().getKeysBuilderList().stream().map(KeyInfo.Builder::getKeyBuilder);
            case DIRECTORY ->
                answer.getDirectoryBuilder().getEntriesBuilderList().stream().map(KeyInfo.Builder::getKeyBuilder);
            case VERSIONS ->
                answer.getVersionsBuilder().getVersionsBuilderList().stream().map(KeyVersion.Builder::getKeyBuilder);
            default -> Stream.of(answer.getKeyBuilder().getKeyBuilder());
        };
    }
}
