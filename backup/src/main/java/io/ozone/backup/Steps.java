package io.ozone.backup;

import org.slf4j.LoggerFactory;

/** Hears how a long command proceeds. */
public interface Steps {
    /** Only logs the warnings. */
    Steps QUIET = warning -> LoggerFactory.getLogger(Steps.class).warn(warning);

    void warn(String warning);

    /** @param total 0 = not known */
    default void progress(String step, long done, long total) {}
}
