package dev.quorate.course.browser;

import dev.quorate.bugs.BugSwitch;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.value.ItfValuePrinter;
import dev.quorate.checker.value.Value;
import dev.quorate.core.Command;
import dev.quorate.course.living.LivingCluster;
import dev.quorate.course.player.Offer;
import dev.quorate.course.player.Scenario;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.teavm.jso.JSExport;

/**
 * The functions that the page calls. They work on one scenario at a time. Traces and lists are JSON. A function that
 * changes the scenario returns what is wrong; empty if nothing is.
 */
public final class Main {
    private static Scenario<?, ?, ?, ?> scenario;
    private static LivingCluster<?, ?, ?> living;
    private static String reason = "";
    private static Predicate<String> checked = property -> true;

    private Main() {}

    /** TeaVM needs a main method. Nothing happens until the page calls. */
    public static void main(String[] args) {
        // The page calls the methods below.
    }

    /** Switches a planted bug on, for a puzzle. From the next {@link #begin}, only one property is checked. */
    @JSExport
    public static void plant(String bug, String goal) {
        BugSwitch.turnOn(bug);
        checked = goal::equals;
    }

    /** Begins with a trace. */
    @JSExport
    public static String begin(String trace) {
        return attempt(() -> scenario = Scenario.of(Itf.parse(trace, "this trace"), checked));
    }

    /** Begins with a new cluster. */
    @JSExport
    public static String afresh(String spec, int nodes) {
        return attempt(() -> scenario = Scenario.afresh(spec, nodes));
    }

    /** Makes the moves of a link instead of those so far. */
    @JSExport
    public static String follow(String link) {
        return attempt(() -> scenario.follow(link));
    }

    /** Goes to a state. */
    @JSExport
    public static String goTo(int state) {
        return attempt(() -> scenario.goTo(state));
    }

    /** The index of the current state. */
    @JSExport
    public static int current() {
        return scenario.current();
    }

    /** Makes a move. */
    @JSExport
    public static String take(String line) {
        return attempt(() -> reason = scenario.take(line));
    }

    private static String attempt(Runnable action) {
        try {
            action.run();
            return "";
        } catch (BadInputException e) {
            return e.getMessage();
        } catch (RuntimeException e) {
            return "the Java code does not know a state of this trace: " + e.getMessage();
        }
    }

    /** Why the last move has stopped, if it was a run. */
    @JSExport
    public static String reason() {
        return reason;
    }

    /** The moves that are possible next: each has a {@code line}, and perhaps a {@code message}. */
    @JSExport
    public static String offers(String command) {
        return new ItfValuePrinter("", Set.of()).print(offers(scenario, new Command(command)));
    }

    private static <E, M> Value offers(Scenario<?, E, M, ?> now, Command command) {
        List<Value> offers = new ArrayList<>();
        for (Offer<E, M> offer : now.offers(command)) {
            Map<String, Value> fields = new HashMap<>(Map.of("line", Value.of(offer.line())));
            now.message(offer).ifPresent(message -> fields.put("message", message));
            offers.add(Value.record(fields));
        }
        return Value.sequence(offers);
    }

    /** The states from an index on, in ITF. */
    @JSExport
    public static String trace(int from) {
        return Itf.printForPage(scenario.trace(from));
    }

    /** A file that the reader has dropped on the page, in ITF; or what is wrong with it. */
    @JSExport
    public static String read(String content, String name) {
        try {
            return Itf.printForPage(Itf.parse(content, name));
        } catch (BadInputException e) {
            return e.getMessage();
        }
    }

    /** The scenario as a short text; empty if it is the trace itself. */
    @JSExport
    public static String link() {
        return scenario.link();
    }

    /** Starts a {@link LivingCluster}. */
    @JSExport
    public static void startLiving(String protocol) {
        living = LivingCluster.of(protocol);
    }

    /** See {@link LivingCluster#runUntil}. */
    @JSExport
    public static boolean runLiving(int time) {
        return living.runUntil(time);
    }

    /** See {@link LivingCluster#recorded}. */
    @JSExport
    public static String recordLiving(String line) {
        return living.recorded(line);
    }

    /** See {@link LivingCluster#move}. */
    @JSExport
    public static void moveLiving(String line) {
        living.move(line);
    }

    /** See {@link LivingCluster#view}. */
    @JSExport
    public static String viewLiving() {
        return new ItfValuePrinter("", Set.of()).print(living.view());
    }

    /** The first state in which a property is violated; -1 if there is none. */
    @JSExport
    public static int violatedAt() {
        return scenario.violatedAt().orElse(-1);
    }

    /** The property that is violated first; empty if none is. */
    @JSExport
    public static String violated() {
        return scenario.violatedAt().isPresent()
                ? scenario.violated(scenario.violatedAt().getAsInt()).orElseThrow()
                : "";
    }
}
