package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Host;
import dev.quorate.checker.compiler.syntax.Modules;
import dev.quorate.checker.compiler.values.Failure;
import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.compiler.values.Values;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.tlc.TlcLoader;
import dev.quorate.checker.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The user's Java methods that take the place of definitions. They are written for TLC's classes, so they run in a copy
 * of TLC, and their values are converted at each call.
 */
public final class JavaOverrides {
    private JavaOverrides() {}

    /** Finds the methods, in a copy of TLC. */
    public interface Finder {
        /**
         * The methods for operators such as {@code Limits!Ceiling}. Each throws a {@link Failure} if it has no result.
         *
         * @param names all names and strings, in the order in which sets have them
         * @throws BadInputException if one cannot be used
         */
        Map<String, Function<List<Value>, Value>> find(ModuleFiles files, Modules modules, List<String> names);
    }

    /** The refusal of Java code that may well work in an official TLC. */
    public static BadInputException refusal(String why) {
        return new BadInputException(why + ". Choose an official TLC with --tla2tools.");
    }

    /** The given extensions, and the overrides that a spec comes with. */
    static Map<String, Host> addedTo(
            Map<String, Host> extensions, ModuleFiles files, Modules modules, List<String> names, Surroundings around) {
        String index = ModuleFiles.INDEX_CLASS;
        if (!around.property(index, index).equals(index)) {
            throw refusal("Quorate cannot load the overrides that the property " + index + " names");
        } else if (files.overrides().isEmpty()) {
            return extensions;
        } else if (files.indexes().size() > 1) {
            throw refusal("each of " + files.indexes() + " has a class TLCOverrides, and only one can be loaded."
                    + " Rename yours, and name both in the property " + index);
        }
        files.requireFitForBundledTlc();
        // The copy keeps the user's static fields, so no other spec gets it.
        Finder finder = (Finder) new TlcLoader().create("dev.quorate.checker.isolated.OverridingMethods");
        Map<String, Host> all = new LinkedHashMap<>(extensions);
        around.withProperties(() -> finder.find(files, modules, names))
                .forEach((operator, method) -> all.putIfAbsent(operator, (values, arguments) -> {
                    List<Value> given = trees(operator, values, arguments);
                    return Trees.valueOf(values, around.withProperties(() -> method.apply(given)));
                }));
        return all;
    }

    private static List<Value> trees(String operator, Values values, int[] arguments) {
        Trees trees = new Trees(values);
        List<Value> all = new ArrayList<>();
        for (int argument : arguments) {
            try {
                all.add(trees.tree(argument));
            } catch (Failure e) {
                throw Failure.unsupported("the Java override of " + operator + " for this argument: " + e.getMessage());
            }
        }
        return all;
    }
}
