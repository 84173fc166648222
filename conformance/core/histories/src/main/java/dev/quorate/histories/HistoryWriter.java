package dev.quorate.histories;

import com.fasterxml.jackson.core.JsonEncoding;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.MinimalPrettyPrinter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;

/**
 * Writes events as JSON lines, one at a time. The output is buffered, so it is complete only after {@link #close}. It
 * does not check the events; {@link History.Builder} does. Not thread-safe.
 */
public final class HistoryWriter implements AutoCloseable {
    private final JsonGenerator json;

    /** Writes to a stream, which is closed together with this writer. */
    public HistoryWriter(OutputStream out) {
        try {
            json = new JsonFactory().createGenerator(out, JsonEncoding.UTF8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        json.setPrettyPrinter(new MinimalPrettyPrinter("\n"));
    }

    /** Writes a whole history to a file. If this fails, the file does not exist or keeps its old content. */
    public static void write(History history, Path file) {
        Path partial = file.resolveSibling("%s.%08x.partial".formatted(file.getFileName(), new Random().nextInt()));
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            // A link, a pipe or a device must stay what it is.
            boolean isInPlace = Files.isSymbolicLink(file) || (Files.exists(file) && !Files.isRegularFile(file));
            try (HistoryWriter writer = new HistoryWriter(Files.newOutputStream(isInPlace ? file : partial))) {
                writer.write(history);
            }
            if (!isInPlace) {
                Files.move(partial, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException | UncheckedIOException e) {
            try {
                Files.deleteIfExists(partial);
            } catch (IOException stays) {
                e.addSuppressed(stays);
            }
            throw new UncheckedIOException(
                    file + ": cannot write the history: " + e.getMessage(),
                    e instanceof IOException io ? io : ((UncheckedIOException) e).getCause());
        }
    }

    /** Writes all events of a history. A call with an unknown outcome is left open, which has the same meaning. */
    public void write(History history) {
        record Event(int at, Runnable write) {}
        List<Event> events = new ArrayList<>();
        for (RecordedOperation operation : history.operations()) {
            events.add(new Event(operation.invokedAt(), () -> writeCall(operation)));
            if (operation.returnedAt() != RecordedOperation.NEVER) {
                events.add(new Event(operation.returnedAt(), () -> writeResponse(operation)));
            }
        }
        history.faults()
                .forEach(fault -> events.add(new Event(fault.at(), () -> fault(fault.function(), fault.value()))));
        events.sort(Comparator.comparingInt(Event::at));
        events.forEach(event -> event.write.run());
    }

    private void writeCall(RecordedOperation operation) {
        line(
                operation.process(),
                "invoke",
                operation.function(),
                operation.key(),
                operation.argument(),
                OptionalLong.empty());
    }

    private void writeResponse(RecordedOperation operation) {
        boolean isOk = operation.outcome() == Outcome.OK;
        line(
                operation.process(),
                isOk ? "ok" : "fail",
                operation.function(),
                operation.key(),
                isOk ? operation.result() : operation.argument(),
                operation.version());
    }

    /** Process {@code process} calls a function. See {@link Datum#of} for the permitted arguments. */
    public void invoke(long process, String function, Object argument) {
        line(process, "invoke", function, Optional.empty(), Datum.of(argument), OptionalLong.empty());
    }

    /** The same, on one of several objects. */
    public void invoke(long process, String function, Object key, Object argument) {
        line(process, "invoke", function, Optional.of(Datum.of(key)), Datum.of(argument), OptionalLong.empty());
    }

    /** The open call took effect and returned this result. */
    public void ok(long process, String function, Object result) {
        line(process, "ok", function, Optional.empty(), Datum.of(result), OptionalLong.empty());
    }

    /** The same, with the version of the store that the call read or created. */
    public void ok(long process, String function, Object result, long version) {
        line(process, "ok", function, Optional.empty(), Datum.of(result), OptionalLong.of(version));
    }

    /** The open call did not take effect, and never will. */
    public void fail(long process, String function) {
        line(process, "fail", function, Optional.empty(), Datum.nil(), OptionalLong.empty());
    }

    /** The outcome of the open call is unknown: it may have taken effect, may do so later, or never. */
    public void info(long process, String function) {
        line(process, "info", function, Optional.empty(), Datum.nil(), OptionalLong.empty());
    }

    /** Something happened to the service, such as {@code kill} to {@code server 1}. */
    public void fault(String function, String value) {
        try {
            json.writeStartObject();
            json.writeStringField("process", "nemesis");
            json.writeStringField("type", "info");
            json.writeStringField("f", function);
            json.writeStringField("value", value);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the history: " + e.getMessage(), e);
        }
    }

    private void line(
            long process, String type, String function, Optional<Datum> key, Datum value, OptionalLong version) {
        try {
            json.writeStartObject();
            json.writeNumberField("process", process);
            json.writeStringField("type", type);
            json.writeStringField("f", function);
            if (key.isPresent()) {
                json.writeFieldName("key");
                value(key.get());
            }
            json.writeFieldName("value");
            value(value);
            if (version.isPresent()) {
                json.writeNumberField("version", version.getAsLong());
            }
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the history: " + e.getMessage(), e);
        }
    }

    private void value(Datum datum) throws IOException {
        switch (datum) {
            case Datum.Int number -> json.writeNumber(number.value());
            case Datum.Bool bool -> json.writeBoolean(bool.value());
            case Datum.Text text -> json.writeString(text.value());
            case Datum.Items items -> {
                json.writeStartArray();
                for (Datum item : items.items()) {
                    value(item);
                }
                json.writeEndArray();
            }
            default -> json.writeNull();
        }
    }

    @Override
    public void close() {
        try {
            json.writeRaw('\n');
            json.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the history: " + e.getMessage(), e);
        }
    }
}
