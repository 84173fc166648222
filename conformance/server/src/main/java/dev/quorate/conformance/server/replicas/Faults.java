package dev.quorate.conformance.server.replicas;

import static dev.quorate.harness.simulation.Environment.SECOND;

import dev.quorate.harness.simulation.Environment;
import dev.quorate.harness.simulation.Profile.Setting;
import dev.quorate.server.admin.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The faults of one simulated run. They are planned before it begins, and each has a seed of its own. So a run can be
 * repeated without some of them, and the others still do the same.
 */
final class Faults {
    /** Longer than every timer of a server. */
    private static final long MAX_JUMP = 10 * SECOND;

    /** How long a link holds its messages if no new leaders come. */
    private static final long MAX_HOLD = 4 * SECOND;

    /** How long a leader may last meanwhile. */
    private static final long MAX_REIGN = SECOND / 2;

    enum Kind {
        PARTITION(Setting.PARTITION_EVERY),
        HOLD(ServerSettings.HOLD_EVERY),
        BREAK(Setting.BREAK_EVERY),
        PAUSE(ServerSettings.PAUSE_EVERY),
        CRASH(Setting.CRASH_EVERY),
        DISK_FAULT(ServerSettings.DISK_FAULT_EVERY),
        TRANSFER(ServerSettings.TRANSFER_EVERY);

        @SuppressWarnings("ImmutableEnumChecker")
        private final Setting every;

        Kind(Setting every) {
            this.every = every;
        }
    }

    /**
     * A planned fault.
     *
     * @param micros how long it lasts, if it is a partition or a pause
     */
    record Fault(long time, Kind kind, long micros, long seed) {}

    private final SimulatedCluster cluster;
    private final Environment environment;
    private final List<SimulatedClient> clients;
    private final List<String> story = new ArrayList<>();

    /** What ends each fault that still lasts. */
    private final List<Runnable> repairs = new ArrayList<>();

    /** The server that has lost its disk. No other one may lose its disk until this one is replaced. */
    Optional<SimulatedServer> emptied = Optional.empty();

    /** The leader that was last asked to hand over. */
    private Optional<SimulatedServer> deposed = Optional.empty();

    private boolean isHolding;

    Faults(SimulatedCluster cluster, List<SimulatedClient> clients) {
        this.cluster = cluster;
        this.clients = clients;
        environment = cluster.environment;
    }

