package dev.quorate.checker.isolated;

import static dev.quorate.checker.compiler.front.JavaOverrides.refusal;

import dev.quorate.checker.compiler.front.JavaOverrides;
import dev.quorate.checker.compiler.syntax.Definition;
import dev.quorate.checker.compiler.syntax.Modules;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.value.Value;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import tlc2.overrides.Evaluation;
import tlc2.overrides.ITLCOverrides;
import tlc2.overrides.TLAPlusCallable;
import tlc2.overrides.TLAPlusOperator;
import tlc2.tool.impl.TLARegistry;
import tlc2.util.FP64;
import tlc2.value.IValue;
import util.ToolIO;
import util.UniqueString;

/**
 * Finds a user's overrides where TLC does: in a class with the name of a module, and in the classes that an index lists.
 * It refuses those that it cannot call, because their definitions are often placeholders.
 */
@NullMarked
final class OverridingMethods implements JavaOverrides.Finder {
    private final Map<String, Function<List<Value>, Value>> found = new TreeMap<>();

    @Override
    public Map<String, Function<List<Value>, Value>> find(ModuleFiles files, Modules modules, List<String> names) {
        ToolIO.setMode(ToolIO.TOOL);
        FP64.Init(0);
        // TLC sorts strings in the order in which it has met them.
        names.forEach(UniqueString::uniqueStringOf);
        OverridingClasses classes = new OverridingClasses(files);
        try {
            for (String module : modules.definitions().keySet()) {
                Optional<Class<?>> plain = classes.own(module);
                (plain.isPresent() ? plain : classes.own("tlc2.module." + module))
                        .ifPresent(type -> addByName(type, module, modules));
            }
            if (!files.indexes().isEmpty()) {
                for (Class<?> type : index(classes).get()) {
                    Stream.of(type.getDeclaredMethods()).forEach(method -> addMarked(method, modules));
                }
            }
            return found;
        } catch (BadInputException e) {
            throw e;
        } catch (ReflectiveOperationException | LinkageError | RuntimeException e) {
            throw refusal("Quorate cannot load the Java overrides in %s, which may need a newer TLC: %s"
                    .formatted(files.overrides().getFirst(), e.getCause() == null ? e : e.getCause()));
        }
    }

    private static ITLCOverrides index(OverridingClasses classes) throws ReflectiveOperationException {
        return (ITLCOverrides) classes.own(ModuleFiles.INDEX_CLASS)
                .orElseThrow()
                .getDeclaredConstructor()
                .newInstance();
    }

    /** A method is only a helper if it has neither the name of an operator nor a result for one. */
    private void addByName(Class<?> type, String module, Modules modules) {
        for (Method method : type.getDeclaredMethods()) {
            String name = TLARegistry.mapName(method.getName());
            boolean isMeant = isValue(method.getReturnType())
                    || modules.definition(module, name).isPresent();
            if (isPublicAndStatic(method) && isMeant && !isMarked(method)) {
                if (found.containsKey(module + "!" + name)) {
                    throw refusal(describe(method) + " is one of several for " + module + "!" + name);
                }
                add(method, module, name, modules);
            } else if (isMarked(method)) {
                addMarked(method, modules);
            }
        }
    }

    private static boolean isMarked(Method method) {
        return Stream.of(TLAPlusOperator.class, Evaluation.class, TLAPlusCallable.class)
                .anyMatch(method::isAnnotationPresent);
    }

    /** A library may also have overrides for modules that the spec does not use. */
    private void addMarked(Method method, Modules modules) {
        Map<String, ?> used = modules.definitions();
        Evaluation evaluation = method.getAnnotation(Evaluation.class);
        TLAPlusCallable callable = method.getAnnotation(TLAPlusCallable.class);
        TLAPlusOperator operator = method.getAnnotation(TLAPlusOperator.class);
        if (evaluation != null && used.containsKey(evaluation.module())) {
            throw refusal(describe(method) + " is an @Evaluation, which needs TLC's evaluator");
        } else if (callable != null && used.containsKey(callable.module())) {
            throw refusal(describe(method) + " is a @TLAPlusCallable, which needs TLC's evaluator");
        } else if (operator != null && used.containsKey(operator.module())) {
            if (operator.minLevel() > 0) {
                throw refusal(describe(method) + " has a minLevel, but Quorate would take it for a constant");
            }
            add(method, operator.module(), operator.identifier(), modules);
        }
    }

    private void add(Method method, String module, String name, Modules modules) {
        String operator = module + "!" + name;
        Definition definition = modules.definition(module, name)
                .filter(each -> each.parameters().size() == method.getParameterCount())
                .orElseThrow(() -> refusal("%s fits no operator: there is no %s with %d parameters"
                        .formatted(describe(method), operator, method.getParameterCount())));
        if (definition.parameters().stream().anyMatch(parameter -> parameter.arity() > 0)) {
            throw refusal(describe(method) + " takes an operator as an argument, which needs TLC's evaluator");
        } else if (!isPublicAndStatic(method)
                || !isValue(method.getReturnType())
                || !Stream.of(method.getParameterTypes()).allMatch(OverridingMethods::isValue)) {
            throw refusal(describe(method) + " must be public and static, and take and return TLC's values");
        }
        method.setAccessible(true);
        found.put(operator, new OverridingCall(method));
    }

    private static boolean isPublicAndStatic(Method method) {
        return Modifier.isPublic(method.getModifiers()) && Modifier.isStatic(method.getModifiers());
    }

    private static boolean isValue(Class<?> type) {
        return IValue.class.isAssignableFrom(type) || type.getName().startsWith("tlc2.value.");
    }

    static String describe(Method method) {
        return "the Java override " + method.getDeclaringClass().getName() + "." + method.getName();
    }
}
