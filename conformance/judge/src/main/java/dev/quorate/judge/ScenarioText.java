package dev.quorate.judge;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.judge.Scenario.Line;
import dev.quorate.judge.adapter.Traits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes and reads scenarios. As in those of {@code quorate show}, {@code #} begins a comment, and lines that begin
 * with {@code >} show what happened. The reader ignores both.
 *
 * <pre>
 * judge raft with 3 nodes, 3 voters, seed 7
 * timeout n1
 * deliver n1-&gt;n2 RequestVote term 1, lastLogIndex 0, lastLogTerm 0
 * propose n1 c1
 * </pre>
 */
final class ScenarioText {
    private static final Pattern HEADER =
            Pattern.compile("judge (\\S+) with (\\d) nodes, (\\d) voters, seed (-?\\d{1,18})");
    private static final Pattern DELIVERY = Pattern.compile("deliver (?:no\\. ([1-9]\\d{0,5}) )?(\\S+)->(\\S+) (.+)");
    private static final Pattern HEAL = Pattern.compile("heal(?: with (.+) (down|deaf|mute|distant))?( then idle)?");
    private static final Set<Verb> VERBS = EnumSet.complementOf(EnumSet.of(Verb.START, Verb.VIEW));
    private static final int MAX_TICKS = 10_000;

    private ScenarioText() {}

    /** A scenario without what the nodes report. */
    static String write(List<String> comments, Scenario scenario) {
        return write(comments, scenario, List.of());
    }

    /** A scenario, with the facts that a run of it has shown under each line. */
    static String write(List<String> comments, Scenario scenario, List<JudgedRun.Taken> history) {
        Setup setup = scenario.setup();
        List<String> text = new ArrayList<>();
        comments.stream().flatMap(String::lines).forEach(comment -> text.add("# " + comment));
        text.add("judge raft with %s nodes, %s voters, seed %s".formatted(setup.nodes(), setup.voters(), setup.seed()));
        List<Line> lines = scenario.lines();
        List<List<String>> outputs = outputs(lines.size(), history);
        text.addAll(outputs.get(0));
        for (int i = 0, ticks = 1; i < lines.size(); i++) {
            Line line = lines.get(i);
            boolean isRepeated = line.verb() == Verb.TICK
                    && i + 1 < lines.size()
                    && lines.get(i + 1).verb() == Verb.TICK
                    && lines.get(i + 1).node() == line.node();
            if (isRepeated && outputs.get(i + 1).isEmpty() && ticks < MAX_TICKS) {
                ticks++;
            } else {
                text.add(write(line, setup) + (ticks > 1 ? " " + ticks : ""));
                text.addAll(line.verb() == Verb.HEAL ? List.of() : outputs.get(i + 1));
                ticks = 1;
            }
        }
        return String.join("\n", text) + "\n";
    }

    /** The facts before the first event, and those of each event. */
    private static List<List<String>> outputs(int events, List<JudgedRun.Taken> history) {
        List<List<String>> outputs = new ArrayList<>();
        while (outputs.size() <= events) {
            outputs.add(new ArrayList<>());
        }
        for (JudgedRun.Taken step : history) {
            if (step.event() <= events) {
                step.seen()
                        .facts()
                        .forEach(fact ->
                                outputs.get(step.event()).add("> n" + step.at().node() + " " + fact));
            }
        }
        return outputs;
    }

    static String write(Line line, Setup setup) {
        String node = line.node() == Event.ALL ? "*" : "n" + line.node();
        Verb verb = line.verb();
        return verb.word()
                + switch (verb) {
                    case HEAL -> words(Ending.of(line));
                    case PARTITION -> names(line.argument() & NodeSet.all(setup.nodes()));
                    case DELIVER ->
                        (line.message().ordinal() > 1 ? " no. " + line.message().ordinal() : "") + " n"
                                + line.argument() + "->" + node + " "
                                + line.message().text();
                    default ->
                        " " + node
                                + (verb.argument == Verb.Argument.NONE
                                        ? ""
                                        : " " + verb.argument.prefix + line.argument());
                };
    }

    private static String words(Ending ending) {
        return (ending.minority() == 0
                        ? ""
                        : " with" + names(ending.minority()) + " "
                                + ending.fault().word())
                + (ending.isIdle() ? " then idle" : "");
    }

    private static String names(int nodes) {
        return NodeSet.list(nodes).stream().map(node -> " n" + node).collect(Collectors.joining());
    }

    /**
     * Reads a scenario for an adapter.
     *
     * @throws BadInputException if a line has no meaning, or needs a feature that the adapter lacks
     */
    static Scenario read(String file, String text, Traits traits) {
        Setup setup = null;
        List<Line> lines = new ArrayList<>();
        int number = 0;
        for (String whole : text.lines().toList()) {
            number++;
            String line = Fact.oneLine(whole.replaceFirst("#.*", ""));
            try {
                if (line.isEmpty() || line.startsWith(">")) {
                    continue;
                } else if (setup == null) {
                    setup = header(line, traits);
                    continue;
                }
                List<Line> events = events(line, setup);
                if (!Scenario.isPossible(events.get(0), traits)) {
                    throw new BadInputException("the traits of the adapter do not allow this");
                }
                lines.addAll(events);
            } catch (BadInputException e) {
                throw new BadInputException(file + ":" + number + ": " + e.getMessage(), e);
            }
        }
        if (setup == null) {
            throw new BadInputException(file + ": there is no scenario here");
        }
        Scenario scenario = new Scenario(setup, lines);
        if (scenario.has(Verb.LEASE_READ)
                && lines.stream()
                        .anyMatch(line -> EnumSet.of(Verb.TICK, Verb.TIMEOUT).contains(line.verb())
                                && line.node() != Event.ALL)) {
            throw new BadInputException(file + ": a lease needs clocks that agree, so write \"tick *\"");
        }
        return scenario;
    }

    private static Setup header(String line, Traits traits) {
        Matcher words = HEADER.matcher(line);
        if (!words.matches() || !words.group(1).equals("raft")) {
            throw new BadInputException("expected a line such as \"judge raft with 3 nodes, 3 voters, seed 1\"");
        }
        Setup setup = new Setup(
                Integer.parseInt(words.group(2)), Integer.parseInt(words.group(3)), Long.parseLong(words.group(4)));
        if (!traits.sizes().contains(setup.voters())) {
            throw new BadInputException("the adapter allows only these numbers of voters: " + traits.sizes());
        }
        int most = traits.has(Traits.Feature.MEMBERSHIP) ? Traits.MAX_NODES : setup.voters();
        BadInputException.checkRange("nodes", setup.nodes(), setup.voters(), most);
        return setup;
    }

    private static List<Line> events(String line, Setup setup) {
        List<String> words = Arrays.asList(line.split(" ", -1));
        BadInputException.checkOneOf(
                "event", words.get(0), VERBS.stream().map(Verb::word).toList());
        Verb verb = VERBS.stream()
                .filter(each -> each.word().equals(words.get(0)))
                .findFirst()
                .orElseThrow();
        Matcher delivery = DELIVERY.matcher(line);
        int arguments = verb.argument == Verb.Argument.NONE ? 1 : 2;
        if (verb == Verb.DELIVER && delivery.matches()) {
            int ordinal = delivery.group(1) == null ? 1 : Integer.parseInt(delivery.group(1));
            Scenario.Message message = new Scenario.Message(delivery.group(4), ordinal, Scenario.UNKNOWN);
            return List.of(new Line(0, verb, node(delivery.group(3), setup), node(delivery.group(2), setup), message));
        } else if (verb == Verb.DELIVER) {
            throw new BadInputException("expected a link and a message, such as \"deliver n1->n2 Vote term 1\"");
        } else if (verb == Verb.PARTITION) {
            return List.of(new Line(verb, Event.ALL, nodes(words.stream().skip(1), setup)));
        } else if (verb == Verb.HEAL) {
            return List.of(ending(line, setup).line());
        } else if (verb == Verb.TICK && (words.size() == 2 || words.size() == 3)) {
            int node = words.get(1).equals("*") ? Event.ALL : node(words.get(1), setup);
            return Collections.nCopies(
                    words.size() == 2 ? 1 : number(words.get(2), "", MAX_TICKS), new Line(verb, node, 0));
        } else if (words.size() != arguments + 1) {
            throw new BadInputException("expected a line such as \"%s\"".formatted(write(new Line(verb, 1, 2), setup)));
        }
        int most = verb.argument == Verb.Argument.NODE ? setup.nodes() : 999_999;
        int argument = arguments == 1 ? 0 : number(words.get(2), verb.argument.prefix, most);
        return List.of(new Line(verb, node(words.get(1), setup), argument));
    }

    private static Ending ending(String line, Setup setup) {
        Matcher words = HEAL.matcher(line);
        if (!words.matches()) {
            throw new BadInputException("expected a line such as \"heal\", or \"heal with n1 down then idle\"");
        }
        boolean isIdle = words.group(3) != null;
        return words.group(1) == null
                ? new Ending(isIdle, Ending.Fault.DOWN, 0)
                : new Ending(
                        isIdle,
                        Ending.Fault.valueOf(words.group(2).toUpperCase(Locale.ROOT)),
                        nodes(Stream.of(words.group(1).split(" ", -1)), setup));
    }

    private static int nodes(Stream<String> words, Setup setup) {
        return NodeSet.of(words.map(word -> node(word, setup)).toList());
    }

    private static int node(String word, Setup setup) {
        return number(word, Verb.Argument.NODE.prefix, setup.nodes());
    }

    private static int number(String word, String prefix, int most) {
        int number = word.matches(prefix + "\\d{1,6}") ? Integer.parseInt(word.substring(prefix.length())) : 0;
        if (number < 1 || number > most) {
            throw new BadInputException("expected %s1 to %s%d, not \"%s\"".formatted(prefix, prefix, most, word));
        }
        return number;
    }
}
