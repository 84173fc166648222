package dev.quorate.toolkit.driver;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import dev.quorate.checker.engine.Follower;
import dev.quorate.checker.engine.SpecGraph.Call;
import dev.quorate.checker.engine.SpecGraph.State;
import dev.quorate.checker.engine.SpecGraph.Step;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Mappers;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.value.Codec;
import dev.quorate.checker.value.ItfValueReader;
import dev.quorate.checker.value.Lookalikes;
import dev.quorate.checker.value.MismatchException;
import dev.quorate.checker.value.Value;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** A line of a program's log, which says that a method of the adapter was called. */
record LogLine(String place, JsonNode json, Format format, Moves moves) implements Follower.Clue {
    private static final String RESULT = "result";

    /**
     * Where the lines have what.
     *
     * @param action the field with the name of the action
     * @param fields the field for the result, and for each parameter that has another name
     */
    record Format(String action, Map<String, String> fields) {}

    /** The lines that name an action. */
    static List<LogLine> read(Path file, Format format, Moves moves) {
        List<LogLine> lines = new ArrayList<>();
        int number = 1;
        try (BufferedReader text = TextFile.open(file)) {
            for (String line; (line = text.readLine()) != null; number++) {
                JsonNode json = Mappers.JSON.readTree(line);
                if (json.has(format.action)) {
                    lines.add(new LogLine(file + ":" + number, json, format, moves));
                }
            }
        } catch (JsonProcessingException e) {
            throw new BadInputException(file + ":" + number + ": not JSON: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw TextFile.unreadable(file, e);
        }
        for (String field : List.of(format.action, format.fields.getOrDefault(RESULT, format.action))) {
            if (lines.stream().noneMatch(line -> line.json.has(field))) {
                throw new BadInputException(
                        file + ": no line has the field " + field + ", so that would not be checked");
            }
        }
        return lines;
    }

    @Override
    public boolean names(Call call) {
        if (!Fitting.folded(call.action().simpleName())
                .equals(Fitting.folded(json.get(format.action).asText()))) {
            return false;
        }
        List<String> parameters = call.action().parameters();
        return IntStream.range(0, parameters.size())
                .allMatch(i -> Lookalikes.fits(
                        call.arguments().get(i),
                        value(parameters.get(i))
                                .orElseThrow(() -> new BadInputException(
                                        "%s: this line has no field for the parameter %s of %s; name it in alongLog"
                                                .formatted(
                                                        place,
                                                        parameters.get(i),
                                                        call.action().name())))));
    }

    @Override
    public boolean allows(State from, Optional<Step> step) {
        return event(from, step).isPresent();
    }

    /** The call that takes a step as this line says. Without a step, it is one that the spec disables and the program has refused. */
    Optional<Event> event(State from, Optional<Step> step) {
        if (step.isEmpty()) {
            return moves.disabled(Set.of(from), Set.of(from)).stream()
                    .filter(event -> names(event.call()) && isRefused(event, false))
                    .findFirst();
        }
        return moves.events(from, step.get())
                .filter(event -> names(event.call())
                        && !isRefused(event, true)
                        && hasResult(
                                moves.results().allowed(from, event, step.get().to())))
                .findFirst();
    }

    /** The line says so with false, unless that may be a result of the spec, or with null if the action is disabled. */
    private boolean isRefused(Event event, boolean isEnabled) {
        if (!format.fields.containsKey(RESULT)) {
            return false;
        }
        JsonNode result = json.path(fieldOf(RESULT));
        boolean isFlag = moves.results().meaning(event) == Results.Meaning.CARRIED_OUT
                || event.method().getReturnType() == void.class;
        boolean isArgument =
                event.call().action().parameters().stream().map(this::fieldOf).anyMatch(fieldOf(RESULT)::equals);
        if (isFlag && !isArgument && !result.isMissingNode() && !result.isBoolean()) {
            throw new BadInputException("%s: %s gives no result, so the field %s must be true or false"
                    .formatted(place, event.method().getName(), fieldOf(RESULT)));
        }
        return moves.results().meaning(event) == Results.Meaning.VALUE
                ? result.isNull() && !isEnabled
                : result.equals(BooleanNode.FALSE);
    }

    private boolean hasResult(Set<Value> allowed) {
        return allowed.isEmpty()
                || !format.fields.containsKey(RESULT)
                || value(RESULT)
                        .map(logged -> allowed.stream()
                                .anyMatch(value -> logged.equals(Value.model(Codec.ABSENT))
                                        ? Fitting.isAbsent(String.class, value)
                                        : Lookalikes.fits(value, logged)))
                        .orElse(true);
    }

    private Optional<Value> value(String name) {
        try {
            return Optional.ofNullable(json.get(fieldOf(name)))
                    .map(node -> node.isNull()
                            ? Value.model(Codec.ABSENT)
                            : new ItfValueReader(Set.of()).read(node, fieldOf(name)));
        } catch (MismatchException e) {
            throw new BadInputException(place + ": " + e.getMessage(), e);
        }
    }

    private String fieldOf(String name) {
        return format.fields.getOrDefault(name, name);
    }

    @Override
    public String toString() {
        return json.toString();
    }
}
