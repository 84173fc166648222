package dev.quorate.conformance.server.replicas;

import dev.quorate.checker.verdict.Failure;
import dev.quorate.core.NodeId;
import dev.quorate.harness.binding.Code;
import dev.quorate.harness.simulation.Violation;
import dev.quorate.server.admin.MemberChanges;
import dev.quorate.server.admin.NoAnswerException;
import dev.quorate.server.admin.Request;
import dev.quorate.server.admin.Response;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Founds a cluster, and changes its servers. It runs the code of {@code quorate admin}, in virtual time. */
final class SimulatedOperator implements MemberChanges.Cluster {
    static final long RETRY_MILLIS = 100;

    private final SimulatedCluster cluster;
    private final long deadline;

    /** @param deadline the time by which it must be done */
    SimulatedOperator(SimulatedCluster cluster, long deadline) {
        this.cluster = cluster;
        this.deadline = deadline;
    }

    /** Founds the cluster, and adds the other servers. Then removes some, and adds them again with empty disks. The faults stop at {@code end}. */
    void resize(Faults faults, long end, SplittableRandom random) {
        List<SimulatedServer> all = cluster.servers;
        faults.tell("clusters founded", "the founders are " + Faults.names(all.subList(0, cluster.founders)));
        found(all.get(random.nextInt(cluster.founders)));
        all.subList(cluster.founders, all.size()).forEach(server -> add(server, faults));
        List<SimulatedServer> leaving;
        if (cluster.environment.settings.get(ServerSettings.RESIZE) > 1) {
            leaving = new ImpatientOperator(cluster, this, faults, random).run(end);
        } else {
            leaving = random.ints(all.size() - 1L, 0, all.size())
                    .distinct()
                    .mapToObj(all::get)
                    .toList();
        }
        for (SimulatedServer server : leaving) {
            faults.tell("servers removed", server.id + " is removed");
            if (members().members().stream().anyMatch(member -> member.id().equals(server.id))) {
                new MemberChanges(this, doing -> {}, Duration.ofDays(1)).remove(server.id);
            }
        }
        for (SimulatedServer server : leaving) {
            server.listAll();
            server.loseDisk();
            add(server, faults);
        }
        cluster.isResizing = false;
    }

    private void found(SimulatedServer founder) {
        String code = "";
        while (cluster.leader().isEmpty()) {
            Request request = new Request.Found(code);
            if (founder.life().flatMap(life -> life.ask(request)).orElse(null) instanceof Response.OtherCode other) {
                code = other.code();
            }
            pause(RETRY_MILLIS);
        }
    }

    private void add(SimulatedServer server, Faults faults) {
        faults.tell("servers added", server.id + " is added");
        replace(server);
    }

    /** Lets time pass until the server fully takes part again. Like a person, it repeats the command until then. */
    void replace(SimulatedServer server) {
        boolean isDone = false;
        while (!isDone) {
            pause(RETRY_MILLIS);
            try {
                new MemberChanges(this, doing -> {}, Duration.ofDays(1)).replace(server.id);
                // Until a leader has met the new disk, it takes the server for the old one, and finds nothing to do.
                isDone = server.life()
                        .filter(life -> life.status().leader().isPresent()
                                && !life.parts.replica().isImpaired())
                        .isPresent();
            } catch (IllegalArgumentException | NoAnswerException refused) {
                cluster.environment.statistics.count("replacements refused");
            }
        }
    }

    @Override
    public Response.Members members() {
        return ask(new Request.Members(), Response.Members.class);
    }

    @Override
    public void change(NodeId member, Request.MemberStep step) {
        ask(new Request.ChangeMember(member, step), Response.Begun.class);
    }

    private <R extends Response> R ask(Request request, Class<R> expected) {
        while (true) {
            Optional<R> answer = askOnce(request, expected);
            if (answer.isPresent()) {
                return answer.get();
            }
            pause(RETRY_MILLIS);
        }
    }

    /** Empty if nobody leads, or the leader gives another answer. */
    <R extends Response> Optional<R> askOnce(Request request, Class<R> expected) {
        return cluster.leader()
                .flatMap(SimulatedServer::life)
                .filter(life -> life.process.isRunning())
                .flatMap(life -> runServers(() -> life.ask(request)))
                .filter(expected::isInstance)
                .map(expected::cast);
    }

    @Override
    public void pause(long millis) {
        if (cluster.environment.now() > deadline) {
            throw cluster.stuck("Liveness", "one minute after the last fault, a change of the servers has not ended");
        }
        runServers(() -> cluster.environment.await(() -> false, millis * 1000));
    }

    /** {@link MemberChanges} refuses a command with an IllegalArgumentException. One from a server is a bug. */
    private <T> T runServers(Supplier<T> work) {
        try {
            return work.get();
        } catch (IllegalArgumentException e) {
            throw new Violation("NoInternalError", Failure.of(Code.thrown(e, this)));
        }
    }
}
