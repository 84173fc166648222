package dev.quorate.suite.cli;

import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.tlc.TimeLimit;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Result.Kind;
import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.check.HistoryVerdicts;
import dev.quorate.histories.Checker;
import dev.quorate.histories.Consistency;
import dev.quorate.histories.Datum;
import dev.quorate.histories.Format;
import dev.quorate.histories.History;
import dev.quorate.histories.HistoryPage;
import dev.quorate.histories.HistoryReader;
import dev.quorate.histories.HistoryReport;
import dev.quorate.histories.HistoryWriter;
import dev.quorate.histories.InvalidHistoryException;
import dev.quorate.histories.Models;
import dev.quorate.histories.ObjectModel;
import dev.quorate.histories.ObjectReport;
import dev.quorate.histories.SearchLimits;
import dev.quorate.histories.Verdict;
import dev.quorate.suite.report.ResultOf;
import dev.quorate.suite.report.Results;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Checks recorded histories for linearizability or sequential consistency. */
@Command(
        name = "history",
        mixinStandardHelpOptions = true,
        description = "Compare what clients saw with what one copy would answer: linearizability.")
final class HistoryCommand implements Callable<Integer>, ClaimDecider {

    /** A store may have thousands of keys, and a single bug may affect all of them. */
    private static final int OBJECTS_SHOWN = 2;

