package io.ozone.raft;

import java.lang.reflect.Field;

/** Access to private fields of Ratis. Look a field up when a class loads, so that a release without it fails early. */
final class RatisInternals {
    private RatisInternals() {}

    /** @param type name of the class below {@code org.apache.ratis} */
    static Field field(String type, String name) {
        try {
            Field field = Class.forName("org.apache.ratis." + type).getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This version of Ratis has no field %s.%s".formatted(type, name), e);
        }
    }

    static Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    static void write(Field field, Object owner, Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
