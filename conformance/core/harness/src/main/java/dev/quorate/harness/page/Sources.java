package dev.quorate.harness.page;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.binding.Binding;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the text of a spec's action and of the Java method with the same name. */
public final class Sources {
    /** An operator with parameters: the comment above it, its name, and its text up to the next line that is not indented. */
    private static final Pattern OPERATOR =
            Pattern.compile("(?m)((?:^\\\\\\*.*\\n)*)^((\\w+)\\([^)]*\\) ==.*\\n(?:[ \\t].*\\n|\\n)*)");

    private static final Pattern EXTENDS = Pattern.compile("(?m)^EXTENDS\\s+(\\w+(?:\\s*,\\s*\\w+)*)");

    private static final Pattern REPLACEMENT = Pattern.compile("(?m)^\\s*(\\w+) <- (\\w+)");

    /** The indentation, modifiers and type before the name of a method. A call has none of this form. */
    private static final String BEFORE_METHOD = "(?m)^( +)(?!return )\\w[\\w<>,.?\\[\\] ]* ";

    /** A piece of a file. */
    public record Source(String file, String text) {}

    /**
     * An action.
     *
     * @param why the comment above the action, which says what it does and why it is safe
     * @param texts its text in the {@code spec}, and in {@code java}
     */
    public record Action(String why, Map<String, Source> texts) {}

    /**
     * A fault that a model plants, by replacing an operator of the spec.
     *
     * @param why the comment above the operator with the fault
     */
    record Fault(String why, Source right, Source wrong) {}

    public record Operator(String comment, Source source) {}

    /** The action that handles messages without an action of their own. */
    private static final String RECEIVE = "Receive";

    private final Optional<Catalog> catalog;
    private final Path code;

    /** The operators of each module, and of those that it extends. Many models share a module. */
    private final Map<Path, Map<String, Operator>> modules = new HashMap<>();

    /**
     * Texts from these folders.
     *
     * @param catalog the specs; empty if there are none
     * @param code the folder with the Java sources; it may be missing
     */
    public Sources(Optional<Catalog> catalog, Path code) {
        this.catalog = catalog;
        this.code = code;
    }

    /** The actions of a spec, by the types of their events. The action for a received message has the message's type. */
    public Map<String, Action> actions(Trace trace) {
        String spec = trace.header().spec();
        Map<String, Operator> operators = catalog.flatMap(all -> all.models().stream()
                        .filter(model -> model.spec().equals(spec))
                        .findFirst())
                .map(model -> operators(model.module()))
                .orElse(Map.of());
        Optional<Binding<?, ?, ?>> binding = Binding.of(spec);
        Optional<Path> protocol;
        try {
            protocol = binding.map(
                            bound -> bound.protocol(trace.header().constants()).getClass())
                    .map(type -> code.resolve(type.getName().replace('.', '/') + ".java"))
                    .filter(Files::isRegularFile);
        } catch (BadInputException e) {
            // A user's spec has the name of one of ours, but other constants.
            return Map.of();
        }
        Set<String> messages =
                binding.map(bound -> subclasses(bound.messageType())).orElse(Set.of());
        Set<String> names = new TreeSet<>(eventsOf(trace));
        names.addAll(messages);
        binding.ifPresent(bound -> names.addAll(subclasses(bound.eventType())));
        // The page asks for the type of the message instead.
        names.remove(RECEIVE);
        Map<String, Action> actions = new LinkedHashMap<>();
        for (String name : names) {
            String ofMessage = operators.containsKey("Handle" + name) ? "Handle" + name : RECEIVE;
            String action = messages.contains(name) ? ofMessage : name;
            Map<String, Source> texts = new LinkedHashMap<>();
            Optional<Operator> operator = Optional.ofNullable(operators.get(action));
            operator.ifPresent(found -> texts.put("spec", found.source()));
            protocol.flatMap(file -> method(file, action)).ifPresent(method -> texts.put("java", method));
            if (!texts.isEmpty()) {
                actions.put(name, new Action(operator.map(Operator::comment).orElse(""), texts));
            }
        }
        return Collections.unmodifiableMap(actions);
    }

