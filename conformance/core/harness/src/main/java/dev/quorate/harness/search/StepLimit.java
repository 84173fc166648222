package dev.quorate.harness.search;

import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Step;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ChannelRules;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Ends the endless loops of code that may be wrong, and tells whether the changed method of a mutant was called at all.
 * It counts calls and jumps back instead of seconds, so the result does not depend on the machine.
 */
public final class StepLimit {
    private static final int MOST = 1_000_000;

    private static final ThreadLocal<int[]> COUNT = ThreadLocal.withInitial(() -> new int[1]);

    private static final ThreadLocal<Boolean> CALLED = ThreadLocal.withInitial(() -> false);

    private StepLimit() {}

    /** Begins to count at zero. */
    public static void reset() {
        COUNT.get()[0] = 0;
    }

    /** Counts a call or a jump back. Limited classes call this. */
    public static void count() {
        if (++COUNT.get()[0] > MOST) {
            throw new IllegalStateException("the step does not end");
        }
    }

    /** Marks the changed method as called. Mutants call this. */
    public static void call() {
        CALLED.set(true);
    }

    /** Whether this thread has called a changed method since the last time that it asked. */
    public static boolean wasCalled() {
        boolean called = CALLED.get();
        CALLED.set(false);
        return called;
    }

    /** A class that counts what it does. */
    public static byte[] in(byte[] code) {
        return in(code, (name, type) -> false);
    }

    /** A class that counts what it does, and marks when the method with a name and a descriptor is called. */
    public static byte[] in(byte[] code, BiPredicate<String, String> isChanged) {
        ClassWriter changed = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        ClassVisitor visitor = new ClassVisitor(Opcodes.ASM9, changed) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String generic, String[] thrown) {
                return new Counting(super.visitMethod(access, name, type, generic, thrown), isChanged.test(name, type));
            }
        };
        new ClassReader(code).accept(visitor, 0);
        return changed.toByteArray();
    }

    private static final class Counting extends MethodVisitor {
        private final boolean isChanged;
        private final Set<Label> passed = new HashSet<>();

        Counting(MethodVisitor method, boolean isChanged) {
            super(Opcodes.ASM9, method);
            this.isChanged = isChanged;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            insert("count");
            if (isChanged) {
                insert("call");
            }
        }

        @Override
        public void visitLabel(Label label) {
            super.visitLabel(label);
            passed.add(label);
        }

        @Override
        public void visitJumpInsn(int opcode, Label label) {
            if (passed.contains(label)) {
                insert("count");
            }
            super.visitJumpInsn(opcode, label);
        }

        private void insert(String call) {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(StepLimit.class), call, "()V", false);
        }
    }

    /** A binding whose protocol starts to count at zero in each step. */
    public static final class Limited<S, E, M> extends Binding<S, E, M> {
        private final Binding<S, E, M> binding;

        public Limited(Binding<S, E, M> binding, Map<String, Value> constants) {
            super(
                    binding.spec(),
                    binding.stateType(),
                    binding.eventType(),
                    binding.messageType(),
                    ignored -> limited(binding.protocol(constants)));
            this.binding = binding;
        }

        private static <S, E, M> Protocol<S, E, M> limited(Protocol<S, E, M> protocol) {
            return new Protocol<>() {
                @Override
                public S initial(NodeId node) {
                    reset();
                    return protocol.initial(node);
                }

                @Override
                public Step<S, M> step(S state, E event) {
                    reset();
                    return protocol.step(state, event);
                }
            };
        }

        @Override
        public Optional<ChannelRules<S, M>> connections() {
            return binding.connections();
        }
    }
}
