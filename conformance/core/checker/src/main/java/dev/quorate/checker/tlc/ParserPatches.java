package dev.quorate.checker.tlc;

import java.util.Map;
import java.util.function.Consumer;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The changes to the bundled parsers of TLA+ and PlusCal, from which the compiler gets its trees. They apply only in a
 * {@link TlcLoader}. TLC's evaluator is never changed, nor is anything in TLC's own process.
 */
final class ParserPatches {
    // Class names have slashes, because that is how the result cache finds the helpers in this class's constant pool.
    private static final String FIXES = "dev/quorate/checker/isolated/ParserFixes";
    private static final String TREES = "tla2sany/parser/SyntaxTrees";

    private static final Map<String, Patch> BY_CLASS = Map.of(
            "tla2sany/parser/TLAplusParserTokenManager",
            new Patch(
                    "jjMoveNfa_2(",
                    "readChar",
                    code -> call(code, FIXES, "nextOfToken", "(Ltla2sany/parser/SimpleCharStream;)C")),
            "pcal/ParseAlgorithm",
            new Patch("SubstituteInStmt(", "", code -> {
                load(code, 0, 1, 2);
                call(code, FIXES, "refuseCapture", "(Lpcal/AST;Ljava/util/List;Ljava/util/List;)V");
            }),
            "pcal/PcalFixIDs",
            new Patch("FixCallGoto(", "UseThis", code -> {
                load(code, 0);
                call(
                        code,
                        FIXES,
                        "renamed",
                        "(Lpcal/PcalSymTab;ILjava/lang/String;Ljava/lang/String;Lpcal/AST$CallGoto;)Ljava/lang/String;");
            }),
            "tla2sany/modanalyzer/ParseUnit",
            new Patch("parseFile(", "parse", code -> {
                load(code, 0);
                code.visitFieldInsn(
                        Opcodes.GETFIELD, "tla2sany/modanalyzer/ParseUnit", "nis", "Lutil/NamedInputStream;");
                call(code, TREES, "parse", "(Ltla2sany/st/ParseTree;Lutil/NamedInputStream;)Z");
            }),
            "util/InternTable",
            new Patch("put(Ljava/lang/String;", "", code -> {
                load(code, 1);
                call(code, TREES, "note", "(Ljava/lang/String;)V");
            }));

    /**
     * Code without branches for one method.
     *
     * @param method its name, and the beginning of its descriptor
     * @param called the name of the method whose calls the code replaces; empty if it runs at the start
     */
    private record Patch(String method, String called, Consumer<MethodVisitor> code) {
        MethodVisitor before(MethodVisitor writer) {
            return new MethodVisitor(Opcodes.ASM9, writer) {
                @Override
                public void visitCode() {
                    super.visitCode();
                    if (called.isEmpty()) {
                        code.accept(writer);
                    }
                }

                @Override
                public void visitMethodInsn(int opcode, String owner, String name, String types, boolean isInterface) {
                    if (name.equals(called)) {
                        code.accept(writer);
                    } else {
                        super.visitMethodInsn(opcode, owner, name, types, isInterface);
                    }
                }
            };
        }
    }

    private ParserPatches() {}

    /** The code of a class, whose name has slashes, after its patch if it has one. */
    static byte[] applied(String type, byte[] code) {
        Patch patch = BY_CLASS.get(type);
        if (patch == null) {
            return code;
        }

        ClassReader reader = new ClassReader(code);
        ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String types, String generic, String[] thrown) {
                        MethodVisitor next = super.visitMethod(access, name, types, generic, thrown);
                        return (name + types).startsWith(patch.method) ? patch.before(next) : next;
                    }
                },
                0);
        return writer.toByteArray();
    }

    private static void load(MethodVisitor code, int... parameters) {
        for (int parameter : parameters) {
            code.visitVarInsn(Opcodes.ALOAD, parameter);
        }
    }

    private static void call(MethodVisitor code, String owner, String name, String types) {
        code.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, types, false);
    }
}
