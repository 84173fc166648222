package tlc2.additions;

import static tlc2.additions.CollectionOperators.elements;
import static tlc2.additions.CollectionOperators.expected;
import static tlc2.additions.CollectionOperators.items;
import static tlc2.additions.CollectionOperators.tuple;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Mappers;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.tlc.SourceLine;
import dev.quorate.checker.tlc.TlcOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tlc2.TLCGlobals;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SharedValues;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import util.ToolIO;
import util.UniqueString;

/** The module Json, and the operators of IOUtils that read the environment. */
public final class FileOperators {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /** The string that stands for a value which TLA+ lacks. */
    private static final Pattern FOREIGN = Pattern.compile("<JSON (null|[-+.E\\d]+)>");

    private static final int MOST_ZEROS = 30;

    /** The text of a longer log is not kept, because it would take more memory than its value. */
    private static final int SHORT_LOG_BYTES = 1 << 20;

    /** The value of each log, by its text or the version of its file. A spec may read it again in each state. */
    private static final Map<Object, Value> LOGS = new HashMap<>();

    /** The folder of the spec that this copy of TLC has read last. */
    private static Path home;

    /** The files that constant definitions have read, by the path to which the same name would be written. */
    private static final Map<Path, Path> READ_EARLY = new ConcurrentHashMap<>();

    private FileOperators() {}

    static void setHome(Path folder) {
        home = folder;
        LOGS.clear();
        READ_EARLY.clear();
        LogLines.forget();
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
        Path read = READ_EARLY.get(path.normalize());
        if (read != null && !TextFile.read(read).equals(text)) {
            throw Overrides.unsupported(
                    "a change of " + file + ", which a constant definition has read; delete the file first");
        }
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
        return BoolValue.ValTrue;
    }

    /** The value in a file. */
    @Replaces(operator = "Json!JsonDeserialize")
    public static Value read(StringValue file) {
        return parse(TextFile.read(find(file)), find(file));
    }

    /** The sequence of the values in a file, which has one in each line. */
    @Replaces(operator = "Json!ndJsonDeserialize")
    public static synchronized Value readLines(StringValue file) {
        Path path = find(file);
        long bytes = path.toFile().length();
        if (bytes <= SHORT_LOG_BYTES) {
            return LOGS.computeIfAbsent(
                    TextFile.read(path), text -> log(path, text.toString().lines(), true));
        }
        return LOGS.computeIfAbsent(List.of(path, bytes, path.toFile().lastModified()), version -> {
            try (BufferedReader text = TextFile.open(path)) {
                return log(path, text.lines(), false);
            } catch (IOException e) {
                throw TextFile.unreadable(path, e);
            } catch (UncheckedIOException e) {
                throw TextFile.unreadable(path, e.getCause());
            }
        });
    }

    private static Value log(Path path, Stream<String> text, boolean keepsText) {
        List<Value> values = new ArrayList<>();
        Iterator<String> lines = text.iterator();
        for (int number = 1; lines.hasNext(); number++) {
            String line = lines.next();
            if (!line.isBlank()) {
                values.add(parse(line, path + ":" + number));
                LogLines.add(values.getLast(), new SourceLine(path, number, 1, keepsText ? line : ""));
            }
        }
        ToolIO.out.println(String.format(Locale.ROOT, "read %,d lines of %s", values.size(), path));
        return SharedValues.constant(tuple(values));
    }

    private static Value parse(String text, Object place) {
        try {
            return value(Mappers.JSON
                    .reader()
                    .withFeatures(
                            DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS,
                            DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readTree(text));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(place + ": not JSON: " + e.getOriginalMessage(), e);
        }
    }

    /** A relative path starts in the spec's folder, or where the user ran the command. An old sample must not hide a new log. */
    private static Path find(StringValue file) {
        Path beside = home.resolve(file.val.toString());
        Path here = Path.of(System.getProperty(TlcOptions.STARTED_IN, "")).resolve(file.val.toString());
        if (Files.exists(beside) && Files.exists(here) && !Catalog.isSame(beside, here)) {
            throw new IllegalArgumentException(
                    "both " + beside + " and " + here.toAbsolutePath() + " exist; name one by its whole path");
        }
        Path found = Files.exists(beside) || !Files.exists(here) ? beside : here;
        if (TLCGlobals.mainChecker == null && TLCGlobals.simulator == null && Files.exists(found)) {
            READ_EARLY.put(beside.normalize(), found);
        }
        return found;
    }

    private static JsonNode json(Value value) {
        if (value instanceof IntValue number) {
            return JSON.numberNode(number.val);
        } else if (value instanceof BoolValue bool) {
            return JSON.booleanNode(bool.val);
        } else if (value instanceof StringValue || value instanceof ModelValue) {
            Matcher foreign = FOREIGN.matcher(text(value));
            return foreign.matches() ? JSON.rawValueNode(new RawValue(foreign.group(1))) : JSON.textNode(text(value));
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

    /**
     * The official code silently turns fractions and large numbers into other numbers. Here they become strings, so that a
     * time stamp does no harm, and calculating with it is an error.
     */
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
        } else if (json.isMissingNode()) {
            throw expected("a value", "an empty file");
        }
        return new StringValue("<JSON " + (json.isNumber() ? digits(json.decimalValue()) : json) + ">");
    }

    /** The same text for equal numbers. */
    private static String digits(BigDecimal number) {
        BigDecimal shortest = number.stripTrailingZeros();
        return Math.abs(shortest.scale()) < MOST_ZEROS ? shortest.toPlainString() : shortest.toString();
    }

    /** Corrects the answer to {@code value \in STRING}. */
    public static boolean isString(boolean isStoredSo, Value value) {
        return isStoredSo
                && !(value instanceof StringValue
                        && text(value).startsWith("<JSON ")
                        && FOREIGN.matcher(text(value)).matches());
    }

    static Value record(Map<String, Value> fields) {
        UniqueString[] names =
                fields.keySet().stream().map(UniqueString::uniqueStringOf).toArray(UniqueString[]::new);
        return new RecordValue(names, fields.values().toArray(Value[]::new), false);
    }
}
