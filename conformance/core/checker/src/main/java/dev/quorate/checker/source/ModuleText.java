package dev.quorate.checker.source;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.tlc.SourceLine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of one module, as its author wrote it and as TLC gets it. Its lines are those of the author's file. */
public final class ModuleText {
    private static final Pattern HEADER = Pattern.compile("----\\s*MODULE\\s+(\\w+)");
    private static final Pattern BOUNDARY = Pattern.compile(HEADER.pattern() + "|={4,}");
    private static final Pattern BEHAVIOR = Pattern.compile("\\bVARIABLES?\\b|\\bInit\\s*(==|≜)");
    private static final Pattern PLACE = Pattern.compile("\\s*(?:at )?line (\\d+), col(?:umn)? \\d+");
    private static final Pattern ASSUME = Pattern.compile("\\bASSUM(?:E|PTION)\\b(?:\\s+(\\w+)\\s*==)?");
    private static final String UNREADABLE = "\nIf it needs a newer translator, choose that with --tla2tools."
            + " To check the translation alone, remove the dashes before the word algorithm or fair.";

    final String name;
    final Path file;
    final List<String> imports;

    /** The text without comments and strings, and without what is before and after the module. */
    private final String code;

    private final String written;
    private String text;

    /** The number of lines before a translation that is not in the file, and the number of its own. */
    private int before;

    private int inserted;

    /** Whether its columns have moved. */
    private boolean isWidened;

    private Optional<String> error = Optional.empty();

    private ModuleText(String name, Path file, String text, String code) {
        this.name = name;
        this.file = file;
        this.code = code;
        this.text = text;
        written = text;
        imports = ModuleFiles.importsIn(code);
    }

    boolean isWrittenLike(ModuleText other) {
        return written.equals(other.written);
    }

    /** The imports whose definitions become its own: all but named instances. */
    List<String> included() {
        return ModuleFiles.importsIn(code.replaceAll("(==|\u225C)\\s*INSTANCE\\b", "=="));
    }

    /** The modules in a file, one after the other. */
    static List<ModuleText> in(Path file) {
        String all = TextFile.readLeniently(file).replace("\r\n", "\n").replace('\r', '\n');
        List<ModuleText> modules = new ArrayList<>();
        Matcher header = HEADER.matcher(all);
        boolean hasMore = header.find();
        while (hasMore) {
            String name = header.group(1);
            int start = header.start();
            String code = ModelFile.code(all.substring(start));
            code = code.substring(0, endOf(code));
            requireUtf8(file, all, start, start + code.length());
            hasMore = header.find(start + code.length());
            // Options of PlusCal, and even the algorithm, may stand before or after the module.
            String head = all.substring(0, start);
            String text = (modules.isEmpty() ? head : blank(head))
                    + all.substring(start, hasMore ? header.start() : all.length());
            modules.add(new ModuleText(name, file, text, blank(head) + code));
        }
        return modules;
    }

    /** All invalid bytes are read as the same character, so different strings would be equal. Comments may have them. */
    private static void requireUtf8(Path file, String all, int start, int end) {
        int invalid = all.indexOf(TextFile.INVALID, start) < 0
                ? -1
                : ModelFile.withoutComments(all.substring(start, end)).indexOf(TextFile.INVALID);
        if (invalid >= 0) {
            long line = all.substring(0, start + invalid + 1).lines().count();
            throw new BadInputException("%s:%d: this line is not in UTF-8; convert the file".formatted(file, line));
        }
    }

    private static int endOf(String code) {
        int depth = 0;
        Matcher boundary = BOUNDARY.matcher(code);
        while (boundary.find()) {
            depth += boundary.group(1) == null ? -1 : 1;
            if (depth == 0) {
                return boundary.end();
            }
        }
        return code.length();
    }

    private static String blank(String text) {
        return text.replaceAll("[^\\n]", " ");
    }

    String text() {
        return text;
    }

    /** Why an algorithm without a place for its translation cannot be translated. It may be only a comment. */
    Optional<String> error() {
        return error;
    }

    /** Whether a translation that is not in the file has this word. */
    boolean gained(String word) {
        return inserted != 0 && text.contains(word);
    }

    /** Whether a module of this name is inside this one. */
    boolean contains(String inner) {
        return HEADER.matcher(code).results().anyMatch(header -> header.group(1).equals(inner));
    }

