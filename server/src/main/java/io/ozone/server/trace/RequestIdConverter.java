package io.ozone.server.trace;

import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.ozone.common.rpc.RequestTrace;

/** Writes {@code request=ID} into the log lines of a thread that works for a request. */
public final class RequestIdConverter extends ClassicConverter {
    @Override
    public String convert(ILoggingEvent event) {
        return RequestTrace.current()
                .map(trace -> "request=" + trace.requestId() + " ")
                .orElse("");
    }
}
