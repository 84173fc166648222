package dev.quorate.histories;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A page that shows a checked history in a browser: the operations as bars, the point at which each took effect, and the
 * operation that fits nowhere. It is one file, which needs no network.
 */
public final class HistoryPage {

    /**
     * For each fault, the event that ends it. Jepsen's own faults are also called {@code start-NAME} and {@code
     * stop-NAME}.
     */
    private static final Map<String, String> ENDS =
            Map.of("kill", "start", "pause", "resume", "start", "stop", "bump-clock", "reset-clock");

    private final HistoryReport report;
    private final List<RecordedOperation> operations;
    private final Map<Integer, Integer> indexes = new HashMap<>();
    private final Map<Integer, Double> points = new HashMap<>();

    private HistoryPage(HistoryReport report) {
        this.report = report;
        operations = report.history().operations();
        for (int i = 0; i < operations.size(); i++) {
            indexes.put(operations.get(i).invokedAt(), i);
        }
        report.objects().forEach(object -> findPoints(object.order()));
    }

    /** Creates the page for the result of a check for linearizability. */
    public static String of(HistoryReport report) {
        // "<" would let a text in the history end the script element that contains it.
        String data = new HistoryPage(report).data().toString().replace("<", "\\u003c");
        try (InputStream in = HistoryPage.class.getResourceAsStream("history.html")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("{{data}}", data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Finds a moment for each operation, after its call and before its response, so that the moments are in the order in
     * which the operations took effect. Several moments between the same two events are spread evenly.
     */
    private void findPoints(List<RecordedOperation> order) {
        List<RecordedOperation> together = new ArrayList<>();
        int latest = -1;
        for (RecordedOperation operation : order) {
            if (operation.invokedAt() > latest) {
                spread(together, latest);
                latest = operation.invokedAt();
            }
            together.add(operation);
        }
        spread(together, latest);
    }

    private void spread(List<RecordedOperation> together, int event) {
        for (int i = 0; i < together.size(); i++) {
            points.put(together.get(i).invokedAt(), event + (i + 1.0) / (together.size() + 1));
        }
        together.clear();
    }

    private ObjectNode data() {
        ObjectNode data = JsonNodeFactory.instance.objectNode();
        // The name is usually a path, and the page may be shared.
        data.put("name", report.history().name().replaceFirst("(?s).*[/\\\\]", ""));
        data.put("model", report.model().name());
        data.put("verdict", report.verdict().name());
        ArrayNode rows = data.putArray("operations");
        int[] lanes = lanes();
        int end = 0;
        for (int i = 0; i < operations.size(); i++) {
            RecordedOperation operation = operations.get(i);
            boolean returns = operation.returnedAt() != RecordedOperation.NEVER;
            end = Math.max(end, returns ? operation.returnedAt() : operation.invokedAt());
            Double point = points.get(operation.invokedAt());
            rows.addArray()
                    .add(lanes[i])
                    .add(operation.invokedAt())
                    .add(returns ? operation.returnedAt() : -1)
                    .add(operation.toString())
                    .add(operation.lines())
                    .add(operation.outcome().name())
                    .add(point == null ? -1 : Math.round(point * 1000) / 1000.0);
        }
        for (History.Fault fault : report.history().faults()) {
            end = Math.max(end, fault.at());
        }
        data.put("end", end + 1);
        bands(data.putArray("faults"), end + 1);
        ArrayNode objects = data.putArray("objects");
        Model<?> model = new Model<>(report.model());
        report.objects().forEach(object -> model.describe(object, objects.addObject()));
        return data;
    }

    /**
     * Gives each client a lane. After an unknown outcome, a client continues under another number, so the next new
     * process takes over the lane.
     */
    private int[] lanes() {
        Map<Long, Integer> last = new HashMap<>();
        for (int i = 0; i < operations.size(); i++) {
            last.put(operations.get(i).process(), i);
        }
        Map<Long, Integer> laneOf = new HashMap<>();
        Deque<Integer> abandoned = new ArrayDeque<>();
        int lanes = 0;
        int[] result = new int[operations.size()];
        for (int i = 0; i < result.length; i++) {
            RecordedOperation operation = operations.get(i);
            Integer lane = laneOf.get(operation.process());
            if (lane == null) {
                lane = abandoned.isEmpty() ? lanes++ : abandoned.remove();
                laneOf.put(operation.process(), lane);
            }
            result[i] = lane;
            if (operation.returnedAt() == RecordedOperation.NEVER && last.get(operation.process()) == i) {
                abandoned.add(lane);
            }
        }
        return result;
    }

    /** The faults as bands from their start to their end. A fault without an end is a moment. */
    private void bands(ArrayNode bands, int end) {
        List<History.Fault> faults = report.history().faults();
        boolean startsAfterKill =
                faults.stream().anyMatch(fault -> fault.function().equals("kill"));
        List<History.Fault> open = new ArrayList<>();
        for (History.Fault fault : faults) {
            List<History.Fault> ended = open.stream()
                    .filter(before -> endOf(before).equals(fault.function()) && isSame(before, fault))
                    .toList();
            ended.forEach(before -> band(bands, before, fault.at()));
            open.removeAll(ended);
            // Jepsen records the call of a fault, and then its result.
            Optional<History.Fault> called = open.stream()
                    .filter(before -> before.function().equals(fault.function()) && isSame(before, fault))
                    .findFirst();
            boolean isOnlyEnd = fault.function().startsWith("stop")
                    || (ENDS.containsValue(fault.function())
                            && !fault.function().equals("start"))
                    || (fault.function().equals("start") && startsAfterKill);
            if (ended.isEmpty() && !isOnlyEnd) {
                if (endOf(fault).isEmpty()) {
                    band(bands, fault, fault.at() + 1);
                } else if (called.isPresent()) {
                    open.set(
                            open.indexOf(called.get()),
                            new History.Fault(
                                    fault.function(),
                                    fault.value(),
                                    called.get().at()));
                } else {
                    open.add(fault);
                }
            }
        }
        open.forEach(fault -> band(bands, fault, end));
    }

    private static void band(ArrayNode bands, History.Fault fault, int until) {
        boolean saysAll = fault.function().equals("start") && !fault.value().isEmpty();
        bands.addArray()
                .add(fault.at())
                .add(until)
                .add(saysAll ? fault.value() : (fault.function() + " " + fault.value()).strip());
    }

    private static String endOf(History.Fault fault) {
        return fault.function().startsWith("start-")
                ? "stop-" + fault.function().substring("start-".length())
                : ENDS.getOrDefault(fault.function(), "");
    }

    /**
     * Whether two events are about the same server. Many histories do not say this at the end of a fault. The end of a
     * partition only says that the network is whole again.
     */
    private static boolean isSame(History.Fault one, History.Fault other) {
        return one.function().equals("start")
                || one.value().equals(other.value())
                || one.value().isEmpty()
                || other.value().isEmpty();
    }

    /** Explains the values of the objects. */
    private final class Model<S> {
        private final ObjectModel<S> model;

        Model(ObjectModel<S> model) {
            this.model = model;
        }

        void describe(ObjectReport object, ObjectNode node) {
            node.put("key", object.key().map(Datum::toString).orElse(""));
            node.put("verdict", object.verdict().name());
            node.put("initial", model.describe(model.initial()));
            ArrayNode order = node.putArray("order");
            ArrayNode changes = node.putArray("changes");
            S state = model.initial();
            for (RecordedOperation operation : object.order()) {
                order.add(indexes.get(operation.invokedAt()));
                S after = effect(operation).apply(state).orElse(state);
                if (!effect(operation).observes()) {
                    changes.addArray().add(order.size() - 1).add(shortened(model.describe(after)));
                }
                state = after;
            }
            object.finding().ifPresent(finding -> {
                node.put("stuck", indexes.get(finding.stuck().invokedAt()));
                node.put(
                        "why", finding.why().stream().map(HistoryPage::sentence).collect(Collectors.joining(" ")));
                finding.story().forEach(node.putArray("story")::add);
            });
        }

        private Effect<S> effect(RecordedOperation operation) {
            return model.effect(operation);
        }
    }

    private static String sentence(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    }

    private static String shortened(String text) {
        return text.length() <= 40 ? text : text.substring(0, 39) + "…";
    }
}
