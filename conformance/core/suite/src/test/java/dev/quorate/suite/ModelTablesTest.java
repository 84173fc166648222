package dev.quorate.suite;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generates the numbers in the tables of models, and fails if a page has others. With {@code -Dquorate.write}, it
 * changes the pages instead.
 *
 * <p>The first column of such a table has the title "model" or "model of `SPEC`". The column "states" gets the number of
 * distinct states. If the title of a column names a constant, the number at the start of each cell is its value, or its
 * size. All other text is written by hand.
 */
class ModelTablesTest {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final String NUMBER = "^\\d+(, \\d+)*(?=$|[,; ])";

    static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(Repository.ROOT.resolve("specs"), 2)) {
            return files.filter(file -> file.toString().endsWith(".md")).toList();
        }
    }

    @ParameterizedTest
    @MethodSource("pages")
    void theNumbersAreThoseOfTheModels(Path page) throws IOException {
        List<String> lines = Files.readAllLines(page);
        List<String> generated = generate(lines);
        if (System.getProperty("quorate.write") != null) {
            Files.write(page, generated);
            return;
        }
        for (int i = 0; i < lines.size(); i++) {
            assertEquals(generated.get(i), lines.get(i), page + ":" + (i + 1) + "; run this test with -Dquorate.write");
        }
    }

    @Test
    void wrongNumbersAreReplaced() {
        List<String> table =
                List.of("| model of `raft` | states | nodes `Node` |", "|---|", "| `small` | 1 | 7; few |");
        assertEquals("| `small` | 151,600 | 3; few |", generate(table).get(2));
    }

    private static List<String> generate(List<String> lines) {
        List<String> generated = new ArrayList<>();
        List<String> titles = List.of();
        for (String line : lines) {
            if (line.matches("\\| model( of `.*?`)? \\| states \\|.*")) {
                titles = cells(line);
            } else if (!line.startsWith("|")) {
                titles = List.of();
            }
            generated.add(titles.isEmpty() || !line.startsWith("| `") ? line : row(titles, cells(line)));
        }
        return generated;
    }

    private static String row(List<String> titles, List<String> cells) {
        String spec = names(titles.get(0)).findFirst().orElse("");
        List<Model> models = names(cells.get(0))
                .filter(name -> !name.endsWith("…"))
                .map(name -> Repository.model(name.contains("/") ? name : spec + "/" + name))
                .toList();
        List<String> row = new ArrayList<>(cells);
        if (!models.isEmpty()) {
            row.set(1, numbers(models, model -> model.expectation().distinct().orElseThrow(), "; "));
            for (int i = 2; i < titles.size(); i++) {
                Optional<String> constant = names(titles.get(i)).findFirst();
                if (constant.isPresent()
                        && Pattern.compile(NUMBER).matcher(cells.get(i)).find()) {
                    row.set(
                            i,
                            cells.get(i)
                                    .replaceFirst(NUMBER, numbers(models, model -> size(model, constant.get()), ", ")));
                }
            }
        }
        return "| " + String.join(" | ", row) + " |";
    }

    private static String numbers(List<Model> models, Function<Model, Long> number, String separator) {
        return models.stream()
                .map(number)
                .distinct()
                .map(each -> String.format(Locale.ROOT, "%,d", each))
                .collect(Collectors.joining(separator));
    }

    private static long size(Model model, String constant) {
        Value value = model.configuration().constants().get(constant);
        if (value == null) {
            throw new AssertionError(model + " has no constant " + constant + "; begin its cell with a word");
        }
        return value instanceof Value.SetValue set ? set.elements().size() : Long.parseLong(value.toString());
    }

    private static List<String> cells(String line) {
        return Stream.of(line.substring(1, line.length() - 1).split("\\|", -1))
                .map(String::strip)
                .toList();
    }

    private static Stream<String> names(String cell) {
        return CODE.matcher(cell).results().map(name -> name.group(1));
    }
}
