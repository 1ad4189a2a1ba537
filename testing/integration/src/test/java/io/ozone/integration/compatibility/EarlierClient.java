package io.ozone.integration.compatibility;

import io.ozone.client.OzoneClient;
import io.ozone.common.settings.Settings;
import io.ozone.harness.EventLog;
import io.ozone.harness.check.History;
import io.ozone.harness.check.Operation.Outcome;
import io.ozone.harness.load.BucketClient;
import io.ozone.harness.load.JavaBucketClient;
import io.ozone.harness.load.Surprises;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The Java client of an earlier release: a {@link JavaBucketClient} in a class loader that has that release's libraries
 * in place of this build. The two sides share only the JDK's classes, so calls cross by reflection.
 */
final class EarlierClient implements BucketClient {
    private final Object client;

    /** @param events the file of the {@link EventLog} in which it notes surprises */
    EarlierClient(ClassLoader release, Api api, Settings settings, String volume, String bucket, Path events)
            throws ClassNotFoundException {
        Class<?> twin = release.loadClass(EarlierClient.class.getName());
        // Hadoop finds its classes through the thread's loader.
        ClassLoader own = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(release);
        try {
            client = invoke(twin, null, "connect", api.name(), settings.given(), volume, bucket, events);
        } finally {
            Thread.currentThread().setContextClassLoader(own);
        }
    }

    enum Api {
        JAVA,
        HADOOP
    }

    /** Loads the libraries of a distribution, the tests and their harness. */
    static URLClassLoader load(Path distribution) throws IOException {
        List<URL> path = new ArrayList<>();
        path.add(EarlierClient.class.getProtectionDomain().getCodeSource().getLocation());
        path.add(BucketClient.class.getProtectionDomain().getCodeSource().getLocation());
        for (String folder : List.of("lib", "lib/hadoop")) {
            try (DirectoryStream<Path> jars = Files.newDirectoryStream(distribution.resolve(folder), "*.jar")) {
                for (Path jar : jars) {
                    path.add(jar.toUri().toURL());
                }
            }
        }
        return new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** Runs in the release's class loader. */
    static BucketClient connect(String api, Map<String, String> settings, String volume, String bucket, Path events)
            throws IOException {
        Surprises surprises = new Surprises(new EventLog(events, History.start()));
        return Api.valueOf(api) == Api.HADOOP
                ? new FileClient(settings, volume, bucket, surprises)
                : new JavaBucketClient(OzoneClient.connect(Settings.of(settings)), volume, bucket, surprises);
    }

    @Override
    public Outcome put(String key, long write) {
        return outcome(call(client, "put", key, write));
    }

    @Override
    public Outcome create(String key, long write) {
        return outcome(call(client, "create", key, write));
    }

    @Override
    public Found get(String key) {
        Object found = call(client, "get", key);
        return new Found(outcome(call(found, "outcome")), (Long) call(found, "write"));
    }

    @Override
    public Outcome delete(String key) {
        return outcome(call(client, "delete", key));
    }

    @Override
    public boolean canRename() {
        return true;
    }

    @Override
    public Outcome rename(String from, String to) {
        return outcome(call(client, "rename", from, to));
    }

    @Override
    @SuppressWarnings("unchecked")
    public Set<String> list(String prefix) {
        return (Set<String>) call(client, "list", prefix);
    }

    @Override
    public void close() {
        call(client, "close");
    }

    private static Outcome outcome(Object twin) {
        return Outcome.valueOf(((Enum<?>) twin).name());
    }

    private static Object call(Object target, String name, Object... arguments) {
        return invoke(target.getClass(), target, name, arguments);
    }

    private static Object invoke(Class<?> type, Object target, String name, Object... arguments) {
        Method method = Arrays.stream(type.getDeclaredMethods())
                .filter(one -> one.getName().equals(name) && one.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow();
        method.setAccessible(true);
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(name + " failed in the earlier release's client", e);
        }
    }
}
