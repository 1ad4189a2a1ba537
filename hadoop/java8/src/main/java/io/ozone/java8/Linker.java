package io.ozone.java8;

import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.StringJoiner;

/** The bootstrap methods for the {@code invokedynamic} instructions of lowered classes. */
public final class Linker {
    private static final char ARGUMENT = 1;
    private static final char CONSTANT = 2;

    private Linker() {}

    /** Passes any number of arguments to a method of variable arity. */
    public static CallSite collect(MethodHandles.Lookup caller, String name, MethodType type, MethodHandle target) {
        return new ConstantCallSite(
                target.asCollector(Object[].class, type.parameterCount()).asType(type));
    }

    /** As in {@code StringConcatFactory}. */
    public static CallSite makeConcatWithConstants(
            MethodHandles.Lookup caller, String name, MethodType type, String recipe, Object... constants)
            throws ReflectiveOperationException {
        return link(caller, type, arguments -> {
            StringBuilder text = new StringBuilder();
            int argument = 0;
            int constant = 0;
            for (int i = 0; i < recipe.length(); i++) {
                switch (recipe.charAt(i)) {
                    case ARGUMENT -> text.append(arguments[argument++]);
                    case CONSTANT -> text.append(constants[constant++]);
                    default -> text.append(recipe.charAt(i));
                }
            }
            return text.toString();
        });
    }

    /** As in {@code ObjectMethods}: the generated methods of a record. */
    public static Object bootstrap(
            MethodHandles.Lookup caller,
            String method,
            MethodType type,
            Class<?> record,
            String names,
            MethodHandle... getters)
            throws ReflectiveOperationException {
        return link(
                caller,
                type,
                switch (method) {
                    case "equals" ->
                        pair -> record.isInstance(pair[1])
                                && Arrays.equals(values(pair[0], getters), values(pair[1], getters));
                    case "hashCode" -> self -> Arrays.hashCode(values(self[0], getters));
                    case "toString" -> self -> describe(record, names.split(";", -1), values(self[0], getters));
                    default -> throw new NoSuchMethodException(method);
                });
    }

    private static Object[] values(Object record, MethodHandle[] getters) throws Throwable {
        Object[] values = new Object[getters.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = getters[i].invoke(record);
        }
        return values;
    }

    private static String describe(Class<?> record, String[] names, Object[] values) {
        StringJoiner text = new StringJoiner(", ", record.getSimpleName() + "[", "]");
        for (int i = 0; i < values.length; i++) {
            text.add(names[i] + "=" + values[i]);
        }
        return text.toString();
    }

    private interface Body {
        Object run(Object[] arguments) throws Throwable;
    }

    private static CallSite link(MethodHandles.Lookup caller, MethodType type, Body body)
            throws ReflectiveOperationException {
        MethodHandle run = MethodHandles.lookup()
                .findVirtual(Body.class, "run", MethodType.methodType(Object.class, Object[].class));
        return collect(caller, "run", type, run.bindTo(body));
    }
}
