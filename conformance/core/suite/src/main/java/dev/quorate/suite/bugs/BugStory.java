package dev.quorate.suite.bugs;

import dev.quorate.checker.graph.Paths;
import dev.quorate.checker.graph.Search;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.trace.Traces;
import dev.quorate.checker.value.Value;
import dev.quorate.harness.page.Sources;
import dev.quorate.harness.trace.Narrative;
import dev.quorate.harness.transition.Divergence;
import dev.quorate.harness.transition.StepChecker;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Plants a bug, has a layer find it, and tells what happened on one screen. */
public final class BugStory {
    private static final int WIDTH = 120;
    private static final int HEIGHT = 25;
    private static final int CODE = 4;
    private static final int REPORTS = 3;

    /** The core's layers that show the code at fault, in the order of preference. */
    private static final List<Layer> CLEAREST =
            List.of(CoreLayer.CONFORM, CoreLayer.REPLAY, CoreLayer.SIMULATE, CoreLayer.WALK, CoreLayer.HISTORIES);

    private final KnownBug bug;
    private final Findings findings;
    private final Catalog catalog;
    private final Path home;
    private final List<String> lines = new ArrayList<>();

    /** @param home the folder with the sources */
    public BugStory(KnownBug bug, Findings findings, Catalog catalog, Path home) {
        this.bug = bug;
        this.findings = findings;
        this.catalog = catalog;
        this.home = home;
    }

    /** Runs the layer that shows the faulty code most clearly, and returns the story. */
    public List<String> tell() {
        line("%s: %s", bug.name(), bug.about().value());
        List<BugReport> reports = BugReport.of(bug);
        reports.stream().limit(REPORTS).forEach(report -> line("  %s  %s", report.address(), report.words()));
        if (reports.size() > REPORTS) {
            line(
                    "  and %d more: ./quorate bugs %s",
                    reports.size() - REPORTS, bug.family().spec());
        }
        line("");
        code();
        line("");
        BugFinding known = Stream.concat(
                        CLEAREST.stream(), BugCatalog.SOURCES.stream().flatMap(source -> source.layers().stream()))
                .flatMap(each -> findings.of(bug, each).stream())
                .findFirst()
                .orElseThrow(() -> new BadInputException("no find of " + bug.name() + " is recorded; try --record"));
        Layer layer = known.layer();
        List<String> others = findings.layers(bug).stream()
                .filter(other -> !other.equals(layer))
                .map(Layer::toString)
                .toList();
        String also =
                others.isEmpty() ? "No other layer has found it." : "Also found by: " + String.join(", ", others) + ".";
        if (layer == CoreLayer.CONFORM) {
            conform(known);
        } else {
            BugFinding found = new BugChecks(catalog, home)
                    .confirm(bug, known)
                    .orElseThrow(() -> new IllegalStateException(layer + " no longer finds " + bug.name()));
            line("Found by %s, %s: %s", layer, found.where(), found.details().isEmpty() ? found.what() : "");
            found.details().stream().limit(HEIGHT - lines.size() - 1L).forEach(detail -> line("  %s", detail));
        }
        line("%s", also);
        return lines;
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void line(String format, Object... arguments) {
        String line = String.format(Locale.ROOT, format, arguments).stripTrailing();
        lines.add(line.length() > WIDTH ? line.substring(0, WIDTH - 1) + "…" : line);
    }

    private void code() {
        String name = bug.about().method();
        String operator = Character.toUpperCase(name.charAt(0)) + name.substring(1);
        Sources sources = new Sources(Optional.of(catalog), home);
        catalog.models().stream()
                .filter(model -> model.spec().equals(bug.family().spec()))
                .findFirst()
                .flatMap(model -> sources.operator(model.module(), operator))
                .ifPresent(text -> text("the spec", text.lines().toList()));
        text("the code", body(bug.type(), name, home));
        text("the bug", body(bug.code().getDeclaringClass(), bug.code().getName(), home));
    }

    /**
     * The body of a method.
     *
     * @param home the folder with the sources
     */
    public static List<String> body(Class<?> type, String name, Path home) {
        return source(type, name, home)
                .map(text -> text.lines().dropWhile(line -> !line.endsWith("{")).skip(1))
                .map(body -> body.filter(line -> !line.equals("}"))
                        .map(line -> line.replaceFirst("^    ", ""))
                        .toList())
                .orElseThrow(() -> new BadInputException("there is no source of "
                        + type.getNestHost().getName() + "; run this in a clone of the repository"));
    }

    /** The text of a method; empty if {@code home} does not have its source. */
    public static Optional<String> source(Class<?> type, String name, Path home) {
        Method method = Arrays.stream(type.getDeclaredMethods())
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseThrow();
        Class<?> file = type.getNestHost();
        Stream<Path> withBugs = Stream.concat(
                        Stream.of("conformance/core/bugs"),
                        BugCatalog.SOURCES.stream().map(BugSource::module))
                .map(home::resolve);
        Path impl = home.resolve("impl");
        return Stream.concat(Files.isDirectory(impl) ? Catalog.list(impl).stream() : Stream.empty(), withBugs)
                .map(module ->
                        module.resolve("src/main/java").resolve(file.getName().replace('.', '/') + ".java"))
                .filter(Files::exists)
                .findFirst()
                .flatMap(source -> Sources.method(source, method));
    }

    /** The first lines of a piece of code, beside a title. */
    private void text(String title, List<String> text) {
        for (int i = 0; i < Math.min(CODE, text.size()); i++) {
            boolean more = i == CODE - 1 && text.size() > CODE;
            line("  %-9s %s", i == 0 ? title : "", more ? "…" : text.get(i));
        }
    }

    private void conform(BugFinding known) {
        Model model = catalog.models().stream()
                .filter(each -> each.id().equals(known.where()))
                .findFirst()
                .orElseThrow();
        StepChecker checker = bug.checker(model);
        Search search = new ProtocolLayers(catalog, new Traces(home.resolve("traces"))).search(model, checker);
        if (search.steps().filter(StepChecker.of(model)::conforms).isEmpty()) {
            throw new BadInputException(model + " fails without a planted bug; run  quorate conform " + model);
        }
        Divergence found = checker.check(search.steps().orElseThrow()).divergences().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("conform no longer finds " + bug.name()));
        line("Found by conform %s: %s.", model.id(), found.kind().words());
        if (bug.isOfMachine()) {
            // The state before the step tells more than the way there, whose events hold whole states.
            found.failure().lines().stream()
                    .skip(1)
                    .limit(HEIGHT - lines.size() - 1L)
                    .forEach(text -> line("  %s", text));
            return;
        }
        found.differences().stream().limit(2).forEach(difference -> line("  differs   %s", difference));
        List<String> steps = steps(model, search.paths(), found);
        int room = HEIGHT - lines.size() - 2;
        int skipped = steps.size() > room ? steps.size() - room + 1 : 0;
        line("The shortest way there, in %d steps:", steps.size());
        if (skipped > 0) {
            line("  …");
        }
        steps.stream().skip(skipped).forEach(step -> line("  %s", step));
    }

    /** The events on the shortest path to a divergence, one line each, without lost messages or changes of state. */
    public static List<String> steps(Model model, Paths paths, Divergence found) {
        List<Map<String, Value>> path = paths.to(found.place());
        return Narrative.of(model.id(), Trace.of(model, "", path)).stream()
                .filter(line -> line.matches(" *[1-9]\\d*  .*") && !line.contains("  the network: Lose"))
                .map(line -> line.replaceFirst(" *\\d+  ", "").replaceFirst("(receives [^:]*):.*", "$1"))
                .toList();
    }
}
