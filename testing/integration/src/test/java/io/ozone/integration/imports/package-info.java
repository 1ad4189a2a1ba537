/** The simulation of an import: the real copier, gateways and OM on one thread, with a source in memory. */
@NullMarked
package io.ozone.integration.imports;

import org.jspecify.annotations.NullMarked;
