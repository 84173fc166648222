package dev.quorate.checker.compiler.code;

import dev.quorate.checker.compiler.code.Node.Callee;
import dev.quorate.checker.compiler.code.Node.Region;
import dev.quorate.checker.compiler.values.Descriptions;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Functions;
import dev.quorate.checker.compiler.values.Hashes;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.compiler.values.Sequences;
import dev.quorate.checker.compiler.values.Sets;
import dev.quorate.checker.compiler.values.Values;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;

/** Writes the method of one node. It does what the {@link Interpreter} does, form by form. */
final class MethodWriter {
    // The parameters of each method.
    private static final int MACHINE = 0;
    private static final int VALUES = 1;
    private static final int FRAME = 2;

    /** More cells are emptied in a loop. */
    private static final int FEW_CELLS = 6;

    /** The methods that compiled code calls, by name. None of them is overloaded, apart from the primitives. */
    private static final ClassValue<Map<String, Method>> METHODS = new ClassValue<>() {
        @Override
        protected Map<String, Method> computeValue(Class<?> type) {
            Map<String, Method> methods = new HashMap<>();
            for (Method method : type.getDeclaredMethods()) {
                if (!Modifier.isPrivate(method.getModifiers())) {
                    methods.put(method.getName(), method);
                }
            }
            return methods;
        }
    };

    private final Bytecode type;
    private final CodeBuilder code;

    MethodWriter(Bytecode type, CodeBuilder code) {
        this.type = type;
        this.code = code;
    }

    void write(Node node) {
        switch (node.op) {
            case ALL, SOME, ANY, CHOOSE, FILTER, MAP, FUNCTION -> loop(node);
            case FOLD -> fold(node);
            case MEMO -> memo(node);
            case TRY -> tried(node.last());
            default -> inline(node);
        }
        code.ireturn();
    }

    private void value(Node node) {
        if (type.isApart(node)) {
            type.invoke(code, node);
        } else {
            inline(node);
        }
    }

    private void inline(Node node) {
        Node[] operands = node.operands;
        switch (node.op) {
            case CONSTANT -> code.loadConstant(node.number);
            case KEY -> slot(node.number).iaload();
            case READ -> read(node);
            case IS_EMPTY, AND, OR -> truth(node);
            case PRIMITIVE -> {
                if (node.primitive().isTest()) {
                    truth(node);
                } else {
                    primitive(node);
                }
            }
            case HOST -> withArguments(node, Host.class, "host");
            case CALL -> withArguments(node, Callee.class, "call");
            case IF -> {
                Label otherwise = code.newLabel();
                Label end = code.newLabel();
                jump(operands[0], false, otherwise);
                value(operands[1]);
                code.goto_(end).labelBinding(otherwise);
                value(operands[2]);
                code.labelBinding(end);
            }
            case LET -> {
                store(node.region.start(), operands[0]);
                empty(node.region.cells(), node.region.end());
                value(operands[1]);
            }
            case ASSIGN -> {
                store(node.number, operands[0]);
                value(operands[1]);
                empty(node.number, node.number + 1);
            }
            case FRESH -> {
                empty(node.region.start(), node.region.end());
                value(operands[0]);
            }
            case EMIT -> call(code.aload(MACHINE).loadConstant(node.number), Machine.class, "emit");
            case ONCE -> value(operands[0]);
            case COVER -> cover(node);
            case CELL -> {
                Label end = code.newLabel();
                slot(node.number).iaload().dup().ifne(end).pop();
                slot(node.number);
                type.invoke(code, operands[0]);
                code.dup_x2().iastore().labelBinding(end);
            }
            default -> throw new IllegalStateException(node.op + " needs a method");
        }
    }

    private void read(Node node) {
        slot(node.number).iaload();
        if (node.term.slots.getFirst().mayBeEmpty()) {
            Label present = code.newLabel();
            code.dup().ifne(present).aload(MACHINE);
            type.load(code, node.term.slots.getFirst(), Slot.class);
            call(code, Machine.class, "missing").athrow().labelBinding(present);
        }
    }

    private void primitive(Node node) {
        Primitive primitive = node.primitive();
        code.aload(VALUES);
        if (primitive.form == Primitive.Form.STACK) {
            pushAll(node.operands);
        } else {
            Arrays.stream(node.operands).forEach(this::value);
        }
        Node.Hint hint = node.hint;
        if (hint != null) {
            code.loadConstant(hint.domain()).loadConstant(hint.index());
            call(code, Functions.class, primitive == Primitive.APPLY ? "applyAt" : "peekAt");
        } else {
            call(primitive);
        }
    }

    private void withArguments(Node node, Class<?> target, String method) {
        code.aload(MACHINE);
        type.load(code, node.target(), target);
        pushAll(node.operands);
        call(code, Machine.class, method);
    }

