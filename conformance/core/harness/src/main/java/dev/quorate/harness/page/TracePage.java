package dev.quorate.harness.page;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Mappers;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.verdict.Escaped;
import dev.quorate.harness.trace.Clients;
import dev.quorate.harness.trace.Damage;
import dev.quorate.harness.trace.Replay;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/**
 * A page that shows traces in a browser. It needs no network, and is one file unless it {@linkplain #sharing
 * shares} its scripts.
 *
 * <p>Its data are {@code {"traces": [...], "sources": {SPEC: {EVENT: {why, texts}}}}}. The traces are ITF; their
 * {@code #meta} also has their {@code name}, the {@code fault} that their model plants, the {@code damage} of a
 * violation, and in {@code code} what the Java code does instead at the first state that it does not reach. Their states
 * also have the requests of {@link Clients}.
 */
public final class TracePage {

    /** The scripts, each after those that it uses. */
    private static final List<String> SCRIPTS = List.of(
            "values.js",
            "other-specs.js",
            "trace.js",
            "player.js",
            "formats.js",
            "beside.js",
            "svg.js",
            "words.js",
            "drawings.js",
            "layout.js",
            "cards.js",
            "clients.js",
            "grid.js",
            "quorums.js",
            "walls.js",
            "messages.js",
            "stage.js",
            "narrator.js",
            "lanes.js",
            "values-panel.js",
            "code-panel.js",
            "picture.js",
            "what-if.js",
            "menu.js",
            "puzzle.js",
            "main.js");

    private static final String STRICT = "\"use strict\";\n";

    private final Sources sources;

    /** The folder of the {@link #sharedFiles}, as seen from the page. */
    private final Optional<String> shared;

    public TracePage(Sources sources) {
        this(sources, Optional.empty());
    }

    private TracePage(Sources sources, Optional<String> shared) {
        this.sources = sources;
        this.shared = shared;
    }

    /**
     * Creates pages that contain only their data, and load the {@link #sharedFiles}.
     *
     * @param folder the address of these files relative to a page, such as {@code ../}
     */
    public TracePage sharing(String folder) {
        return new TracePage(sources, Optional.of(folder));
    }

    /** The texts of the files that {@linkplain #sharing sharing} pages load, by their names. */
    public static Map<String, String> sharedFiles() {
        String cores = "document.getElementById(\"cores\").textContent = \"" + cores() + "\";\n";
        return Map.of("viewer.css", style(), "viewer.js", STRICT + cores + script());
    }

    /**
     * A log, which the page reads.
     *
     * @param text the content of the file
     * @param isUnexplained whether the spec does not explain the last step
     */
    public record Other(String text, boolean isUnexplained) {}

    /**
     * Creates the page.
     *
     * @param traces the traces by their names; the first one is shown first
     */
    public String of(Map<String, Trace> traces) {
        return of(traces, Map.of());
    }

    /** Creates the page, with logs after the traces. */
    public String of(Map<String, Trace> traces, Map<String, Other> others) {
        String title = Stream.concat(traces.keySet().stream(), others.keySet().stream())
                .collect(Collectors.joining(", "));
        return withCode(title, data(traces, others));
    }

    /**
     * Creates the page of a puzzle.
     *
     * @param setUp the trace of a scenario, which the reader continues
     * @param puzzle the fields that {@code puzzle.js} reads
     */
    public String ofPuzzle(String name, Trace setUp, Map<String, ?> puzzle) {
        ObjectNode data = data(Map.of(name, setUp), Map.of());
        data.set("puzzle", Mappers.JSON.valueToTree(new TreeMap<>(puzzle)));
        return withCode(name, data);
    }

    private String withCode(String title, ObjectNode data) {
        return page(title, data, shared.isEmpty() ? cores() : "", shared);
    }

    private ObjectNode data(Map<String, Trace> traces, Map<String, Other> others) {
        ObjectNode data = Mappers.JSON.createObjectNode();
        ArrayNode itf = data.putArray("traces");
        ObjectNode texts = data.putObject("sources");
        traces.forEach((name, trace) -> {
            itf.add(data(name, trace));
            if (!texts.has(trace.header().spec())) {
                texts.set(trace.header().spec(), Mappers.JSON.valueToTree(sources.actions(trace)));
            }
        });
        others.forEach((name, other) -> itf.addObject()
                .put("name", name)
                .put("text", other.text())
                .put("isUnexplained", other.isUnexplained()));
        return data;
    }

