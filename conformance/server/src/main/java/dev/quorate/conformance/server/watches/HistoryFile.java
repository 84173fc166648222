package dev.quorate.conformance.server.watches;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stores histories as JSON lines, one for each observation.
 *
 * @param <T> the observations
 */
public final class HistoryFile<T> {
    private final Class<T> observation;
    private final JsonMapper json;

    /** The classes have no annotations for JSON, because most of them belong to the server. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
    private interface Typed {}

    /** @param parts the sealed interfaces that observations contain */
    public HistoryFile(Class<T> observation, Class<?>... parts) {
        this.observation = observation;
        JsonMapper.Builder builder = JsonMapper.builder()
                .addModule(new Jdk8Module())
                .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
        for (Class<?> type :
                Stream.concat(Stream.of(observation), Stream.of(parts)).toList()) {
            builder.addMixIn(type, Typed.class).registerSubtypes(type.getPermittedSubclasses());
        }
        json = builder.build();
    }

    /** Writes a history. */
    public void write(List<T> history, Path file) throws IOException {
        List<String> lines = new ArrayList<>();
        for (T line : history) {
            lines.add(json.writeValueAsString(line));
        }
        Files.write(file, lines);
    }

    /**
     * Reads a history.
     *
     * @throws BadInputException if there is no line, or if a line is not an observation
     */
    public List<T> read(Path file) {
        List<T> history = new ArrayList<>();
        for (String line : TextFile.read(file).lines().toList()) {
            String place = file + ":" + (history.size() + 1) + ": ";
            try {
                history.add(Optional.ofNullable(json.readValue(line, observation))
                        .orElseThrow(() -> new BadInputException(place + "expected an observation, found null")));
            } catch (JsonProcessingException e) {
                throw new BadInputException(place + e.getOriginalMessage());
            }
        }
        if (history.isEmpty()) {
            throw new BadInputException(file + ": the history is empty");
        }
        return history;
    }
}
