package dev.quorate.checker.compiler.syntax;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A configuration file of TLC. */
public final class Configuration {
    /** The keywords that take one name. */
    private static final Set<String> SINGLE =
            Set.of("INIT", "NEXT", "SPECIFICATION", "SYMMETRY", "VIEW", "ALIAS", "CHECK_DEADLOCK");

    private static final Pattern OPERATOR = Pattern.compile("\\\\\\w+|[-+*/^<>|&%$#@:?~.]+");
    private static final Pattern TOKEN =
            Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*+\"|\\w+|<-|-\\d+|" + OPERATOR + "|[=(){}\\[\\],!]");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+");
    private static final Pattern NAME = Pattern.compile("\\w+");

    private static final String FOR_CONSTANTS =
            ". After = comes a number, a string, a model value, or a set of these in"
                    + " braces. Define any other value in the spec, and write its name after <-";

    private final Path file;
    private final String text;
    private final Map<String, List<String>> sections = new HashMap<>();
    private final List<Assignment> assignments = new ArrayList<>();
    private final List<Replacement> replacements = new ArrayList<>();
    private final List<String> names = new ArrayList<>();

    /** The current token, which is empty at the end, and where it begins and ends. */
    private String token = "";

    /** What a message adds in the current section. */
    private String advice = "";

    private int start;
    private int end;

    /**
     * {@code C = value}, {@code F(1, 2) = value} or {@code C = [Module] value}.
     *
     * @param module if present, the definition gets the value in all instances of that module
     */
    public record Assignment(String name, Optional<String> module, List<Value> arguments, Value value) {}

    /** {@code A <- B} or {@code A <- [Module] B}. */
    public record Replacement(String name, Optional<String> module, String other) {}

    /** @throws BadInputException with the place in the file */
    public Configuration(Path file, String text) {
        this.file = file;
        // A carriage return ends a comment, too.
        this.text = text.replaceAll("\r\n?", "\n");
        advance();
        while (!token.isEmpty()) {
            readSection();
        }
    }

    public String text() {
        return text;
    }

    /** The names after a keyword, which is given in the singular. */
    public List<String> all(String keyword) {
        return sections.getOrDefault(keyword, List.of());
    }

    public Optional<String> one(String keyword) {
        return all(keyword).stream().findFirst();
    }

    public boolean checksDeadlock() {
        return !all("CHECK_DEADLOCK").contains("FALSE");
    }

    public List<Assignment> assignments() {
        return assignments;
    }

    public List<Replacement> replacements() {
        return replacements;
    }

    /** The model values and strings, in their order. TLC meets them before those of the spec. */
    public List<String> names() {
        return names;
    }

    /** An error that is not at one place in the file. */
    public BadInputException error(String message) {
        return new BadInputException(file + ": " + message);
    }

    private void readSection() {
        String keyword = token.replace("PROPERTIES", "PROPERTY").replaceFirst("(?<!ALIA)S$", "");
        if (!isKeyword()) {
            throw expected("a keyword");
        } else if (keyword.startsWith("TYPE")) {
            throw errorHere(
                    "TLC would ignore the obsolete keywords TYPE and TYPE_CONSTRAINT; write INVARIANT or CONSTRAINT");
        } else if (keyword.startsWith("_")) {
            throw errorHere("Quorate does not know " + keyword + ". Choose an official TLC with --tla2tools");
        } else if (SINGLE.contains(keyword) && sections.containsKey(keyword)) {
            throw errorHere("the keyword " + keyword + " appears twice");
        }
        advice = keyword.equals("CONSTANT") ? FOR_CONSTANTS : "";
        advance();
        List<String> section = sections.computeIfAbsent(keyword, _ -> new ArrayList<>());
        if (keyword.equals("CHECK_DEADLOCK") && !token.equals("TRUE") && !token.equals("FALSE")) {
            throw expected("TRUE or FALSE");
        } else if (SINGLE.contains(keyword)) {
            section.add(name());
            return;
        }
        while (!token.isEmpty() && !isKeyword()) {
            if (keyword.equals("CONSTANT")) {
                readConstant();
            } else {
                section.add(name());
            }
        }
    }

    private boolean isKeyword() {
        return ModelFile.KEYWORDS.contains(token);
    }

    private void readConstant() {
        String name = symbol();
        if (skip("<-")) {
            replacements.add(new Replacement(name, module(), symbol()));
            return;
        }
        List<Value> arguments = skip("(") ? valuesUpTo(")") : List.of();
        if (!skip("=")) {
            throw expected("= or <-");
        }
        assignments.add(new Assignment(name, module(), arguments, value()));
    }

    private Optional<String> module() {
        if (!skip("[")) {
            return Optional.empty();
        }
        String module = name();
        require("]");
        return Optional.of(module);
    }

    private Value value() {
        if (skip("{")) {
            return Value.set(skip("}") ? List.of() : valuesUpTo("}"));
        } else if (token.equals("TRUE") || token.equals("FALSE")) {
            return Value.of(advance().equals("TRUE"));
        } else if (NUMBER.matcher(token).matches()) {
            try {
                int number = Integer.parseInt(token);
                advance();
                return Value.of(number);
            } catch (NumberFormatException e) {
                throw expected("a number that fits into 32 bits");
            }
        } else if (token.startsWith("\"")) {
            if (token.contains("\\")) {
                throw errorHere("TLC reads no escape sequences here. Define the string in the spec, and use <-");
            }
            names.add(token.substring(1, token.length() - 1));
            advance();
            return Value.of(names.getLast());
        } else if (!NAME.matcher(token).matches() || isKeyword()) {
            throw expected("a value");
        }
        names.add(token);
        return Value.model(advance());
    }

    private List<Value> valuesUpTo(String closing) {
        List<Value> values = new ArrayList<>();
        do {
            values.add(value());
        } while (skip(","));
        require(closing);
        return values;
    }

    /** A name or an operator such as {@code ++}. */
    private String symbol() {
        return OPERATOR.matcher(token).matches() ? advance() : name();
    }

    private String name() {
        if (!NAME.matcher(token).matches() || isKeyword()) {
            throw expected("a name");
        }
        String name = advance();
        return skip("!") ? name + "!" + name() : name;
    }

    private void require(String wanted) {
        if (!skip(wanted)) {
            throw expected(wanted);
        }
    }

    private boolean skip(String wanted) {
        boolean isThere = token.equals(wanted);
        if (isThere) {
            advance();
        }
        return isThere;
    }

    /** Returns the token that it leaves. */
    private String advance() {
        String last = token;
        skipSpace();
        Matcher next = TOKEN.matcher(text).region(start, text.length());
        if (start < text.length() && !next.lookingAt()) {
            throw errorHere("a stray or invisible character, or a string that does not end");
        }
        token = start < text.length() ? next.group() : "";
        end = start + token.length();
        return last;
    }

    private void skipSpace() {
        int depth = 0;
        for (start = end; end < text.length(); start = depth == 0 ? end : start) {
            if (text.startsWith("(*", end) || (depth > 0 && text.startsWith("*)", end))) {
                depth += text.charAt(end) == '(' ? 1 : -1;
                end += 2;
            } else if (depth == 0 && text.startsWith("\\*", end)) {
                end = text.indexOf('\n', end) < 0 ? text.length() : text.indexOf('\n', end);
            } else if (depth > 0 || Character.isWhitespace(text.charAt(end))) {
                end++;
            } else {
                return;
            }
        }
        if (depth > 0) {
            throw errorHere("a comment that does not end");
        }
    }

    private BadInputException expected(String what) {
        return errorHere(
                "found " + (token.isEmpty() ? "the end of the file" : token) + ", but expected " + what + advice);
    }

    private BadInputException errorHere(String message) {
        long line = 1
                + text.chars()
                        .limit(start)
                        .filter(character -> character == '\n')
                        .count();
        return new BadInputException(
                "%s:%d:%d: %s".formatted(file, line, start - text.lastIndexOf('\n', start - 1), message));
    }
}