    /**
     * Plans the faults of a run that takes this long. Those of one kind follow each other. If they piled up, the cluster would
     * stand still, and there would be nothing to get wrong.
     */
    static List<Fault> plan(Environment environment, long micros, SplittableRandom random) {
        List<Fault> plan = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            long time = environment.faultTime(kind.every, random);
            while (environment.settings.micros(kind.every) > 0 && time < micros) {
                boolean lasts = kind == Kind.PARTITION || kind == Kind.PAUSE;
                long duration = lasts ? environment.faultTime(Setting.PARTITION_FOR, random) : 0;
                plan.add(new Fault(time, kind, duration, random.nextLong()));
                time += kind == Kind.HOLD ? MAX_HOLD / 2 : duration;
                time += environment.faultTime(kind.every, random);
            }
        }
        plan.sort(Comparator.comparingLong(Fault::time));
        return plan;
    }

    /** The faults so far, a line each. */
    List<String> story() {
        return story;
    }

    void tell(String what, String how) {
        environment.statistics.count(what);
        story.add(String.format(Locale.ROOT, "%.3f s: %s", environment.now() / 1e6, how));
    }

    void strike(Fault fault) {
        SplittableRandom random = new SplittableRandom(fault.seed());
        SimulatedServer any = cluster.anyServer(random);
        SimulatedServer target = environment.chance(ServerSettings.AT_LEADER, random)
                ? cluster.leader().orElse(any)
                : any;
        SimulatedServer other = other(target, random);
        switch (fault.kind()) {
            case PARTITION -> part(target, other, fault.micros(), random);
            case HOLD -> cluster.leader().ifPresent(leader -> hold(target, other, random));
            case BREAK -> {
                tell("connections broken", "the connection from %s to %s breaks".formatted(target.id, other.id));
                cluster.network.link(target.number, other.number).close();
            }
            case PAUSE -> target.life().ifPresent(life -> pause(target, life, fault.micros(), random));
            case CRASH -> crash(target, random);
            case DISK_FAULT -> harm(target, random);
            case TRANSFER -> cluster.leader().ifPresent(leader -> transfer(leader, random));
        }
    }

    /** Lets the writes of a server's members end late, or fail for lack of space. Its snapshots fare the same. */
    void delayMembers(SimulatedServer target, long micros, boolean isFull) {
        if (isFull) {
            tell("full disks", "the disk of %s is full for %d ms".formatted(target.id, micros / 1000));
            target.refuseWrites();
            environment.agenda.in(micros, lasting(() -> target.limitDisk(Long.MAX_VALUE)));
        } else {
            target.life().ifPresent(life -> {
                tell("members saved late", "%s saves no members for %d ms".formatted(target.id, micros / 1000));
                life.background.hang();
                environment.agenda.in(micros, lasting(life.background::repair));
            });
        }
    }

    private SimulatedServer other(SimulatedServer than, SplittableRandom random) {
        int size = cluster.servers.size();
        return cluster.servers.get((than.number + random.nextInt(1, size)) % size);
    }

    private void transfer(SimulatedServer leader, SplittableRandom random) {
        // An operator would not choose a server that the leader cannot reach.
        SimulatedServer any = Stream.generate(() -> other(leader, random))
                .limit(10)
                .filter(one -> cluster.network.areConnected(leader.number, one.number))
                .findFirst()
                .orElse(other(leader, random));
        SimulatedServer to = deposed.filter(
                        former -> !former.equals(leader) && environment.chance(ServerSettings.AGAIN, random))
                .orElse(any);
        deposed = Optional.of(leader);
        tell("transfers", "%s is asked to let %s lead".formatted(leader.id, to.id));
        SimulatedServer.Life life = leader.life().orElseThrow();
        life.process.run(() -> life.ask(new Request.Transfer(to.id)));
    }

    /** Separates a server from another one, or some servers from all others; in one direction or in both. */
    private void part(SimulatedServer target, SimulatedServer other, long micros, SplittableRandom random) {
        List<SimulatedServer> side = new ArrayList<>();
        List<SimulatedServer> rest = new ArrayList<>(List.of(other));
        side.add(target);
        if (!environment.chance(Setting.PARTIAL, random)) {
            cluster.servers.stream()
                    .filter(server -> !server.equals(target) && !server.equals(other))
                    .forEach(server -> (random.nextInt(4) == 0 ? side : rest).add(server));
        }
        boolean isOneWay = environment.chance(Setting.ONE_WAY, random);
        boolean holds = environment.chance(ServerSettings.STALLS, random);
        boolean isOutward = random.nextBoolean();
        List<SimulatedServer> from = isOutward ? side : rest;
        List<SimulatedServer> to = isOutward ? rest : side;
        tell(
                "partitions",
                "messages %s %s %s %s are %s for %d ms"
                        .formatted(
                                isOneWay ? "from" : "between",
                                names(from),
                                isOneWay ? "to" : "and",
                                names(to),
                                holds ? "held" : "lost",
                                micros / 1000));
        for (SimulatedServer one : from) {
            for (SimulatedServer two : to) {
                block(cluster.network.link(one.number, two.number), holds, micros);
                if (!isOneWay) {
                    block(cluster.network.link(two.number, one.number), holds, micros);
                }
            }
        }
        clients.forEach(client -> client.flood((int) environment.profile().get(ServerSettings.BACKLOG)));
    }

    static String names(List<SimulatedServer> servers) {
        return servers.stream().map(server -> server.id.name()).sorted().collect(Collectors.joining(", "));
    }

    private void block(SimulatedNetwork.Link link, boolean holds, long micros) {
        environment.agenda.in(micros, lasting(holds ? link.hold() : link.cut()));
    }

    /** Holds the messages on a link while up to three leaders are deposed. */
    private void hold(SimulatedServer target, SimulatedServer other, SplittableRandom random) {
        if (isHolding) {
            return;
        }
        isHolding = true;
        boolean isOutward = random.nextInt(5) > 0;
        SimulatedServer from = isOutward ? target : other;
        SimulatedServer to = isOutward ? other : target;
        int leaders = random.nextInt(1, 4);
        tell("links held", "messages from %s to %s are held until %d more have led".formatted(from.id, to.id, leaders));
        Runnable deliver = cluster.network.link(from.number, to.number).hold();
        Runnable release = lasting(() -> {
            isHolding = false;
            deliver.run();
        });
        long deadline = environment.now() + MAX_HOLD;
        environment.agenda.in(MAX_HOLD, release);
        // A run without crashes stays without them.
        List<Setting> means = Stream.of(Setting.PARTITION_EVERY, Setting.CRASH_EVERY)
                .filter(kind -> environment.profile().get(kind) > 0 && random.nextBoolean())
                .toList();
        depose(leaders, cluster.term(), deadline, means, random, () -> whenOvertaken(to, deadline, release));
    }

    /** Held messages are only out of date once their receiver has heard of the new term from somebody else. */
    private void whenOvertaken(SimulatedServer receiver, long deadline, Runnable release) {
        if (receiver.life()
                .filter(life -> life.status().term() == cluster.term())
                .isPresent()) {
            release.run();
        } else if (environment.now() < deadline) {
            environment.agenda.in(MAX_REIGN / 10, () -> whenOvertaken(receiver, deadline, release));
        }
    }

    /** Deposes one leader after the other, until {@code leaders} new ones have led after {@code term}. */
    private void depose(
            int leaders, long term, long deadline, List<Setting> means, SplittableRandom random, Runnable then) {
        long now = cluster.term();
        int left = now > term ? leaders - 1 : leaders;
        if (left == 0) {
            then.run();
        } else if (environment.now() < deadline && !environment.isCalm()) {
            cluster.leader().ifPresent(leader -> depose(leader, means, random));
            environment.agenda.in(
                    random.nextLong(MAX_REIGN / 4, MAX_REIGN),
                    () -> depose(left, Math.max(term, now), deadline, means, random, then));
        }
    }

    private void depose(SimulatedServer leader, List<Setting> means, SplittableRandom random) {
        if (means.contains(Setting.CRASH_EVERY)) {
            crash(leader, random);
        } else if (means.contains(Setting.PARTITION_EVERY) || !cluster.canTransfer) {
            part(leader, other(leader, random), random.nextLong(1, 2 * SECOND), random);
        } else {
            transfer(leader, random);
        }
    }

    private void pause(SimulatedServer target, SimulatedServer.Life life, long micros, SplittableRandom random) {
        if (random.nextBoolean()) {
            tell("slow fsyncs", "an fsync of %s takes %d ms".formatted(target.id, micros / 1000));
            life.diskThread.stall(micros, () -> {});
            return;
        }
        tell("pauses", "%s pauses for %d ms".formatted(target.id, micros / 1000));
        environment.agenda.in(micros, lasting(life.process.stop()));
        long timeout = environment.profile().micros(ServerSettings.HANG_UP);
        if (timeout > 0 && timeout < micros) {
            environment.agenda.in(
                    timeout,
                    () -> cluster.servers.forEach(other -> cluster.network.hangUp(target.number, other.number)));
        }
    }

    private void crash(SimulatedServer target, SplittableRandom random) {
        // Two servers need each other to replace one of them. And a cluster must have begun before it can replace one.
        if (environment.chance(Setting.LOST_DISKS, random)
                && cluster.servers.size() > 2
                && emptied.isEmpty()
                && cluster.hasBegun()) {
            tell("disks lost", target.id + " loses its disk");
            emptied = Optional.of(target);
            target.loseDisk();
            return;
        }
        boolean losesPower = random.nextBoolean();
        boolean inStep = environment.chance(Setting.CRASH_IN_STEP, random);
        tell(
                losesPower ? "power losses" : "kills",
                target.id + (losesPower ? " loses power" : " is killed") + (inStep ? " while it writes" : ""));
        target.crash(losesPower ? DiskFault.POWER_LOSS : DiskFault.KILL, inStep ? random.nextInt(1, 9) : 0);
    }

    private void harm(SimulatedServer target, SplittableRandom random) {
        switch (random.nextInt(3)) {
            case 0 -> {
                tell("disk errors", "the disk of " + target.id + " fails");
                target.crash(DiskFault.FAILURE, random.nextInt(1, 9));
            }
            case 1 -> {
                tell("full disks", "the disk of " + target.id + " fills up");
                target.limitDisk(random.nextLong(2_000));
                environment.agenda.in(
                        environment.about(Setting.CRASH_FOR, random), () -> target.limitDisk(Long.MAX_VALUE));
            }
            default ->
                target.life().ifPresent(life -> {
                    long micros = random.nextLong(1, MAX_JUMP);
                    tell("clock jumps", "the clock of %s jumps by %d ms".formatted(target.id, micros / 1000));
                    cluster.jumpedAt = environment.now();
                    life.process.jump(micros);
                    life.wake();
                });
        }
    }

    /** Returns an action that ends a fault, if {@link #stop} has not done so. */
    private Runnable lasting(Runnable repair) {
        repairs.add(repair);
        return () -> {
            if (repairs.remove(repair)) {
                repair.run();
            }
        };
    }

    /** Ends all faults that still last. */
    void stop() {
        environment.calmDown();
        environment.change(ServerSettings.FSYNC, 0);
        cluster.servers.forEach(SimulatedServer::repair);
        while (!repairs.isEmpty()) {
            repairs.remove(0).run();
        }
        cluster.servers.forEach(SimulatedServer::start);
    }
}