    /** Leaves the height of the stack before them. */
    private void pushAll(Node[] nodes) {
        call(code.aload(VALUES), Values.class, "height");
        for (Node node : nodes) {
            code.aload(VALUES);
            value(node);
            call(code, Values.class, "push");
        }
    }

    private void cover(Node node) {
        if (type.covered[node.number]) {
            value(node.last());
            return;
        }
        code.aload(MACHINE).getfield(Bytecode.of(Machine.class), "emitted", ConstantDescs.CD_int);
        int before = local(TypeKind.INT);
        value(node.last());
        call(code.aload(MACHINE).loadConstant(node.number).iload(before), Machine.class, "cover");
    }

    /** The value of a node that {@link #branch} knows. */
    private void truth(Node node) {
        Label isFalse = code.newLabel();
        Label end = code.newLabel();
        branch(node, false, isFalse);
        code.loadConstant(Values.TRUE).goto_(end);
        code.labelBinding(isFalse).loadConstant(Values.FALSE).labelBinding(end);
    }

    /** Jumps if a formula has the wanted truth. */
    private void jump(Node node, boolean wanted, Label target) {
        if (type.isApart(node) || !branch(node, wanted, target)) {
            if (node.term.isBoolean()) {
                value(node);
                code.loadConstant(Values.bool(wanted)).if_icmpeq(target);
            } else {
                code.aload(VALUES);
                value(node);
                call(code, Values.class, "isTrue").branch(wanted ? Opcode.IFNE : Opcode.IFEQ, target);
            }
        }
    }

    /** The same without making a value. Returns false, and writes nothing, if the node is not of such a form. */
    private boolean branch(Node node, boolean wanted, Label target) {
        Node[] operands = node.operands;
        if (node.op == Op.AND || node.op == Op.OR) {
            boolean decisive = node.op == Op.OR;
            Label past = code.newLabel();
            for (int i = 0; i < operands.length - 1; i++) {
                jump(operands[i], decisive, wanted == decisive ? target : past);
            }
            jump(node.last(), wanted, target);
            code.labelBinding(past);
        } else if (node.op == Op.IS_EMPTY) {
            slot(node.number).iaload().branch(wanted ? Opcode.IFEQ : Opcode.IFNE, target);
        } else if (node.op == Op.PRIMITIVE && node.primitive().isTest()) {
            primitive(node);
            code.branch(wanted ? Opcode.IFNE : Opcode.IFEQ, target);
        } else if (node.op == Op.IF && operands[1].term.is(Values.FALSE) && operands[2].term.is(Values.TRUE)) {
            jump(operands[0], !wanted, target);
        } else {
            return false;
        }
        return true;
    }

    private void memo(Node node) {
        Label isOn = code.newLabel();
        Label end = code.newLabel();
        type.load(code, node.target(), Memo.class);
        code.getfield(Bytecode.of(Memo.class), "isOff", ConstantDescs.CD_boolean)
                .ifeq(isOn);
        type.invoke(code, node.operands[0]);
        code.ireturn().labelBinding(isOn).lconst_1();
        for (int i = 1; i < node.operands.length; i++) {
            value(node.operands[i]);
            call(code, Hashes.class, "key");
        }
        int key = local(TypeKind.LONG);
        type.load(code, node.target(), Memo.class);
        call(code.aload(FRAME).lload(key), Memo.class, "get").dup().ifne(end).pop();
        type.load(code, node.target(), Memo.class);
        type.invoke(code, node.operands[0]);
        call(code.aload(FRAME).lload(key), Memo.class, "put").labelBinding(end);
    }

    private void tried(Node node) {
        call(code.aload(VALUES), Values.class, "height");
        int height = local(TypeKind.INT);
        Label start = code.newBoundLabel();
        value(node);
        code.ireturn();
        Label handler = code.newBoundLabel();
        code.exceptionCatch(start, handler, handler, Bytecode.of(Failure.class));
        call(code.aload(MACHINE).swap().iload(height), Machine.class, "defer");
    }

    private void loop(Node node) {
        int set = source(node);
        call(code.aload(VALUES).iload(set), Listing.class, "length");
        int size = local(TypeKind.INT);
        boolean collects = node.op == Op.FILTER || node.op == Op.MAP || node.op == Op.FUNCTION;
        if (collects) {
            call(code.aload(VALUES), Values.class, "height");
        } else {
            code.loadConstant(Values.bool(node.op == Op.ALL));
        }
        int result = local(TypeKind.INT);
        if (node.op == Op.FUNCTION) {
            call(code.aload(VALUES).iload(set), Values.class, "push");
        }
        repeat(0, size, index -> {
            call(code.aload(VALUES).iload(set).iload(index), Listing.class, "element");
            round(node, bind(node.region), result);
        });
        switch (node.op) {
            case CHOOSE ->
                call(code.aload(MACHINE).iload(set), Machine.class, "noChoice")
                        .athrow()
                        .iconst_0();
            case FILTER -> call(code.aload(VALUES).iload(result), Sets.class, "ofSorted");
            case FUNCTION -> call(code.aload(VALUES).iload(result), Functions.class, "fromStack");
            case MAP -> {
                code.aload(VALUES).iload(result);
                call(node.primitive());
            }
            default -> code.iload(result);
        }
    }

