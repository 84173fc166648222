package tlc2.additions;

import static tlc2.additions.CollectionOperators.elements;
import static tlc2.additions.CollectionOperators.expected;
import static tlc2.additions.CollectionOperators.items;
import static tlc2.additions.CollectionOperators.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.checker.model.Mappers;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.tlc.TlcOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import util.UniqueString;

/** The module Json, and the operators of IOUtils that read the environment. The engine leaves them to TLC. */
public final class FileOperators {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /** The folder of the spec that this copy of TLC has read last. */
    private static Path home;

    private FileOperators() {}

    static void setHome(Path folder) {
        home = folder;
    }

    /** The environment variables, as a record. */
    @Replaces(operator = "IOUtils!IOEnv", definition = "7a3c9ac0")
    public static Value environment() {
        Map<String, Value> fields = new TreeMap<>();
        System.getenv().forEach((name, value) -> fields.put(name, new StringValue(value)));
        return record(fields);
    }

    /** The number in a string. */
    @Replaces(operator = "IOUtils!atoi", definition = "05edf12c")
    public static Value number(StringValue text) {
        return IntValue.gen(Integer.parseInt(text.val.toString()));
    }

    /** The JSON text of a value. */
    @Replaces(operator = "Json!ToJson", definition = "fea9aabe")
    public static Value toJson(Value value) {
        return new StringValue(json(value).toString());
    }

    /** The same for a set or a function. */
    @Replaces(operator = "Json!ToJsonArray", definition = "303889d1")
    public static Value toJsonArray(Value value) {
        if (!json(value).isContainerNode()) {
            throw expected("a set or a sequence", value);
        }
        return toJson(value);
    }

    /** The same for a function. A tuple becomes an object whose keys count from 0. */
    @Replaces(operator = "Json!ToJsonObject", definition = "73f6ed2c")
    public static Value toJsonObject(Value value) {
        if (value instanceof TupleValue tuple) {
            ObjectNode object = JSON.objectNode();
            for (Value item : tuple.elems) {
                object.set(Integer.toString(object.size()), json(item));
            }
            return new StringValue(object.toString());
        } else if (value.toFcnRcd() == null) {
            throw expected("a function", value);
        }
        return toJson(value);
    }

    /** Writes a value to a file. */
    @Replaces(operator = "Json!JsonSerialize", definition = "TRUE", isConstant = false)
    public static Value write(StringValue file, Value value) throws IOException {
        return writeText(file, json(value).toString());
    }

    /** Writes a sequence to a file, one item in each line. */
    @Replaces(operator = "Json!ndJsonSerialize", definition = "TRUE", isConstant = false)
    public static Value writeLines(StringValue file, Value sequence) throws IOException {
        return writeText(
                file, items(sequence).stream().map(item -> json(item) + "\n").collect(Collectors.joining()));
    }

    private static synchronized Value writeText(StringValue file, String text) throws IOException {
        Path path = home.resolve(file.val.toString());
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
        return BoolValue.ValTrue;
    }

    /** The value in a file. */
    @Replaces(operator = "Json!JsonDeserialize")
    public static Value read(StringValue file) throws IOException {
        return value(Mappers.JSON.readTree(readText(file)));
    }

    /** The sequence of the values in a file, which has one in each line. */
    @Replaces(operator = "Json!ndJsonDeserialize")
    public static Value readLines(StringValue file) throws IOException {
        List<Value> values = new ArrayList<>();
        for (String line : readText(file).lines().toList()) {
            if (!line.isBlank()) {
                values.add(value(Mappers.JSON.readTree(line)));
            }
        }
        return tuple(values);
    }

    /** A relative path starts in the spec's folder. If no file is there, it starts where the user ran the command. */
    private static String readText(StringValue file) {
        Path beside = home.resolve(file.val.toString());
        Path here = Path.of(System.getProperty(TlcOptions.STARTED_IN, "")).resolve(file.val.toString());
        return ModelFile.readText(Files.exists(beside) || !Files.exists(here) ? beside : here);
    }

    private static JsonNode json(Value value) {
        if (value instanceof IntValue number) {
            return JSON.numberNode(number.val);
        } else if (value instanceof BoolValue bool) {
            return JSON.booleanNode(bool.val);
        } else if (value instanceof StringValue || value instanceof ModelValue) {
            return JSON.textNode(text(value));
        } else if (value instanceof Enumerable) {
            return array(elements(value));
        }
        ObjectNode object = JSON.objectNode();
        if (value instanceof RecordValue record) {
            // Converting it to a function would sort its fields.
            for (int i = 0; i < record.names.length; i++) {
                object.set(record.names[i].toString(), json(record.values[i]));
            }
            return object;
        } else if (value.toTuple() != null) {
            return array(items(value));
        } else if (value.toFcnRcd() instanceof FcnRcdValue function) {
            function.normalize();
            Value[] keys = function.getDomainAsValues();
            for (int i = 0; i < keys.length; i++) {
                object.set(text(keys[i]), json(function.values[i]));
            }
            return object;
        }
        throw expected("a value that JSON can express", value);
    }

    private static JsonNode array(List<Value> values) {
        return JSON.arrayNode().addAll(values.stream().map(FileOperators::json).toList());
    }

    private static String text(Value value) {
        return value instanceof StringValue string ? string.val.toString() : value.toString();
    }

    /** Refuses fractions and large numbers, which the official code silently turns into other numbers. */
    private static Value value(JsonNode json) {
        if (json.canConvertToExactIntegral() && json.canConvertToInt()) {
            return IntValue.gen(json.intValue());
        } else if (json.isBoolean()) {
            return json.booleanValue() ? BoolValue.ValTrue : BoolValue.ValFalse;
        } else if (json.isTextual()) {
            return new StringValue(json.textValue());
        } else if (json.isArray()) {
            return tuple(json.valueStream().map(FileOperators::value).toList());
        } else if (json.isObject()) {
            Map<String, Value> fields = new LinkedHashMap<>();
            json.forEachEntry((name, field) -> fields.put(name, value(field)));
            return record(fields);
        }
        throw expected("an integer of 32 bits, a boolean, a string, an array or an object", json);
    }

    static Value record(Map<String, Value> fields) {
        UniqueString[] names =
                fields.keySet().stream().map(UniqueString::uniqueStringOf).toArray(UniqueString[]::new);
        return new RecordValue(names, fields.values().toArray(Value[]::new), false);
    }
}
