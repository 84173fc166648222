package dev.quorate.checker.model;

import dev.quorate.checker.value.Value;
import dev.quorate.checker.value.ValueParser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a model: a TLC configuration file with {@link Tags} in its comments.
 *
 * <p>Source of the format: L. Lamport, "Specifying Systems" (2002), section 14.7.1.
 */
public final class ModelFile {
    /** What can begin or end a comment or a string. Here and below, the lookahead only makes the search faster. */
    private static final Pattern MARK = Pattern.compile("(?=[\\\\(*\"])(?:\\\\\\*|\\(\\*|\\*\\)|\")");

    private static final Pattern LINE_END = Pattern.compile("[\r\n]");
    private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*+\"");

    /** The words that begin a section, in any version of TLC. */
    public static final List<String> KEYWORDS =
            List.of(("CONSTANT CONSTANTS INIT NEXT SPECIFICATION INVARIANT INVARIANTS PROPERTY"
                            + " PROPERTIES CONSTRAINT CONSTRAINTS ACTION_CONSTRAINT ACTION_CONSTRAINTS SYMMETRY VIEW CHECK_DEADLOCK ALIAS"
                            + " POSTCONDITION POSTCONDITIONS TYPE TYPE_CONSTRAINT _PERIODIC _POSSIBLE _RL_REWARD")
                    .split(" "));

    private static final Pattern SECTION = Pattern.compile("(?=[A-Z_])\\b(" + String.join("|", KEYWORDS) + ")\\b");

    /** With a name in brackets, a constant gets the value only in that module. */
    private static final Pattern ASSIGNMENT = Pattern.compile("(\\w+)\\s*(=|<-)(?:\\s*\\[\\s*\\w+\\s*])?");

    private final Path file;

    /** Whether the configuration was written for plain TLC. */
    private final boolean isPlain;

    private final Map<String, String> sections = new TreeMap<>();

    /** Empty if the model is the whole file. */
    private Optional<Entry> entry = Optional.empty();

    private record Entry(String id, String text) {}

    private ModelFile(Path file, boolean isPlain) {
        this.file = file;
        this.isPlain = isPlain;
    }

    /**
     * Reads a model.
     *
     * @throws BadInputException if the file cannot be read, lacks the expected result, or has an invalid tag or value
     */
    public static Model read(Path file) {
        return read(file, module -> new ModuleFiles(module, List.of()));
    }

    static Model read(Path file, Function<Path, ModuleFiles> modules) {
        return new ModelFile(file, false).model(TextFile.read(file), modules);
    }

    /** Reads the configuration that an entry of a {@link FaultsFile} stands for. */
    static Model read(Path file, String id, String text, Function<Path, ModuleFiles> modules) {
        ModelFile reader = new ModelFile(file, false);
        reader.entry = Optional.of(new Entry(id, text));
        return reader.model(text, modules);
    }

    /** The text of each section of a model, without comments. The keys are in the singular, such as {@code INVARIANT}. */
    public static Map<String, String> sections(Model model) {
        ModelFile reader = new ModelFile(model.file(), true);
        reader.readSections(model.text());
        return reader.sections;
    }

    /** The text of each section of a configuration, without comments. */
    static Map<String, String> sections(Path file, String text) {
        ModelFile reader = new ModelFile(file, false);
        reader.readSections(text);
        return reader.sections;
    }

    /** The assignments of the section CONSTANT, by the name of their constant. */
    public static Map<String, String> assignments(String body) {
        Map<String, String> assignments = new LinkedHashMap<>();
        List<MatchResult> starts =
                ASSIGNMENT.matcher(withoutStrings(body)).results().toList();
        for (int i = 0; i < starts.size(); i++) {
            int end = i + 1 < starts.size() ? starts.get(i + 1).start() : body.length();
            assignments.merge(
                    starts.get(i).group(1),
                    body.substring(starts.get(i).start(), end).strip(),
                    (one, other) -> one + " " + other);
        }
        return assignments;
    }

    /**
     * Reads a configuration that was written for plain TLC.
     *
     * @param spec the name of the spec, and the first part of the model's name on the command line
     * @param module the root module
     * @throws BadInputException if the file cannot be read
     */
    public static Model readPlain(Path file, String spec, Path module, Expectation expectation) {
        ModelFile reader = new ModelFile(file, true);
        reader.readSections(TextFile.read(file));
        return new Model(
                spec,
                file.getFileName().toString().replaceFirst("\\.cfg$", ""),
                "",
                module,
                file,
                Size.SMALL,
                0,
                expectation,
                Optional.empty(),
                false,
                reader.configuration(reader.constants(), List.of()));
    }

    /** A model with another text, which is expected to violate nothing. */
    public static Model withText(Model model, String text) {
        ModelFile reader = new ModelFile(model.file(), true);
        reader.entry = Optional.of(new Entry(model.id(), text));
        reader.readSections(text);
        Expectation expectation = Expectation.of(model.expectation().extent());
        return new Model(
                model.spec(),
                model.name(),
                model.description(),
                model.module(),
                model.file(),
                model.size(),
                0,
                expectation,
                Optional.empty(),
                false,
                reader.configuration(reader.constants(), model.configuration().symmetric()));
    }

    /** Gives new values to those of these constants that a configuration assigns. */
    public static String withValues(String configuration, Map<String, ?> constants) {
        StringBuilder text = new StringBuilder(configuration);
        // A value ends at the next assignment, which may have parameters, or at the next section.
        List<MatchResult> starts = Pattern.compile(ASSIGNMENT + "|\\w+\\s*\\(|" + SECTION)
                .matcher(code(configuration))
                .results()
                .toList();
        // From the end, so that the earlier positions stay valid.
        int end = configuration.length();
        for (int i = starts.size() - 1; i >= 0; i--) {
            String name = starts.get(i).group(1);
            if (name != null && constants.containsKey(name)) {
                text.replace(starts.get(i).start(), end, name + " = " + constants.get(name) + "\n");
            }
            end = starts.get(i).start();
        }
        return text.toString();
    }

    /** Says which constant gets a value although no module declares it. TLC ignores such a constant. */
    public static Optional<String> unknownConstant(Model model, List<Path> library) {
        ModelFile reader = new ModelFile(model.file(), true);
        reader.readSections(model.text());
        return reader.unknownConstant(new ModuleFiles(model.module(), library))
                .map(problem -> model.file() + ": " + problem);
    }

    /**
     * The text of a model's configuration without its comments, and with some sections replaced.
     *
     * @param changes the new text for a section such as {@code PROPERTY}; empty to leave it out
     */
    public static String changed(Model model, Map<String, String> changes) {
        Map<String, String> all = sections(model);
        all.putAll(changes);
        return all.entrySet().stream()
                .filter(section -> !section.getValue().isBlank())
                .map(section -> section.getKey() + " " + section.getValue().strip() + "\n")
                .collect(Collectors.joining());
    }

    /** A configuration with spaces in place of the sections whose keywords match one of these patterns. */
    public static String without(String configuration, String... keywords) {
        StringBuilder text = new StringBuilder(configuration);
        int end = configuration.length();
        for (MatchResult section :
                SECTION.matcher(code(configuration)).results().toList().reversed()) {
            if (section.group().matches(String.join("|", keywords))) {
                blank(text, section.start(), end);
            }
            end = section.start();
        }
        return text.toString();
    }

    /** Whether a configuration names behaviours to search. Without them, TLC checks only the assumptions. */
    public static boolean hasBehaviours(String configuration) {
        return code(configuration).matches("(?s).*\\b(SPECIFICATION|INIT)\\b.*");
    }

    /** Replaces comments and strings by spaces. Everything else keeps its place. */
    public static String code(String text) {
        return withoutStrings(withoutComments(text));
    }

    /** TLC chooses a state's renaming by all variables, also by those that the VIEW hides. So it can count an orbit twice. */
    public static boolean mayCountOrbitsTwice(Model model) {
        return sections(model).keySet().containsAll(List.of("VIEW", "SYMMETRY"));
    }

    /** Replaces comments, which may be nested, by spaces. Everything else keeps its place. */
    public static String withoutComments(String text) {
        StringBuilder code = new StringBuilder(text);
        comments(text).forEach(comment -> blank(code, comment.start(), comment.end()));
        return code.toString();
    }

    /** Where a comment is, from its first character to the one after its last. */
    public record Comment(int start, int end) {}

    /** The outermost comments of both kinds, in their order. */
    public static List<Comment> comments(String text) {
        List<Comment> comments = new ArrayList<>();
        Matcher mark = MARK.matcher(text);
        int depth = 0;
        int start = 0;
        int at = 0;
        while (mark.find(at)) {
            at = mark.end();
            if (mark.group().equals("(*")) {
                start = depth++ == 0 ? mark.start() : start;
            } else if (depth > 0) {
                if (mark.group().equals("*)") && --depth == 0) {
                    comments.add(new Comment(start, at));
                } else if (mark.group().equals("\\*")) {
                    // The star may begin the end of the comment.
                    at--;
                }
            } else if (mark.group().equals("\\*")) {
                Matcher end = LINE_END.matcher(text);
                at = end.find(at) ? end.start() : text.length();
                comments.add(new Comment(mark.start(), at));
            } else {
                Matcher string = STRING.matcher(text).region(mark.start(), text.length());
                at = string.lookingAt() ? string.end() : at;
            }
        }
        return comments;
    }

    private static void blank(StringBuilder text, int from, int to) {
        for (int i = from; i < to; i++) {
            text.setCharAt(i, text.charAt(i) == '\n' ? '\n' : ' ');
        }
    }

    /** Replaces strings by spaces, because they may contain keywords. */
    private static String withoutStrings(String code) {
        return STRING.matcher(code)
                .replaceAll(string -> " ".repeat(string.group().length()));
    }

    private void readSections(String text) {
        String code = withoutComments(text);
        Matcher section = SECTION.matcher(withoutStrings(code));
        String name = null;
        int start = 0;
        while (section.find()) {
            addSection(name, code.substring(start, section.start()));
            name = section.group(1);
            start = section.end();
        }
        addSection(name, code.substring(start));
    }

    private void addSection(String name, String body) {
        if (name == null) {
            if (!body.isBlank()) {
                refuse("expected a TLC configuration, found \""
                        + body.strip().lines().findFirst().orElse("") + "\"");
            }
            return;
        }
        String singular = name.endsWith("TS") || name.endsWith("NS") ? name.substring(0, name.length() - 1) : name;
        String key = name.equals("PROPERTIES") ? "PROPERTY" : singular;
        sections.merge(key, body, (one, other) -> one + " " + other);
    }

    private Model model(String text, Function<Path, ModuleFiles> modules) {
        Tags tags = new Tags(place(), text, false);
        readSections(text);
        if (tags.get("module").isEmpty() && tags.get("expect").isEmpty()) {
            throw wrong("this configuration does not say what to expect. To check it as it is, run  quorate check "
                    + file.toAbsolutePath().getParent() + "  or add comment lines such as  \\* @module MCRaft  and"
                    + "  \\* @expect verified");
        }
        String module = tags.required("module", "@module MCRaft");
        Path folder = file.toAbsolutePath().getParent().getParent();
        Path beside = file.toAbsolutePath().resolveSibling(module + ".tla");
        Path modulePath = Files.exists(beside) ? beside : folder.resolve(module + ".tla");
        if (!Files.isReadable(modulePath)) {
            throw wrong("@module " + module + ": cannot read " + modulePath);
        }
        String spec = tags.get("spec").orElse(folder.getFileName().toString());
        String name = file.getFileName().toString().replaceFirst("\\.cfg$", "");
        if (entry.isPresent()) {
            name = entry.get().id().substring(spec.length() + 1);
        } else if (name.startsWith(spec + "-")) {
            name = name.substring(spec.length() + 1);
        }
        Expectation expectation = tags.expectation();
        boolean oneWorker =
                expectation.violates().isPresent() || expectation.depth().isPresent();
        long workers = tags.number("workers").orElse(oneWorker || expectation.isQuick() ? 1 : 0);
        if (workers != (int) workers) {
            throw wrong("@workers " + workers + ": this number is too large");
        } else if (oneWorker && workers != 1) {
            throw wrong("@workers " + workers
                    + ": only 1 worker gives an exact depth, and an exact state count for a violation");
        }
        unknownConstant(modules.apply(modulePath)).ifPresent(problem -> {
            throw wrong(problem);
        });
        Map<String, Value> constants = constants();
        List<String> properties = names("PROPERTY");
        List<String> invariants = names("INVARIANT");
        expectation.violates().ifPresent(property -> {
            if (!properties.contains(property) && !invariants.contains(property)) {
                throw wrong("@expect violates " + property + ", which is not under INVARIANT or PROPERTY");
            }
        });
        return new Model(
                spec,
                name,
                tags.description(),
                modulePath,
                file,
                size(tags),
                (int) workers,
                expectation,
                tags.get("trace"),
                conformable(tags, expectation),
                configuration(constants, symmetric(tags, constants)));
    }

    private Model.Configuration configuration(Map<String, Value> constants, List<String> symmetric) {
        return new Model.Configuration(
                constants,
                symmetric,
                names("PROPERTY"),
                names("INVARIANT"),
                Stream.of("CONSTRAINT", "ACTION_CONSTRAINT")
                        .flatMap(section -> names(section).stream())
                        .toList(),
                sections.containsKey("VIEW") || sections.containsKey("SYMMETRY"),
                entry.map(Entry::text),
                Optional.empty());
    }

    private boolean conformable(Tags tags, Expectation expectation) {
        String text = tags.get("conform").orElse("yes");
        if (!text.equals("yes") && !text.equals("no")) {
            throw wrong("@conform " + text + ": expected yes or no");
        }
        return text.equals("yes") && expectation.violates().isEmpty();
    }

    private List<String> symmetric(Tags tags, Map<String, Value> constants) {
        if (!sections.containsKey("SYMMETRY")) {
            if (tags.get("symmetry").isPresent()) {
                throw wrong("@symmetry " + tags.get("symmetry").get() + ": the model has no SYMMETRY");
            }
            return List.of();
        }
        List<String> names = List.of(tags.get("symmetry").orElse("Node").split("[\\s,]+"));
        for (String name : names) {
            if (!(constants.get(name) instanceof Value.SetValue)) {
                throw wrong("SYMMETRY: the constant " + name + " is not a set"
                        + "; name the permuted constants with @symmetry");
            }
        }
        return names;
    }

    private Size size(Tags tags) {
        String text = tags.get("size").orElse("small");
        try {
            return Size.valueOf(text.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw wrong("@size " + text + ": expected small, modest, medium or large");
        }
    }

    private Map<String, Value> constants() {
        String body = sections.getOrDefault("CONSTANT", "");
        Map<String, Value> constants = new LinkedHashMap<>();
        Matcher assignment = ASSIGNMENT.matcher(withoutStrings(body));
        boolean found = assignment.find();
        while (found) {
            String name = assignment.group(1);
            boolean isValue = assignment.group(2).equals("=");
            int start = assignment.end();
            found = assignment.find();
            String text = body.substring(start, found ? assignment.start() : body.length());
            if (isValue) {
                try {
                    constants.put(name, ValueParser.parse(text.strip()));
                } catch (IllegalArgumentException e) {
                    refuse("constant " + name + ": " + e.getMessage());
                }
            }
        }
        return constants;
    }

    /** TLC 1.7.3 ignores constants that no module declares, so it would not notice a misspelled name. */
    private Optional<String> unknownConstant(ModuleFiles modules) {
        return assignments(sections.getOrDefault("CONSTANT", "")).entrySet().stream()
                // Many authors announce a model value as n1 = n1, which needs no declaration.
                .filter(assignment -> !assignment.getValue().matches("(\\w+)\\s*=\\s*\\1"))
                .map(Map.Entry::getKey)
                .filter(name -> !modules.mentions(name))
                .findFirst()
                .map(name -> "unknown constant %s: not declared in %s.tla or a module that it extends%s"
                        .formatted(name, modules.rootName(), Similar.to(name, modules.words())));
    }

    private List<String> names(String section) {
        String body = sections.getOrDefault(section, "").strip();
        return body.isEmpty() ? List.of() : List.of(body.split("[\\s,]+"));
    }

    /** Refuses text that we cannot parse, unless the configuration is for plain TLC, which may understand it. */
    private void refuse(String problem) {
        if (!isPlain) {
            throw wrong(problem);
        }
    }

    private BadInputException wrong(String problem) {
        return new BadInputException(place() + ": " + problem);
    }

    private String place() {
        return file + entry.map(each -> ": " + each.id()).orElse("");
    }

    /** The strings of a text, with their quotes, but for those in comments. */
    public static List<String> strings(String text) {
        return STRING.matcher(withoutComments(text))
                .results()
                .map(MatchResult::group)
                .toList();
    }
}
