/** The build step that lowers a jar to Java 8. Start with {@link io.ozone.java8.lowering.JarLowering}. */
@NullMarked
package io.ozone.java8.lowering;

import org.jspecify.annotations.NullMarked;
