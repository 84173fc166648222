package dev.quorate.checker.process;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.ValueParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Passes the job of a {@code GraphVisitor} to TLC's process, and its report back. */
final class Reports {
    private Reports() {}

    /** Writes a report atomically: the file exists only once it is complete. */
    static void write(Object report, Path file) {
        try {
            json().writeValue(AtomicFile.partial(file).toFile(), report);
            AtomicFile.commit(file);
        } catch (IOException e) {
            throw new UncheckedIOException(file + ": cannot write the report: " + e.getMessage(), e);
        }
    }

    static <T> T read(Path file, Class<T> type) {
        try {
            return json().readValue(file.toFile(), type);
        } catch (IOException e) {
            throw new UncheckedIOException(file + ": cannot read the report: " + e.getMessage(), e);
        }
    }

    /** Writes or reads one file. Values repeat often, so each is spelled out once, and then named by its number. */
    private static ObjectMapper json() {
        return new ObjectMapper()
                .registerModule(new SimpleModule()
                        .addSerializer(Value.class, new ValueWriter())
                        .addDeserializer(Value.class, new ValueReader()));
    }

    private static final class ValueWriter extends JsonSerializer<Value> {
        private final Map<Value, Integer> numbers = new HashMap<>();

        @Override
        public void serialize(Value value, JsonGenerator out, SerializerProvider others) throws IOException {
            Integer number = numbers.putIfAbsent(value, numbers.size());
            if (number == null) {
                out.writeString(ValueParser.textOf(value));
            } else {
                out.writeNumber(number);
            }
        }
    }

    private static final class ValueReader extends JsonDeserializer<Value> {
        private final List<Value> values = new ArrayList<>();

        @Override
        public Value deserialize(JsonParser in, DeserializationContext others) throws IOException {
            if (in.hasToken(JsonToken.VALUE_NUMBER_INT)) {
                return values.get(in.getIntValue());
            }
            values.add(ValueParser.parse(in.getText()));
            return values.getLast();
        }
    }
}
