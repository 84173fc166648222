package dev.quorate.checker.compiler.code;

import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_MethodHandles;
import static java.lang.constant.ConstantDescs.CD_MethodHandles_Lookup;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.DEFAULT_NAME;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import dev.quorate.checker.compiler.values.Values;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The second back end: one class for a program. Loops, memos and large or shared nodes become static methods, which
 * {@link MethodWriter} writes. They stay small, so that the JVM compiles only what is hot.
 */
final class Bytecode {
    static final ClassDesc SELF = ClassDesc.of(Compiled.class.getName() + "Spec");
    static final MethodTypeDesc METHOD =
            MethodTypeDesc.of(CD_int, of(Machine.class), of(Values.class), of(int[].class));
    private static final MethodTypeDesc DISPATCH = METHOD.insertParameterTypes(3, CD_int);

    /** The JVM never compiles a method of more than 8,000 bytes. */
    private static final int MOST_CASES = 400;

    /** The most nodes that are inlined, if they are used once, and if they are used more often. */
    private static final int SMALL = 40;

    private static final int TINY = 4;

    final boolean[] covered;
    private final Map<Node, Integer> uses = new HashMap<>();
    private final Map<Node, Integer> sizes = new HashMap<>();
    private final Map<Node, Integer> numbers = new HashMap<>();
    private final List<Node> methods = new ArrayList<>();
    private final Map<Object, Integer> fields = new HashMap<>();
    private final List<Object> objects = new ArrayList<>();
    private final List<Class<?>> types = new ArrayList<>();

    private Bytecode(boolean[] covered) {
        this.covered = covered;
    }

    /**
     * Makes the class, and sets the {@link Node#method} of the entries and of all loops.
     *
     * @return empty if the program is too large for a class
     */
    static Optional<Compiled> compile(List<Node> entries, boolean[] covered) {
        Bytecode code = new Bytecode(covered);
        entries.forEach(code::count);
        LinkedHashSet<Node> reachable = new LinkedHashSet<>(entries);
        code.uses.keySet().stream().filter(node -> node.op.isLoop()).forEach(reachable::add);
        List<Node> cases = List.copyOf(reachable);
        byte[] bytes;
        try {
            bytes = ClassFile.of().build(SELF, type -> code.write(type, cases));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        for (int i = 0; i < cases.size(); i++) {
            cases.get(i).method = i;
        }
        try {
            Class<?> type = MethodHandles.lookup()
                    .defineHiddenClassWithClassData(bytes, code.objects.toArray(), true)
                    .lookupClass();
            return Optional.of((Compiled) type.getConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot load the compiled spec", e);
        }
    }

    static ClassDesc of(Class<?> type) {
        return type.describeConstable().orElseThrow();
    }

    private void count(Node node) {
        if (uses.merge(node, 1, Integer::sum) == 1) {
            for (Node operand : node.operands) {
                count(operand);
            }
        }
    }

    /** Whether a node has a method of its own. */
    boolean isApart(Node node) {
        return node.op.isLoop()
                || node.op == Op.MEMO
                || node.op == Op.TRY
                || size(node) > (uses.getOrDefault(node, 1) > 1 ? TINY : SMALL);
    }

    private int size(Node node) {
        Integer known = sizes.get(node);
        if (known != null) {
            return known;
        }
        int size = 1;
        for (Node operand : node.operands) {
            size += node.op == Op.CELL || isApart(operand) ? 1 : size(operand);
        }
        sizes.put(node, size);
        return size;
    }

    /** Calls the method of a node. */
    void invoke(CodeBuilder code, Node node) {
        if (numbers.putIfAbsent(node, methods.size()) == null) {
            methods.add(node);
        }
        code.aload(0).aload(1).aload(2).invokestatic(SELF, "m" + numbers.get(node), METHOD);
    }

    /** Loads an object from a final field, so that it is a constant for the JVM's compiler. */
    void load(CodeBuilder code, Object object, Class<?> type) {
        if (fields.putIfAbsent(object, objects.size()) == null) {
            objects.add(object);
            types.add(type);
        }
        code.getstatic(SELF, "f" + fields.get(object), of(type));
    }

    private void write(ClassBuilder type, List<Node> cases) {
        type.withInterfaceSymbols(of(Compiled.class));
        type.withMethodBody(
                INIT_NAME,
                MTD_void,
                ClassFile.ACC_PUBLIC,
                code -> code.aload(0)
                        .invokespecial(CD_Object, INIT_NAME, MTD_void)
                        .return_());
        type.withMethodBody(
                "run",
                DISPATCH,
                ClassFile.ACC_PUBLIC,
                code -> code.aload(1)
                        .aload(2)
                        .aload(3)
                        .iload(4)
                        .invokestatic(SELF, "from0", DISPATCH)
                        .ireturn());
        for (int first = 0; first < cases.size(); first += MOST_CASES) {
            int from = first;
            type.withMethodBody("from" + from, DISPATCH, ClassFile.ACC_STATIC, code -> dispatch(code, cases, from));
        }
        for (int i = 0; i < methods.size(); i++) {
            Node node = methods.get(i);
            type.withMethodBody(
                    "m" + i, METHOD, ClassFile.ACC_STATIC, code -> new MethodWriter(this, code).write(node));
        }
        for (int i = 0; i < objects.size(); i++) {
            type.withField("f" + i, of(types.get(i)), ClassFile.ACC_STATIC | ClassFile.ACC_FINAL);
        }
        type.withMethodBody(CLASS_INIT_NAME, MTD_void, ClassFile.ACC_STATIC, this::initialize);
    }

    private void dispatch(CodeBuilder code, List<Node> cases, int from) {
        int to = Math.min(cases.size(), from + MOST_CASES);
        List<SwitchCase> targets = new ArrayList<>();
        for (int i = from; i < to; i++) {
            targets.add(SwitchCase.of(i, code.newLabel()));
        }
        Label rest = code.newLabel();
        code.iload(3).tableswitch(from, to - 1, rest, targets);
        for (SwitchCase target : targets) {
            code.labelBinding(target.target());
            invoke(code, cases.get(target.caseValue()));
            code.ireturn();
        }
        code.labelBinding(rest);
        if (to < cases.size()) {
            code.aload(0).aload(1).aload(2).iload(3).invokestatic(SELF, "from" + to, DISPATCH);
        } else {
            code.iconst_0();
        }
        code.ireturn();
    }

    private void initialize(CodeBuilder code) {
        ClassDesc array = CD_Object.arrayType();
        code.invokestatic(CD_MethodHandles, "lookup", MethodTypeDesc.of(CD_MethodHandles_Lookup))
                .loadConstant(DEFAULT_NAME)
                .loadConstant(array)
                .invokestatic(
                        CD_MethodHandles,
                        "classData",
                        MethodTypeDesc.of(CD_Object, CD_MethodHandles_Lookup, CD_String, CD_Class))
                .checkcast(array);
        for (int i = 0; i < objects.size(); i++) {
            ClassDesc type = of(types.get(i));
            code.dup().loadConstant(i).aaload().checkcast(type).putstatic(SELF, "f" + i, type);
        }
        code.pop().return_();
    }
}
