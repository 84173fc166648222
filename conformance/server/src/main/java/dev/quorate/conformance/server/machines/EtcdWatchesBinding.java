package dev.quorate.conformance.server.machines;

import dev.quorate.checker.value.Value;
import dev.quorate.etcd.Event;
import dev.quorate.etcd.State;
import dev.quorate.etcd.Watch;
import dev.quorate.etcd.Watch.Delivery;
import dev.quorate.etcd.Watches;
import dev.quorate.etcd.Watches.Advanced;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.MachineBinding;
import dev.quorate.harness.binding.SpecValue;
import java.util.List;
import java.util.OptionalLong;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.TreePMap;

/** Binds {@link Watch} and {@link Watches} to {@code MCEtcdWatches.tla}. */
public final class EtcdWatchesBinding extends MachineBinding {
    private static final String CLIENT = "client";

    public EtcdWatchesBinding() {
        super(
                "etcd-watches",
                Watches.class,
                List.of("Watch", "Advance", "FallBehind", "CatchUp", "Notify", "ReadAgain"),
                List.of("Init", "Commit", "Disconnect"));
    }

    @Override
    public void take(Value value, Constants constants, Step step) {
        SpecValue event = new SpecValue(value);
        if (event.text("type").equals("Advance")) {
            step.given(event.only("type", "state"), event.get("before").value());
            State before = SpecStore.state(event.get("before"));
            State s = SpecStore.state(event.get("state"));
            step.compare(
                    "no watches",
                    Watches.none(s),
                    Watches.none(before).advance(s).watches());
            event.elements("steps").forEach(watch -> advance(before, s, watch, step));
        } else {
            step.given(event.only("type", "next", "resume"), event.get("state").value());
            alone(event, step);
        }
    }

    private static Watch watch(long next) {
        return new Watch(SpecStore.ALL, next);
    }

    /** A server in this state, with a watch that keeps up with it. */
    private static Watches<String> keepingUp(State s, long next) {
        return new Watches<>(
                s.revision(),
                HashTreePMap.singleton(CLIENT, watch(next)),
                TreePMap.singleton("", HashTreePMap.singleton(SpecStore.ALL, HashTreePSet.singleton(CLIENT))));
    }

    private static void advance(State before, State s, SpecValue watch, Step step) {
        boolean remains = watch.isTrue("joins");
        step.covers(remains ? "remains" : "compacted");
        Advanced<String> advanced = keepingUp(before, watch.number("next")).advance(s);
        step.compare(
                "events",
                SpecStore.events(watch.elements("events")),
                advanced.events().getOrDefault(CLIENT, List.of()));
        step.compare("compacted", remains ? List.of() : List.of(CLIENT), advanced.compacted());
        step.compare("watches", remains ? keepingUp(s, watch.number("after")) : Watches.none(s), advanced.watches());
        notify(s, watch, step);
    }

    /** A step of one watch, in which the state of the server stays the same. */
    private static void alone(SpecValue event, Step step) {
        State s = SpecStore.state(event.get("state"));
        long next = event.number("next");
        long after = event.number("after");
        switch (event.text("type")) {
            case "Watch" -> {
                step.compare("watch", watch(after), Watch.start(SpecStore.ALL, event.number("resume"), s));
                step.compare("watch from now", watch(event.number("fromNow")), Watch.start(SpecStore.ALL, 0, s));
            }
            case "FallBehind" -> {
                step.compare("watch", watch(after), keepingUp(s, next).get(CLIENT));
                step.compare("watches", Watches.none(s), keepingUp(s, next).remove(CLIENT));
            }
            case "CatchUp" -> {
                List<Event> events = SpecStore.events(event.elements("events"));
                int limit = after > s.revision() ? Integer.MAX_VALUE : events.size();
                step.compare("isCompacted", false, watch(next).isCompacted(s));
                step.compare(
                        "delivery",
                        new Delivery(events, watch(after)),
                        watch(next).deliver(s, limit));
                if (after <= s.revision() && !events.isEmpty()) {
                    // A limit that ends within the last revision must not cut it.
                    long last = events.getLast().revision();
                    int earlier = (int) events.stream()
                            .filter(each -> each.revision() < last)
                            .count();
                    step.compare(
                            "whole revision",
                            events,
                            watch(next).deliver(s, earlier + 1).events());
                }
                step.compare("isBehind", !event.isTrue("joins"), watch(after).isBehind(s));
            }
            case "ReadAgain" -> {
                step.compare("isCompacted", true, watch(next).isCompacted(s));
                return;
            }
            case "Notify" -> {
                // Every step ends with a notification.
            }
            default -> throw new IllegalArgumentException("unknown event of the spec: " + event.text("type"));
        }
        notify(s, event, step);
    }

    /** Asks for a progress notification after a step. */
    private static void notify(State s, SpecValue watch, Step step) {
        Watches<String> watches = Watches.none(s);
        if (watch.isTrue("joins")) {
            long after = watch.number("after");
            watches = keepingUp(s, after);
            if (after > s.revision()) {
                step.compare("added", watches, Watches.<String>none(s).add(CLIENT, watch(after)));
            }
        }
        long progress = watch.number("progress");
        step.covers(progress == 0 ? "without progress" : "with progress");
        step.compare(
                "progress",
                progress == 0 ? OptionalLong.empty() : OptionalLong.of(progress),
                watches.progress(List.of(CLIENT)));
    }
}
