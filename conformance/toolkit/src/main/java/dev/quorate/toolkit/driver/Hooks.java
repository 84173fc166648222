package dev.quorate.toolkit.driver;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_void;

import dev.quorate.checker.model.BadInputException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jetbrains.kotlinx.lincheck.strategy.managed.ManagedStrategy;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;

/** Two listeners that Lincheck 3.7 lacks. This adds calls of them to its methods. Lincheck does not watch what they do. */
final class Hooks implements ClassFileTransformer {
    /** Runs before each call in watched code. Its first arguments are the receiver and the arguments of that call. */
    private static final String BEFORE_CALL = "processMethodEffectOnStaticSnapshot";

    /** Tells whether to pass over a switch point. It has no say where a thread must wait. */
    private static final String AT_SWITCH_POINT = "inSilentSection";

    private static volatile BiConsumer<Object, Object[]> calls = (_, _) -> {};
    private static volatile BooleanSupplier skipping = () -> false;
    private static volatile boolean isInstalled;

    private Hooks() {}

    /** Is public, because Lincheck calls it. */
    public static final class Entry {
        private Entry() {}

        /** Reports a call. A static method or a constructor has null as its receiver. */
        public static void beforeCall(Object receiver, Object[] arguments) {
            calls.accept(receiver, arguments);
        }

        /** Adds our answer to Lincheck's own. */
        public static boolean skipsSwitch(boolean isSilent) {
            return isSilent || skipping.getAsBoolean();
        }
    }

    /**
     * Sets the listeners, until {@link #clear}. Use this only while Lincheck runs a check.
     *
     * @param beforeCall gets the receiver and the arguments of each call in watched code, before it is dispatched
     * @param skipsSwitch is asked wherever Lincheck could choose to let the other thread run
     */
    static void set(BiConsumer<Object, Object[]> beforeCall, BooleanSupplier skipsSwitch) {
        if (!isInstalled) {
            Instrumentation jvm = LincheckInstrumentation.INSTANCE.getInstrumentation();
            // It stays, or the hooks would be lost when another agent changes the class.
            jvm.addTransformer(new Hooks(), true);
            try {
                jvm.retransformClasses(ManagedStrategy.class);
            } catch (UnmodifiableClassException e) {
                throw new BadInputException(ConcurrentCalls.WRONG_VERSION, e);
            }
        }
        if (!isInstalled) {
            throw new BadInputException(ConcurrentCalls.WRONG_VERSION);
        }
        calls = beforeCall;
        skipping = skipsSwitch;
    }

    /** Leaves alone the tests that use Lincheck by themselves. */
    static void clear() {
        calls = (_, _) -> {};
        skipping = () -> false;
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
        if (old != ManagedStrategy.class) {
            return null;
        }
        ClassDesc entry = ClassDesc.of(Entry.class.getName());
        ClassFile files =
                ClassFile.of(ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofResourceParsing(loader)));
        byte[] first = beforeReturn(
                files,
                bytes,
                BEFORE_CALL,
                code -> code.aload(1)
                        .aload(2)
                        .invokestatic(
                                entry, "beforeCall", MethodTypeDesc.of(CD_void, CD_Object, CD_Object.arrayType())));
        byte[] both = beforeReturn(
                files,
                first,
                AT_SWITCH_POINT,
                code -> code.invokestatic(entry, "skipsSwitch", MethodTypeDesc.of(CD_boolean, CD_boolean)));
        isInstalled = true;
        return both;
    }

    /** The JVM swallows what a transformer throws. If the method is missing, {@link #set} reports that. */
    private static byte[] beforeReturn(ClassFile files, byte[] bytes, String hooked, Consumer<CodeBuilder> added) {
        ClassModel type = files.parse(bytes);
        Predicate<MethodModel> isHooked = method -> method.methodName().equalsString(hooked);
        if (type.methods().stream().noneMatch(isHooked)) {
            throw new IllegalStateException("no method " + hooked);
        }
        return files.transformClass(type, ClassTransform.transformingMethodBodies(isHooked, (code, element) -> {
            if (element instanceof ReturnInstruction) {
                added.accept(code);
            }
            code.with(element);
        }));
    }
}
