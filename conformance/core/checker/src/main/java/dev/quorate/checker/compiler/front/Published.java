package dev.quorate.checker.compiler.front;

import static java.util.Map.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.checker.compiler.code.Slot;
import dev.quorate.checker.compiler.code.Term;
import dev.quorate.checker.compiler.values.Functions;
import dev.quorate.checker.compiler.values.Json;
import dev.quorate.checker.compiler.values.Kind;
import dev.quorate.checker.compiler.values.Numbers;
import dev.quorate.checker.compiler.values.Sequences;
import dev.quorate.checker.compiler.values.Values;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The operators of published modules that have Java code, or only a placeholder such as TRUE for a definition.
 * Evaluating a placeholder could give a wrong "ok", so each is replaced or refused.
 *
 * <p>TLC goes by the name alone. Here the definition must also have the published signature, so a user's own module of
 * the same name keeps its meaning.
 */
final class Published {
    /** The placeholders. An unbounded CHOOSE is one, too; it needs no signature. */
    private static final Map<String, String> PLACEHOLDERS = Map.ofEntries(
            entry("CSV!CSVRead", "TRUE"),
            entry("CSV!CSVRecords", ""),
            entry("CSV!CSVWrite", "TRUE"),
            entry("CSV!CSVWriteRecord", "TRUE"),
            entry("GraphViz!DotDiGraph", "TRUE"),
            entry("IOUtils!atoi", "05edf12c"),
            entry("IOUtils!Deserialize", ""),
            entry("IOUtils!IODeserialize", ""),
            entry("IOUtils!IOEnv", "7a3c9ac0"),
            entry("IOUtils!IOEnvExec", "95a70f5a"),
            entry("IOUtils!IOEnvExecTemplate", "1a1075bb"),
            entry("IOUtils!IOExec", "c8cf03ab"),
            entry("IOUtils!IOExecTemplate", "89cd014a"),
            entry("IOUtils!IOSerialize", "TRUE"),
            entry("IOUtils!Serialize", "d80f01c6"),
            entry("Json!JsonDeserialize", ""),
            entry("Json!JsonSerialize", "TRUE"),
            entry("Json!ndJsonDeserialize", ""),
            entry("Json!ndJsonSerialize", "TRUE"),
            entry("Json!ToJson", "fea9aabe"),
            entry("Json!ToJsonArray", "303889d1"),
            entry("Json!ToJsonObject", "73f6ed2c"),
            entry("Statistics!ChiSquare", "TRUE"),
            entry("SVG!NodeOfRingNetwork", "539e0f87"),
            entry("SVG!NodesOfDirectedMultiGraph", "b965528d"),
            entry("SVG!PointOnLine", "90d9dbee"),
            entry("SVG!SVGElemToString", "TRUE"),
            entry("TLCExt!AssertError", "f5c6876d"),
            entry("TLCExt!CounterExample", "TRUE"),
            entry("TLCExt!PickSuccessor", "906454a3"),
            entry("TLCExt!TLCCache", "dfb33d70 9e156086"),
            entry("TLCExt!TLCDefer", "TRUE"),
            entry("TLCExt!TLCEvalDefinition", "TRUE"),
            entry("TLCExt!TLCFP", "745ece7a"),
            entry("TLCExt!TLCGetOrDefault", ""),
            entry("TLCExt!TLCModelValue", ""),
            entry("TLCExt!ToTrace", "TRUE"),
            entry("TLCExt!Trace", "TRUE"));

    private Published() {}

    /** @param communityCode the operators for which the spec comes with the CommunityModules' Java code */
    static boolean isReplaced(String operator, String signature, List<String> communityCode) {
        String placeholder = PLACEHOLDERS.get(operator);
        return placeholder != null
                ? signature.isEmpty() || List.of(placeholder.split(" ")).contains(signature)
                : communityCode.contains(operator) && Community.isPublished(operator, signature);
    }

    static Term translate(Use use) {
        Logs files = use.translator().surroundings.logs();
        return switch (use.form().name) {
            case "IOUtils!IOEnv" -> use.host((values, _) -> environment(values, use.translator().surroundings));
            case "IOUtils!atoi" -> use.host((values, x) -> number(values, x[0]));
            case "TLCExt!TLCModelValue" -> use.host((values, x) -> values.modelValue(text(values, x[0])));
            case "Json!ToJson" ->
                use.host((values, x) -> values.string(Json.of(values, x[0]).toString()));
            case "Json!ToJsonArray" ->
                use.host((values, x) -> values.string(container(values, x[0]).toString()));
            case "Json!ToJsonObject" ->
                use.host((values, x) -> values.string(object(values, x[0]).toString()));
            case "Json!JsonDeserialize", "Json!ndJsonDeserialize" -> {
                boolean isByLine = use.form().name.contains("nd");
                yield use.host((values, x) -> files.read(values, text(values, x[0]), isByLine), Slot.FOREIGN);
            }
            case "Json!JsonSerialize" ->
                use.host(
                        (values, x) -> files.write(
                                text(values, x[0]), Json.of(values, x[1]).toString()),
                        Slot.STATEFUL);
            case "Json!ndJsonSerialize" ->
                use.host((values, x) -> files.write(text(values, x[0]), lines(values, x[1])), Slot.STATEFUL);
            default ->
                PLACEHOLDERS.containsKey(use.form().name) ? TlcOperators.translate(use) : Community.translate(use);
        };
    }

    private static String text(Values values, int string) {
        if (values.kind(string) != Kind.STRING) {
            throw values.expected("a string", string);
        }
        return values.text(string);
    }

    private static int number(Values values, int string) {
        try {
            return Numbers.of(values, Integer.parseInt(text(values, string)));
        } catch (NumberFormatException e) {
            throw values.expected("the digits of a number", string);
        }
    }

    private static int environment(Values values, Surroundings surroundings) {
        surroundings.noteReadOfMachine();
        Map<String, String> all = System.getenv();
        return Functions.ofPairs(
                values,
                all.keySet().stream().mapToInt(values::string).toArray(),
                all.values().stream().mapToInt(values::string).toArray());
    }

    private static JsonNode container(Values values, int value) {
        JsonNode json = Json.of(values, value);
        if (!json.isContainerNode()) {
            throw values.expected("a set or a function", value);
        }
        return json;
    }

    /** A tuple becomes an object whose keys count from 0. */
    private static JsonNode object(Values values, int function) {
        JsonNode json = Json.of(values, Functions.table(values, function));
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        json.forEach(item -> object.set(Integer.toString(object.size()), item));
        return json.isArray() ? object : json;
    }

    private static String lines(Values values, int sequence) {
        return Arrays.stream(Sequences.items(values, sequence))
                .mapToObj(item -> Json.of(values, item) + "\n")
                .collect(Collectors.joining());
    }
}
