package io.ozone.integration.s3;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.support.ParameterDeclarations;

/** The stores on which a {@link Conformance} class runs. */
enum Backend {
    MEMORY,
    CLUSTER;

    /** Starts the gateway on first use. JUnit closes it after the last test. */
    SharedGateway gateway(ExtensionContext context) {
        return context.getRoot()
                .getStore(ExtensionContext.Namespace.create(Backend.class))
                .computeIfAbsent(
                        this, key -> key == MEMORY ? SharedMemory.start() : SharedCluster.start(), SharedGateway.class);
    }

    /** Restricts a class to one backend. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface Only {
        Backend value();
    }

    /** Supplies the gateways of a class. {@code -Ds3.backend} selects one for the classes that run on both. */
    static final class Gateways implements ArgumentsProvider {
        @Override
        public Stream<? extends Arguments> provideArguments(
                ParameterDeclarations parameters, ExtensionContext context) {
            return Optional.ofNullable(context.getRequiredTestClass().getAnnotation(Only.class))
                    .map(Only::value)
                    .or(() -> context.getConfigurationParameter("s3.backend").map(Backend::valueOf))
                    .map(List::of)
                    .orElseGet(() -> List.of(values()))
                    .stream()
                    .map(backend -> Arguments.argumentSet(backend.name(), backend.gateway(context)));
        }
    }
}
