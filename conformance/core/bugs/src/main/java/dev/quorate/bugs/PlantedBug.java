package dev.quorate.bugs;

import static java.lang.constant.ConstantDescs.CD_CallSite;
import static java.lang.constant.ConstantDescs.CD_MethodHandle;
import static java.lang.constant.ConstantDescs.CD_MethodType;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.LambdaMetafactory;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A class in which a bug takes the place of one method. The bug is a static method, compiled like any other code:
 *
 * <pre>{@code
 * static Node forgottenVote(Original<Node> durable, Node s) {
 *     return durable.call(s).withVotedFor(Optional.empty());
 * }
 * }</pre>
 *
 * <p>It has the parameters of the correct method. Before them, it may have an {@link Original} to call that method, and
 * then the object, if that method is not static. The real class stays as it is.
 */
public final class PlantedBug {
    private static final MethodTypeDesc CALL = typeOf(Object.class, Object[].class);
    private static final DirectMethodHandleDesc LAMBDAS = ConstantDescs.ofCallsiteBootstrap(
            named(LambdaMetafactory.class), "metafactory", CD_CallSite, CD_MethodType, CD_MethodHandle, CD_MethodType);

    /** The name of the class with the bug. */
    private final String type;

    private final byte[] code;

    /**
     * Takes a class that has a bug already.
     *
     * @param type the name of the class
     * @param code its bytes
     */
    public PlantedBug(String type, byte[] code) {
        this.type = type;
        this.code = code.clone();
    }

    /**
     * Puts a bug in the place of a method.
     *
     * @throws IllegalArgumentException if the class has no method with this name and the types of the bug
     */
    public static PlantedBug of(Class<?> type, String method, Method bug) {
        return new PlantedBug(type.getName(), planted(bytes(type), type, method, bug, Optional.empty()));
    }

    /**
     * Adds a bug to the bytes of a class, which may have others already. It takes the place of the method only while
     * the {@link BugSwitch} has its name.
     *
     * @throws IllegalArgumentException if the class has no method with this name and the types of the bug
     */
    public static byte[] behindSwitch(byte[] code, Class<?> type, String method, Method bug, String name) {
        return planted(code, type, method, bug, Optional.of(name));
    }

