package dev.quorate.checker.tlc;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * A change to one method of TLC: at a certain place, it calls a static method of ours, the helper. All logic is in the
 * helpers. {@link TlcPatches} lists the patches.
 *
 * @param method the class and the method, such as {@code tlc2/value/impl/LazyValue.equals(}. More of the descriptor may
 *     follow, to choose among overloads.
 * @param target the called method or the tested class, for the places that need one
 * @param helper the class and the name of the helper
 * @param arguments the last arguments of the helper: {@code this}, {@code this.field} or parameters of the method
 */
record Patch(String method, Place place, String target, String helper, List<String> arguments) {
    /** Where the helper is called. */
    enum Place {
        /** Before the method's code. */
        START,
        /** When the method returns. The helper first receives the result, if there is one, and returns the right one. */
        RESULT,
        /** Instead of the method's code. */
        BODY,
        /** Instead of each call of the target. The helper first receives the receiver and arguments of that call. */
        CALL,
        /** Before each call of the target. Its result becomes one more argument, which chooses another overload. */
        ARGUMENT,

        /** Instead of each {@code instanceof} with the target. The helper first receives the tested object. */
        INSTANCEOF,
        /** No helper is called: the field that is named in place of a method becomes volatile. */
        FIELD,
        /** No helper is called: the method becomes synchronized. */
        MONITOR
    }

    static Patch makeVolatile(String field) {
        return new Patch(field, Place.FIELD, "", "", List.of());
    }

    static Patch synchronize(String method) {
        return new Patch(method, Place.MONITOR, "", "", List.of());
    }

    static Patch before(String method, String helper, String... arguments) {
        return new Patch(method, Place.START, "", helper, List.of(arguments));
    }

    static Patch result(String method, String helper, String... arguments) {
        return new Patch(method, Place.RESULT, "", helper, List.of(arguments));
    }

    static Patch body(String method, String helper, String... arguments) {
        return new Patch(method, Place.BODY, "", helper, List.of(arguments));
    }

    static Patch call(String method, String called, String helper, String... arguments) {
        return new Patch(method, Place.CALL, called, helper, List.of(arguments));
    }

    static Patch argument(String method, String called, String helper) {
        return new Patch(method, Place.ARGUMENT, called, helper, List.of());
    }

    static Patch instanceOf(String method, String tested, String helper, String... arguments) {
        return new Patch(method, Place.INSTANCEOF, tested, helper, List.of(arguments));
    }

    /** The class that this patch changes. */
    String type() {
        return method.substring(0, method.indexOf('.'));
    }

    /**
     * The code of a class after its patches.
     *
     * @throws IllegalStateException if a patch finds nothing to change
     */
    static byte[] apply(String type, List<Patch> patches) {
        ClassReader reader = read(type);
        ClassWriter writer = new ClassWriter(reader, 0);
        Set<Patch> applied = new HashSet<>();
        ClassVisitor visitor = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public FieldVisitor visitField(int access, String name, String types, String generic, Object value) {
                Patch own = makeVolatile(type + "." + name);
                applied.add(own);
                return super.visitField(
                        patches.contains(own) ? access | Opcodes.ACC_VOLATILE : access, name, types, generic, value);
            }

            @Override
            public MethodVisitor visitMethod(int access, String name, String types, String generic, String[] thrown) {
                String whole = type + "." + name + types;
                List<Patch> own =
                        patches.stream().filter(p -> whole.startsWith(p.method)).toList();
                int monitor = own.stream().anyMatch(p -> p.place == Place.MONITOR) ? Opcodes.ACC_SYNCHRONIZED : 0;
                MethodVisitor next = super.visitMethod(access | monitor, name, types, generic, thrown);
                if (own.isEmpty()) {
                    return next;
                }
                return new MethodNode(Opcodes.ASM9, access, name, types, generic, thrown) {
                    @Override
                    public void visitEnd() {
                        for (Patch patch : own) {
                            if (patch.change(this)) {
                                applied.add(patch);
                            }
                        }
                        accept(next);
                    }
                };
            }
        };
        reader.accept(visitor, 0);
        for (Patch patch : patches) {
            if (!applied.contains(patch)) {
                throw patch.misfit("nothing to change");
            }
        }
        return writer.toByteArray();
    }

    /** Returns whether the method has the place. No branch is added, so the method's stack frames stay valid. */
    private boolean change(MethodNode code) {
        boolean isFound = place == Place.START || place == Place.BODY || place == Place.MONITOR;
        if (place == Place.START) {
            code.instructions.insert(callOfHelper(code));
        } else if (place == Place.BODY) {
            code.instructions = callOfHelper(code);
            code.instructions.add(new InsnNode(Type.getReturnType(code.desc).getOpcode(Opcodes.IRETURN)));
            code.tryCatchBlocks.clear();
            code.localVariables.clear();
        } else {
            for (AbstractInsnNode instruction : code.instructions.toArray()) {
                if (isPlace(instruction)) {
                    isFound = true;
                    code.instructions.insertBefore(instruction, callOfHelper(code));
                    if (place == Place.ARGUMENT) {
                        MethodInsnNode call = (MethodInsnNode) instruction;
                        call.desc = call.desc.replace(
                                ")", Type.getReturnType(((MethodInsnNode) call.getPrevious()).desc) + ")");
                    } else if (place != Place.RESULT) {
                        code.instructions.remove(instruction);
                    }
                }
            }
        }
        code.maxStack += 2 * arguments.size() + 1;
        return isFound;
    }

    private boolean isPlace(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        return switch (place) {
            case RESULT -> opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN;
            case CALL, ARGUMENT ->
                instruction instanceof MethodInsnNode call
                        && (call.owner + "." + call.name + call.desc)
                                .startsWith(target.contains("(") ? target : target + "(");
            case INSTANCEOF -> opcode == Opcodes.INSTANCEOF && ((TypeInsnNode) instruction).desc.equals(target);
            case START, BODY, FIELD, MONITOR -> false;
        };
    }

    private InsnList callOfHelper(MethodNode code) {
        ClassNode owner = new ClassNode();
        read(helper.substring(0, helper.indexOf('.'))).accept(owner, ClassReader.SKIP_CODE);
        MethodNode called = owner.methods.stream()
                .filter(each -> helper.equals(owner.name + "." + each.name))
                .findFirst()
                .orElseThrow(() -> misfit("no helper"));
        Type[] types = Type.getArgumentTypes(called.desc);
        InsnList call = new InsnList();
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            Type type = types[types.length - arguments.size() + i];
            if (argument.startsWith("this.")) {
                call.add(new VarInsnNode(Opcodes.ALOAD, 0));
                call.add(new FieldInsnNode(
                        Opcodes.GETFIELD, type(), argument.substring("this.".length()), type.getDescriptor()));
            } else {
                call.add(new VarInsnNode(type.getOpcode(Opcodes.ILOAD), slot(code, argument)));
            }
        }
        boolean isInterface = (owner.access & Opcodes.ACC_INTERFACE) != 0;
        call.add(new MethodInsnNode(Opcodes.INVOKESTATIC, owner.name, called.name, called.desc, isInterface));
        return call;
    }

    private int slot(MethodNode code, String parameter) {
        return code.localVariables.stream()
                .filter(variable -> variable.name.equals(parameter))
                .mapToInt(variable -> variable.index)
                .min()
                .orElseThrow(() -> misfit("no parameter " + parameter));
    }

    private IllegalStateException misfit(String why) {
        return new IllegalStateException(
                "unsupported version of TLC: cannot patch %s with %s: found %s".formatted(method, helper, why));
    }

    private static ClassReader read(String type) {
        try (InputStream file = Patch.class.getResourceAsStream("/" + type + ".class")) {
            if (file == null) {
                throw new IllegalStateException("unsupported version of TLC: cannot find the class " + type);
            }
            return new ClassReader(file.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the class " + type, e);
        }
    }
}
