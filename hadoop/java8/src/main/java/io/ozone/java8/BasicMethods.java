package io.ozone.java8;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.ref.Reference;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.security.ProtectionDomain;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The methods of text, numbers, objects and time that Java 8 lacks. */
public final class BasicMethods {
    private static final AtomicReference<@Nullable Object> REACHABLE = new AtomicReference<>();

    private BasicMethods() {}

    public static boolean isBlank(String text) {
        return strip(text).isEmpty();
    }

    public static String strip(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && Character.isWhitespace(text.charAt(start))) {
            start++;
        }
        while (start < end && Character.isWhitespace(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    public static Stream<MatchResult> results(Matcher matcher) {
        Stream.Builder<MatchResult> results = Stream.builder();
        while (matcher.find()) {
            results.add(matcher.toMatchResult());
        }
        return results.build();
    }

    @SuppressWarnings("JdkObsolete")
    public static String replaceAll(Matcher matcher, Function<MatchResult, String> replacement) {
        StringBuffer text = new StringBuffer();
        matcher.reset();
        while (matcher.find()) {
            matcher.appendReplacement(text, replacement.apply(matcher));
        }
        return matcher.appendTail(text).toString();
    }

    @StaticOf(type = Math.class, name = "floorMod")
    public static int floorMod(long dividend, int divisor) {
        return (int) Math.floorMod(dividend, (long) divisor);
    }

    @StaticOf(type = Arrays.class, name = "equals")
    public static boolean rangesEqual(byte[] one, int from, int to, byte[] other, int otherFrom, int otherTo) {
        return ByteBuffer.wrap(one, from, to - from).equals(ByteBuffer.wrap(other, otherFrom, otherTo - otherFrom));
    }

    @StaticOf(type = Objects.class, name = "checkIndex")
    public static int checkIndex(int index, int length) {
        return checkFromIndexSize(index, 1, length);
    }

    @StaticOf(type = Objects.class, name = "checkFromIndexSize")
    public static int checkFromIndexSize(int from, int size, int length) {
        if (from < 0 || size < 0 || (long) from + size > length) {
            throw new IndexOutOfBoundsException(size + " elements from " + from + " exceed the length " + length);
        }
        return from;
    }

    @StaticOf(type = Objects.class, name = "requireNonNullElse")
    public static <T> T requireNonNullElse(@Nullable T value, T other) {
        return value == null ? Objects.requireNonNull(other) : value;
    }

    public static long toSeconds(Duration duration) {
        return duration.getSeconds();
    }

    @StaticOf(type = CompletableFuture.class, name = "delayedExecutor")
    public static Executor delayedExecutor(long delay, TimeUnit unit, Executor executor) {
        return task -> {
            var unused = Delays.TIMER.schedule(() -> executor.execute(task), delay, unit);
        };
    }

    private static final class Delays {
        static final ScheduledExecutorService TIMER =
                Executors.newSingleThreadScheduledExecutor(task -> daemon("ozone-delays", task));
    }

    static Thread daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /** A volatile write, which no compiler may drop or move before the caller's earlier work. */
    @StaticOf(type = Reference.class, name = "reachabilityFence")
    public static void reachabilityFence(Object object) {
        REACHABLE.set(object);
        REACHABLE.set(null);
    }

    public static Class<?> defineClass(MethodHandles.Lookup lookup, byte[] bytes) throws Throwable {
        try {
            return (Class<?>) MethodHandles.lookup()
                    .findVirtual(
                            MethodHandles.Lookup.class, "defineClass", MethodType.methodType(Class.class, byte[].class))
                    .invoke(lookup, bytes);
        } catch (NoSuchMethodException e) {
            Method define = ClassLoader.class.getDeclaredMethod(
                    "defineClass", String.class, byte[].class, int.class, int.class, ProtectionDomain.class);
            define.setAccessible(true);
            Class<?> caller = lookup.lookupClass();
            return (Class<?>) MethodHandles.lookup()
                    .unreflect(define)
                    .invoke(
                            caller.getClassLoader(),
                            (String) null,
                            bytes,
                            0,
                            bytes.length,
                            caller.getProtectionDomain());
        }
    }
}
