package dev.quorate.checker.compiler.front;

import dev.quorate.checker.compiler.code.Host;
import dev.quorate.checker.compiler.syntax.Configuration;
import dev.quorate.checker.compiler.syntax.Configuration.Assignment;
import dev.quorate.checker.compiler.syntax.Configuration.Replacement;
import dev.quorate.checker.compiler.syntax.Definition;
import dev.quorate.checker.compiler.syntax.Expression;
import dev.quorate.checker.compiler.syntax.Modules;
import dev.quorate.checker.compiler.syntax.Symbol;
import dev.quorate.checker.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What takes the place of constants and definitions: the configuration, and operators in Java.
 *
 * <p>As in TLC, {@code A <- B} replaces the one definition that the root module sees. {@code A <- [M] B} and Java code
 * replace the body, and so also its copies in all instances.
 */
final class Bindings {
    private static final List<String> BUILTIN_CONSTANTS = List.of("STRING", "BOOLEAN", "TRUE", "FALSE");

    private final Modules modules;
    private final Configuration configuration;
    private final IdentityHashMap<Object, Binding> bindings = new IdentityHashMap<>();
    private final Set<Definition> recursiveReplacements = new HashSet<>();

    sealed interface Binding {}

    /** The result for each list of arguments. A plain constant has one for the empty list. */
    record Table(String name, Map<List<Value>, Value> results) implements Binding {}

    record Other(Symbol symbol) implements Binding {}

    /** An operator that {@link Operators} or a library knows under this name. */
    record Native(String name, int arity) implements Binding {}

    /** @param extensions the keys are such as {@code TraceLog!LogEvent} */
    Bindings(Modules modules, Configuration configuration, List<String> communityCode, Map<String, Host> extensions) {
        this.modules = modules;
        this.configuration = configuration;
        extensions.keySet().forEach(operator -> addNative(operator, operator));
        Operators.STANDARD.forEach((module, names) -> names.forEach(name -> addNative(module + "!" + name, name)));
        modules.signatures().forEach((operator, signature) -> {
            if (Published.isReplaced(operator, signature, communityCode)) {
                addNative(operator, operator);
            }
        });
        configuration.assignments().forEach(this::assign);
        configuration.replacements().forEach(this::replace);
        for (Binding binding : bindings.values()) {
            if (binding instanceof Other(Definition other) && Recursions.usesItself(other, this)) {
                recursiveReplacements.add(other);
            }
        }
        for (Symbol.Name constant : modules.constants()) {
            if (!bindings.containsKey(constant)) {
                throw configuration.error("the constant " + constant.name() + " is not assigned a value");
            }
        }
    }

    /** What replaces a symbol; null if nothing does. */
    @Nullable
    Binding of(Symbol symbol) {
        Binding binding = bindings.get(symbol);
        Expression body = symbol instanceof Definition definition ? definition.body() : null;
        while (binding == null && body != null) {
            binding = bindings.get(body);
            body = body instanceof Expression.Instance instance ? instance.body() : null;
        }
        return binding;
    }

    boolean isRecursive(Definition definition) {
        return definition.isRecursive() || recursiveReplacements.contains(definition);
    }

    /** A constant, a variable or a definition of the root module. */
    Optional<Symbol> find(String name) {
        List<Symbol> all = new ArrayList<>(modules.constants());
        all.addAll(modules.variables());
        modules.definition(name).ifPresent(all::add);
        return all.stream().filter(symbol -> symbol.name().equals(name)).findFirst();
    }

    static int arity(Symbol symbol) {
        return symbol instanceof Definition definition
                ? definition.parameters().size()
                : symbol instanceof Symbol.Name name ? name.arity() : 0;
    }

    private void addNative(String operator, String name) {
        int separator = operator.indexOf('!');
        modules.definition(operator.substring(0, separator), operator.substring(separator + 1))
                // An operator that a module only passes on has its own entry, or none.
                .filter(definition -> !bindings.containsKey(definition.body()))
                .ifPresent(definition -> bindings.put(definition.body(), new Native(name, arity(definition))));
    }

    /** A name that the spec lacks is no error here: {@code a = a} only declares a model value. */
    private void assign(Assignment assignment) {
        String name = assignment.name();
        target(name, assignment.module()).ifPresent(symbol -> {
            Object key = keyOf(symbol, assignment.module());
            Table table = bindings.get(key) instanceof Table known ? known : new Table(name, new LinkedHashMap<>());
            if (assignment.arguments().size() != arity(symbol)
                    && !assignment.arguments().isEmpty()) {
                throw configuration.error(name + " takes " + arity(symbol) + " arguments");
            } else if (!table.results
                    .computeIfAbsent(assignment.arguments(), _ -> assignment.value())
                    .equals(assignment.value())) {
                throw configuration.error(name + " is assigned two different values");
            }
            bindings.put(key, table);
        });
    }

    private void replace(Replacement replacement) {
        String name = replacement.name();
        Symbol symbol = target(name, replacement.module())
                .orElseThrow(() -> configuration.error(name + " is replaced, but is not defined in "
                        + replacement.module().orElse(modules.root())));
        Symbol other = find(replacement.other())
                .or(() -> Optional.of(replacement.other())
                        .filter(BUILTIN_CONSTANTS::contains)
                        .map(Symbol.Builtin::new))
                .orElseThrow(() -> configuration.error(
                        name + " is replaced by " + replacement.other() + ", which is not defined"));
        if (arity(symbol) != arity(other)) {
            throw configuration.error(
                    name + " and its replacement " + other.name() + " take different numbers of arguments");
        } else if (configuration.replacements().stream()
                .anyMatch(each ->
                        each.name().equals(other.name()) && each.module().equals(replacement.module()))) {
            throw configuration.error(other.name() + " replaces " + name + ", and is itself replaced");
        }
        bindings.put(keyOf(symbol, replacement.module()), new Other(other));
    }

    private Optional<Symbol> target(String name, Optional<String> module) {
        return module.isPresent()
                ? modules.definition(module.get(), name).map(Symbol.class::cast)
                : find(name).filter(symbol -> !(symbol instanceof Symbol.Name declared && declared.isVariable()));
    }

    private static Object keyOf(Symbol symbol, Optional<String> module) {
        return module.isPresent() ? ((Definition) symbol).body() : symbol;
    }
}
