package dev.quorate.judge.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.judge.Judge;
import dev.quorate.judge.Judgement;
import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Host;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Write;
import dev.quorate.judge.rules.Mirror.Move;
import dev.quorate.judge.rules.Mirror.Size;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java rules of Raft are its spec, and its monitor takes only their steps. */
class MirrorsTest {
    private final Mirror<RaftRules> mirror = new RaftMirror();

    @TempDir
    private Path folder;

    @Tag("full")
    @Test
    void theRulesAgreeWithTheirSpec() {
        new Walks<>(mirror).walk(1);
    }

    @Tag("full")
    @Test
    void theRulesAgreeWithTheirSpecButNotIfItLacksAGuard() {
        Walks<RaftRules> walks = new Walks<>(mirror);
        Mirror.range(1, 12).forEach(walks::walk);
        assertEquals(new TreeSet<>(mirror.situations()), walks.reached());
        assertEquals(List.of(), walks.idleGuards());
    }

    @Tag("long")
    @Test
    void aMonitorTakesOnlyStepsOfTheSpec() {
        compareRuns(2_000);
    }

    @Tag("full")
    @Test
    void aMonitorTakesEveryActionOfTheSpecAndNothingElse() {
        assertEquals(mirror.actions(), compareRuns(30_000));
    }

    /** A second monitor of a judged run, with the steps that it has taken. */
    private static final class Witness {
        final List<Move<RaftRules>> steps = new ArrayList<>();
        final RaftRules rules;
        final Monitor monitor;

        Witness(Mirror<RaftRules> mirror) {
            rules = mirror.watched(steps::add);
            monitor = mirror.monitor(rules);
        }

        Adapter start(Adapter.Factory factory, Host host) throws Exception {
            Adapter adapter = factory.start(tapped(Host.class, host, (method, arguments) -> {
                if (method.equals("send") && !(arguments[2] instanceof Summary.Other)) {
                    monitor.sent(host.id(), (Integer) arguments[0], (Summary) arguments[2]);
                } else if (method.equals("stored")) {
                    monitor.stored(host.id(), (Write) arguments[0]);
                }
            }));
            return tapped(Adapter.class, adapter, (method, arguments) -> {
                if (method.equals("restart")) {
                    monitor.restarted(host.id());
                }
            });
        }

        private static <T> T tapped(Class<T> type, T object, BiConsumer<String, Object[]> tap) {
            return type.cast(
                    Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                        tap.accept(method.getName(), arguments);
                        return method.invoke(object, arguments);
                    }));
        }
    }

    /** Judges our own core, and repeats the steps of its monitor in the spec. Returns the names of their actions. */
    private Set<String> compareRuns(long steps) {
        List<Witness> runs = new ArrayList<>();
        Adapter.Factory witnessed = host -> {
            if (host.id() == 1) {
                runs.add(new Witness(mirror));
            }
            return runs.getLast().start(mirror.core().factory(), host);
        };
        Judgement judgement =
                new Judge(witnessed).sizes(3).steps(steps).savingIn(folder).search();
        assertTrue(judgement.causes().isEmpty() && judgement.crashes().isEmpty(), judgement::toString);

        long terms = runs.stream()
                .flatMap(run -> run.monitor.configs().stream()
                        .flatMap(config -> config.members().stream())
                        .map(run.monitor::storedAt))
                .mapToLong(Monitor.Stored::term)
                .max()
                .orElseThrow();
        Size size = mirror.runs((int) terms);
        Comparison<RaftRules> comparison = new Comparison<>(mirror, size);
        Set<String> actions = new TreeSet<>();
        for (Witness run : runs) {
            comparison.restart();
            run.steps.forEach(comparison::take);
            run.steps.forEach(step -> actions.add(step.action()));
            assertEquals(
                    mirror.state(comparison.rules(), size),
                    mirror.state(run.rules, size),
                    "the monitor has changed the state without an action");
        }
        return actions;
    }
}
