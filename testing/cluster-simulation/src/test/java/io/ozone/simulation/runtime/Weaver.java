package io.ozone.simulation.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * Rewrites classes as the JVM loads them, so that unchanged daemons get their threads, time, random numbers, network
 * and files from the simulation.
 */
public final class Weaver implements ClassFileTransformer {
    private static final String RUNTIME = "io/ozone/simulation/runtime/";
    private static final String SHADED = "org/apache/ratis/thirdparty/";
    private static final String NETTY = "io/grpc/netty/shaded/";
    private static final List<String> WOVEN =
            List.of("io/ozone/", "org/apache/ratis/", "io/grpc/", "com/google/common/", "com/github/benmanes/");
    private static final List<String> UNWOVEN = List.of(
            RUNTIME,
            "io/ozone/simulation/ClusterSimulation",
            "io/ozone/wire/",
            NETTY + "io/netty/",
            "org/apache/ratis/proto/",
            SHADED + "io/netty/",
            SHADED + "com/google/protobuf/");
    private static final List<String> CALLS = List.of(
            "ThreadCalls",
            "TimeCalls",
            "RandomCalls",
            "FileCalls",
            "FileCalls$OfSyncs",
            "StoreCalls",
            "SocketCalls",
            "SocketCalls$OfListeners",
            "SocketCalls$OfSelectors",
            "LibraryCalls",
            "PollCalls",
            "GrpcChannel",
            "GrpcEndpoint");
    /** With their nested classes. */
    private static final List<String> OF_JDK = List.of(
            "java.lang.Thread",
            "java.util.ImmutableCollections",
            "java.util.concurrent.AbstractExecutorService",
            "java.util.concurrent.CompletableFuture",
            "java.util.concurrent.FutureTask",
            "java.util.concurrent.LinkedTransferQueue",
            "java.util.concurrent.ScheduledThreadPoolExecutor",
            "java.util.concurrent.SynchronousQueue",
            "java.util.concurrent.ThreadPoolExecutor",
            "java.util.concurrent.locks.AbstractQueuedSynchronizer",
            "java.util.concurrent.locks.AbstractQueuedLongSynchronizer",
            "java.util.concurrent.locks.LockSupport");

    private static boolean installed;

    private final Replacements replacements = new Replacements();

    private Weaver() {}

    /** Must run before any class of the daemons is loaded. */
    public static synchronized void install() {
        if (installed) {
            return;
        }
        installed = true;
        if (System.identityHashCode(new Object()) != System.identityHashCode(Weaver.class)
                || Runtime.getRuntime().availableProcessors() != 1) {
            throw new IllegalStateException("A replay needs the JVM options in this module's pom.xml");
        }
        try {
            new Weaver().install(ByteBuddyAgent.install());
        } catch (IOException | ReflectiveOperationException | UnmodifiableClassException e) {
            throw new IllegalStateException("The classes can't be rewritten", e);
        }
    }

    private void install(Instrumentation jvm)
            throws IOException, ReflectiveOperationException, UnmodifiableClassException {
        for (Class<?> loaded : jvm.getAllLoadedClasses()) {
            if (isWoven(loaded.getName().replace('.', '/'))) {
                throw new IllegalStateException(loaded + " was loaded before it could be rewritten");
            }
        }
        jvm.appendToBootstrapClassLoaderSearch(jarOf(List.of(classFile(JdkRewriter.HOOKS))));
        for (String calls : CALLS) {
            replacements.addAll(classFile(RUNTIME + calls));
            if (calls.startsWith("Grpc")) {
                replacements.addAll(forRatis(RUNTIME + calls, new ArrayList<>()));
            }
        }
        for (String constant : SmallLimits.constants()) {
            Objects.requireNonNull(Weaver.class.getResource("/" + constant.replaceFirst("\\..*", ".class")), constant);
        }
        jvm.addTransformer(this, true);
        jvm.appendToSystemClassLoaderSearch(jarOf(copiesForRatis()));
        // By name, because verifying this class would otherwise load JdkHooks with the wrong class loader.
        Class.forName(Weaver.class.getPackageName() + ".SchedulerHooks")
                .getDeclaredConstructor()
                .newInstance();
        // The hooks must not load classes, because class loading calls them.
        for (String used : List.of("Scheduler", "TimeCalls", "ThreadCalls", "TurnSignal")) {
            Class.forName(Weaver.class.getPackageName() + "." + used);
        }
        for (String name : OF_JDK) {
            jvm.retransformClasses(Class.forName(name).getNestMembers());
        }
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] bytes) {
        boolean ofJdk = loader == null && loaded != null;
        if (!ofJdk && (loader == null || name == null || !isWoven(name))) {
            return null;
        }
        try {
            ClassWriter writer = new ClassWriter(ofJdk ? ClassWriter.COMPUTE_MAXS : 0);
            new ClassReader(bytes)
                    .accept(ofJdk ? new JdkRewriter(name, writer) : new DaemonRewriter(replacements, writer), 0);
            return writer.toByteArray();
        } catch (RuntimeException e) {
            // The JVM would ignore the exception and load the class unchanged. It refuses an empty class file.
            System.err.println(name + " can't be rewritten: " + e);
            return new byte[1];
        }
    }

    private static boolean isWoven(String name) {
        return startsWithAny(name, WOVEN) && !startsWithAny(name, UNWOVEN);
    }

    private static boolean startsWithAny(String name, List<String> prefixes) {
        for (String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** Ratis has its own copy of gRPC in another package, so it gets its own copy of the classes Grpc*. */
    private static List<byte[]> copiesForRatis() {
        List<byte[]> copies = new ArrayList<>();
        List<String> names = new ArrayList<>(List.of(RUNTIME + "GrpcChannel", RUNTIME + "GrpcEndpoint"));
        for (int i = 0; i < names.size(); i++) {
            copies.add(forRatis(names.get(i), names));
        }
        return copies;
    }

    /** @param used gets the classes that must be copied too */
    private static byte[] forRatis(String name, List<String> used) {
        Remapper packages = new Remapper(Opcodes.ASM9) {
            @Override
            public String map(String type) {
                if (!type.startsWith(RUNTIME + "Grpc")) {
                    return type.startsWith("io/grpc/") ? SHADED + type.replace(NETTY, "") : type;
                }
                if (!used.contains(type)) {
                    used.add(type);
                }
                return RUNTIME + "Ratis" + type.substring(RUNTIME.length());
            }
        };
        ClassWriter writer = new ClassWriter(0);
        new ClassReader(classFile(name)).accept(new ClassRemapper(writer, packages), 0);
        return writer.toByteArray();
    }

    private static JarFile jarOf(List<byte[]> classFiles) throws IOException {
        Path jar = Files.createTempFile("ozone-hooks", ".jar");
        jar.toFile().deleteOnExit();
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (byte[] classFile : classFiles) {
                out.putNextEntry(new JarEntry(new ClassReader(classFile).getClassName() + ".class"));
                out.write(classFile);
            }
        }
        return new JarFile(jar.toFile());
    }

    private static byte[] classFile(String name) {
        try (InputStream in = Weaver.class.getResourceAsStream("/" + name + ".class")) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
