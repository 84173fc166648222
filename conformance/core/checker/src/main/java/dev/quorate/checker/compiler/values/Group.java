package dev.quorate.checker.compiler.values;

import it.unimi.dsi.fastutil.ints.IntArrayList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The renamings of model values that a SYMMETRY generates. Its model values are pinned. */
public final class Group {
    /** The model values that some renaming moves. Those that can become each other are neighbours. */
    final int[] names;

    /** For each name, the index of the first one that it can become. */
    final int[] families;

    /** Each maps the index of a name to that of another. */
    final List<int[]> renamings = new ArrayList<>();

    /** @param generators a set of permutations of model values */
    public Group(Values values, int generators) {
        int[] given = Listing.elements(values, generators);
        int all = Values.EMPTY_SET;
        for (int generator : given) {
            all = Sets.union(values, all, requirePermutation(values, generator));
        }
        int[] sorted = Listing.elements(values, all);
        List<int[]> group = closure(values, given, sorted);
        int[] least = new int[sorted.length];
        Arrays.setAll(least, i -> group.stream().mapToInt(each -> each[i]).min().orElseThrow());
        int[] order = IntStream.range(0, sorted.length)
                .boxed()
                .sorted(Comparator.comparingInt(i -> least[i]))
                .mapToInt(i -> i)
                .toArray();
        IntArrayList positions = IntArrayList.wrap(order);
        names = Arrays.stream(order).map(i -> sorted[i]).toArray();
        families = Arrays.stream(order).map(i -> positions.indexOf(least[i])).toArray();
        for (int[] renaming : group) {
            renamings.add(Arrays.stream(order)
                    .map(i -> positions.indexOf(renaming[i]))
                    .toArray());
        }
    }

    /** Returns the domain. */
    private static int requirePermutation(Values values, int function) {
        int domain = Listing.listed(values, Functions.domain(values, function));
        int results = Values.EMPTY_SET;
        for (int name : Listing.elements(values, domain)) {
            if (values.kind(name) == Kind.MODEL_VALUE) {
                results = Sets.with(values, results, Functions.apply(values, function, name));
            }
        }
        if (results != domain) {
            throw values.expected("a permutation of model values in the SYMMETRY", function);
        }
        return domain;
    }

    private static List<int[]> closure(Values values, int[] given, int[] names) {
        IntArrayList positions = IntArrayList.wrap(names);
        List<int[]> group =
                new ArrayList<>(List.of(IntStream.range(0, names.length).toArray()));
        Set<IntArrayList> known = new HashSet<>(Set.of(IntArrayList.wrap(group.getFirst())));
        List<int[]> generators = new ArrayList<>();
        for (int function : given) {
            int[] renaming = Arrays.stream(names)
                    .map(name -> Functions.isDefined(values, function, name)
                            ? Functions.apply(values, function, name)
                            : name)
                    .map(positions::indexOf)
                    .toArray();
            if (known.contains(IntArrayList.wrap(renaming))) {
                continue;
            }
            generators.add(renaming);
            for (int i = 0; i < group.size(); i++) {
                for (int[] generator : generators) {
                    int[] product =
                            Arrays.stream(group.get(i)).map(j -> generator[j]).toArray();
                    if (known.add(IntArrayList.wrap(product))) {
                        group.add(product);
                    }
                }
            }
        }
        return group;
    }

    /** Whether every order of each family is a renaming. */
    boolean isFull() {
        double orders = 1;
        for (int i = 0; i < names.length; i++) {
            orders *= i - families[i] + 1;
        }
        return orders == renamings.size();
    }

    /** The index of a model value; -1 if no renaming moves it. */
    int indexOf(int name) {
        return IntArrayList.wrap(names).indexOf(name);
    }
}
