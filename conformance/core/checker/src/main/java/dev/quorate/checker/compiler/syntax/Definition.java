package dev.quorate.checker.compiler.syntax;

import dev.quorate.checker.compiler.syntax.Expression.Application;
import dev.quorate.checker.compiler.syntax.Expression.Binder;
import dev.quorate.checker.compiler.syntax.Expression.Bound;
import dev.quorate.checker.compiler.syntax.Expression.Except;
import dev.quorate.checker.compiler.syntax.Expression.Instance;
import dev.quorate.checker.compiler.syntax.Expression.Let;
import dev.quorate.checker.compiler.syntax.Expression.OperatorArgument;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A defined operator, a LAMBDA, or a named theorem. It does not change once the spec is read. */
public final class Definition implements Symbol {
    /** No name has this id. It is among the {@link #free} ones if a definition quantifies over a state, as ENABLED does. */
    public static final int BINDS_A_STATE = 0;

    private static final Set<String> STATE_BINDERS = Set.of("ENABLED", "\\cdot", "$WF", "$SF");

    private final String name;
    private final List<Name> parameters;
    private final Place place;
    private final boolean isRecursive;
    private final boolean isAction;
    private final BitSet free = new BitSet();
    private Expression body;
    private @Nullable Name let;

    /** @param isAction whether SANY finds primes in it, and nothing temporal */
    public Definition(String name, List<Name> parameters, Place place, boolean isRecursive, boolean isAction) {
        this.name = name;
        this.parameters = parameters;
        this.place = place;
        this.isRecursive = isRecursive;
        this.isAction = isAction;
        body = new Expression.Unusable(name + ", which has no definition", place);
    }

    /** The body is set later, because it may refer to the definition. */
    public void setBody(Expression body) {
        this.body = body;
    }

    /** Makes this a part of the LET with this mark. */
    public void setLet(Name mark) {
        let = mark;
    }

    @Override
    public String name() {
        return name;
    }

    public List<Name> parameters() {
        return parameters;
    }

    public Place place() {
        return place;
    }

    public Expression body() {
        return body;
    }

    public boolean isRecursive() {
        return isRecursive;
    }

    public boolean isAction() {
        return isAction;
    }

    public boolean isLocal() {
        return let != null;
    }

    /** The ids of the names that it uses and does not bind, also through other definitions. */
    public BitSet free() {
        return free;
    }

    /** Finds the free names of all definitions of a spec. It takes two passes if each comes after those that it uses. */
    public static void findFreeNames(Collection<Definition> all) {
        for (boolean hasGrown = true; hasGrown; ) {
            hasGrown = false;
            for (Definition definition : all) {
                BitSet found = freeIn(definition.body);
                definition.parameters.forEach(parameter -> found.clear(parameter.id()));
                if (definition.let != null) {
                    found.set(definition.let.id());
                }
                hasGrown |= !found.equals(definition.free);
                definition.free.or(found);
            }
        }
    }

    /** The same for an expression. */
    public static BitSet freeIn(Expression expression) {
        BitSet found = new BitSet();
        addFree(expression, found);
        return found;
    }

    /** Only an instance binds a name that may also be free beside it. */
    private static void addFree(Expression expression, BitSet found) {
        switch (expression) {
            case Application application -> {
                addFree(application.operator(), found);
                application.arguments().forEach(argument -> addFree(argument, found));
            }
            case OperatorArgument(Symbol operator) -> addFree(operator, found);
            case Binder binder -> {
                addFree(binder.body(), found);
                for (Bound bound : binder.bounds()) {
                    bound.names().forEach(name -> found.clear(name.id()));
                    addFree(bound.set(), found);
                }
                if (binder.self() != null) {
                    found.clear(binder.self().id());
                }
            }
            case Let(Name mark, Expression body) -> {
                addFree(body, found);
                found.clear(mark.id());
            }
            case Instance instance -> {
                BitSet inside = freeIn(instance.body());
                instance.substitutions()
                        .forEach(each -> inside.clear(each.name().id()));
                instance.substitutions().forEach(each -> addFree(each.replacement(), found));
                found.or(inside);
            }
            case Except except -> {
                addFree(except.value(), found);
                found.clear(except.old().id());
                addFree(except.base(), found);
                except.path().forEach(step -> addFree(step, found));
            }
            case Expression.Literal _, Expression.Unusable _ -> {}
        }
    }

    private static void addFree(Symbol symbol, BitSet found) {
        switch (symbol) {
            case Name name -> found.set(name.id());
            case Definition definition -> found.or(definition.free);
            case Builtin builtin -> {
                if (STATE_BINDERS.contains(builtin.name())) {
                    found.set(BINDS_A_STATE);
                }
            }
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
