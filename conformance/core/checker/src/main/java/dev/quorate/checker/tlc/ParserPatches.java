package dev.quorate.checker.tlc;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Map;
import java.util.function.Consumer;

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
                code.aload(0).aload(1).aload(2);
                call(code, FIXES, "refuseCapture", "(Lpcal/AST;Ljava/util/List;Ljava/util/List;)V");
            }),
            "pcal/PcalFixIDs",
            new Patch("FixCallGoto(", "UseThis", code -> {
                code.aload(0);
                call(
                        code,
                        FIXES,
                        "renamed",
                        "(Lpcal/PcalSymTab;ILjava/lang/String;Ljava/lang/String;Lpcal/AST$CallGoto;)Ljava/lang/String;");
            }),
            "tla2sany/modanalyzer/ParseUnit",
            new Patch("parseFile(", "parse", code -> {
                code.aload(0)
                        .getfield(
                                ClassDesc.of("tla2sany.modanalyzer.ParseUnit"),
                                "nis",
                                ClassDesc.of("util.NamedInputStream"));
                call(code, TREES, "parse", "(Ltla2sany/st/ParseTree;Lutil/NamedInputStream;)Z");
            }),
            "util/InternTable",
            new Patch("put(Ljava/lang/String;", "", code -> {
                code.aload(1);
                call(code, TREES, "note", "(Ljava/lang/String;)V");
            }));

    /**
     * Code without branches for one method.
     *
     * @param method its name, and the beginning of its descriptor
     * @param called the name of the method whose calls the code replaces; empty if it runs at the start
     */
    private record Patch(String method, String called, Consumer<CodeBuilder> code) implements MethodTransform {
        boolean isFor(MethodModel one) {
            return (one.methodName().stringValue() + one.methodType().stringValue()).startsWith(method);
        }

        @Override
        public void accept(MethodBuilder changed, MethodElement element) {
            if (element instanceof CodeModel old) {
                changed.withCode(body -> write(body, old));
            } else {
                changed.with(element);
            }
        }

        private void write(CodeBuilder body, CodeModel old) {
            if (called.isEmpty()) {
                code.accept(body);
            }
            old.forEach(element -> {
                if (element instanceof InvokeInstruction call && call.name().equalsString(called)) {
                    code.accept(body);
                } else {
                    body.with(element);
                }
            });
            // The old frames still hold. Computing new ones would load TLC's classes outside the TlcLoader.
            old.findAttribute(Attributes.stackMapTable())
                    .ifPresent(frames -> body.with(StackMapTableAttribute.of(frames.entries())));
        }
    }

    private ParserPatches() {}

    /** The code of a class, whose name has slashes, after its patch if it has one. */
    static byte[] applied(String type, byte[] code) {
        Patch patch = BY_CLASS.get(type);
        if (patch == null) {
            return code;
        }
        ClassFile files = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);
        return files.transformClass(files.parse(code), ClassTransform.transformingMethods(patch::isFor, patch));
    }

    private static void call(CodeBuilder code, String owner, String name, String types) {
        code.invokestatic(ClassDesc.ofInternalName(owner), name, MethodTypeDesc.ofDescriptor(types));
    }
}
