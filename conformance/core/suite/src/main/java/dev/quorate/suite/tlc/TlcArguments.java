package dev.quorate.suite.tlc;

import dev.quorate.checker.compiler.search.Checkpoints;
import dev.quorate.checker.compiler.search.Checkpoints.Resume;
import dev.quorate.checker.compiler.search.GraphFile;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Library;
import dev.quorate.checker.model.Project;
import dev.quorate.checker.tlc.TlcOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The command line of TLC. It may begin with that of {@code java}, so that a script need only change that word. */
final class TlcArguments {
    /** Options for TLC's internals, without and with a value. */
    private static final Set<String> IGNORED = Set.of(
            "-cleanup -debug -difftrace -generatespecte -gzip -nogeneratespecte -nogeneratespectebin -note -notebin -terse -view nomonolith"
                    .split(" "));

    private static final Set<String> IGNORED_WITH_VALUE =
            Set.of("-aril -fp -fpbits -fpmem -lncheck -maxsetsize -suppressmessages -tespecoutdir".split(" "));

    final List<String> ignored = new ArrayList<>();
    final List<Path> library = new ArrayList<>();
    final Map<String, String> properties = new TreeMap<>();
    Path module;
    Path configuration;
    boolean isTool;
    boolean showsWarnings = true;
    boolean showsCoverage;
    boolean ignoresDeadlock;
    Optional<GraphFile.Plan> graph = Optional.empty();
    Optional<Path> traceFile = Optional.empty();
    Optional<Path> userFile = Optional.empty();

    private final Deque<String> rest;
    private OptionalInt workers = OptionalInt.empty();
    private Optional<Duration> timeout = Optional.empty();
    private OptionalInt behaviours = OptionalInt.empty();
    private int depth = 100;
    private long seed = new SecureRandom().nextInt(1_000_000_000);
    private Duration interval = Duration.ofMinutes(30);
    private Path states = Path.of("states");
    private Optional<Path> recovered = Optional.empty();

    /** @throws BadInputException for an option that is wrong, or that would change the result and that Quorate lacks */
    TlcArguments(List<String> arguments) {
        rest = new ArrayDeque<>(arguments);
        String given = null;
        while (!rest.isEmpty()) {
            String word = rest.pop();
            if (word.equalsIgnoreCase("-config")) {
                given = value(word);
            } else if (!isForJava(word)) {
                read(word);
            }
        }
        if (module == null) {
            throw new BadInputException("Missing input TLA+ module.");
        }
        if (showsCoverage && behaviours.isPresent()) {
            showsCoverage = false;
            ignored.add("-coverage in a simulation");
        }
        // TLC looks for a file in the current folder, and beside the module.
        Path file = withSuffix(given == null ? module.toString().replaceFirst("\\.tla$", "") : given, ".cfg");
        configuration = Files.exists(file) || given == null ? file : module.resolveSibling(file);
        library.addFirst(Path.of("").toAbsolutePath());
    }

    private boolean isForJava(String word) {
        if (word.matches("-cp|-classpath|--class-path|-jar")) {
            addLibrary(value(word));
        } else if (word.matches("--add-\\w+")) {
            value(word);
        } else if (word.startsWith("-D") && !word.matches("(?i)-d(eadlock|epth|ump|umptrace|ifftrace|ebug)")) {
            String[] property = (word.substring(2) + (word.contains("=") ? "" : "=")).split("=", 2);
            if (property[0].equals("TLA-Library")) {
                addLibrary(property[1]);
            } else if (property[0].equals("tlc2.TLC.stopAfter")) {
                timeout = Optional.of(Duration.ofSeconds(number(word, property[1], 1, Integer.MAX_VALUE)));
            } else if (Project.isAllowed(property[0])) {
                properties.put(property[0], property[1]);
            } else {
                ignored.add(word);
            }
        } else {
            // The launcher has taken the size of the heap.
            return word.matches("tlc2\\.TLC|-X.*|-ea|-enableassertions|-server|--add-\\w+=.*");
        }
        return true;
    }

    /** As in Java, an entry may be missing, or stand for all jars of a folder. That of TLC itself is not needed. */
    private void addLibrary(String list) {
        List<Path> entries = Library.split(list).stream()
                .map(Path::toAbsolutePath)
                .flatMap(entry -> entry.endsWith("*") && Files.isDirectory(entry.getParent())
                        ? Catalog.list(entry.getParent()).stream()
                                .filter(file -> file.toString().endsWith(".jar"))
                        : Stream.of(entry))
                .filter(Files::exists)
                .toList();
        Library.withLinked(entries).stream()
                .filter(entry -> !Library.has(entry, "tlc2/TLC.class"))
                .forEach(library::add);
    }

