package dev.quorate.checker.compiler.front;

import static dev.quorate.checker.compiler.code.Primitive.APPLY;
import static java.util.Map.entry;

import dev.quorate.checker.compiler.code.Host;
import dev.quorate.checker.compiler.code.Primitive;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.values.Combinations;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Functions;
import dev.quorate.checker.compiler.values.Graph;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.compiler.values.Numbers;
import dev.quorate.checker.compiler.values.Order;
import dev.quorate.checker.compiler.values.Sequences;
import dev.quorate.checker.compiler.values.Sets;
import dev.quorate.checker.compiler.values.Values;
import it.unimi.dsi.fastutil.ints.IntArrayList;
import it.unimi.dsi.fastutil.ints.IntArrays;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The operators of the CommunityModules whose definitions are too slow, or do not give what their Java code gives.
 * Specs were written against that code, so these follow it, also in the order of a fold.
 */
final class Community {
    /** The signatures of the published definitions. A second one is that of the releases before 18 July 2026. */
    private static final Map<String, String> SIGNATURES = Map.ofEntries(
            entry("BagsExt!FoldBag", "4dad130a"),
            entry("Bitwise!And", "0f875265"),
            entry("Bitwise!Or", "1a5b8ea0"),
            entry("Bitwise!shiftR", "ce28f112"),
            entry("Bitwise!Xor", "b0e21f1e"),
            entry("Combinatorics!choose", "e8a42d8f"),
            entry("DyadicRationals!Reduce", "21485572"),
            entry("FiniteSetsExt!FoldSet", "5607b3d8"),
            entry("FiniteSetsExt!kSubset", "3678fb9c"),
            entry("Functions!FoldFunction", "c90f3531"),
            entry("Functions!FoldFunctionOnSet", "9b9026e4"),
            entry("Functions!IsInjective", "e4c6a914"),
            entry("Graphs!AreConnectedIn", "b6e81b8a 993454d1"),
            entry("Graphs!IsStronglyConnected", "c53be2a5 db5810fe"),
            entry("Graphs!SimplePath", "ddd1adce 1dd2f770"),
            entry("SequencesExt!Contains", "c74954b0"),
            entry("SequencesExt!FoldLeft", "f5eafa1a"),
            entry("SequencesExt!FoldRight", "c3f6e1c4"),
            entry("SequencesExt!SelectInSeq", "a30ded49"),
            entry("SequencesExt!SelectInSubSeq", "a8bfb103"),
            entry("SequencesExt!SelectLastInSeq", "ea53ef1f"),
            entry("SequencesExt!SelectLastInSubSeq", "b17eac19"),
            entry("SequencesExt!SetToSeq", "2876ab69"),
            entry("SequencesExt!SetToSeqs", "6588dedc"),
            entry("UndirectedGraphs!AreConnectedIn", "9454846a"),
            entry("UndirectedGraphs!ConnectedComponents", "bc0e96c5"),
            entry("UndirectedGraphs!SimplePath", "966a722e"),
            entry("VectorClocks!CausalOrder", "1134229e"));

    private Community() {}

    /** A definition without a signature cannot be evaluated, so it stands for the Java code, too. */
    static boolean isPublished(String operator, String signature) {
        return SIGNATURES.containsKey(operator)
                && (signature.isEmpty()
                        || List.of(SIGNATURES.get(operator).split(" ")).contains(signature));
    }

    static Term translate(Use use) {
        String operator = use.form().name;
        boolean isDirected = !operator.startsWith("Undirected");
        return switch (operator.substring(operator.indexOf('!') + 1)) {
            case "FoldSet" -> foldItemFirst(use, use.of(Primitive.SEQUENCE_OF, use.value(2)), 1);
            case "FoldFunction" -> foldResults(use, use.of(Primitive.DOMAIN, use.value(2)));
            case "FoldFunctionOnSet" -> foldResults(use, use.value(3));
            case "FoldLeft" -> foldItemLast(use, use.value(2));
            case "FoldRight" -> foldItemFirst(use, use.hostOn(List.of(use.value(1)), Community::reversed), 2);
            // The definition would use the base more than once.
            case "FoldBag" -> foldItemLast(use, use.hostOn(List.of(use.value(2)), Community::copies));
            case "SetToSeq" -> use.all(Primitive.SEQUENCE_OF);
            case "SetToSeqs" -> use.host((values, x) -> Combinations.orders(values, x[0]));
            case "kSubset" -> use.host((values, x) -> Combinations.subsets(values, Numbers.intOf(values, x[0]), x[1]));
            case "Contains" -> use.host(Community::contains);
            case "IsInjective" -> use.host(Community::isInjective);
            case "SelectInSeq", "SelectLastInSeq" ->
                select(use, use.translator().number(1), use.of(Primitive.LENGTH, use.value(0)), 1);
            case "SelectInSubSeq", "SelectLastInSubSeq" -> select(use, use.value(1), use.value(2), 3);

            case "And" -> bits(use, (values, x) -> naturalOf(values, Math.max(x[0], x[1]), x[0] & x[1]));
            case "Or" -> bits(use, (values, x) -> naturalOf(values, Math.min(x[0], x[1]), x[0] | x[1]));
            case "Xor" -> bits(use, (values, x) -> naturalOf(values, Math.min(x[0], x[1]), x[0] ^ x[1]));
            case "shiftR" ->
                bits(
                        use,
                        (values, x) ->
                                naturalOf(values, x[1] < Integer.SIZE ? Math.min(x[0], x[1]) : -1, x[0] >>> x[1]));
            case "choose" ->
                bits(use, (values, x) -> naturalOf(values, Math.min(x[0], x[1]), Listing.binomial(x[0], x[1])));
            case "Reduce" -> use.host(Community::reduced);

            case "SimplePath" -> use.host((values, x) -> new Graph(values, x[0], isDirected).simplePaths());
            case "AreConnectedIn" ->
                use.host((values, x) -> Values.bool(new Graph(values, x[2], isDirected).hasPath(x[0], x[1])));
            case "IsStronglyConnected" ->
                use.host((values, x) -> Values.bool(new Graph(values, x[0], true).isStronglyConnected()));
            case "ConnectedComponents" -> use.host((values, x) -> new Graph(values, x[0], false).components());
            default -> causalOrder(use);
        };
    }

