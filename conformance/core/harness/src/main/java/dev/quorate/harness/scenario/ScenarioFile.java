package dev.quorate.harness.scenario;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.harness.binding.Binding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The text of a scenario. Lines that begin with {@code >} are the recorded output of the line above them.
 *
 * @param name the name of the file in messages
 * @param lines the other lines, each with its recorded output
 */
public record ScenarioFile(String name, List<Line> lines) {
    private static final String COMMENT = "#";
    private static final String OUTPUT = ">";

    public ScenarioFile {
        lines = List.copyOf(lines);
    }

    /** A line with its recorded output. */
    record Line(int number, String text, List<String> recorded) {}

    /** Splits the text of a scenario into lines. */
    public static ScenarioFile of(String name, String text) {
        List<Line> lines = new ArrayList<>();
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            if (line.startsWith(OUTPUT) && !lines.isEmpty()) {
                lines.getLast().recorded().add(line);
            } else {
                lines.add(new Line(number, line.stripTrailing(), new ArrayList<>()));
            }
        }
        return new ScenarioFile(name, lines);
    }

    /** The text of the comment at the beginning, as one paragraph. */
    public String description() {
        return comment(0);
    }

    private String comment(int first) {
        return lines.subList(first, lines.size()).stream()
                .map(Line::text)
                .takeWhile(text -> text.startsWith(COMMENT))
                .map(text -> text.substring(1).strip())
                .collect(Collectors.joining(" "));
    }

    /** The paragraph of narration that begins in a line: any comment but the description. */
    Optional<String> narration(Line line) {
        int index = line.text().startsWith(COMMENT) ? lines.indexOf(line) : 0;
        return index > 0 && !lines.get(index - 1).text().startsWith(COMMENT)
                ? Optional.of(comment(index)).filter(text -> !text.isBlank())
                : Optional.empty();
    }

    /** The description after its first sentence. */
    String introduction() {
        return description().substring(title().length()).strip();
    }

    /** The first sentence of the description. */
    public String title() {
        return description().replaceAll("(?<=[A-Za-z)0-9][.?!]) .*", "");
    }

    /**
     * Plays the scenario on the Java code.
     *
     * @throws BadInputException if a line has no meaning, or is impossible
     */
    public Playback play() {
        return play(binding(), property -> true);
    }

    /**
     * Plays the scenario on other code for its protocol, such as code with a planted bug.
     *
     * @param checked whether the property with a name is checked
     * @throws BadInputException if a line has no meaning, or is impossible
     */
    public Playback play(Binding<?, ?, ?> code, Predicate<String> checked) {
        List<Line> full = fullLines();
        if (full.size() < 2 || !words(full.get(1)).get(0).equals("nodes")) {
            throw wrong(full.get(Math.min(1, full.size() - 1)), "expected the nodes here, such as \"nodes n1 n2 n3\"");
        }
        return ScenarioPlayer.play(this, code, full.get(1), checked);
    }

    /** The lines that set constants. They follow the protocol and the nodes. */
    List<Line> constants() {
        return fullLines().stream()
                .skip(2)
                .takeWhile(line -> words(line).get(0).equals(ScenarioConstants.KEYWORD))
                .toList();
    }

    private List<Line> fullLines() {
        List<Line> full = lines.stream().filter(line -> !words(line).isEmpty()).toList();
        if (full.isEmpty()) {
            throw new BadInputException(name + ": there is no scenario here; it begins with two lines such as\n"
                    + "protocol raft\nnodes n1 n2 n3");
        }
        return full;
    }

    /**
     * The protocol that the first line names.
     *
     * @throws BadInputException if it names none
     */
    public Binding<?, ?, ?> binding() {
        Line protocol = fullLines().get(0);
        if (words(protocol).size() != 2 || !words(protocol).get(0).equals("protocol")) {
            throw wrong(protocol, "expected the protocol first, such as \"protocol raft\"");
        }
        return Binding.of(words(protocol).get(1))
                .orElseThrow(() -> wrong(
                        protocol,
                        "unknown protocol \"" + words(protocol).get(1) + "\"; there are "
                                + String.join(", ", Binding.specs())));
    }

    /** The words of a line, without its comment. */
    List<String> words(Line line) {
        try {
            String text = line.text().replaceAll("(^|\\s)" + COMMENT + ".*", "");
            return Notation.words(text.replaceAll("\\s*->\\s*", "->"));
        } catch (BadInputException e) {
            throw wrong(line, e.getMessage());
        }
    }

    /** An error in a line. */
    BadInputException wrong(Line line, String problem) {
        return new BadInputException(name + ":" + line.number() + ": " + problem);
    }

    /** This scenario with other output for each line. */
    String with(List<List<String>> outputs) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            text.append(lines.get(i).text()).append('\n');
            outputs.get(i).forEach(line -> text.append(line).append('\n'));
        }
        return text.toString();
    }
}
