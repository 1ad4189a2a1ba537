/** What lowered classes use in place of the classes and methods that Java 8 lacks. These classes are lowered too. */
@NullMarked
package io.ozone.java8;

import org.jspecify.annotations.NullMarked;
