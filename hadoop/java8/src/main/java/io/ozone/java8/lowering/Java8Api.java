package io.ozone.java8.lowering;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Finds the JDK's methods and fields that a class uses and Java 8 lacks. */
final class Java8Api {
    /** The compiler's signatures of earlier releases are in directories that name the releases, such as "879A". */
    private static final Pattern SIGNATURES = Pattern.compile("[^/]*8[^/]*/.*\\.sig");

    private record Declarations(Set<String> members, List<String> parents) {}

    private final Map<String, Declarations> types = new HashMap<>();

    private final Map<String, byte[]> files;

    /** @param files of the jar, by name */
    Java8Api(Map<String, byte[]> files) throws IOException {
        this.files = files;
        try (ZipFile symbols = new ZipFile(
                Path.of(System.getProperty("java.home"), "lib", "ct.sym").toFile())) {
            for (ZipEntry entry : Collections.list(symbols.entries())) {
                if (SIGNATURES.matcher(entry.getName()).matches()) {
                    byte[] bytes = symbols.getInputStream(entry).readAllBytes();
                    // ASM refuses the version of a JDK that is newer than ASM.
                    ByteBuffer.wrap(bytes).putInt(4, Opcodes.V1_8);
                    add(bytes);
                }
            }
        }
    }

    private void add(byte[] bytes) {
        ClassNode type = ClassLowering.parse(bytes);
        Set<String> members = new HashSet<>();
        type.methods.forEach(method -> members.add(method.name + method.desc));
        type.fields.forEach(field -> members.add(field.name));
        types.put(
                type.name,
                new Declarations(
                        members,
                        Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream())
                                .toList()));
    }

    Set<String> missingIn(byte[] bytes) {
        Set<String> missing = new TreeSet<>();
        BiConsumer<String, String> check = (owner, member) -> {
            if (!has(owner, member)) {
                missing.add(owner + "." + member);
            }
        };
        for (MethodNode method : ClassLowering.parse(bytes).methods) {
            for (AbstractInsnNode instruction : method.instructions) {
                if (instruction instanceof MethodInsnNode call) {
                    check.accept(call.owner, call.name + call.desc);
                } else if (instruction instanceof FieldInsnNode field) {
                    check.accept(field.owner, field.name);
                } else if (instruction instanceof InvokeDynamicInsnNode site) {
                    for (Object constant : Stream.concat(Stream.of(site.bsm), Stream.of(site.bsmArgs))
                            .toList()) {
                        if (constant instanceof Handle handle && handle.getTag() >= Opcodes.H_INVOKEVIRTUAL) {
                            check.accept(handle.getOwner(), handle.getName() + handle.getDesc());
                        }
                    }
                }
            }
        }
        return missing;
    }

    private boolean has(String owner, String member) {
        boolean ofJdk = owner.startsWith("java") || owner.startsWith("jdk/");
        if (!ofJdk && !types.containsKey(owner)) {
            load(owner);
        }
        Declarations type = types.get(owner);
        if (type == null) {
            return !ofJdk;
        }
        boolean takesAnyArguments = owner.equals("java/lang/invoke/MethodHandle") && member.startsWith("invoke");
        return takesAnyArguments
                || type.members().contains(member)
                || (!member.startsWith("<") && type.parents().stream().anyMatch(parent -> has(parent, member)));
    }

    /** The JDK's members are also inherited through the classes of the jar and of Hadoop. */
    private void load(String type) {
        byte[] bytes = files.get(type + ".class");
        try (InputStream in = bytes != null
                ? new ByteArrayInputStream(bytes)
                : Java8Api.class.getResourceAsStream("/" + type + ".class")) {
            if (in != null) {
                add(in.readAllBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
