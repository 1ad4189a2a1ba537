package io.ozone.benchmarks.figures;

import io.ozone.client.OzoneBucket;
import io.ozone.client.PutOptions;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Fills a bucket quickly, for figures that depend on the number of keys and not on their bytes. */
final class EmptyKeys {
    private static final int THREADS = 64;

    private EmptyKeys() {}

    static String name(int number) {
        return "data/%04d/%d".formatted(number % 1000, number);
    }

    static void fill(OzoneBucket bucket, int keys) {
        AtomicInteger next = new AtomicInteger();
        Runnable load = () -> {
            for (int number; (number = next.getAndIncrement()) < keys; ) {
                bucket.put(name(number), ByteBuffer.allocate(0), PutOptions.DEFAULT);
            }
        };
        Stream.generate(() ->
                        CompletableFuture.runAsync(load, Thread.ofPlatform().daemon()::start))
                .limit(THREADS)
                .toList()
                .forEach(CompletableFuture::join);
    }
}
