package dev.quorate.suite;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command in an indented block of a page, with the output that the page shows below it.
 *
 * @param command the line, without a comment at its end
 * @param promised lines of the output, in their order; {@code …} stands for any text
 */
public record ShownCommand(String command, List<String> promised) {
    private static final String INDENT = "    ";

    /**
     * The commands of a page. The output of each ends at the next command, or with its block.
     *
     * @param isCommand tests a line of a block, without the block's indentation
     */
    public static List<ShownCommand> in(List<String> page, Predicate<String> isCommand) {
        List<ShownCommand> commands = new ArrayList<>();
        List<String> output = new ArrayList<>();
        for (String line : page) {
            if (line.isBlank()) {
                continue;
            }
            if (!line.startsWith(INDENT)) {
                output = new ArrayList<>();
            } else if (isCommand.test(line.substring(INDENT.length()))) {
                output = new ArrayList<>();
                commands.add(new ShownCommand(line.replaceFirst("\\s+# .*", "").strip(), output));
            } else {
                output.add(line);
            }
        }
        return commands;
    }

    /** Finds the promised lines in an output. Other lines may come between them, and columns may have any width. */
    public Pattern pattern() {
        return Pattern.compile(promised.stream()
                .map(String::strip)
                .filter(line -> !line.equals("…"))
                .map(ShownCommand::pattern)
                .collect(Collectors.joining("(?s:.*?)")));
    }

    private static String pattern(String line) {
        return Stream.of(line.split("…", -1))
                .map(part ->
                        Stream.of(part.split("\\s+", -1)).map(Pattern::quote).collect(Collectors.joining("\\h+")))
                .collect(Collectors.joining(".*"));
    }
}