    /** Creates a page for a trace that no spec and no protocol of ours has made. */
    public static String withoutCode(String name, Trace trace) {
        ObjectNode data = Mappers.JSON.createObjectNode();
        ObjectNode itf = itf(trace);
        ((ObjectNode) itf.get("#meta")).put("name", name);
        data.putArray("traces").add(itf);
        data.putObject("sources");
        return page(name, data, "", Optional.empty());
    }

    private static String page(String title, ObjectNode data, String cores, Optional<String> shared) {
        // Replaced in one pass, so that a trace may contain the name of a part.
        Map<String, String> parts = Map.of(
                "title", Escaped.html(title),
                "allowed", shared.isEmpty() ? "'unsafe-inline'" : "'unsafe-inline' 'self' file:",
                "style",
                        shared.map("<link rel=\"stylesheet\" href=\"%sviewer.css\">"::formatted)
                                .orElseGet(() -> "<style>\n" + style() + "</style>"),
                "cores", cores,
                "script",
                        shared.map("<script src=\"%sviewer.js\"></script>"::formatted)
                                .orElseGet(() -> "<script>\n" + STRICT + script() + "</script>"),
                // "<" would let a text in a trace end the script element that contains it.
                "data", data.toString().replace("<", "\\u003c"));
        StringBuilder page = new StringBuilder();
        for (String piece : resource("page.html").split("(?=\\{\\{)|(?<=}})", -1)) {
            page.append(piece.startsWith("{{") ? parts.get(piece.substring(2, piece.length() - 2)) : piece);
        }
        return page.toString();
    }

    private static String style() {
        return resource("page.css") + resource("what-if.css") + resource("puzzle.css");
    }

    private static String script() {
        return SCRIPTS.stream().map(TracePage::resource).collect(Collectors.joining("\n"));
    }

    private ObjectNode data(String name, Trace trace) {
        ObjectNode data = itf(Clients.addTo(trace));
        ObjectNode meta = (ObjectNode) data.get("#meta");
        meta.put("name", name);
        Damage.of(trace).ifPresent(damage -> meta.put("damage", damage));
        sources.fault(trace).ifPresent(fault -> meta.set("fault", Mappers.JSON.valueToTree(fault)));
        replay(trace, name).filter(replay -> !replay.reached().isEmpty()).ifPresent(replay -> {
            Trace reached = new Trace(
                    trace.header(),
                    List.copyOf(replay.reached().keySet()),
                    List.of(new Trace.State(Optional.empty(), replay.reached())),
                    OptionalInt.empty());
            meta.putObject("code")
                    .put("at", replay.divergedAt().orElseThrow())
                    .set("state", itf(reached).get("states").get(0));
        });
        return data;
    }

    /** Replays a trace on the Java code. Traces without code, or that no code could follow, are shown all the same. */
    private static Optional<Replay> replay(Trace trace, String name) {
        try {
            return Optional.of(Replay.of(trace, name));
        } catch (BadInputException e) {
            return Optional.empty();
        }
    }

    private static ObjectNode itf(Trace trace) {
        try {
            return (ObjectNode) Mappers.JSON.readTree(Itf.printForPage(trace));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a printed trace is JSON", e);
        }
    }

    /** The protocols as compressed JavaScript; empty if the module {@code course} is not on the classpath. */
    private static String cores() {
        try (InputStream in = TracePage.class.getResourceAsStream("cores.js")) {
            if (in == null) {
                return "";
            }
            ByteArrayOutputStream compressed = new ByteArrayOutputStream();
            try (OutputStream out = new GZIPOutputStream(compressed)) {
                in.transferTo(out);
            }
            return Base64.getEncoder().encodeToString(compressed.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the resource cores.js", e);
        }
    }

    /** The text of one of the page's scripts or style sheets, such as {@code grid.js}. */
    public static String resource(String name) {
        try (InputStream in = TracePage.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new BadInputException(
                        "this build lacks " + name + "; use the launcher ./quorate, which builds it");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the resource " + name, e);
        }
    }
}
