package io.ozone.simulation.runtime;

import java.lang.reflect.Field;

/** Reads the private fields of libraries. */
public final class Fields {
    private Fields() {}

    /** Follows a path of fields. */
    public static Object read(Object start, String... names) {
        Object value = start;
        for (String name : names) {
            try {
                Field field = value.getClass().getDeclaredField(name);
                field.setAccessible(true);
                value = field.get(value);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("This release of " + value.getClass() + " has no field " + name, e);
            }
        }
        return value;
    }
}
