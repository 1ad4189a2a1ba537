package io.ozone.raft.ratis;

import com.google.common.base.Throwables;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;

/** Access to private members of Ratis. Look a member up when a class loads, so that its absence fails early. */
public final class RatisInternals {
    private RatisInternals() {}

    /** @param type name of the class below {@code org.apache.ratis} */
    public static Field field(String type, String name) {
        try {
            Field field = Class.forName("org.apache.ratis." + type).getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This version of Ratis has no field %s.%s".formatted(type, name), e);
        }
    }

    static Class<?> type(String type) {
        try {
            return Class.forName("org.apache.ratis." + type);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("This version of Ratis has no class " + type, e);
        }
    }

    public static Method method(String type, String name, Class<?>... parameters) {
        try {
            Method method = Class.forName("org.apache.ratis." + type).getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return method;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("This version of Ratis has no method %s.%s".formatted(type, name), e);
        }
    }

    public static Object call(Method method, Object owner, Object... arguments) {
        try {
            return method.invoke(owner, arguments);
        } catch (InvocationTargetException e) {
            Throwables.throwIfUnchecked(e.getCause());
            throw new IllegalStateException(e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    public static Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    public static void write(Field field, Object owner, Object value) {
        try {
            field.set(owner, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