    /** Returns the local variable with the set of a loop. */
    private int source(Node node) {
        value(node.operands[0]);
        int set = local(TypeKind.INT);
        if (node.op == Op.FILTER || node.op == Op.FUNCTION) {
            Label small = code.newLabel();
            call(code.aload(VALUES).iload(set), Descriptions.class, "isHuge").ifeq(small);
            type.load(code, node.target(), DeferredBody.class);
            call(code.aload(MACHINE).iload(set), DeferredBody.class, "describe")
                    .ireturn()
                    .labelBinding(small);
        }
        call(code.aload(VALUES).iload(set), Listing.class, node.op == Op.FUNCTION ? "listed" : "enumerable");
        code.istore(set);
        return set;
    }

    private void round(Node node, int element, int result) {
        if (node.op == Op.MAP || node.op == Op.FUNCTION) {
            code.aload(VALUES);
            value(node.last());
            call(code, Values.class, "push");
            return;
        }
        Label next = code.newLabel();
        jump(node.last(), node.op == Op.ALL, next);
        switch (node.op) {
            case ALL, SOME -> code.loadConstant(Values.bool(node.op == Op.SOME)).ireturn();
            case ANY -> code.loadConstant(Values.TRUE).istore(result);
            case CHOOSE -> code.iload(element).ireturn();
            default -> call(code.aload(VALUES).iload(element), Values.class, "push");
        }
        code.labelBinding(next);
    }

    private void fold(Node node) {
        code.aload(VALUES);
        value(node.operands[0]);
        call(code, Sequences.class, "require");
        int sequence = local(TypeKind.INT);
        call(code.aload(VALUES).iload(sequence), Values.class, "size");
        int size = local(TypeKind.INT);
        value(node.operands[1]);
        int result = local(TypeKind.INT);
        repeat(1, size, index -> {
            call(code.aload(VALUES).iload(sequence).iload(index), Values.class, "part");
            bind(node.region);
            slot(node.region.start() + 1).iload(result).iastore();
            value(node.last());
            code.istore(result);
        });
        code.iload(result);
    }

    /** @param body gets the local variable with the index */
    private void repeat(int first, int limit, IntConsumer body) {
        code.loadConstant(first);
        int index = local(TypeKind.INT);
        Label end = code.newLabel();
        Label again = code.newBoundLabel();
        code.iload(index).iload(limit).if_icmpge(end);
        body.accept(index);
        code.iinc(index, 1).goto_(again).labelBinding(end);
    }

    /** Binds the first slot of a region to the value on the stack, and returns a local variable with it. */
    private int bind(Region region) {
        int element = local(TypeKind.INT);
        slot(region.start()).iload(element).iastore();
        empty(region.cells(), region.end());
        return element;
    }

    private void empty(int from, int to) {
        if (to - from > FEW_CELLS) {
            MethodTypeDesc fill = MethodTypeDesc.ofDescriptor("([IIII)V");
            slot(from).loadConstant(to).iconst_0().invokestatic(Bytecode.of(Arrays.class), "fill", fill);
            return;
        }
        for (int i = from; i < to; i++) {
            slot(i).iconst_0().iastore();
        }
    }

    private void store(int index, Node node) {
        slot(index);
        value(node);
        code.iastore();
    }

    private CodeBuilder slot(int index) {
        return code.aload(FRAME).loadConstant(index);
    }

    /** Moves the top of the stack into a new local variable. */
    private int local(TypeKind kind) {
        int local = code.allocateLocal(kind);
        code.storeLocal(kind, local);
        return local;
    }

    private void call(Primitive primitive) {
        code.invokestatic(
                Bytecode.of(primitive.owner),
                primitive.method,
                primitive.form.type.describeConstable().orElseThrow());
    }

    /** @param loaded has the arguments on its stack */
    private static CodeBuilder call(CodeBuilder loaded, Class<?> owner, String name) {
        Method method = Objects.requireNonNull(METHODS.get(owner).get(name), name);
        MethodTypeDesc signature = MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                .describeConstable()
                .orElseThrow();
        Opcode opcode = Modifier.isStatic(method.getModifiers()) ? Opcode.INVOKESTATIC : Opcode.INVOKEVIRTUAL;
        return loaded.invoke(opcode, Bytecode.of(owner), name, signature, false);
    }
}