    private static final String PART = ".part.jsonl";

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "A history, or a folder with only histories.")
    private List<Path> paths;

    @Option(
            names = "--model",
            paramLabel = "MODEL",
            description = "Type of the object: register, cas-register, key-value or consensus."
                    + " Default: the first of these that has all operations of the history.")
    private String model;

    @Option(
            names = "--initial",
            paramLabel = "VALUE",
            description = "Value that each register or key has at first, such as 0. Default: nil.")
    private String initial;

    @Option(
            names = "--consistency",
            defaultValue = "LINEARIZABLE",
            description = "Required consistency: ${COMPLETION-CANDIDATES}. SEQUENTIAL needs a version in each answer."
                    + " Default: ${DEFAULT-VALUE}.")
    private Consistency consistency;

    @Option(
            names = "--format",
            description = "File format: ${COMPLETION-CANDIDATES}. Default: detected from the first characters.")
    private Format format;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "Time limit for reading and checking one history, such as 90s, 10m or 2h. Default: 60s.")
    private String timeout;

    @Option(
            names = "--configurations",
            hidden = true,
            paramLabel = "N",
            description = "Memory limit for one history: the number of configurations that the search remembers."
                    + " Default: as many as fit into the heap.")
    private Long configurations;

    @Option(
            names = "--failed-cas-compared",
            description =
                    "Check that every failed cas has found another value." + " Default: a cas may fail for any reason.")
    private boolean failedCasCompared;

    @Option(
            names = "--save",
            paramLabel = "DIR",
            description =
                    "Save a small part of each history that is not linearizable to this folder, which has no other files.")
    private Path save;

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "Write a page that shows the history in a browser: when each operation took effect, and the"
                    + " one that fits nowhere. It needs no network.")
    private Path html;

    @Mixin
    private JsonReport json;

    @Spec
    private CommandSpec command;

    private final Set<Path> saved = ConcurrentHashMap.newKeySet();
    private final Console console = new Console();

    @Override
    public Integer call() {
        json.check();
        checkSaveFolder();
        Inputs.checkOutput("--html", html, ".html", '<');
        List<Path> files = paths.stream().flatMap(path -> files(path).stream()).toList();
        if (model != null && services().containsKey(model)) {
            UnusedOptions.allowOnly(command, "with --model " + model, "--model", "--json");
            Results results = checkAll(files, services().get(model));
            console.line(
                    "history: %,d problems: %s",
                    results.sum("problems"), results.status().word());
            return results.status().exitStatus();
        }
        Checker checker = checker();
        if (html != null && (files.size() > 1 || consistency != Consistency.LINEARIZABLE)) {
            throw new BadInputException("--html shows one history that is checked for linearizability, found "
                    + (files.size() > 1 ? files.size() + " histories" : "--consistency " + consistency));
        }
        if (save != null && consistency != Consistency.LINEARIZABLE) {
            throw new BadInputException("--save has no effect with --consistency " + consistency);
        }
        Results results = checkAll(files, file -> check(file, checker));
        int refused = results.count(Status.BAD_INPUT);
        console.line(
                "history: %,d histories, %,d operations, %,d %s, %,d not, %,d unknown%s, %.1f s",
                results.size() - refused,
                results.sum("operations"),
                results.count(Status.OK),
                consistency.adjective(),
                results.count(Status.FAILED),
                results.count(Status.UNDECIDED),
                refused == 0 ? "" : ", %,d files refused".formatted(refused),
                results.seconds());
        return results.status().exitStatus();
    }

    /** A history may have any name. So the folder may have only hidden files, and what this command writes. */
    private void checkSaveFolder() {
        String reports = Stream.of("--json", "--html")
                .flatMap(option -> Stream.ofNullable(command.findOption(option).<Path>getValue()))
                .map(file -> "|" + Pattern.quote(String.valueOf(file.getFileName())) + "$")
                .collect(Collectors.joining());
        Inputs.checkOutputFolder("--save", save, "(?!\\." + reports + ").*(?<!" + Pattern.quote(PART) + ")", 1);
    }

    /** Checks histories. If there are several, an invalid one does not keep the others from being checked. */
    private Results checkAll(List<Path> files, Function<Path, Result> check) {
        Results results = new Results();
        for (Path file : files) {
            console.progress(file.toString());
            Result result;
            try {
                result = check.apply(file);
            } catch (InvalidHistoryException e) {
                if (files.size() == 1) {
                    throw e;
                }
                result = unread(file, Status.BAD_INPUT, e.getMessage());
            }
            results.add(result);
            console.print(result, 0);
        }
        json.write("history", results);
        return results;
    }

    private Result check(Path file, Checker checker) {
        Duration limit = checker.limits().time();
        try {
            return TimeLimit.within(
                            Optional.of(limit),
                            () -> Optional.of(search(file, checker)),
                            Optional::<HistoryReport>empty)
                    .map(report -> result(file, report))
                    .orElseGet(() -> unread(
                            file,
                            Status.UNDECIDED,
                            Result.notChecked("this history, because " + TimeLimit.message(Optional.of(limit)))));
        } catch (OutOfMemoryError e) {
            return unread(file, Status.UNDECIDED, Result.notChecked("this history, because memory ran out"));
        }
    }

    /** The search gets the time that reading has left. */
    private HistoryReport search(Path file, Checker checker) {
        long start = System.nanoTime();
        History history = HistoryReader.read(file, Optional.ofNullable(format));
        SearchLimits left = new SearchLimits(
                checker.limits().time().minusNanos(System.nanoTime() - start),
                checker.limits().configurations());
        return new Checker(checker.model(), consistency, left, failedCasCompared, checker.initial()).check(history);
    }

    private static Result unread(Path file, Status status, String why) {
        return new Result(Kind.HISTORY, "", file.toString(), status, 0, Map.of(), Map.of(), List.of(why));
    }

    private Result result(Path file, HistoryReport report) {
        List<String> notes = new ArrayList<>();
        List<ObjectReport> wrong = report.wrong();
        for (ObjectReport object : wrong.subList(0, Math.min(OBJECTS_SHOWN, wrong.size()))) {
            notes.add(HistoryVerdicts.failure(object, consistency).toString());
            if (save != null && object.verdict() == Verdict.NO) {
                notes.add(save(file, report, object));
            }
        }
        if (wrong.size() > OBJECTS_SHOWN) {
            notes.add("and %,d more objects".formatted(wrong.size() - OBJECTS_SHOWN));
        }
        if (html != null) {
            AtomicFile.write(html, HistoryPage.of(report));
            notes.add(html + ": open it in a browser");
        }
        return ResultOf.history(report, consistency, notes);
    }

    private String save(Path history, HistoryReport report, ObjectReport object) {
        String key = object.key().map(name -> "-" + name).orElse("").replaceAll("[^\\w.-]", "");
        String stem = history.getFileName().toString();
        Path file = save.resolve(stem + key + PART);
        // Jepsen gives all its histories the same name.
        for (int number = 2; !saved.add(file); number++) {
            file = save.resolve(stem + key + "." + number + PART);
        }
        History small = Checker.smallest(report, object);
        HistoryWriter.write(small, file);
        return "saved %,d operations that show the same fault: %s"
                .formatted(small.operations().size(), file);
    }

    private Checker checker() {
        if (failedCasCompared && consistency != Consistency.LINEARIZABLE) {
            throw new BadInputException("--failed-cas-compared has no effect with --consistency " + consistency);
        }
        return new Checker(
                Optional.ofNullable(model).map(HistoryCommand::model),
                consistency,
                limits(),
                failedCasCompared,
                Optional.ofNullable(initial).map(Datum::parse));
    }

    @Override
    public Finding find(Consumer<String> progress) {
        if (paths.size() != 1) {
            throw new BadInputException("expected one history, found " + paths.size());
        }
        Path file = Files.exists(paths.get(0)) ? paths.get(0) : Inputs.home().resolve(paths.get(0));
        HistoryReport report = checker().check(HistoryReader.read(file, Optional.ofNullable(format)));
        String prefix =
                report.verdict() == Verdict.YES ? "" : report.verdict() == Verdict.NO ? "not " : "not known to be ";
        return new Finding(prefix + consistency.adjective(), report.verdict() == Verdict.UNKNOWN);
    }

    private SearchLimits limits() {
        if (configurations != null) {
            BadInputException.checkRange("--configurations", configurations, 1, Long.MAX_VALUE);
        }
        SearchLimits standard = SearchLimits.standard();
        return new SearchLimits(
                timeout == null ? standard.time() : TlcInputs.duration("--timeout", timeout),
                configurations == null ? standard.configurations() : configurations);
    }

    private static ObjectModel<?> model(String name) {
        BadInputException.checkOneOf(
                "--model",
                name,
                Stream.concat(Models.ALL.stream().map(ObjectModel::name), services().keySet().stream())
                        .toList());
        return Models.named(name).orElseThrow();
    }

    private static List<Path> files(Path path) {
        List<Path> files = Files.isDirectory(path)
                ? Folders.files(path)
                        .filter(file -> !Files.isDirectory(file) && !Folders.isHidden(file))
                        .toList()
                : List.of(path);
        if (files.isEmpty()) {
            throw new BadInputException(path + ": this folder contains no files");
        }
        return files;
    }

    private static Map<String, Function<Path, Result>> services() {
        Map<String, Function<Path, Result>> all = new TreeMap<>();
        Part.all().forEach(part -> all.putAll(part.historyModels()));
        return all;
    }
}
