package dev.quorate.checker.compiler.code;

import dev.quorate.checker.compiler.code.Node.Callee;
import dev.quorate.checker.compiler.values.Descriptions;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Functions;
import dev.quorate.checker.compiler.values.Hashes;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.compiler.values.Order;
import dev.quorate.checker.compiler.values.Sequences;
import dev.quorate.checker.compiler.values.Sets;
import dev.quorate.checker.compiler.values.Values;
import dev.quorate.checker.tlc.TimeLimit;
import java.util.Arrays;

/** The first back end. It starts at once, says where an evaluation fails, and checks samples of the {@link Bytecode}. */
final class Interpreter {
    /** Work is reported in these portions. */
    private static final int PORTION = 256;

    private final Machine machine;
    private final Values values;
    private final int[] frame;
    private final boolean notesPlaces;
    private int work;

    Interpreter(Machine machine) {
        this.machine = machine;
        values = machine.values;
        frame = machine.frame;
        notesPlaces = machine.program.mode == Program.Mode.PLAIN;
    }

    /** Evaluates a root, the body of a routine, or one round of a loop. */
    int enter(Node node) {
        if (++work == PORTION) {
            work = 0;
            TimeLimit.check();
            machine.program.spent(PORTION);
        }
        return value(node);
    }

    private int value(Node node) {
        if (node.op == Op.CONSTANT) {
            return node.number;
        }
        try {
            return evaluate(node);
        } catch (Failure e) {
            throw notesPlaces ? e.at(node.term.place) : e;
        }
    }

    private boolean holds(Node node) {
        return values.isTrue(value(node));
    }

    private int evaluate(Node node) {
        Node[] operands = node.operands;
        return switch (node.op) {
            case CONSTANT -> node.number;
            case KEY -> frame[node.number];
            case READ -> {
                if (frame[node.number] == 0) {
                    throw machine.missing(node.term.slots.getFirst());
                }
                yield frame[node.number];
            }
            case IS_EMPTY -> Values.bool(frame[node.number] == 0);
            case PRIMITIVE -> primitive(node);
            case HOST -> machine.host((Host) node.target(), pushAll(operands));
            case CALL -> machine.call((Callee) node.target(), pushAll(operands));
            case IF -> value(operands[holds(operands[0]) ? 1 : 2]);
            case AND -> Values.bool(!isAny(operands, false));
            case OR -> Values.bool(isAny(operands, true));
            case LET -> {
                bind(node, value(operands[0]));
                yield value(operands[1]);
            }
            case ALL, SOME, ANY, CHOOSE, FILTER, MAP, FUNCTION, FOLD -> loop(node);
            case TRY -> tried(operands[0]);
            case ONCE -> value(operands[0]);
            case ASSIGN -> {
                frame[node.number] = value(operands[0]);
                int goesOn = value(operands[1]);
                frame[node.number] = 0;
                yield goesOn;
            }
            case FRESH -> {
                Arrays.fill(frame, node.region.start(), node.region.end(), 0);
                yield value(operands[0]);
            }
            case EMIT -> machine.emit(node.number);
            case COVER -> {
                int before = machine.emitted;
                int goesOn = value(operands[0]);
                machine.cover(node.number, before);
                yield goesOn;
            }
            case CELL -> {
                if (frame[node.number] == 0) {
                    frame[node.number] = value(operands[0]);
                }
                yield frame[node.number];
            }
            case MEMO -> remembered((Memo) node.target(), operands);
        };
    }

    private int primitive(Node node) {
        Primitive primitive = node.primitive();
        Node[] operands = node.operands;
        if (primitive.form == Primitive.Form.STACK) {
            return primitive.call(values, pushAll(operands), 0, 0);
        }
        int a = value(operands[0]);
        int b = operands.length > 1 ? value(operands[1]) : 0;
        // The most frequent ones are worth a direct call.
        if (primitive == Primitive.APPLY || primitive == Primitive.PEEK) {
            int index = node.hint == null && operands[1].op == Op.CONSTANT ? Functions.indexOf(values, a, b) : -1;
            if (index >= 0 && values.heap().isPinned(values.part(a, 0))) {
                node.hint = new Node.Hint(values.part(a, 0), index);
            }
            return primitive == Primitive.APPLY ? Functions.apply(values, a, b) : Functions.peek(values, a, b);
        } else if (primitive == Primitive.EQUAL) {
            return Values.bool(Order.equal(values, a, b));
        }
        return primitive.call(values, a, b, operands.length > 2 ? value(operands[2]) : 0);
    }

    private int pushAll(Node[] nodes) {
        int start = values.height();
        for (Node node : nodes) {
            values.push(value(node));
        }
        return start;
    }

    private boolean isAny(Node[] formulas, boolean wanted) {
        for (Node formula : formulas) {
            if (holds(formula) == wanted) {
                return true;
            }
        }
        return false;
    }

    private int tried(Node node) {
        int height = values.height();
        try {
            return value(node);
        } catch (Failure e) {
            return machine.defer(e, height);
        }
    }

    private int remembered(Memo memo, Node[] operands) {
        if (memo.isOff) {
            return value(operands[0]);
        }
        long key = 1;
        for (int i = 1; i < operands.length; i++) {
            key = Hashes.key(key, value(operands[i]));
        }
        int known = memo.get(frame, key);
        return known != 0 ? known : memo.put(value(operands[0]), frame, key);
    }

    private void bind(Node binder, int value) {
        frame[binder.region.start()] = value;
        machine.empty(binder.region);
    }

    private int loop(Node node) {
        // A long evaluation changes to bytecode at its next loop.
        Compiled compiled = machine.program.compiled();
        if (compiled != null && node.method >= 0) {
            return compiled.run(machine, values, frame, node.method);
        }
        int source = value(node.operands[0]);
        if (node.op == Op.FOLD) {
            return fold(node, Sequences.require(values, source));
        } else if ((node.op == Op.FILTER || node.op == Op.FUNCTION) && Descriptions.isHuge(values, source)) {
            return ((DeferredBody) node.target()).describe(machine, source);
        }
        return loop(node, node.op == Op.FUNCTION ? Listing.listed(values, source) : Listing.enumerable(values, source));
    }

    private int loop(Node node, int set) {
        int start = values.height();
        if (node.op == Op.FUNCTION) {
            values.push(set);
        }
        boolean hasWitness = false;
        for (int i = 0, size = Listing.length(values, set); i < size; i++) {
            int element = Listing.element(values, set, i);
            bind(node, element);
            int result = enter(node.last());
            if (node.op == Op.MAP || node.op == Op.FUNCTION) {
                values.push(result);
            } else if (!values.isTrue(result)) {
                if (node.op == Op.ALL) {
                    return Values.FALSE;
                }
            } else if (node.op == Op.SOME || node.op == Op.CHOOSE) {
                return node.op == Op.SOME ? Values.TRUE : element;
            } else if (node.op == Op.FILTER) {
                values.push(element);
            } else {
                hasWitness = true;
            }
        }
        return switch (node.op) {
            case ALL -> Values.TRUE;
            case CHOOSE -> throw machine.noChoice(set);
            case FILTER -> Sets.ofSorted(values, start);
            case MAP -> node.primitive().call(values, start, 0, 0);
            case FUNCTION -> Functions.fromStack(values, start);
            default -> Values.bool(hasWitness);
        };
    }

    private int fold(Node node, int sequence) {
        int result = value(node.operands[1]);
        for (int i = 1; i < values.size(sequence); i++) {
            bind(node, values.part(sequence, i));
            frame[node.region.start() + 1] = result;
            result = enter(node.last());
        }
        return result;
    }
}