    boolean isChanged() {
        return !text.equals(written);
    }

    /**
     * Writes Unicode symbols in ASCII, and translates a PlusCal algorithm that has no translation.
     *
     * @param jar an official TLC, whose translator takes the place of the bundled one
     * @return how the module's own translation differs from its algorithm
     * @throws BadInputException if the algorithm has an error, and the module a place for its translation
     */
    Optional<PlusCal.Difference> translate(Optional<Path> jar) {
        Optional<Matcher> algorithm = algorithm();
        Optional<Matcher> old = PlusCal.find(PlusCal.TRANSLATION, written);
        if (Unicode.isIn(code)
                || algorithm.filter(found -> hasUnicode(found.start())).isPresent()) {
            List<String> strings = strings();
            text = Unicode.toAscii(withoutTabs());
            if (!strings().equals(strings)) {
                throw new BadInputException(
                        file + ": reading its Unicode would change a string; look for a stray (* before the module");
            }
            isWidened = true;
        }
        if (algorithm.isEmpty() || old.map(Matcher::start).orElse(0) > code.length()) {
            return Optional.empty();
        } else if (old.isEmpty() && BEHAVIOR.matcher(code).find()) {
            return Optional.of(new PlusCal.Difference(
                    false,
                    "the PlusCal algorithm is ignored, because the module has variables or an Init of its own, and no"
                            + " lines  \\* BEGIN TRANSLATION  and  \\* END TRANSLATION"));
        }
        boolean isTranslated = old.filter(
                        found -> !ModelFile.code(found.group("body")).isBlank())
                .isPresent();
        Syntax.Translated fresh = PlusCal.translate(text, jar);
        if (isTranslated && fresh.text().isPresent()) {
            return PlusCal.compare(text, fresh);
        } else if (fresh.error().isPresent()) {
            error = Optional.of(withLine(fresh.error().get(), algorithm.get()));
            if (old.isPresent()) {
                throw new BadInputException(error.get() + (isTranslated ? UNREADABLE : ""));
            }
        } else {
            requireNoTabInString();
            String translated = fresh.text().get();
            if (PlusCal.ALGORITHM
                    .matcher(written)
                    .results()
                    .skip(1)
                    .anyMatch(later -> isInBlockComment(code.indexOf("----"), later.start()))) {
                throw new BadInputException(file + ": it has several PlusCal algorithms, and no translation; keep one");
            }
            int marker = lineOf(
                    translated,
                    PlusCal.find(PlusCal.TRANSLATION, translated).orElseThrow().start());
            before = old.isPresent() ? marker : marker - 1;
            inserted = (int) (translated.stripTrailing().lines().count()
                    - text.stripTrailing().lines().count());
            text = translated;
        }
        return Optional.empty();
    }

    /** An algorithm outside the module counts only if the module has a place for its translation. */
    private Optional<Matcher> algorithm() {
        int start = code.indexOf("----");
        return PlusCal.find(PlusCal.ALGORITHM, written)
                .filter(found -> PlusCal.TRANSLATION.matcher(written).find()
                        || (found.start() > start && isInBlockComment(start, found.start())));
    }

    private boolean isInBlockComment(int start, int place) {
        return place < code.length() && commentAround(start, place).startsWith("(*");
    }

    private boolean hasUnicode(int algorithm) {
        int start = Math.min(code.indexOf("----"), Math.max(0, written.lastIndexOf("(*", algorithm)));
        String comment = commentAround(start, algorithm);
        return comment.length() > 2 && Unicode.isIn(ModelFile.code(comment.substring(2)));
    }

    private String commentAround(int start, int place) {
        return ModelFile.comments(written.substring(start)).stream()
                .filter(comment -> start + comment.start() <= place && place < start + comment.end())
                .map(comment -> written.substring(start + comment.start(), start + comment.end()))
                .findFirst()
                .orElse("");
    }

    private String withLine(String message, MatchResult algorithm) {
        String line = PlusCal.find(PLACE, message)
                .map(place -> place.group(1))
                .orElse(Integer.toString(lineOf(written, algorithm.start())));
        String what = message.replace("Unrecoverable error:\n --", "").replaceAll("\\s+", " ");
        return "%s:%s: error in the PlusCal algorithm: %s"
                .formatted(
                        file.getFileName(),
                        line,
                        PLACE.matcher(what).replaceFirst("").strip());
    }

