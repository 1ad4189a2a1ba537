package io.ozone.filesystem;

/** Extends Hadoop's {@code LeaseRecoverable} at run time, if Hadoop has that interface; see {@link HadoopProbe}. */
public interface Recoverable {}
