package dev.quorate.conformance.server.machines;

import dev.quorate.checker.value.Value;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.MachineBinding;
import dev.quorate.harness.binding.SpecValue;
import dev.quorate.zookeeper.Acl;
import dev.quorate.zookeeper.Change;
import dev.quorate.zookeeper.State;
import dev.quorate.zookeeper.Watches;
import dev.quorate.zookeeper.Watches.Event;
import dev.quorate.zookeeper.Watches.Fired;
import dev.quorate.zookeeper.Watches.Resumed;
import dev.quorate.zookeeper.Watches.Watch;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.TreePMap;

/** Binds {@link Watches} to the steps of a server in {@code MCWatches.tla}. */
public final class WatchesBinding extends MachineBinding {

    public WatchesBinding() {
        super(
                "watches",
                Watches.class,
                List.of("ApplyNext", "Read", "Break"),
                List.of("Start", "ChangeTree", "ConnectTo", "CreateOwn", "Expire"));
    }

    @Override
    public void take(Value value, Constants constants, Step step) {
        SpecValue event = new SpecValue(value);
        step.given(event.only("type", "client", "watch", "changes"), event.only("watches"));
        Watches<String> watches = watches(event.elements("watches"));
        switch (event.text("type")) {
            case "ApplyNext" -> {
                fire(watches, event, step);
                event.elements("arrivals").forEach(client -> arrive(client, step));
            }
            case "Read" -> {
                SpecValue watch = event.get("watch");
                step.compare(
                        "watches",
                        watches(event.elements("after")),
                        watches.add(client(watch), path(watch), type(watch)));
            }
            case "Break" -> step.compare("watches", watches(event.elements("after")), watches.close(client(event)));
            default -> throw new IllegalArgumentException("unknown event of the spec: " + event.text("type"));
        }
    }

    /** Does not use {@link Watches#add}, whose faults would then be on both sides of each comparison. */
    private static Watches<String> watches(List<SpecValue> all) {
        PMap<String, PSet<Watch<String>>> byPath = HashTreePMap.empty();
        PMap<String, PSet<String>> byClient = HashTreePMap.empty();
        for (SpecValue watch : all) {
            byPath = plus(byPath, path(watch), new Watch<>(client(watch), type(watch)));
            byClient = plus(byClient, client(watch), path(watch));
        }
        return new Watches<>(TreePMap.from(byPath), byClient);
    }

    private static <T> PMap<String, PSet<T>> plus(PMap<String, PSet<T>> sets, String key, T element) {
        return sets.plus(key, sets.getOrDefault(key, HashTreePSet.empty()).plus(element));
    }

    private static String client(SpecValue watch) {
        return watch.get("client").value().toString();
    }

    private static String path(SpecValue watch) {
        return SpecTree.path(watch.get("path").value());
    }

    private static Watches.Type type(SpecValue watch) {
        return Watches.Type.valueOf(watch.text("type").toUpperCase(Locale.ROOT));
    }

    private static void fire(Watches<String> before, SpecValue event, Step step) {
        Watches<String> watches = before;
        List<Event<String>> events = new ArrayList<>();
        for (Change change : SpecTree.changes(event.elements("changes"))) {
            Fired<String> fired = watches.fire(change);
            watches = fired.watches();
            events.addAll(fired.events());
        }
        SpecValue expected = event.get("fired");
        step.compare("watches", watches(expected.elements("watches")), watches);
        expected.get("events").value().asMappings().forEach((client, sent) -> {
            List<Change> changes = SpecTree.changes(new SpecValue(sent).elements());
            changes.forEach(change -> step.covers("reports " + change.kind()));
            List<Change> received = events.stream()
                    .filter(each -> each.connection().equals(client.toString()))
                    .map(Event::change)
                    .toList();
            step.compare("events[" + client + "]", changes, received);
        });
    }

    /** A client comes with its watches. */
    private static void arrive(SpecValue client, Step step) {
        State s = SpecTree.state(client.get("state"));
        for (SpecValue each : client.elements("watches")) {
            SpecValue watch = each.get("watch");
            List<String> path = List.of(path(watch));
            boolean children = type(watch) == Watches.Type.CHILDREN;
            boolean existed = watch.isTrue("existed");
            Resumed<String> resumed = Watches.<String>none()
                    .resume(
                            "client",
                            s,
                            client.number("seen"),
                            !children && existed ? path : List.of(),
                            !children && !existed ? path : List.of(),
                            children ? path : List.of());
            String missed = each.text("missed");
            Resumed<String> expected = missed.equals("Nothing")
                    ? new Resumed<>(Watches.<String>none().add("client", path(watch), type(watch)), List.of())
                    : new Resumed<>(Watches.none(), List.of(new Change(SpecTree.kind(missed), path(watch), Acl.OPEN)));
            step.covers("missed " + missed);
            step.compare("resumed", expected, resumed);
        }
    }
}
