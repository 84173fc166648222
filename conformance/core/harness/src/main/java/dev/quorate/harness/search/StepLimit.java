package dev.quorate.harness.search;

import dev.quorate.checker.value.Value;
import dev.quorate.core.NodeId;
import dev.quorate.core.Protocol;
import dev.quorate.core.Step;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ChannelRules;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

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
        ClassFile files = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
        return files.transformClass(files.parse(code), (type, member) -> {
            if (!(member instanceof MethodModel method)) {
                type.with(member);
                return;
            }
            boolean marks = isChanged.test(
                    method.methodName().stringValue(), method.methodType().stringValue());
            type.transformMethod(method, (changed, element) -> {
                if (element instanceof CodeModel old) {
                    changed.withCode(body -> writeCounting(body, old, marks));
                } else {
                    changed.with(element);
                }
            });
        });
    }

    private static void writeCounting(CodeBuilder body, CodeModel old, boolean isChanged) {
        insert(body, "count");
        if (isChanged) {
            insert(body, "call");
        }
        Set<Label> passed = new HashSet<>();
        for (CodeElement element : old) {
            if (element instanceof LabelTarget target) {
                passed.add(target.label());
            } else if (element instanceof BranchInstruction jump && passed.contains(jump.target())) {
                insert(body, "count");
            }
            body.with(element);
        }
        // The old frames still hold. Computing new ones would need a student's other classes, which are only in memory.
        old.findAttribute(Attributes.stackMapTable())
                .ifPresent(frames -> body.with(StackMapTableAttribute.of(frames.entries())));
    }

    private static void insert(CodeBuilder body, String call) {
        body.invokestatic(ClassDesc.of(StepLimit.class.getName()), call, ConstantDescs.MTD_void);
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