    private static Term foldItemFirst(Use use, Term sequence, int base) {
        return use.fold(sequence, use.value(base), (item, result) -> use.apply(0, item, result));
    }

    private static Term foldItemLast(Use use, Term sequence) {
        return use.fold(sequence, use.value(1), (item, result) -> use.apply(0, result, item));
    }

    private static Term foldResults(Use use, Term arguments) {
        return foldItemFirst(use, use.of(Primitive.RESULTS_FOR, use.value(2), arguments), 1);
    }

    private static int reversed(Values values, int[] sequence) {
        return Sequences.of(values, IntArrays.reverse(Sequences.items(values, sequence[0])));
    }

    /** The elements of a bag, each as often as the bag has it. */
    private static int copies(Values values, int[] bag) {
        IntArrayList items = new IntArrayList();
        for (int element : Listing.elements(values, Functions.domain(values, bag[0]))) {
            int copies = Functions.apply(values, bag[0], element);
            if (Numbers.intOf(values, copies) <= 0) {
                throw values.expected("a positive number of copies", copies);
            }
            for (int i = 0; i < Numbers.intOf(values, copies); i++) {
                items.add(element);
            }
        }
        return Sequences.of(values, items.toIntArray());
    }

    private static int contains(Values values, int[] x) {
        return Values.bool(
                Arrays.stream(Sequences.items(values, x[0])).anyMatch(item -> Order.equal(values, item, x[1])));
    }

    private static int isInjective(Values values, int[] x) {
        int[] results = Sequences.items(values, Sequences.resultsFor(values, x[0], Functions.domain(values, x[0])));
        return Values.bool(values.size(Sets.of(values, results)) == results.length);
    }

    /** The first or last index in a range whose item passes a test, or 0. The items beyond it are not tested. */
    private static Term select(Use use, Term from, Term to, int test) {
        boolean isBackwards = use.form().name.contains("Last");
        Term sequence = use.value(0);
        Term indexes = use.hostOn(List.of(sequence, from, to), (values, x) -> {
            Sequences.subsequence(values, Sequences.require(values, x[0]), x[1], x[2]);
            int[] range = Listing.elements(values, Numbers.range(values, x[1], x[2]));
            return Sequences.of(values, isBackwards ? IntArrays.reverse(range) : range);
        });
        Term none = use.translator().number(0);
        return use.fold(indexes, none, (index, found) -> {
            List<Term> isNew =
                    List.of(use.of(Primitive.EQUAL, found, none), use.apply(test, use.of(APPLY, sequence, index)));
            return Term.ifThenElse(Term.and(isNew, use.place()), index, found, use.place());
        });
    }

    /** An operator on the numbers in its first two arguments. Only the recursive definitions need any others. */
    private static Term bits(Use use, Host operator) {
        return use.hostOn(
                List.of(use.value(0), use.value(1)),
                (values, x) ->
                        operator.call(values, new int[] {Numbers.intOf(values, x[0]), Numbers.intOf(values, x[1])}));
    }

    /** Where the Java code and the definition give different results, a spec may be meant for either. */
    private static int naturalOf(Values values, int mustBeNatural, long result) {
        if (mustBeNatural < 0) {
            throw Failure.unsupported("this operator for a negative number, or for a shift by more than 31 bits");
        }
        return Numbers.of(values, result);
    }

    /** A fraction in its lowest terms. */
    private static int reduced(Values values, int[] fraction) {
        int[] names = {values.string("num"), values.string("den")};
        int[] parts = Arrays.stream(names)
                .map(name -> Numbers.intOf(values, Functions.apply(values, fraction[0], name)))
                .toArray();
        long divisor = Math.max(
                1,
                BigInteger.valueOf(parts[0]).gcd(BigInteger.valueOf(parts[1])).longValue());
        return Functions.ofPairs(
                values,
                names,
                Arrays.stream(parts)
                        .map(part -> Numbers.of(values, part / divisor))
                        .toArray());
    }

    /**
     * Sorts a log by the sums of its vector clocks. An entry that happened before another has the smaller sum. The
     * definition leaves the order of concurrent entries open, and the CommunityModules' code may choose another.
     */
    private static Term causalOrder(Use use) {
        Term log = use.of(Primitive.AS_SEQUENCE, use.value(0));
        Term sums = use.function(use.of(Primitive.DOMAIN, log), index -> {
            Term clock = use.apply(1, use.of(APPLY, log, index));
            Term times = use.of(Primitive.RESULTS_FOR, clock, use.apply(3, clock));
            return use.fold(times, use.translator().number(0), (time, sum) -> use.of(Primitive.PLUS, time, sum));
        });
        return use.hostOn(List.of(log, sums), (values, x) -> {
            int[] entries = Sequences.items(values, x[0]);
            int[] keys = Sequences.items(values, x[1]);
            int[] order = IntStream.range(0, entries.length).toArray();
            IntArrays.mergeSort(order, (one, other) -> Order.compare(values, keys[one], keys[other]));
            return Sequences.of(
                    values, Arrays.stream(order).map(index -> entries[index]).toArray());
        });
    }
}
