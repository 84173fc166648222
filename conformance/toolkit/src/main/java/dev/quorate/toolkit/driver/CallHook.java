package dev.quorate.toolkit.driver;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;

import dev.quorate.checker.model.BadInputException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jetbrains.kotlinx.lincheck.strategy.managed.ManagedStrategy;

/**
 * Reports each call that the threads make in watched code, before it is dispatched. Lincheck has no listener for that, so
 * this adds one to a method of Lincheck 3.7.
 */
final class CallHook implements ClassFileTransformer {
    /** Its first arguments are the receiver and the arguments of a call. Lincheck does not watch what it does. */
    private static final String HOOKED = "processMethodEffectOnStaticSnapshot";

    private static volatile BiConsumer<Object, Object[]> listener = (_, _) -> {};
    private static volatile boolean isInstalled;

    private CallHook() {}

    /** Is public, because Lincheck calls it. */
    public static final class Entry {
        private Entry() {}

        /** Reports a call. A static method or a constructor has null as its receiver. */
        public static void beforeCall(Object receiver, Object[] arguments) {
            listener.accept(receiver, arguments);
        }
    }

    /** Reports to this listener, until {@link #clear}. */
    static void set(Instrumentation jvm, BiConsumer<Object, Object[]> next) {
        if (!isInstalled) {
            // It stays, or the hook would be lost when another agent changes the class.
            jvm.addTransformer(new CallHook(), true);
            try {
                jvm.retransformClasses(ManagedStrategy.class);
            } catch (UnmodifiableClassException e) {
                throw new BadInputException(ConcurrentCalls.WRONG_VERSION, e);
            }
        }
        if (!isInstalled) {
            throw new BadInputException(ConcurrentCalls.WRONG_VERSION);
        }
        listener = next;
    }

    /** Leaves alone the tests that use Lincheck by themselves. */
    static void clear() {
        listener = (_, _) -> {};
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
        if (old != ManagedStrategy.class) {
            return null;
        }
        CodeTransform prefix = new CodeTransform() {
            @Override
            public void atStart(CodeBuilder code) {
                code.aload(1)
                        .aload(2)
                        .invokestatic(
                                ClassDesc.of(Entry.class.getName()),
                                "beforeCall",
                                MethodTypeDesc.of(CD_void, CD_Object, CD_Object.arrayType()));
            }

            @Override
            public void accept(CodeBuilder code, CodeElement element) {
                code.with(element);
            }
        };
        ClassModel strategy = ClassFile.of().parse(bytes);
        Predicate<MethodModel> isHooked = method -> method.methodName().equalsString(HOOKED);
        byte[] hooked = ClassFile.of(ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofResourceParsing(loader)))
                .transformClass(strategy, ClassTransform.transformingMethodBodies(isHooked, prefix));
        isInstalled = strategy.methods().stream().anyMatch(isHooked);
        return hooked;
    }
}
