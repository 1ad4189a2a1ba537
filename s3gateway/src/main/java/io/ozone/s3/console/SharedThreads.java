package io.ozone.s3.console;

import java.util.concurrent.Executor;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.server.Components;
import org.eclipse.jetty.util.Attributes;
import org.eclipse.jetty.util.thread.Scheduler;
import org.eclipse.jetty.util.thread.ThreadPool;

/** The components of a connection to the console port, with the threads of the S3 endpoint. */
record SharedThreads(Components own, ThreadPool threads) implements Components {
    @Override
    public ByteBufferPool getByteBufferPool() {
        return own.getByteBufferPool();
    }

    @Override
    public Scheduler getScheduler() {
        return own.getScheduler();
    }

    @Override
    public ThreadPool getThreadPool() {
        return threads;
    }

    @Override
    public Executor getExecutor() {
        return threads;
    }

    @Override
    public Attributes getCache() {
        return own.getCache();
    }
}
