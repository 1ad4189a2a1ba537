package io.ozone.scm.topology;

import io.ozone.common.text.TextFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * A program that gets addresses as arguments and prints the rack of each, separated by white space.
 *
 * @param most addresses in one call
 */
record RackScript(Path file, int most) implements RackSource {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long LOOK_MILLIS = 20;
    private static final long MOST_BYTES = 4L << 20;

    @Override
    public Map<String, String> lookUp(Collection<String> hosts) throws IOException {
        Map<String, String> racks = new HashMap<>();
        List<String> all = List.copyOf(hosts);
        for (int from = 0; from < all.size(); from += most) {
            List<String> some = all.subList(from, Math.min(all.size(), from + most));
            List<String> answer = call(some.stream().map(RackTable::address).toList());
            for (int i = 0; i < some.size(); i++) {
                racks.put(some.get(i), RackSource.checked(answer.get(i)));
            }
        }
        return racks;
    }

    private List<String> call(List<String> addresses) throws IOException {
        List<String> command = new ArrayList<>(List.of(file.toString()));
        command.addAll(addresses);
        // A file and not a pipe: a process that the script leaves behind can't make the reader wait.
        Path output = Files.createTempFile("ozone-racks", ".txt");
        try {
            run(command, output.toFile());
            String text = TextFile.read(output).strip();
            List<String> racks = text.isEmpty() ? List.of() : List.of(text.split("\\s+"));
            if (racks.size() != addresses.size()) {
                throw new IOException(file + " printed " + racks.size() + " racks for " + addresses.size()
                        + " addresses, such as " + addresses.get(0));
            }
            return racks;
        } finally {
            Files.deleteIfExists(output);
        }
    }

    private void run(List<String> command, File output) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectOutput(output)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            process.getOutputStream().close();
            long start = System.nanoTime();
            while (!process.waitFor(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
                if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                    throw new IOException(file + " did not end within " + TIMEOUT.toSeconds() + " s");
                }
                requireShort(output);
            }
            requireShort(output);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(file + " was ended, because SCM stops", e);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        if (process.exitValue() != 0) {
            throw new IOException(file + " ended with code " + process.exitValue() + "; run '"
                    + String.join(" ", command.subList(0, 2)) + "' as SCM's user to see why");
        }
    }

    private void requireShort(File output) throws IOException {
        if (output.length() > MOST_BYTES) {
            throw new IOException(file + " printed more than " + MOST_BYTES + " bytes");
        }
    }
}
