package io.ozone.java8.lowering;

import io.ozone.java8.BasicMethods;
import io.ozone.java8.BufferMethods;
import io.ozone.java8.CollectionMethods;
import io.ozone.java8.IoMethods;
import io.ozone.java8.StaticOf;
import java.lang.invoke.CallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Rewrites classes of Java 17 for Java 8. No rewrite changes the operand stack, so the stack frames stay valid.
 *
 * <p>Java 8 lets no nested class use private members, so these become package-private. A private instance method also
 * gets the name of its class as a suffix, so that it overrides nothing.
 */
final class ClassLowering {
    private static final String LINKER = "io/ozone/java8/Linker";
    private static final Map<String, String> TYPES = Map.of(
            "java/lang/Record", "java/lang/Object",
            "java/lang/invoke/StringConcatFactory", LINKER,
            "java/lang/invoke/TypeDescriptor", "java/lang/invoke/MethodType",
            "java/lang/ref/Cleaner", "io/ozone/java8/Cleaner",
            "java/lang/ref/Cleaner$Cleanable", "io/ozone/java8/Cleaner$Cleanable",
            "java/lang/runtime/ObjectMethods", LINKER,
            "java/util/HexFormat", "io/ozone/java8/HexFormat",
            "java/util/zip/CRC32C", "io/ozone/java8/Crc32c");
    private static final Handle COLLECT = new Handle(
            Opcodes.H_INVOKESTATIC,
            LINKER,
            "collect",
            MethodType.methodType(
                            CallSite.class,
                            MethodHandles.Lookup.class,
                            String.class,
                            MethodType.class,
                            MethodHandle.class)
                    .toMethodDescriptorString(),
            false);
    /** Serialization finds these methods by name, and only if they are private. */
    private static final Set<String> SERIALIZATION = Set.of("readObject", "writeObject", "readResolve", "writeReplace");

    private final Map<String, String> newNames = new HashMap<>(TYPES);
    /** By owner, name and descriptor. Those of variable arity are also there without a descriptor. */
    private final Map<String, Handle> replacements = new HashMap<>();

    /** @param classes all that will be lowered */
    ClassLowering(Collection<byte[]> classes) {
        Stream.of(BasicMethods.class, BufferMethods.class, CollectionMethods.class, IoMethods.class)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> Modifier.isPublic(method.getModifiers()))
                .forEach(this::addReplacement);
        for (byte[] bytes : classes) {
            ClassNode type = parse(bytes);
            for (MethodNode method : type.methods) {
                if (isWidened(method) && !Modifier.isStatic(method.access) && !method.name.equals("<init>")) {
                    newNames.put(
                            type.name + "." + method.name + method.desc,
                            method.name + "$" + type.name.substring(type.name.lastIndexOf('/') + 1));
                }
            }
        }
    }

    private void addReplacement(Method method) {
        String descriptor = Type.getMethodDescriptor(method);
        Handle handle = new Handle(
                Opcodes.H_INVOKESTATIC,
                Type.getInternalName(method.getDeclaringClass()),
                method.getName(),
                descriptor,
                false);
        StaticOf original = method.getAnnotation(StaticOf.class);
        if (original == null) {
            String withoutReceiver = "(" + descriptor.substring(descriptor.indexOf(';') + 1);
            replacements.put(
                    Type.getInternalName(method.getParameterTypes()[0]) + "." + method.getName() + withoutReceiver,
                    handle);
            return;
        }
        String name = Type.getInternalName(original.type()) + "." + original.name();
        replacements.put(name + descriptor, handle);
        if (method.isVarArgs()) {
            replacements.put(name, handle);
        }
    }

    static ClassNode parse(byte[] bytes) {
        ClassNode type = new ClassNode();
        new ClassReader(bytes).accept(type, 0);
        return type;
    }

    byte[] lower(byte[] bytes) {
        ClassNode type = parse(bytes);
        type.version = Opcodes.V1_8;
        type.access &= ~Opcodes.ACC_RECORD;
        type.recordComponents = null;
        type.permittedSubclasses = null;
        type.nestHostClass = null;
        type.nestMembers = null;
        type.fields.forEach(field -> field.access &= ~Opcodes.ACC_PRIVATE);
        for (MethodNode method : type.methods) {
            if (isWidened(method)) {
                method.access &= ~Opcodes.ACC_PRIVATE;
                method.access |= Modifier.isInterface(type.access) ? Opcodes.ACC_PUBLIC : 0;
            }
            replaceCalls(method);
        }
        ClassWriter lowered = new ClassWriter(0);
        type.accept(new ClassRemapper(lowered, new SimpleRemapper(Opcodes.ASM9, newNames)));
        return lowered.toByteArray();
    }

    private static boolean isWidened(MethodNode method) {
        return Modifier.isPrivate(method.access) && !SERIALIZATION.contains(method.name);
    }

    private void replaceCalls(MethodNode method) {
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof MethodInsnNode call && call.getOpcode() != Opcodes.INVOKESPECIAL) {
                Handle exact = replacements.get(call.owner + "." + call.name + call.desc);
                Handle variable = replacements.get(call.owner + "." + call.name);
                if (exact != null) {
                    method.instructions.set(
                            call,
                            new MethodInsnNode(
                                    Opcodes.INVOKESTATIC, exact.getOwner(), exact.getName(), exact.getDesc()));
                } else if (variable != null) {
                    method.instructions.set(call, new InvokeDynamicInsnNode(call.name, call.desc, COLLECT, variable));
                }
            } else if (instruction instanceof InvokeDynamicInsnNode site) {
                Arrays.asList(site.bsmArgs).replaceAll(this::replaceReference);
            }
        }
    }

    private Object replaceReference(Object constant) {
        return constant instanceof Handle method
                ? replacements.getOrDefault(method.getOwner() + "." + method.getName() + method.getDesc(), method)
                : constant;
    }
}
