package dev.quorate.checker.trace;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Mappers;

/** Parses JSON strictly. In a browser, the module {@code course} replaces this class. */
final class Json {

    private Json() {}

    /**
     * Parses a text.
     *
     * @param name the name of the text in messages
     * @throws BadInputException if it is not JSON
     */
    static JsonNode parse(String text, String name) {
        try {
            JsonNode root = Mappers.JSON
                    .reader()
                    .with(DeserializationFeature.USE_BIG_INTEGER_FOR_INTS)
                    .readTree(text);
            if (root == null || root.isMissingNode()) {
                throw new BadInputException(name + ": expected a trace (ITF JSON), found an empty file");
            }
            return root;
        } catch (JsonProcessingException e) {
            String where = e.getLocation() == null
                    ? ""
                    : ":" + e.getLocation().getLineNr() + ":" + e.getLocation().getColumnNr();
            throw new BadInputException(name + where + ": not JSON: " + e.getOriginalMessage());
        }
    }
}
