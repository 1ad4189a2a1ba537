package io.ozone.simulation.runtime;

import java.util.HashMap;
import java.util.Map;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Rewrites a class of the daemons or of their libraries: it calls the {@link Replacements}, and locks {@link Monitors}
 * in place of the JVM's. A real monitor would block the only running thread when its owner waits.
 */
final class DaemonRewriter extends ClassVisitor implements Opcodes {
    private static final String RUNTIME = "io/ozone/simulation/runtime/";
    private static final String SECURE_RANDOM = "java/security/SecureRandom";
    private static final String SEEDED_RANDOM = RUNTIME + "RandomCalls$Seeded";
    private static final String OF_OBJECT = "(Ljava/lang/Object;)V";

    private final Replacements replacements;
    /** The names of this class's {@link SmallLimits}, by their real values. */
    private final Map<Object, String> limits = new HashMap<>();

    private String type;
    private String parent;

    DaemonRewriter(Replacements replacements, ClassVisitor next) {
        super(ASM9, next);
        this.replacements = replacements;
    }

    @Override
    public void visit(int version, int access, String name, String generic, String superName, String[] interfaces) {
        type = name;
        parent = superName;
        SmallLimits.COPIED.forEach((constant, value) -> {
            if (constant.startsWith(name + ".")) {
                limits.put(value, constant);
            }
        });
        super.visit(version, access, name, generic, superName, interfaces);
    }

    @Override
    public FieldVisitor visitField(int access, String name, String types, String generic, Object value) {
        if (value instanceof Number && SmallLimits.constants().contains(type + "." + name)) {
            limits.put(value, type + "." + name);
            // The compiler has widened it where a long is needed.
            limits.put(((Number) value).longValue(), type + "." + name);
        }
        return super.visitField(access, name, types, generic, value);
    }

    @Override
    public void visitEnd() {
        for (String constant : SmallLimits.constants()) {
            if (constant.startsWith(type + ".") && !limits.containsValue(constant)) {
                throw new IllegalStateException("There is no constant " + constant);
            }
        }
        super.visitEnd();
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String types, String generic, String[] thrown) {
        return new Body(access, name, super.visitMethod(access & ~ACC_SYNCHRONIZED, name, types, generic, thrown));
    }

    private final class Body extends MethodVisitor {
        private final String method;
        private final boolean locks;
        private final boolean isStatic;
        private final Label start = new Label();

        Body(int access, String method, MethodVisitor next) {
            super(ASM9, next);
            this.method = method;
            this.locks = (access & ACC_SYNCHRONIZED) != 0;
            this.isStatic = (access & ACC_STATIC) != 0;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            if (method.equals("<clinit>")) {
                call("ThreadCalls", "beginInitializer", "()V");
            } else if (method.equals("run") && (parent.endsWith("/Thread") || parent.endsWith("/Daemon"))) {
                call("JdkHooks", "entered", "()V");
            }
            if (locks) {
                ownMonitor("enter");
                super.visitLabel(start);
            }
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == MONITORENTER || opcode == MONITOREXIT) {
                call("Monitors", opcode == MONITORENTER ? "enter" : "exit", OF_OBJECT);
                return;
            }
            if (opcode >= IRETURN && opcode <= RETURN) {
                if (locks) {
                    ownMonitor("exit");
                } else if (method.equals("<clinit>")) {
                    call("ThreadCalls", "endInitializer", "()V");
                }
            }
            super.visitInsn(opcode);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String types, boolean isInterface) {
            if (owner.equals(SECURE_RANDOM) && name.equals("<init>")) {
                super.visitMethodInsn(opcode, SEEDED_RANDOM, name, types, false);
                return;
            }
            if (owner.equals("java/nio/file/Files")) {
                call("FileCalls", "requireAlive", "()V");
            }
            Handle other = opcode == INVOKESPECIAL ? null : replacements.find(owner, name, types);
            if (other != null) {
                super.visitMethodInsn(INVOKESTATIC, other.getOwner(), other.getName(), other.getDesc(), false);
            } else if (!(owner.startsWith("io/micrometer/") && name.equals("bindTo"))) {
                super.visitMethodInsn(opcode, owner, name, types, isInterface);
            } else {
                // The JVM's metrics are slow to set up, and their listeners would outlive the process.
                super.visitInsn(POP2);
            }
            if (owner.equals("io/ozone/kv/rocks/RocksOpening") && name.equals("open") && opcode == INVOKESTATIC) {
                super.visitInsn(DUP);
                call("StoreCalls", "opened", OF_OBJECT);
            }
        }

        @Override
        public void visitIntInsn(int opcode, int operand) {
            super.visitIntInsn(opcode, operand);
            if (opcode == SIPUSH) {
                shrink(operand);
            }
        }

        @Override
        public void visitLdcInsn(Object value) {
            super.visitLdcInsn(value);
            shrink(value);
        }

        private void shrink(Object value) {
            if (limits.containsKey(value)) {
                super.visitLdcInsn(limits.get(value));
                call("SmallLimits", "of", value instanceof Long ? "(JLjava/lang/String;)J" : "(ILjava/lang/String;)I");
            }
        }

        @Override
        public void visitTypeInsn(int opcode, String operand) {
            super.visitTypeInsn(opcode, opcode == NEW && operand.equals(SECURE_RANDOM) ? SEEDED_RANDOM : operand);
        }

        /** Method references. */
        @Override
        public void visitInvokeDynamicInsn(String name, String types, Handle bootstrap, Object... arguments) {
            Object[] replaced = arguments.clone();
            for (int i = 0; i < replaced.length; i++) {
                if (replaced[i] instanceof Handle target) {
                    Handle other = replacements.find(target.getOwner(), target.getName(), target.getDesc());
                    replaced[i] = other == null ? target : other;
                }
            }
            super.visitInvokeDynamicInsn(name, types, bootstrap, replaced);
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String types) {
            if (opcode == GETSTATIC && owner.equals("io/ozone/common/lane/Lanes") && name.equals("BACKGROUND")) {
                // A static pool would run the tasks of all processes.
                call("ThreadCalls", "ownPool", "()" + types);
            } else {
                super.visitFieldInsn(opcode, owner, name, types);
            }
        }

        @Override
        public void visitMaxs(int stack, int locals) {
            if (locks) {
                Label handler = new Label();
                super.visitTryCatchBlock(start, handler, handler, null);
                super.visitLabel(handler);
                super.visitFrame(
                        F_FULL, isStatic ? 0 : 1, new Object[] {type}, 1, new Object[] {"java/lang/Throwable"});
                ownMonitor("exit");
                super.visitInsn(ATHROW);
            }
            super.visitMaxs(stack + 1, locals);
        }

        private void ownMonitor(String action) {
            if (isStatic) {
                super.visitLdcInsn(Type.getObjectType(type));
            } else {
                super.visitVarInsn(ALOAD, 0);
            }
            call("Monitors", action, OF_OBJECT);
        }

        private void call(String owner, String name, String types) {
            super.visitMethodInsn(INVOKESTATIC, RUNTIME + owner, name, types, false);
        }
    }
}
