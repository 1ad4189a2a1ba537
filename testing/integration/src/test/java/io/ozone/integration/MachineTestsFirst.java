package io.ozone.integration;

import io.ozone.harness.cluster.ProcessCluster;
import java.util.Collections;
import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Starts with the classes that have a lock, such as {@link ProcessCluster#MACHINE}. Those of one lock run one after
 * another and take longest, so a worker runs them without a gap while the other classes run beside them.
 */
public final class MachineTestsFirst implements ClassOrderer {
    @Override
    public void orderClasses(ClassOrdererContext context) {
        context.getClassDescriptors()
                .sort(Comparator.comparing((ClassDescriptor one) -> !one.isAnnotated(ResourceLock.class))
                        .thenComparing(one -> one.getTestClass().getName()));
        // JUnit's first worker waits for the lock of the first class. It would then hold the lock without running.
        Collections.rotate(context.getClassDescriptors(), 1);
    }
}
