package dev.quorate.bugs;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;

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
    private static final Type ORIGINAL = Type.getType(Original.class);
    private static final Type OBJECT = Type.getType(Object.class);
    private static final Type CALL = Type.getMethodType(OBJECT, Type.getType(Object[].class));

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
        ClassWriter changed = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        new ClassReader(code).accept(new Planter(changed, target, bug, switchName), 0);
        return changed.toByteArray();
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

    /** Renames the correct method, and gives its name to one that calls the bug. */
    private static final class Planter extends ClassVisitor {
        private final Method target;
        private final Method bug;
        private final Type owner;
        private final boolean isStatic;
        private final Optional<String> switchName;

        /** The start of the names of the new methods. Several bugs may be planted in the same method. */
        private final String prefix;

        Planter(ClassVisitor changed, Method target, Method bug, Optional<String> switchName) {
            super(Opcodes.ASM9, changed);
            this.target = target;
            this.bug = bug;
            this.switchName = switchName;
            prefix = target.getName() + "$" + bug.getDeclaringClass().getSimpleName() + "$" + bug.getName();
            owner = Type.getType(target.getDeclaringClass());
            isStatic = Modifier.isStatic(target.getModifiers());
        }

        @Override
        public MethodVisitor visitMethod(int access, String name, String type, String generic, String[] thrown) {
            if (!name.equals(target.getName()) || !type.equals(Type.getMethodDescriptor(target))) {
                return super.visitMethod(access, name, type, generic, thrown);
            }
            int scope = isStatic ? Opcodes.ACC_STATIC : 0;
            GeneratorAdapter replacement = method(access, name, type);
            switchName.ifPresent(bugName -> returnUnlessOn(replacement, bugName));
            callBug(replacement);
            callOriginal(method(Opcodes.ACC_PRIVATE | scope, prefix + "$call", CALL.getDescriptor()));
            return super.visitMethod(Opcodes.ACC_PRIVATE | scope, prefix + "$correct", type, generic, thrown);
        }

        private GeneratorAdapter method(int access, String name, String type) {
            GeneratorAdapter method =
                    new GeneratorAdapter(super.visitMethod(access, name, type, null, null), access, name, type);
            method.visitCode();
            return method;
        }

        private void returnUnlessOn(GeneratorAdapter method, String name) {
            Label on = method.newLabel();
            method.push(name);
            method.invokeStatic(
                    Type.getType(BugSwitch.class), org.objectweb.asm.commons.Method.getMethod("boolean isOn(String)"));
            method.ifZCmp(GeneratorAdapter.NE, on);
            if (!isStatic) {
                method.loadThis();
            }
            method.loadArgs();
            invokeCorrect(method);
            method.returnValue();
            method.mark(on);
            method.getDelegate().visitFrame(Opcodes.F_SAME, 0, null, 0, null);
        }

        private void callBug(GeneratorAdapter method) {
            if (takesOriginal(bug)) {
                if (!isStatic) {
                    method.loadThis();
                }
                method.invokeDynamic(
                        "call",
                        isStatic ? Type.getMethodDescriptor(ORIGINAL) : Type.getMethodDescriptor(ORIGINAL, owner),
                        lambdas(),
                        CALL,
                        new Handle(
                                isStatic ? Opcodes.H_INVOKESTATIC : Opcodes.H_INVOKESPECIAL,
                                owner.getInternalName(),
                                prefix + "$call",
                                CALL.getDescriptor(),
                                false),
                        CALL);
            }
            if (takesObject(target, bug)) {
                method.loadThis();
            }
            method.loadArgs();
            method.invokeStatic(Type.getType(bug.getDeclaringClass()), org.objectweb.asm.commons.Method.getMethod(bug));
            method.returnValue();
            method.endMethod();
        }

        /** The body of {@link Original#call}: takes the arguments from an array. */
        private void callOriginal(GeneratorAdapter method) {
            if (!isStatic) {
                method.loadThis();
            }
            Type[] types = Type.getArgumentTypes(target);
            for (int i = 0; i < types.length; i++) {
                method.loadArg(0);
                method.push(i);
                method.arrayLoad(OBJECT);
                method.unbox(types[i]);
            }
            invokeCorrect(method);
            method.valueOf(Type.getReturnType(target));
            method.returnValue();
            method.endMethod();
        }

        private void invokeCorrect(GeneratorAdapter method) {
            org.objectweb.asm.commons.Method correct =
                    new org.objectweb.asm.commons.Method(prefix + "$correct", Type.getMethodDescriptor(target));
            if (isStatic) {
                method.invokeStatic(owner, correct);
            } else {
                method.invokeVirtual(owner, correct);
            }
        }

        private static Handle lambdas() {
            return new Handle(
                    Opcodes.H_INVOKESTATIC,
                    "java/lang/invoke/LambdaMetafactory",
                    "metafactory",
                    "(Ljava/lang/invoke/MethodHandles$Lookup;Ljava/lang/String;Ljava/lang/invoke/MethodType;"
                            + "Ljava/lang/invoke/MethodType;Ljava/lang/invoke/MethodHandle;"
                            + "Ljava/lang/invoke/MethodType;)Ljava/lang/invoke/CallSite;",
                    false);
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
