package dev.quorate.harness.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.core.NodeId;
import dev.quorate.core.Timing;
import dev.quorate.harness.binding.Binding;
import dev.quorate.harness.binding.ChannelRules;
import dev.quorate.harness.binding.Constants;
import dev.quorate.harness.binding.Simulation;
import dev.quorate.harness.relay.Relay.Fault;
import dev.quorate.harness.simulation.Observer;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.harness.simulation.ReadMode;
import dev.quorate.harness.simulation.Simulator;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What goes wrong when somebody uses the harness for the first time. Each mistake gives a message that helps. */
class FirstStepsTest {
    @TempDir
    private Path folder;

    /** A binding that nobody outside this class can use. */
    private static final class Hidden extends Binding<Node, Event, Message> {
        private Hidden() {
            super("hidden", Node.class, Event.class, Message.class, constants -> new Relay(Fault.NONE));
        }
    }

    /** A protocol in which all nodes connect, and then nothing more happens. Its timers go on. */
    private static final class Resting extends Binding<Node, Event, Message> {
        Resting() {
            super("resting", Node.class, Event.class, Message.class, constants -> new Relay(Fault.NONE));
        }

        @Override
        public Optional<ChannelRules<Node, Message>> connections() {
            return new RelayBinding().connections();
        }

        @Override
        public Simulation<Node, Event, ?> simulation(Constants constants) {
            NodeId first = constants.nodes().get(0);
            return simulated(() -> new Timing<>() {
                @Override
                public int timers() {
                    return 1;
                }

                @Override
                public void started(Timers timers) {
                    timers.start(0, 1_000, 20_000);
                }

                @Override
                public void stepped(Node before, Event event, Node after, Timers timers) {
                    started(timers);
                }

                @Override
                public List<Event> due(NodeId node, int timer, Node state) {
                    return node.equals(first) ? List.of() : List.of(new Event.Connect(node, first));
                }
            });
        }
    }

    @Test
    void aProtocolThatComesToRestEndsTheRun() {
        Simulator.Result result = simulate(new Resting(), 20);
        assertTrue(result.steps() >= 20, result::toString);
        assertTrue(result.runs() > 1, result::toString);
        BadInputException nothing = assertThrows(BadInputException.class, () -> simulate(new Hidden(), 20));
        assertTrue(nothing.getMessage().contains("no timers"), nothing::getMessage);
    }

    private static Simulator.Result simulate(Binding<Node, Event, Message> binding, long steps) {
        Profile calm = Profile.of("calm").with(Setting.CLIENTS, 0);
        return Simulator.simulate(
                binding,
                new Simulator.Options(3, 1, steps, 1_000, Optional.empty(), calm, ReadMode.LOG),
                new Observer<>() {},
                line -> {});
    }

    @Test
    void aBindingThatIsNotPublicIsNamed() throws Exception {
        write("META-INF/services/" + Binding.class.getName(), Hidden.class.getName() + "\n");
        List<URL> classes = new ArrayList<>(List.of(folder.toUri().toURL()));
        String path = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        for (String entry : path.split(File.pathSeparator, -1)) {
            classes.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(classes.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            InvocationTargetException failure = assertThrows(
                    InvocationTargetException.class,
                    () -> loader.loadClass(Binding.class.getName())
                            .getMethod("specs")
                            .invoke(null));
            assertEquals(
                    BadInputException.class.getName(),
                    failure.getCause().getClass().getName());
            String message = failure.getCause().getMessage();
            assertTrue(message.contains(Hidden.class.getName()) && message.contains("must name public"), message);
        }
    }

    @Test
    void anExceptionInTheUsersConstructorIsTheUsers() {
        Binding<Node, Event, Message> binding = new Binding<>("mine", Node.class, Event.class, Message.class, all -> {
            throw new IllegalStateException("no quorum size");
        }) {};
        BadInputException failure = assertThrows(BadInputException.class, () -> binding.protocol(Map.of()));
        assertTrue(
                failure.getMessage().matches("mine: .* the code throws .*: no quorum size at .*FirstStepsTest.*"),
                failure::getMessage);
    }

    private void write(String file, String text) throws IOException {
        Path path = folder.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }
}
