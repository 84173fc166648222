package dev.quorate.judge;

import dev.quorate.judge.adapter.Adapter;
import dev.quorate.judge.adapter.Host;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Calls the adapter of one node, and collects what it reports. */
final class HostedNode implements Host {
    private final int id;
    private final Setup setup;
    private final Random random;
    private final Map<Class<?>, Object> shared;
    private final IntSupplier letterNumbers;
    private Adapter adapter;

    /** What the node has reported in the current call; null between calls. */
    private List<Fact> facts;

    private int[] clock;

    /** A report that made no sense. It is not thrown at once, because the library might catch it. */
    private volatile String nonsense;

    HostedNode(int id, Setup setup, Map<Class<?>, Object> shared, IntSupplier letterNumbers) {
        this.id = id;
        this.setup = setup;
        this.shared = shared;
        this.letterNumbers = letterNumbers;
        // Neighbouring seeds would give java.util.Random the same first numbers.
        random = new Random(new SplittableRandom(setup.seed() * 8 + id).nextLong());
    }

    Adapter adapter() {
        return adapter;
    }

    /** The first report that made no sense; null if all did. */
    String nonsense() {
        return nonsense;
    }

    /** Executes an event, with this vector clock on the messages. */
    List<Fact> call(Adapter.Factory factory, Event event, int[] now) throws Exception {
        List<Fact> reported = new ArrayList<>(4);
        listen(reported, now);
        try {
            switch (event.verb()) {
                case START -> adapter = factory.start(this);
                case TICK -> adapter.tick();
                case DELIVER -> adapter.receive(event.argument(), event.letter().message);
                case PROPOSE -> adapter.propose(Verb.Argument.COMMAND.prefix + event.argument());
                case READ -> adapter.read(event.argument());
                case LEASE_READ -> adapter.leaseRead(event.argument());
                case RESTART -> adapter.restart();
                case SNAPSHOT -> adapter.snapshot();
                case TRANSFER -> adapter.transfer(event.argument());
                case ADD -> adapter.add(event.argument());
                case REMOVE -> adapter.remove(event.argument());
                case VIEW -> adapter.view(view(event.argument()));
                case TIMEOUT, PARTITION, HEAL -> throw new IllegalStateException("not an event at a node: " + event);
            }
        } finally {
            listen(null, now);
        }
        return reported;
    }

    private static Set<Integer> view(int nodes) {
        return new TreeSet<>(NodeSet.list(nodes));
    }

    private synchronized void listen(List<Fact> list, int[] now) {
        facts = list;
        clock = now;
    }

    private synchronized void report(Fact fact) {
        if (facts == null) {
            refuse("reported \"%s\" while the judge was not calling it".formatted(fact));
        } else {
            facts.add(fact);
        }
    }

    private synchronized void refuse(String problem) {
        nonsense = nonsense == null ? "n" + id + " " + problem : nonsense;
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public List<Integer> nodes() {
        return NodeSet.list(NodeSet.all(setup.nodes()));
    }

    @Override
    public List<Integer> voters() {
        return NodeSet.list(NodeSet.all(setup.voters()));
    }

    @Override
    public long seed() {
        return setup.seed();
    }

    @Override
    public Random random() {
        return random;
    }

    @Override
    public <T> T shared(Class<T> type, Supplier<T> create) {
        if (!shared.containsKey(type)) {
            shared.put(type, create.get());
        }
        return type.cast(shared.get(type));
    }

    @Override
    public synchronized void send(int to, Object message, Summary summary) {
        if (to < 1 || to > setup.nodes()) {
            refuse("sent a message to node %d, but the nodes are 1 to %d".formatted(to, setup.nodes()));
        } else if (summary == null) {
            refuse("sent a message without a summary");
        } else {
            report(new Letter(letterNumbers.getAsInt(), id, to, message, summary, clock));
        }
    }

    @Override
    public void stored(Write write) {
        if (write == null) {
            refuse("reported a write that is null");
        } else {
            report(new Fact.Stored(write));
        }
    }

    @Override
    public void applied(long index, String command) {
        if (index < 1 || command == null || command.isEmpty()) {
            refuse("applied \"%s\" at index %d; report only commands, with indexes from 1".formatted(command, index));
        } else {
            report(new Fact.Applied(index, command));
        }
    }

    @Override
    public void succeeded(long index, String command) {
        if (index < 1) {
            refuse("reported the success of %s at index %d; indexes count from 1".formatted(command, index));
        } else {
            report(new Fact.Succeeded(index, command));
        }
    }

    @Override
    public void refused(String command) {
        report(new Fact.Refused(command));
    }

    @Override
    public void restored(long index) {
        if (index < 0) {
            refuse("restored the state at index " + index);
        } else {
            report(new Fact.Restored(index));
        }
    }

    @Override
    public void answered(int read, long index) {
        report(new Fact.Answered(read, index));
    }
}