    private static byte[] planted(byte[] code, Class<?> type, String method, Method bug, Optional<String> switchName) {
        Method target = Arrays.stream(type.getDeclaredMethods())
                .filter(each ->
                        each.getName().equals(method) && each.getReturnType().equals(bug.getReturnType()))
                .filter(each -> arguments(each, bug).equals(List.of(each.getParameterTypes())))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        bug + " takes the place of no method " + method + " of " + type.getName()));
        return ClassFile.of().transformClass(ClassFile.of().parse(code), new Planter(target, bug, switchName));
    }

    /** Writes the class to a folder, to put before the others in the class path of a process. */
    public void writeTo(Path folder) throws IOException {
        Path file = folder.resolve(file());
        Files.createDirectories(file.getParent());
        Files.write(file, code);
    }

    /**
     * A class loader in which the bug is planted. It loads its own copy of some classes, among them the one with the bug
     * and those that use it, and shares all others.
     *
     * @param own whether a class, given by its name, gets a copy
     */
    public ClassLoader loader(Predicate<String> own) {
        return new Loader(this, own);
    }

    /**
     * Calls a public static method in a copy of the classes that have this prefix.
     *
     * @param prefix the start of the names of all classes that use the one with the bug, directly or not
     * @param shared the only type among them that arguments and results may have; the copy has no version of its own
     */
    public Object call(String prefix, Class<?> shared, Class<?> owner, String method, Object... arguments) {
        try {
            Method copy = Arrays.stream(loader(
                                    name -> name.startsWith(prefix) && !(name + "$").startsWith(shared.getName() + "$"))
                            .loadClass(owner.getName())
                            .getMethods())
                    .filter(each -> each.getName().equals(method) && Modifier.isStatic(each.getModifiers()))
                    .findFirst()
                    .orElseThrow();
            copy.setAccessible(true);
            return copy.invoke(null, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot call " + method + " with a bug in " + type, e);
        }
    }

    private String file() {
        return type.replace('.', '/') + ".class";
    }

    /** The bug's parameters that stand for those of the correct method. */
    private static List<Class<?>> arguments(Method target, Method bug) {
        return List.of(bug.getParameterTypes())
                .subList((takesOriginal(bug) ? 1 : 0) + (takesObject(target, bug) ? 1 : 0), bug.getParameterCount());
    }

    private static boolean takesOriginal(Method bug) {
        return bug.getParameterCount() > 0 && bug.getParameterTypes()[0].equals(Original.class);
    }

    private static boolean takesObject(Method target, Method bug) {
        return !Modifier.isStatic(target.getModifiers())
                && bug.getParameterCount() == target.getParameterCount() + (takesOriginal(bug) ? 2 : 1);
    }

    /** The class file of a class, without any bug. */
    public static byte[] bytes(Class<?> type) {
        try (InputStream file = type.getResourceAsStream(
                type.getName().substring(type.getPackageName().length() + 1) + ".class")) {
            return file.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class " + type.getName(), e);
        }
    }

    private static ClassDesc named(Class<?> type) {
        return ClassDesc.ofDescriptor(type.descriptorString());
    }

    private static MethodTypeDesc typeOf(Class<?> result, Class<?>... parameters) {
        return MethodType.methodType(result, parameters).describeConstable().orElseThrow();
    }

    /** Renames the correct method, and gives its name to one that calls the bug. */
    private static final class Planter implements ClassTransform {
        private final Method target;
        private final Method bug;
        private final ClassDesc owner;
        private final MethodTypeDesc type;
        private final boolean isStatic;
        private final Optional<String> switchName;

        /** The start of the names of the new methods. Several bugs may be planted in the same method. */
        private final String prefix;

        Planter(Method target, Method bug, Optional<String> switchName) {
            this.target = target;
            this.bug = bug;
            this.switchName = switchName;
            prefix = target.getName() + "$" + bug.getDeclaringClass().getSimpleName() + "$" + bug.getName();
            owner = named(target.getDeclaringClass());
            type = typeOf(target.getReturnType(), target.getParameterTypes());
            isStatic = Modifier.isStatic(target.getModifiers());
        }

        @Override
        public void accept(ClassBuilder changed, ClassElement element) {
            if (!(element instanceof MethodModel method
                    && method.methodName().equalsString(target.getName())
                    && method.methodTypeSymbol().equals(type))) {
                changed.with(element);
                return;
            }
            var correct = method.code().orElseThrow();
            int hidden = ClassFile.ACC_PRIVATE | (isStatic ? ClassFile.ACC_STATIC : 0);
            changed.withMethodBody(target.getName(), type, method.flags().flagsMask(), this::callBug);
            changed.withMethodBody(prefix + "$call", CALL, hidden, this::callOriginal);
            changed.withMethod(prefix + "$correct", type, hidden, copy -> copy.with(correct));
        }

        private void returnUnlessOn(CodeBuilder code, String name) {
            code.loadConstant(name).invokestatic(named(BugSwitch.class), "isOn", typeOf(boolean.class, String.class));
            code.ifThen(Opcode.IFEQ, off -> {
                loadThis(off);
                loadArguments(off);
                invokeCorrect(off);
                off.return_(TypeKind.from(type.returnType()));
            });
        }

        private void callBug(CodeBuilder code) {
            switchName.ifPresent(name -> returnUnlessOn(code, name));
            if (takesOriginal(bug)) {
                loadThis(code);
                var kind = isStatic ? DirectMethodHandleDesc.Kind.STATIC : DirectMethodHandleDesc.Kind.SPECIAL;
                var body = MethodHandleDesc.ofMethod(kind, owner, prefix + "$call", CALL);
                var capture = isStatic ? typeOf(Original.class) : typeOf(Original.class, target.getDeclaringClass());
                code.invokedynamic(DynamicCallSiteDesc.of(LAMBDAS, "call", capture, CALL, body, CALL));
            }
            if (takesObject(target, bug)) {
                loadThis(code);
            }
            loadArguments(code);
            MethodTypeDesc bugType = typeOf(bug.getReturnType(), bug.getParameterTypes());
            code.invokestatic(named(bug.getDeclaringClass()), bug.getName(), bugType);
            code.return_(TypeKind.from(type.returnType()));
        }

        /** The body of {@link Original#call}: takes the arguments from an array. */
        private void callOriginal(CodeBuilder code) {
            loadThis(code);
            for (int i = 0; i < type.parameterCount(); i++) {
                code.aload(code.parameterSlot(0)).loadConstant(i).aaload();
                unbox(code, target.getParameterTypes()[i]);
            }
            invokeCorrect(code);
            Class<?> result = target.getReturnType();
            if (result == void.class) {
                code.aconst_null();
            } else if (result.isPrimitive()) {
                code.invokestatic(named(boxed(result)), "valueOf", typeOf(boxed(result), result));
            }
            code.areturn();
        }

        private static void unbox(CodeBuilder code, Class<?> wanted) {
            if (wanted.isPrimitive()) {
                ClassDesc box = named(Number.class.isAssignableFrom(boxed(wanted)) ? Number.class : boxed(wanted));
                code.checkcast(box).invokevirtual(box, wanted.getName() + "Value", typeOf(wanted));
            } else {
                code.checkcast(named(wanted));
            }
        }

        private static Class<?> boxed(Class<?> primitive) {
            return MethodType.methodType(primitive).wrap().returnType();
        }

        private void loadThis(CodeBuilder code) {
            if (!isStatic) {
                code.aload(0);
            }
        }

        private void loadArguments(CodeBuilder code) {
            for (int i = 0; i < type.parameterCount(); i++) {
                code.loadLocal(TypeKind.from(type.parameterType(i)), code.parameterSlot(i));
            }
        }

        private void invokeCorrect(CodeBuilder code) {
            code.invoke(isStatic ? Opcode.INVOKESTATIC : Opcode.INVOKEVIRTUAL, owner, prefix + "$correct", type, false);
        }
    }

    private static final class Loader extends ClassLoader {
        private final PlantedBug bug;
        private final Predicate<String> own;

        Loader(PlantedBug bug, Predicate<String> own) {
            super(PlantedBug.class.getClassLoader());
            this.bug = bug;
            this.own = own;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!own.test(name)) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> known = findLoadedClass(name);
                return known == null ? define(name) : known;
            }
        }

        private Class<?> define(String name) throws ClassNotFoundException {
            try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (file == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] code = file.readAllBytes();
                return defineClass(name, code, 0, code.length);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot read the class " + name, e);
            }
        }

        /** Other loaders, such as the one for TLC, read the classes of this one as files. */
        @Override
        public InputStream getResourceAsStream(String name) {
            return name.equals(bug.file()) ? new ByteArrayInputStream(bug.code) : super.getResourceAsStream(name);
        }
    }
}
