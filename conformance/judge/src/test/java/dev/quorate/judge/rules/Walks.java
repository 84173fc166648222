package dev.quorate.judge.rules;

import dev.quorate.judge.rules.Mirror.Move;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * Random walks through a spec and its Java rules. In each state, they compare every action, whether it is enabled or
 * not: a sample of its arguments if it has very many, and now and then all of them.
 */
final class Walks<R> {
    private static final int STEPS_PER_TERM = 14;

    /** Vote has 900 combinations of arguments. Trying all in each state would leave time for too few walks. */
    private static final int SAMPLE = 120;

    /** The moves that one rule has refused at the end of a path. */
    private record Refusals<R>(List<Move<R>> path, List<Move<R>> moves) {
        boolean haveOneAllowedBy(Comparison<R> other) {
            other.restart();
            path.forEach(other::take);
            return moves.stream().anyMatch(other::specAllows);
        }
    }

    private final Mirror<R> mirror;
    private final Comparison<R> comparison;
    private final Set<String> reached = new TreeSet<>();
    private final Map<Rule, List<Refusals<R>>> refusals = new HashMap<>();

    Walks(Mirror<R> mirror) {
        this.mirror = mirror;
        comparison = new Comparison<>(mirror, mirror.walks());
    }

    /** Walks through all terms. With an even seed, one election comes after that of a later term. */
    void walk(int seed) {
        Random random = new Random(seed);
        List<Integer> terms = new ArrayList<>(Mirror.range(1, mirror.walks().terms()));
        if (seed % 2 == 0) {
            int first = random.nextInt(terms.size() - 1);
            Collections.swap(terms, first, first + 1);
        }
        comparison.restart();
        for (int term : terms) {
            for (int left = STEPS_PER_TERM; left > 0; left--) {
                step(term, left == 1, random);
            }
        }
    }

    private void step(int term, boolean comparesAll, Random random) {
        List<Move<R>> all = new ArrayList<>();
        List<Move<R>> likely = new ArrayList<>();
        mirror.moves(comparison.rules(), term, (move, leadsDeeper) -> {
            all.add(move);
            if (leadsDeeper) {
                likely.add(move);
            }
        });
        if (comparesAll) {
            comparison.compareWithNext(all);
        }
        compare(comparesAll ? all : sample(all, random));
        choose(random.nextInt(20) == 0 ? all : likely, random).ifPresent(comparison::take);
    }

    private List<Move<R>> sample(List<Move<R>> moves, Random random) {
        Collections.shuffle(moves, random);
        return new TreeSet<>(mirror.actions())
                .stream()
                        .flatMap(action -> moves.stream()
                                .filter(move -> move.action().equals(action))
                                .limit(SAMPLE))
                        .toList();
    }

    private void compare(List<Move<R>> moves) {
        List<Move<R>> path = comparison.path();
        comparison.compare(moves).forEach((rule, refused) -> {
            refusals.computeIfAbsent(rule, any -> new ArrayList<>()).add(new Refusals<>(path, refused));
        });
        mirror.situations().stream().filter(comparison::holds).forEach(reached::add);
    }

    /** Each action has the same chance, however many arguments it has. */
    private Optional<Move<R>> choose(List<Move<R>> moves, Random random) {
        List<String> actions = new ArrayList<>(new TreeSet<>(mirror.actions()));
        Collections.shuffle(actions, random);
        Collections.shuffle(moves, random);
        moves.sort(Comparator.comparingInt(move -> actions.indexOf(move.action())));
        return moves.stream().filter(comparison::advances).findFirst();
    }

    /** The mirror's situations that the walks have reached. */
    Set<String> reached() {
        return reached;
    }

    /**
     * The guards that have never been the only reason to refuse a move. The walks would not notice if one side lacked
     * them. This opens other specs, so no walk can follow.
     */
    List<Rule> idleGuards() {
        Map<Rule, String> drops = new LinkedHashMap<>();
        for (Rule rule : Rule.all()) {
            // In the spec, LogMatching names a theorem, and no guard.
            if (rule.kind() == Rule.Kind.GUARD && rule != RaftRule.LOG_MATCHING) {
                comparison.arity(rule.title()).ifPresent(arity -> drops.put(rule, rule.title() + " <- True" + arity));
            }
        }
        return drops.keySet().stream()
                .filter(guard -> isIdle(guard, drops.get(guard)))
                .toList();
    }

    private boolean isIdle(Rule guard, String drop) {
        Comparison<R> without = new Comparison<>(mirror, mirror.walks(), drop);
        return refusals.getOrDefault(guard, List.of()).stream().noneMatch(each -> each.haveOneAllowedBy(without));
    }
}