    private static Set<String> subclasses(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses())
                        .map(Class::getSimpleName)
                        .collect(Collectors.toSet())
                : Set.of();
    }

    /** The types of the events in a trace. */
    private static Set<String> eventsOf(Trace trace) {
        return trace.states().stream()
                .flatMap(state -> state.event().stream())
                .map(event ->
                        event instanceof Value.Rec record ? record.fields().get("type") : null)
                .filter(Value.Str.class::isInstance)
                .map(type -> ((Value.Str) type).value())
                .collect(Collectors.toSet());
    }

    /**
     * The fault that a trace's model plants. The comment above such an operator begins with the name of the one that it
     * replaces: "For IsQuorum: half of the nodes is enough."
     */
    Optional<Fault> fault(Trace trace) {
        Optional<Model> model = catalog.flatMap(all -> all.models().stream()
                .filter(each -> each.spec().equals(trace.header().spec())
                        && each.name().equals(trace.header().model()))
                .findFirst());
        if (model.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Operator> operators = operators(model.get().module());
        return REPLACEMENT
                .matcher(model.get().text())
                .results()
                .filter(found -> operators.containsKey(found.group(1)) && operators.containsKey(found.group(2)))
                .filter(found -> operators.get(found.group(2)).comment().startsWith("For " + found.group(1)))
                .map(found -> new Fault(
                        operators.get(found.group(2)).comment(),
                        operators.get(found.group(1)).source(),
                        operators.get(found.group(2)).source()))
                .findFirst();
    }

    /** The operators of a module and of those that it extends. */
    public Map<String, Operator> operators(Path module) {
        Map<String, Operator> known = modules.get(module);
        if (known != null) {
            return known;
        }
        Map<String, Operator> operators = new HashMap<>();
        String text = TextFile.read(module);
        Matcher operator = OPERATOR.matcher(text);
        while (operator.find()) {
            String comment = operator.group(1).replaceAll("(?m)^\\\\\\*", "").replaceAll("\\s+", " ");
            operators.putIfAbsent(
                    operator.group(3),
                    new Operator(
                            comment.strip(),
                            new Source(
                                    module.getFileName().toString(),
                                    operator.group(2).stripTrailing())));
        }
        Matcher extended = EXTENDS.matcher(text);
        if (extended.find()) {
            for (String name : extended.group(1).split("\\s*,\\s*", -1)) {
                library().stream()
                        .map(folder -> folder.resolve(name + ".tla"))
                        .filter(Files::isRegularFile)
                        .findFirst()
                        .ifPresent(file -> operators(file).forEach(operators::putIfAbsent));
            }
        }
        modules.put(module, operators);
        return operators;
    }

    private List<Path> library() {
        return catalog.map(Catalog::library).orElse(List.of());
    }

    /** The text of an operator, in a module or in those that it extends. */
    public Optional<String> operator(Path module, String name) {
        return Optional.ofNullable(operators(module).get(name))
                .map(operator -> operator.source().text());
    }

    /** The text of a method, without its comment. */
    public static Optional<String> method(Path file, Method method) {
        Matcher declaration = Pattern.compile(BEFORE_METHOD + Pattern.quote(method.getName()) + "\\(")
                .matcher(TextFile.read(file));
        return declaration.results().findFirst().map(found -> {
            String text = TextFile.read(file).substring(found.start());
            String end = "\n" + found.group(1) + "}";
            return text.substring(0, text.indexOf(end) + end.length()).stripIndent();
        });
    }

    /** The method of an action, with its comment. */
    private static Optional<Source> method(Path file, String action) {
        String name = Character.toLowerCase(action.charAt(0)) + action.substring(1);
        String text = TextFile.read(file);
        Matcher method = Pattern.compile("(?m)^    private [^\\n;=]*\\b" + Pattern.quote(name) + "\\(")
                .matcher(text);
        if (!method.find()) {
            return Optional.empty();
        }
        String before = text.substring(0, method.start());
        int start = before.endsWith("*/\n") ? before.lastIndexOf("    /**") : method.start();
        int end = text.indexOf("\n    }\n", method.start()) + "\n    }\n".length();
        return Optional.of(new Source(
                file.getFileName().toString(),
                text.substring(start, end).stripTrailing().stripIndent()));
    }
}
