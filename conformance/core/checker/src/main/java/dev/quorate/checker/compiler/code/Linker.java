package dev.quorate.checker.compiler.code;

import dev.quorate.checker.compiler.code.Node.Callee;
import dev.quorate.checker.compiler.code.Node.Region;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Gives each slot and cell of a {@link Plan} its index in the frame, and turns the terms into nodes. */
final class Linker {
    private static final long MOST_MEMO_BYTES =
            Math.min(48L << 20, Runtime.getRuntime().maxMemory() / 16);

    final List<Memo> memos = new ArrayList<>();
    final Map<Routine, Callee> callees = new HashMap<>();

    private final Plan plan;
    private final Function<Term, DeferredBody> deferrals;
    private final Map<Slot, List<Term>> cellsByOwner = new HashMap<>();
    private final Map<Slot, Region> regions = new HashMap<>();
    private final Map<Object, Integer> indexes = new HashMap<>();
    private final Map<Term, Node> nodes = new HashMap<>();
    private final Map<Term, Boolean> calling = new HashMap<>();
    private final AtomicLong memoBytes = new AtomicLong(MOST_MEMO_BYTES);
    private int frameSize;

    Linker(Plan plan, Variables variables, Function<Term, DeferredBody> deferrals) {
        this.plan = plan;
        this.deferrals = deferrals;
        frameSize = variables.frameSize();
        plan.cells.forEach((term, owner) ->
                cellsByOwner.computeIfAbsent(owner, _ -> new ArrayList<>()).add(term));
        List.of(Slot.RUN, Slot.STATE, Slot.STEP).forEach(this::regionOf);
    }

    int frameSize() {
        return frameSize;
    }

    int nodeCount() {
        return nodes.size();
    }

    /** The region of a slot that nothing in the program binds, or of one whose binder was linked. */
    Region regionOf(Slot slot) {
        return regionOf(List.of(slot));
    }

    private int indexOf(Slot slot) {
        if (slot.index < 0) {
            regionOf(slot);
        }
        return knownIndexOf(slot);
    }

    /** The index of a slot; -1 if no linked term has it. */
    int knownIndexOf(Slot slot) {
        return indexes.getOrDefault(slot, slot.index);
    }

    private Region regionOf(List<Slot> slots) {
        Region known = slots.isEmpty() ? Region.NONE : regions.get(slots.getFirst());
        if (known != null) {
            return known;
        }
        int start = frameSize;
        slots.forEach(slot -> indexes.put(slot, frameSize++));
        for (Slot slot : slots) {
            cellsByOwner.getOrDefault(slot, List.of()).forEach(term -> indexes.put(term, frameSize++));
        }
        Region region = new Region(start, start + slots.size(), frameSize);
        slots.forEach(slot -> regions.put(slot, region));
        return region;
    }

    Node link(Term term) {
        Node node = nodes.get(term);
        if (node == null) {
            Node made = withCell(withMemo(plain(term)));
            // A recursive routine may have led here again.
            node = nodes.computeIfAbsent(term, _ -> made);
        }
        return node;
    }

    private Node plain(Term term) {
        Region region = term.op.binds() ? regionOf(term.slots) : Region.NONE;
        Node[] operands = link(term.operands);
        int number = switch (term.op) {
            case READ, KEY, IS_EMPTY, ASSIGN -> indexOf(term.slots.getFirst());
            default -> term.number;
        };
        Object target = switch (term.op) {
            case CALL -> callee((Routine) Objects.requireNonNull(term.target));
            case FILTER, FUNCTION -> deferrals.apply(term);
            default -> term.target;
        };
        return new Node(term.op, term, operands, number, region, target);
    }

    private Node[] link(List<Term> terms) {
        Node[] linked = new Node[terms.size()];
        for (int i = 0; i < linked.length; i++) {
            linked[i] = link(terms.get(i));
        }
        return linked;
    }

    private Node withMemo(Node node) {
        List<Term> keys = plan.memos.get(node.term);
        if (keys == null) {
            return node;
        }
        List<Node> operands = new ArrayList<>(List.of(node));
        operands.addAll(List.of(link(keys)));
        Memo memo = new Memo(frameSize, Plan.price(keys) / 2, memoBytes);
        frameSize += Memo.COUNTERS;
        memos.add(memo);
        return new Node(Op.MEMO, node.term, operands.toArray(Node[]::new), 0, Region.NONE, memo);
    }

    private Node withCell(Node node) {
        Slot owner = plan.cells.get(node.term);
        if (owner == null) {
            return node;
        }
        regionOf(owner);
        int index = Objects.requireNonNull(indexes.get(node.term));
        return new Node(Op.CELL, node.term, new Node[] {node}, index, Region.NONE, null);
    }

    private Callee callee(Routine routine) {
        Callee callee = callees.get(routine);
        if (callee == null) {
            callee = new Callee(regionOf(routine.parameters));
            callees.put(routine, callee);
            callee.body = link(plan.body(routine));
            if (routine.isRecursive()) {
                Set<Region> saved = new LinkedHashSet<>(List.of(callee.parameters));
                addOpenRegions(plan.body(routine), saved, new HashSet<>());
                callee.saved = saved.toArray(Region[]::new);
            }
        }
        return callee;
    }

    /** Adds the regions that are bound while a term calls a routine. */
    private void addOpenRegions(Term term, Set<Region> found, Set<Term> seen) {
        if (calls(term) && seen.add(term)) {
            if (term.op.binds() && calls(term.operands.getLast())) {
                found.add(regionOf(term.slots));
            }
            term.operands.forEach(operand -> addOpenRegions(operand, found, seen));
        }
    }

    private boolean calls(Term term) {
        Boolean known = calling.get(term);
        if (known == null) {
            known = term.op == Op.CALL || term.operands.stream().anyMatch(this::calls);
            calling.put(term, known);
        }
        return known;
    }
}
