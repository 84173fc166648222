package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.suite.ShownCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs the commands of the README, and compares its quotations with the files. With {@code
 * -Dpage=07}, it tests only the pages whose names begin like that.
 */
public class PageExamplesTest {

    private static final Path README = Repository.ROOT.resolve("README.md");

    /** Forms of output that no other page shows. */
    private static final Path OUTPUT = Path.of("src/test/resources/output.md");

    private static final String LAUNCHER = "./quorate ";

    /** Commands that take minutes, run until Ctrl-C or need the viewer. Other tests and {@code .ci/soak} run them. */
    private static final Pattern ELSEWHERE = Pattern.compile("\\S+ (claims|prove|(verify|serve|client|course)\\b.*)");

    /** A command in a sentence. One with a capital letter has a placeholder, such as NAME. */
    private static final Pattern IN_PROSE = Pattern.compile("`(\\./quorate\\s\\w+\\s[^`A-Z…]+)`");

    private static final Pattern QUOTATION = Pattern.compile("(?ms)^```\\w+ (\\S+)\\n(.*?)^```");

    /** The pages to test. */
    protected Stream<Path> pages() {
        return Stream.of(README, OUTPUT);
    }

    /** Whether the commands of a page run here. */
    protected boolean isRun(Path page) {
        return true;
    }

    @TestFactory
    protected Stream<DynamicTest> theCommandsPrintWhatThePagesPromise() {
        return tests(
                commands(pages()).filter(shown -> !isSlow(shown) || isClaims(shown)),
                shown -> follow(isClaims(shown) ? listed(shown) : shown));
    }

    @Tag("full")
    @TestFactory
    protected Stream<DynamicTest> soDoTheSlowCommands() {
        return tests(commands(pages()).filter(PageExamplesTest::isSlow), PageExamplesTest::follow);
    }

    @TestFactory
    protected Stream<DynamicTest> aQuotationIsInItsFile() {
        return selected(pages())
                .flatMap(page -> QUOTATION.matcher(read(page)).results())
                .map(quoted -> DynamicTest.dynamicTest(quoted.group(1), () -> {
                    String file = read(Repository.ROOT.resolve(quoted.group(1)));
                    assertTrue(isQuoted(file, quoted.group(2)), () -> "not in the file:\n" + quoted.group());
                }));
    }

    @Test
    void wrongOutputIsFound() {
        String command = "    ./quorate show --delays fast-paxos/two-delays\n\n    ";
        follow(commands(command + "2 message delays: …").toList().get(0));
        ShownCommand wrong = commands(command + "3 message delays: …").toList().get(0);
        AssertionError found = assertThrows(AssertionError.class, () -> follow(wrong));
        assertTrue(found.getMessage().contains("promised"));
    }

    @Test
    void aWrongQuotationIsFound() {
        String file = "a\n  b\n\n  c\nd\n";
        assertTrue(isQuoted(file, "b\nc\n"));
        assertTrue(isQuoted(file, "a\n…\nd\n"));
        assertFalse(isQuoted(file, "a\nd\n"));
        assertFalse(isQuoted(file, "d\n…\na\n"));
    }

    private static Stream<Path> selected(Stream<Path> pages) {
        return pages.filter(page -> page.getFileName().toString().startsWith(System.getProperty("page", "")));
    }

    private Stream<ShownCommand> commands(Stream<Path> pages) {
        return selected(pages)
                .filter(this::isRun)
                .flatMap(page -> commands(read(page)))
                .filter(shown -> !ELSEWHERE.matcher(shown.command()).matches())
                .distinct();
    }

    private static Stream<ShownCommand> commands(String page) {
        return Stream.concat(
                ShownCommand.in(page.lines().toList(), line -> line.startsWith(LAUNCHER)).stream(),
                IN_PROSE.matcher(page).results().map(found -> new ShownCommand(found.group(1), List.of())));
    }

    private static boolean isSlow(ShownCommand shown) {
        return shown.command().matches("(?s)\\S+\\s(claims|check|conform|prove|simulate|bugs|demo|spread|judge)\\b.*");
    }

    private static boolean isClaims(ShownCommand shown) {
        return shown.command().startsWith(LAUNCHER + "claims ")
                && !shown.command().contains("--list");
    }

    /** Compares the sentences and their truth without the checks, whose results {@code ClaimsTest} compares. */
    private static ShownCommand listed(ShownCommand claims) {
        return new ShownCommand(
                claims.command() + " --list",
                claims.promised().stream()
                        .filter(line -> !line.strip().matches("(quorate|claims:) .*"))
                        .toList());
    }

    private static Stream<DynamicTest> tests(Stream<ShownCommand> commands, Consumer<ShownCommand> test) {
        return commands.map(shown -> DynamicTest.dynamicTest(shown.command(), () -> test.accept(shown)));
    }

    private static void follow(ShownCommand shown) {
        Run run = Run.of(Stream.of(shown.command().split("\\s+", -1))
                .skip(1)
                .map(PageExamplesTest::fromTheRoot)
                .toArray(String[]::new));
        assertEquals(0, run.status(), run::text);
        String printed = run.text().replace(Repository.ROOT + "/", "");
        assertTrue(
                shown.pattern().matcher(printed).find(),
                () -> "promised:\n" + String.join("\n", shown.promised()) + "\nprinted:\n" + printed);
    }

    /** A reader starts in the root of the project, and a test in the folder of its module. */
    private static String fromTheRoot(String argument) {
        Path file = Repository.ROOT.resolve(argument);
        return argument.contains("/") && Files.exists(file) ? file.toString() : argument;
    }

    /** Whether these lines follow each other in the file. A line with only {@code …} skips any number of lines. */
    private static boolean isQuoted(String file, String quotation) {
        String text = plain(file);
        int end = 0;
        for (String part : quotation.split("(?m)^\\h*…$", -1)) {
            String lines = plain(part);
            int start = part.isBlank() ? end : text.indexOf(lines, end);
            if (start < 0) {
                return false;
            }
            end = part.isBlank() ? end : start + lines.length() - 1;
        }
        return true;
    }

    /** Without indentation and empty lines, and with a line break at both ends. */
    private static String plain(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n", "\n", "\n"));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
