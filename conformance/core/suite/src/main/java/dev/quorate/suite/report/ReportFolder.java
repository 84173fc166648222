package dev.quorate.suite.report;

import dev.quorate.checker.check.OutputFiles;
import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.trace.Traces;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Result.Kind;
import dev.quorate.harness.page.TracePage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes a report into a folder: {@code index.html}, a page for each trace, {@code junit.xml} and {@code quorate.sarif}.
 */
public final class ReportFolder {

    private static final String INDEX = "index.html";
    private static final String JUNIT = "junit.xml";
    private static final String SARIF = "quorate.sarif";

    /** Making a page takes many times the size of its trace in memory. */
    private static final long MAX_TRACE_BYTES = Runtime.getRuntime().maxMemory() / 100;

    private final Path folder;
    private final TracePage pages;
    private final Instant start;

    /** The page that shows a trace, or how a check has failed. */
    private final Map<Result, String> links = new HashMap<>();

    private ReportFolder(Path folder, TracePage pages, Instant start) {
        this.folder = folder;
        this.pages = pages;
        this.start = start;
    }

    /**
     * Writes the report.
     *
     * @param failures the folder with the traces of failed checks
     * @param library the folders and jars with modules, which messages may name
     */
    public static void write(Verification run, Path failures, List<Path> library, TracePage pages, Path folder) {
        ReportFolder report = new ReportFolder(folder, pages, run.results().start());
        report.committed(run.results().of(Kind.TRACE));
        Results failed = run.results().where(result -> !result.passed());
        for (Result model : failed.of(Kind.MODEL).list()) {
            report.failed(model, OutputFiles.of(failures, model.id(), Traces.SUFFIX));
        }
        for (Result simulation : failed.of(Kind.SIMULATION).list()) {
            report.failed(simulation, UnexplainedLog.file(failures, simulation.name()));
        }
        report.write(SARIF, SarifReport.of(run));
        TracePage.sharedFiles().forEach(report::write);
        Stream<Path> files = run.results().list().stream().map(result -> Path.of(result.fact("file")));
        WithoutLocalPaths shareable =
                new WithoutLocalPaths(Stream.of(files, library.stream(), Stream.of(run.home(), failures, Path.of("")))
                        .flatMap(each -> each)
                        .toList());
        report.write(INDEX, new ReportIndex(run, report.links, shareable).page());
        report.write(JUNIT, JUnitReport.of(run));
    }

    /** A file that a report would replace, if no report has been written to this folder before. */
    public static Optional<Path> foreignFile(Path folder) {
        return Stream.concat(Stream.of(INDEX, JUNIT), TracePage.sharedFiles().keySet().stream())
                .map(folder::resolve)
                .filter(file -> Files.exists(file) && !Files.exists(folder.resolve(SARIF)))
                .findFirst();
    }

    /** A page for each committed trace. The many short traces that only cover the code share one for each spec. */
    private void committed(Results replays) {
        Map<String, Results> byPage =
                replays.by(replay -> "traces/" + replay.id().replaceFirst("/coverage/.*", "/coverage") + ".html");
        byPage.entrySet().parallelStream().forEach(page -> {
            Map<String, Trace> traces = new LinkedHashMap<>();
            page.getValue().list().forEach(replay -> traces.put(replay.id(), Itf.read(Path.of(replay.fact("file")))));
            write(page.getKey(), pagesAt(page.getKey()).of(traces));
        });
        byPage.forEach((page, shown) -> shown.list().forEach(replay -> links.put(replay, page)));
    }

    /** A page for a counterexample, a divergence, or the log of a simulation that the spec does not explain. */
    private void failed(Result result, Path file) {
        // A file from an earlier run does not count. A missing file has the time 0.
        if (file.toFile().lastModified() < start.toEpochMilli()) {
            return;
        }
        if (file.toFile().length() > MAX_TRACE_BYTES) {
            // The result still has the counterexample as text, and names the file.
            return;
        }
        boolean isModel = result.kind() == Kind.MODEL;
        String page = "failures/" + (isModel ? "" : "simulation/") + result.id() + ".html";
        try {
            write(
                    page,
                    isModel
                            ? pagesAt(page).of(Map.of(result.id(), Itf.read(file)))
                            : pagesAt(page)
                                    .of(
                                            Map.of(),
                                            Map.of(
                                                    "simulation of " + result.id(),
                                                    new TracePage.Other(TextFile.read(file), true))));
            links.put(result, page);
        } catch (BadInputException | StackOverflowError e) {
            // A page needs the variable "event", which a spec without Java code may lack, and values that are not too
            // deep.
        }
    }

    /** There may be hundreds of pages, so they share their scripts. */
    private TracePage pagesAt(String page) {
        return pages.sharing("../".repeat(Path.of(page).getNameCount() - 1));
    }

    private void write(String name, String text) {
        AtomicFile.write(folder.resolve(name), text);
    }
}
