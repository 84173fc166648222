package dev.quorate.checker.compiler;

import dev.quorate.bugs.Original;
import dev.quorate.bugs.PlantedBug;
import dev.quorate.checker.compiler.code.Machine;
import dev.quorate.checker.compiler.code.Variables;
import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.compiler.liveness.Formula;
import dev.quorate.checker.compiler.liveness.Liveness;
import dev.quorate.checker.compiler.search.Problem;
import dev.quorate.checker.compiler.search.Steps;
import dev.quorate.checker.compiler.values.Functions;
import dev.quorate.checker.compiler.values.Hashes;
import dev.quorate.checker.compiler.values.Listing;
import dev.quorate.checker.compiler.values.Order;
import dev.quorate.checker.compiler.values.Sets;
import dev.quorate.checker.compiler.values.Symmetry;
import dev.quorate.checker.compiler.values.Values;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Bugs that are planted in the compiler. */
public final class CompilerBugs {
    private CompilerBugs() {}

    /** The method whose place a bug takes. */
    @Retention(RetentionPolicy.RUNTIME)
    private @interface In {
        Class<?> type();

        String method();
    }

    /** Plants the bug with this name. */
    public static PlantedBug plant(String name) {
        Method bug = Arrays.stream(CompilerBugs.class.getMethods())
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseThrow();
        In place = bug.getAnnotation(In.class);
        return PlantedBug.of(place.type(), place.method(), bug);
    }

    /** A number just differs from a string. */
    @In(type = Order.class, method = "equal")
    public static boolean everythingComparable(Values values, int one, int other) {
        return Listing.settled(values, one) == Listing.settled(values, other);
    }

    /** The key of a memo leaves out the parts of functions that a term reads. */
    @In(type = Functions.class, method = "peek")
    public static int blindKey(Values values, int function, int x) {
        return x;
    }

    /** The checks of a step miss the last variable that it changes. */
    @In(type = Machine.class, method = "beginStep")
    public static void lostChange(Original<Void> beginStep, Machine machine, int changed) {
        beginStep.call(changed == Variables.ALL ? changed : changed - Integer.highestOneBit(changed));
    }

    /** A variable beyond the bits of a mask never changes. */
    @In(type = Variables.class, method = "bit")
    public static int only30Variables(int variable) {
        return (1 << Math.min(variable, Integer.bitCount(Variables.ALL))) & Variables.ALL;
    }

    /** Renamed states count as different. */
    @In(type = Symmetry.class, method = "fingerprint")
    public static long noRenaming(Symmetry symmetry, int[] parts) {
        return Arrays.stream(parts).asLongStream().reduce(1, (key, part) -> Hashes.stir(key + part));
    }

    /** A new element comes last in its set, so one set has several forms. */
    @In(type = Sets.class, method = "with")
    public static int appendedElement(Values values, int set, int x) {
        if (Sets.contains(values, x, set)) {
            return set;
        }
        int start = values.height();
        Arrays.stream(Listing.elements(values, set)).forEach(values::push);
        values.push(x);
        return Sets.ofSorted(values, start);
    }

    /** In {@code f @@ g}, g wins. */
    @In(type = Functions.class, method = "merged")
    public static int rightFirst(Original<Integer> merged, Values values, int first, int second) {
        return merged.call(values, second, first);
    }

    @In(type = Steps.class, method = "checkState")
    public static Problem uncheckedInvariant(Steps steps) {
        return null;
    }

    @In(type = Steps.class, method = "checkStep")
    public static Problem uncheckedStep(Steps steps) {
        return null;
    }

    /** The first condition of fairness is lost. */
    @In(type = Translation.class, method = "fairness")
    public static List<Formula> lostFairness(Original<List<Formula>> fairness, Translation model) {
        return fairness.call().stream().skip(1).toList();
    }

    /** A behaviour that ends in stuttering violates nothing. */
    @In(type = Liveness.class, method = "violating")
    public static Optional<Liveness.Lasso> lostLasso(
            Original<Optional<Liveness.Lasso>> violating, Liveness liveness, Formula property) {
        return violating
                .call(property)
                .filter(lasso -> lasso.loop() < lasso.states().size() - 1);
    }
}
