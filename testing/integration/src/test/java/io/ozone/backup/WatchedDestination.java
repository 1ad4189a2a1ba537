package io.ozone.backup;

import io.ozone.common.error.ErrorCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** A directory that records its calls, such as {@code get om/pieces/…}, and fails the chosen ones. */
final class WatchedDestination implements Destination {
    final List<String> calls = new CopyOnWriteArrayList<>();
    volatile Predicate<String> fails = call -> false;
    private final Destination real;

    WatchedDestination(Path directory) {
        real = new DirectoryDestination(directory);
    }

    private void note(String call) {
        if (fails.test(call)) {
            throw ErrorCode.IO_ERROR.failure("cut off");
        }
        calls.add(call);
    }

    /** The names of OM's pieces in the calls of this kind. */
    List<String> pieces(String verb) {
        return calls.stream()
                .filter(call -> call.startsWith(verb + " om/pieces/") && !call.contains("receipt"))
                .map(call -> call.substring(verb.length() + 1))
                .toList();
    }

    @Override
    public void put(String name, byte[] content) {
        note("put " + name);
        real.put(name, content);
    }

    @Override
    public Optional<byte[]> get(String name) {
        note("get " + name);
        return real.get(name);
    }

    @Override
    public List<String> list(String directory) {
        return real.list(directory);
    }

    @Override
    public void delete(String name) {
        note("delete " + name);
        real.delete(name);
    }
}