    private void read(String word) {
        String option = word.toLowerCase(Locale.ROOT);
        switch (option) {
            case "-modelcheck" -> behaviours = OptionalInt.empty();
            case "-simulate", "-generate" -> simulate();
            case "-tool" -> isTool = true;
            case "-nowarning" -> showsWarnings = false;
            case "-deadlock" -> ignoresDeadlock = true;
            case "-depth" ->
                depth = (int) number(word, value(word).replaceFirst("^-1$", "2000000000"), 1, 2_000_000_000);
            case "-seed" -> seed = number(word, value(word), Long.MIN_VALUE, Long.MAX_VALUE);
            case "-coverage" -> showsCoverage = number(word, value(word), 0, Integer.MAX_VALUE) >= 0;
            case "-checkpoint" -> interval = Duration.ofMinutes(number(word, value(word), 0, 1_000_000));
            case "-metadir" -> states = Path.of(value(word));
            case "-recover" -> recovered = Optional.of(Path.of(value(word)));
            case "-userfile" -> userFile = Optional.of(Path.of(value(word)));
            case "-workers" -> {
                String count = value(word);
                workers = count.equalsIgnoreCase("auto")
                        ? OptionalInt.empty()
                        : OptionalInt.of((int) number(word, count, 1, 10_000));
            }
            case "-dump" -> {
                String first = value(word);
                boolean isDot = first.matches("dot(,.*)?");
                if (first.matches("class,.*|dot,.*(constrained|snapshot).*")) {
                    throw lacking(word + " " + first);
                }
                Path file = isDot ? withSuffix(value(word), ".dot") : withSuffix(first, ".dump");
                graph = Optional.of(new GraphFile.Plan(file, isDot, first.contains("actionlabels")));
            }
            case "-dumptrace" -> {
                String format = value(word);
                String file = value(word);
                if (format.equalsIgnoreCase("json")) {
                    traceFile = Optional.of(Path.of(file));
                } else {
                    ignored.add(word + " " + format + " (only json is written)");
                }
            }
            default -> other(word, option);
        }
    }

    private void other(String word, String option) {
        if (IGNORED.contains(option)) {
            ignored.add(word);
        } else if (IGNORED_WITH_VALUE.contains(option)) {
            ignored.add(word + " " + value(word));
        } else if (word.startsWith("-")) {
            throw lacking(word);
        } else if (module != null) {
            throw new BadInputException("more than one input file: " + module + " and " + word);
        } else {
            module = withSuffix(word, ".tla");
        }
    }

    /** Without a number, a simulation goes on until it is stopped. */
    private void simulate() {
        behaviours = OptionalInt.of(Integer.MAX_VALUE);
        if (!rest.isEmpty() && rest.peek().matches("\\w+=.*")) {
            for (String setting : rest.pop().split(",", -1)) {
                if (!setting.startsWith("num=")) {
                    throw lacking("-simulate " + setting);
                }
                behaviours = OptionalInt.of(
                        (int) Math.min(Integer.MAX_VALUE, number("num", setting.substring(4), 1, Long.MAX_VALUE)));
            }
        }
    }

    /** Like TLC, it answers for liveness also under a VIEW or a SYMMETRY. */
    TlcOptions options() {
        TlcOptions options = new TlcOptions(List.of(), timeout, Optional.empty(), workers)
                .withProperties(Project.checked("-D", properties))
                .acceptingView();
        if (behaviours.isPresent() && (graph.isPresent() || recovered.isPresent())) {
            throw lacking("-simulate with -dump or -recover");
        }
        // Each worker of TLC simulates that many behaviours.
        long all = (long) behaviours.orElse(0) * workers.orElse(1);
        return behaviours.isEmpty()
                ? options
                : options.simulating(new TlcOptions.Simulation(seed, (int) Math.min(all, Integer.MAX_VALUE), depth));
    }

    /** Each run has a folder that is named after its start. */
    Checkpoints.Plan checkpoints() {
        String start =
                DateTimeFormatter.ofPattern("yy-MM-dd-HH-mm-ss.SSS").format(LocalDateTime.now(ZoneId.systemDefault()));
        Path folder = recovered.orElse(states.resolve(start));
        return new Checkpoints.Plan(
                folder.resolve("quorate"), interval, recovered.isPresent() ? Resume.ALWAYS : Resume.NEVER);
    }

    private String value(String option) {
        if (rest.isEmpty()) {
            throw new BadInputException(option + " needs a value");
        }
        return rest.pop();
    }

    private static long number(String option, String text, long least, long most) {
        try {
            BadInputException.checkRange(option, Long.parseLong(text), least, most);
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new BadInputException(option + " " + text + ": expected a number", e);
        }
    }

    private static Path withSuffix(String name, String suffix) {
        return Path.of(name.endsWith(suffix) ? name : name + suffix);
    }

    private static BadInputException lacking(String option) {
        return new BadInputException("Quorate does not have " + option + "; see quorate tlc --help");
    }
}
