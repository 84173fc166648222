package dev.quorate.conformance.server.replicas;

import static dev.quorate.harness.simulation.Environment.SECOND;

import dev.quorate.core.NodeId;
import dev.quorate.harness.simulation.Environment;
import dev.quorate.server.admin.MemberChanges;
import dev.quorate.server.admin.NoAnswerException;
import dev.quorate.server.admin.Request;
import dev.quorate.server.admin.Request.MemberStep;
import dev.quorate.server.admin.Response;
import dev.quorate.server.admin.Response.Condition;
import dev.quorate.server.members.Member;
import dev.quorate.server.members.Membership;
import dev.quorate.server.turns.Configuration.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Adds and removes servers at random, and swaps the disks of those that are out. It interrupts many of its commands, and
 * faults strike between their steps. So what a leader has decided may arrive long after its successor has decided the
 * opposite.
 */
final class ImpatientOperator implements MemberChanges.Cluster {
    private static final long MAX_PATIENCE = 3 * SECOND;
    private static final long MAX_FAULT = 8 * SECOND;
    private static final long MAX_RECOVERY = 20 * SECOND;

    private final SimulatedCluster cluster;
    private final Environment environment;
    private final SimulatedOperator patient;
    private final Faults faults;
    private final SplittableRandom random;

    /** The servers whose last command was a removal that has ended. */
    private final Set<NodeId> removed = new HashSet<>();

    /** The highest term whose leader was asked for a step. */
    private long term;

    private long givesUpAt;
    private MemberStep lastStep = MemberStep.VOTE;

    private static final class Interrupted extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    ImpatientOperator(SimulatedCluster cluster, SimulatedOperator patient, Faults faults, SplittableRandom random) {
        this.cluster = cluster;
        this.patient = patient;
        this.faults = faults;
        this.random = random;
        environment = cluster.environment;
    }

    /** Works until the faults end at this time, and checks what it has left. Returns the servers that do not vote. */
    List<SimulatedServer> run(long end) {
        cluster.servers.forEach(SimulatedServer::listAll);
        List<SimulatedServer> majority = new ArrayList<>();
        environment.agenda.in(Math.max(0, end - 1 - environment.now()), () -> majority.addAll(leaveABareMajority()));
        SimulatedServer server = cluster.anyServer(random);
        while (!environment.isCalm()) {
            // Only commands about the same server can contradict each other.
            server = random.nextInt(4) == 0 ? cluster.anyServer(random) : server;
            givesUpAt = environment.now() + random.nextLong(MAX_PATIENCE);
            try {
                command(server);
            } catch (Interrupted e) {
                faults.tell("commands interrupted", "the operator gives up");
            } catch (IllegalArgumentException | NoAnswerException refused) {
                environment.statistics.count("commands refused");
            }
            patient.pause(SimulatedOperator.RETRY_MILLIS);
        }
        // Every late decision has arrived by then.
        patient.pause(5000);
        majority.forEach(one -> majority.forEach(other -> checkAccepts(one, other)));
        cluster.servers.forEach(one -> one.switchOff(false));
        return check();
    }

    /** The others go down before the late writes end, so they cannot overrule these. */
    private List<SimulatedServer> leaveABareMajority() {
        Optional<Response.Members> all =
                patient.askOnce(new Request.Members(), Response.Members.class).filter(any -> cluster.term() >= term);
        List<SimulatedServer> voters = cluster.servers.stream()
                .filter(server -> all.isPresent() && all.get().committed() && has(all.get(), server, Role.VOTER))
                .toList();
        List<SimulatedServer> left = new ArrayList<>(voters);
        while (left.size() > voters.size() / 2 + 1) {
            SimulatedServer down = left.remove(random.nextInt(left.size()));
            faults.tell("voters switched off", down.id + " goes down");
            down.switchOff(true);
        }
        return left;
    }

    private void checkAccepts(SimulatedServer one, SimulatedServer other) {
        long folder = membership(other).introduction().folder();
        if (membership(one).roster().member(other.id).map(Member::folder).orElse(0L) != folder) {
            throw cluster.stuck("VotersAreAccepted", "in a bare majority, one voter shuts out another");
        }
    }

    private static Membership membership(SimulatedServer server) {
        return server.life().orElseThrow().parts.membership();
    }