    private static int lineOf(String text, int place) {
        return 1 + (int) text.substring(0, place).chars().filter(c -> c == '\n').count();
    }

    /** The units of the module. It has none if it has a syntax error, which TLC will report. */
    List<Syntax.Unit> units() {
        return Syntax.with(syntax -> syntax.units(text)).orElse(List.of());
    }

    private String withoutTabs() {
        requireNoTabInString();
        return Unicode.withoutTabs(text);
    }

    /** Spaces in place of a tab would make another string. */
    private void requireNoTabInString() {
        if (strings().stream().anyMatch(string -> string.contains("\t"))) {
            throw new BadInputException(file + ": a string contains a tab; write \\t for it");
        }
    }

    /** The present strings of the module and of its algorithm. */
    private List<String> strings() {
        List<String> strings = new ArrayList<>(ModelFile.strings(module()));
        algorithm().flatMap(any -> PlusCal.find(PlusCal.ALGORITHM, text)).ifPresent(start -> {
            String rest = text.substring(start.start());
            int end = ModelFile.code(rest).indexOf("*)");
            strings.addAll(ModelFile.strings(end < 0 ? rest : rest.substring(0, end)));
        });
        return strings;
    }

    /** The present text from the module's first line to its last. */
    private String module() {
        String rest =
                text.substring(PlusCal.find(HEADER, text).map(Matcher::start).orElse(0));
        return rest.substring(0, endOf(ModelFile.code(rest)));
    }

    /** Replaces some of its units by spaces. */
    void remove(List<Syntax.Unit> units) {
        List<StringBuilder> lines =
                withoutTabs().lines().map(StringBuilder::new).toList();
        for (Syntax.Unit unit : units) {
            for (int line = unit.line(); line <= unit.lastLine(); line++) {
                StringBuilder chars = lines.get(line - 1);
                int from = line == unit.line() ? unit.column() - 1 : 0;
                int to = line == unit.lastLine() ? unit.lastColumn() : chars.length();
                chars.replace(from, to, " ".repeat(to - from));
            }
        }
        text = String.join("\n", lines) + "\n";
    }

    /** The author's line for a place that TLC names. */
    public SourceLine lineAt(int line, int column) {
        Path shown = Folders.relative(file);
        String words = text.lines().skip(line - 1L).findFirst().orElse("").strip();
        if (line <= before || line > before + inserted) {
            return new SourceLine(shown, line <= before ? line : line - inserted, isWidened ? 1 : column, words);
        }
        return new SourceLine(shown, lineOf(written, algorithm().orElseThrow().start()), 1, words);
    }

    /** The name of the assumption whose formula begins at a place; empty if it has none. */
    public Optional<String> nameOfAssumption(int line, int column) {
        List<String> lines = text.lines().limit(line).toList();
        String last = lines.getLast();
        String upTo = String.join("\n", lines.subList(0, lines.size() - 1)) + "\n"
                + last.substring(0, Math.min(last.length(), column));
        return ASSUME.matcher(upTo).results().reduce((one, next) -> next).map(found -> found.group(1));
    }

    /** Rewrites the places in a message of TLC, so that they are those in the author's file. */
    String located(String message) {
        boolean isMoved = inserted != 0 || isWidened || !file.endsWith(name + ".tla");
        Pattern place = Pattern.compile(
                "\\b%s\\.tla:(\\d+)(:\\d+)?|line (\\d+), col \\d+ to line \\d+, col \\d+ of module %s\\b"
                        .formatted(name, name));
        return !isMoved
                ? message
                : place.matcher(message).replaceAll(found -> {
                    int line = Integer.parseInt(found.group(found.group(1) == null ? 3 : 1));
                    String column = found.group(2) == null || isWidened ? "" : found.group(2);
                    return Matcher.quoteReplacement(file.getFileName() + ":" + located(line, column));
                });
    }

    private String located(int line, String column) {
        SourceLine own = lineAt(line, 1);
        return line <= before || line > before + inserted
                ? own.line() + column
                : "%d (in its translation, at `%s`)".formatted(own.line(), own.text());
    }
}
