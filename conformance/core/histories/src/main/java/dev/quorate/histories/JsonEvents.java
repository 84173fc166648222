package dev.quorate.histories;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads a history in JSON, one object per event. {@link HistoryWriter} writes one in each line. */
final class JsonEvents {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** Reads the elements of an array, after each of which there is more. */
    private static final ObjectReader TREES = JSON.reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final BufferedReader reader;
    private final Events events;

    JsonEvents(BufferedReader reader, Events events) {
        this.reader = reader;
        this.events = events;
    }

    /** Reads one object from each line. */
    void readLines() throws IOException {
        int number = 0;
        String line = reader.readLine();
        while (line != null) {
            String next = reader.readLine();
            number++;
            if (!line.isBlank()) {
                event(number, object(number, line, next == null));
            }
            line = next;
        }
    }

    /** Reads one array of objects. */
    void readArray() throws IOException {
        int line = 1;
        try (JsonParser parser = JSON.createParser(reader)) {
            parser.nextToken();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                line = parser.currentTokenLocation().getLineNr();
                JsonNode event = TREES.readTree(parser);
                if (!event.isObject()) {
                    throw events.wrong(line, "expected a JSON object, found " + Events.shortened(event));
                }
                event(line, event);
            }
            if (parser.nextToken() != null) {
                throw events.wrong(
                        parser.currentTokenLocation().getLineNr(),
                        "expected the end of the file after the array, found more text");
            }
        } catch (JsonProcessingException e) {
            throw events.wrong(line, "expected an array of JSON objects: " + e.getOriginalMessage());
        }
    }

    private JsonNode object(int number, String line, boolean last) {
        JsonNode node;
        try {
            node = JSON.readTree(line);
        } catch (JsonProcessingException e) {
            throw events.wrong(
                    number,
                    "expected a JSON object, found " + Events.shortened(line)
                            + (last && e instanceof JsonEOFException
                                    ? ": the line is incomplete"
                                    : ": " + e.getOriginalMessage()));
        }
        if (!node.isObject()) {
            throw events.wrong(number, "expected a JSON object, found " + Events.shortened(line));
        }
        return node;
    }

    private void event(int number, JsonNode object) {
        JsonNode process = required(number, object, "process");
        String type = text(number, object, "type");
        String function = text(number, object, "f");
        if (process.isTextual()) {
            JsonNode value = object.path("value");
            events.fault(
                    number,
                    process.textValue(),
                    function,
                    value.isMissingNode() || value.isNull() ? null : value.asText(value.toString()));
            return;
        } else if (!process.isIntegralNumber() || !process.canConvertToLong()) {
            throw events.wrong(number, "\"process\": expected an integer, found " + Events.shortened(process));
        } else if (Events.needsValue(type, function)) {
            required(number, object, "value");
        }
        JsonNode key = object.path("key");
        events.add(
                number,
                new Events.Event(
                        process.longValue(),
                        type,
                        function,
                        key.isMissingNode() || key.isNull() ? Optional.empty() : Optional.of(datum(number, "key", key)),
                        Events.hasValue(type) ? datum(number, "value", object.path("value")) : Datum.nil(),
                        version(number, object.path("version"))));
    }

    private JsonNode required(int number, JsonNode object, String field) {
        JsonNode node = object.get(field);
        if (node == null) {
            throw events.wrong(number, "expected a field \"" + field + "\", found " + Events.shortened(object));
        }
        return node;
    }

    private String text(int number, JsonNode object, String field) {
        JsonNode node = required(number, object, field);
        if (!node.isTextual()) {
            throw events.wrong(number, "\"" + field + "\": expected a string, found " + Events.shortened(node));
        }
        return node.textValue();
    }

    private OptionalLong version(int number, JsonNode node) {
        if (node.isMissingNode() || node.isNull()) {
            return OptionalLong.empty();
        } else if (!node.isIntegralNumber() || !node.canConvertToLong()) {
            throw events.wrong(number, "\"version\": expected an integer, found " + Events.shortened(node));
        }
        return OptionalLong.of(node.longValue());
    }

    private Datum datum(int number, String field, JsonNode node) {
        if (node.isMissingNode() || node.isNull()) {
            return Datum.nil();
        } else if (node.isIntegralNumber() && node.canConvertToLong()) {
            return new Datum.Int(node.longValue());
        } else if (node.isBoolean()) {
            return new Datum.Bool(node.booleanValue());
        } else if (node.isTextual()) {
            return new Datum.Text(node.textValue());
        } else if (node.isArray()) {
            List<Datum> items = new ArrayList<>();
            node.forEach(item -> items.add(datum(number, field, item)));
            return new Datum.Items(items);
        }
        throw events.wrong(
                number,
                "\"" + field + "\": expected null, a 64-bit integer, a boolean, a string or an array of these, found "
                        + Events.shortened(node));
    }
}