    private void command(SimulatedServer server) {
        MemberChanges changes = new MemberChanges(this, doing -> {}, Duration.ofDays(1));
        long voters = members().members().stream()
                .filter(one -> one.role() == Role.VOTER)
                .count();
        // With fewer than three voters, a majority is everybody.
        int choice = random.nextInt(voters < 3 ? 2 : 0, 8);
        if (choice < 3) {
            changes.remove(server.id);
            faults.tell("servers removed", server.id + " was removed");
            removed.add(server.id);
        } else if (choice < 7) {
            changes.add(server.id);
        } else if (isOut(server, members())) {
            faults.tell("disks swapped", server.id + " gets its other disk");
            server.swapDisk();
        }
    }

    /** A deposed leader may not know that the server votes again. */
    private boolean isOut(SimulatedServer server, Response.Members all) {
        return all.committed()
                && cluster.term() >= term
                && !has(all, server, Role.VOTER)
                && !has(all, server, Role.LEARNER);
    }

    private static boolean has(Response.Members all, SimulatedServer server, Role role) {
        return all.members().stream().anyMatch(member -> member.id().equals(server.id) && member.role() == role);
    }

    private List<SimulatedServer> check() {
        patient.pause(3000);
        long deadline = environment.now() + MAX_RECOVERY;
        while (healthyMembers().isEmpty()) {
            if (environment.now() > deadline) {
                throw cluster.stuck("VotersAreAccepted", "a voter is shut out, although all faults have ended");
            }
            patient.pause(SimulatedOperator.RETRY_MILLIS);
        }
        Response.Members all = healthyMembers().orElseThrow();
        for (SimulatedServer voter : cluster.servers) {
            if (has(all, voter, Role.VOTER) && !removed.stream().allMatch(membership(voter)::wasRemoved)) {
                throw cluster.stuck("RemovalsLast", "a voter takes a removed server for a member");
            }
        }
        return cluster.servers.stream()
                .filter(server -> !has(all, server, Role.VOTER))
                .toList();
    }

    private Optional<Response.Members> healthyMembers() {
        return patient.askOnce(new Request.Members(), Response.Members.class)
                .filter(all -> all.committed()
                        && all.members().stream()
                                .allMatch(one -> one.role() != Role.VOTER || one.condition() == Condition.CONNECTED));
    }

    @Override
    public Response.Members members() {
        while (true) {
            Optional<Response.Members> all = patient.askOnce(new Request.Members(), Response.Members.class);
            if (all.isPresent()) {
                return all.get();
            }
            pause(SimulatedOperator.RETRY_MILLIS);
        }
    }

    @Override
    public void change(NodeId member, MemberStep step) {
        if (step != MemberStep.LEAVE && step != MemberStep.FORGET) {
            removed.remove(member);
        }
        if (step != lastStep) {
            lastStep = step;
            faults.tell("steps of commands", "the operator asks for %s of %s".formatted(step, member));
            strike();
        }
        while (true) {
            term = Math.max(term, cluster.term());
            if (patient.askOnce(new Request.ChangeMember(member, step), Response.Begun.class)
                    .isPresent()) {
                return;
            }
            pause(SimulatedOperator.RETRY_MILLIS);
        }
    }

    private void strike() {
        if (environment.isCalm() || random.nextBoolean()) {
            return;
        }
        SimulatedServer any = cluster.anyServer(random);
        boolean isAtLeader = random.nextInt(4) > 0;
        faults.delayMembers(
                isAtLeader ? cluster.leader().orElse(any) : any,
                random.nextLong(random.nextInt(4) == 0 ? MAX_RECOVERY : MAX_FAULT),
                !isAtLeader && random.nextBoolean());
        Faults.Kind kind = List.of(Faults.Kind.TRANSFER, Faults.Kind.TRANSFER, Faults.Kind.PARTITION, Faults.Kind.CRASH)
                .get(random.nextInt(4));
        Faults.Fault next = new Faults.Fault(0, kind, random.nextLong(MAX_PATIENCE), random.nextLong());
        environment.agenda.in(random.nextLong(MAX_PATIENCE), () -> {
            if (!environment.isCalm()) {
                faults.strike(next);
            }
        });
    }

    @Override
    public void pause(long millis) {
        if (environment.now() > givesUpAt || environment.isCalm()) {
            throw new Interrupted();
        }
        patient.pause(millis);
    }
}
