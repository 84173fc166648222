package dev.quorate.server.operators;

import dev.quorate.core.NodeId;
import dev.quorate.server.admin.Request;
import dev.quorate.server.admin.Response;
import dev.quorate.server.admin.Response.Cause;
import dev.quorate.server.admin.Response.Condition;
import dev.quorate.server.members.Member;
import dev.quorate.server.members.Membership;
import dev.quorate.server.members.Roster;
import dev.quorate.server.peers.Introduction;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.replica.Turns;
import dev.quorate.server.turns.Configuration;
import dev.quorate.server.turns.Configuration.Role;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.NodeNames;
import dev.quorate.server.turns.Reply;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Answers the requests of {@code quorate admin}. If the protocol can change its members, only the leader does.
 *
 * @param connected the servers that this one is connected to
 */
public record MemberRequests(Membership membership, Turns replica, Supplier<? extends Collection<NodeId>> connected) {
    private static final Response OVERLOADED =
            new Response.Refused(Cause.NOT_NOW, "the server's request queue is full");

    Response found(String code) {
        Optional<String> possible = membership.foundingCode();
        if (membership.hasJoined()) {
            return membership.roster().code().equals(code) ? founded() : refused("this cluster is founded already");
        } else if (possible.equals(Optional.of(code))) {
            membership.found(code::equals);
            return new Response.Refused(Cause.NOT_NOW, "it has not saved the members yet");
        }
        return possible.<Response>map(Response.OtherCode::new)
                .orElse(new Response.Refused(Cause.NOT_NOW, membership.trouble()));
    }

    /** A founder needs an answer from all others to join. So the operator must stop none before all have joined. */
    private Response founded() {
        List<NodeId> missing = membership.roster().founders().stream()
                .filter(id -> !takesPart(id))
                .toList();
        for (NodeId id : missing) {
            if (membership.applicants().containsKey(id)) {
                return refused("the cluster is founded, but server " + id + " has lost its data meanwhile;"
                        + " `quorate admin status` says what to do");
            }
        }
        return missing.isEmpty()
                ? new Response.Begun()
                : new Response.Refused(
                        Cause.NOT_NOW,
                        "the cluster is founded, but server " + Roster.names(missing)
                                + " does not take part yet; `quorate admin status` says why");
    }

    Response members() {
        return asLeader().orElseGet(() -> {
            Optional<Configuration> now = replica.configuration();
            Set<NodeId> all = new TreeSet<>(membership.roster().present().keySet());
            all.addAll(membership.applicants().keySet());
            now.ifPresent(current -> {
                current.members().forEach(node -> all.add(NodeNames.server(node)));
                all.addAll(membership.unfinishedRemovals());
                all.addAll(membership.unremoved());
            });
            return new Response.Members(
                    now.isEmpty(),
                    now.map(Configuration::committed).orElse(true),
                    all.stream().map(id -> status(id, now)).toList());
        });
    }

    /** The response if this server cannot answer because it does not lead, or is shut out. */
    private Optional<Response> asLeader() {
        ReplicaStatus status = replica.status();
        // A server that has just started knows neither a term nor whether the members can change.
        boolean isFixed = replica.configuration().isEmpty() && status.term() > 0;
        if (membership.isRefused() && status.leader().isEmpty()) {
            // It may run with a data folder that was replaced, and would still call itself a member.
            return Optional.of(new Response.Refused(Cause.NOT_NOW, membership.trouble()));
        }
        return isFixed || status.leads()
                ? Optional.empty()
                : Optional.of(new Response.NotLeader(status.leader().flatMap(this::member)));
    }

    private Optional<Response.Member> member(NodeId id) {
        return Optional.ofNullable(membership.roster().present().get(id))
                .map(member -> new Response.Member(id, member.address()));
    }

    private Response.MemberStatus status(NodeId id, Optional<Configuration> now) {
        Map<NodeId, Member> known = membership.roster().present();
        String address = Optional.ofNullable(membership.applicants().get(id))
                .map(Introduction::address)
                .or(() -> Optional.ofNullable(known.get(id)).map(Member::address))
                .orElse("");
        Role role = now.map(current -> current.role(id)).orElse(known.containsKey(id) ? Role.VOTER : Role.REMOVED);
        return new Response.MemberStatus(id, address, role, condition(id, now));
    }

    private Condition condition(NodeId id, Optional<Configuration> now) {
        if (membership.applicants().containsKey(id)) {
            return Condition.NEW;
        } else if (!membership.roster().present().containsKey(id)) {
            return Condition.UNKNOWN;
        } else if (now.flatMap(current -> lostNode(current, id)).isPresent()) {
            return Condition.NEW;
        } else if (!id.equals(membership.self()) && !connected.get().contains(id)) {
            return Condition.AWAY;
        }
        return takesPart(id) ? Condition.CONNECTED : Condition.JOINING;
    }

    /**
     * A member that is not the present data folder of its server. A deposed leader may admit a new folder while its
     * successor adds the old one again.
     */
    private Optional<NodeId> lostNode(Configuration now, NodeId id) {
        NodeId present = membership.roster().node(id);
        return now.nodesOf(id).stream().filter(node -> !node.equals(present)).findFirst();
    }

    /** Whether a server fully takes part with the data folder that it has now. */
    private boolean takesPart(NodeId id) {
        return id.equals(membership.self()) ? !replica.isImpaired() : membership.takesPart(id);
    }

    /** Begins a step. {@link #members} shows when it is done; until then, it can be repeated. */
    Response change(Request.ChangeMember change) {
        return asLeader().orElseGet(() -> {
            NodeId member = change.member();
            return switch (change.step()) {
                case ADMIT -> admit(member);
                case FORGET -> forget(member);
                case LEARN -> takesPart(member) ? configure(member, Role.LEARNER) : new Response.Begun();
                case VOTE -> configure(member, Role.VOTER);
                case LEAVE -> configure(member, Role.REMOVED);
            };
        });
    }

    private Response admit(NodeId member) {
        if (replica.configuration().isEmpty() && !membership.roster().present().containsKey(member)) {
            return refused("server " + member + " is no member, and "
                    + replica.status().protocol() + " cannot change its members");
        }
        membership.admit(member);
        return new Response.Begun();
    }

    private Response forget(NodeId member) {
        if (replica.configuration().isEmpty()) {
            return membersAreFixed();
        }
        if (membership.remove(member)) {
            return new Response.Begun();
        }
        return new Response.Refused(
                Cause.NOT_NOW,
                replica.configuration().get().excludes(member)
                        ? "no majority of the voters has saved the members yet"
                        : "server " + member + " is still in the quorum, or another change is under way");
    }

    private Response membersAreFixed() {
        return refused(replica.status().protocol() + " cannot change its members");
    }

    /** Asks the leader to let another server lead. */
    void transfer(NodeId to, Consumer<Response> reply) {
        Set<NodeId> present = membership.roster().present().keySet();
        if (!present.contains(to)) {
            reply.accept(refused("unknown server " + to + "; the cluster's servers are " + Roster.names(present)));
            return;
        } else if (replica.status().leads() && condition(to, replica.configuration()) != Condition.CONNECTED) {
            // Clients would wait until the attempt has timed out.
            reply.accept(new Response.Refused(
                    Cause.NOT_NOW, "server " + to + " cannot take over now; see `quorate admin list`"));
            return;
        }
        Input.Transfer transfer = new Input.Transfer(membership.roster().node(to), answer -> {
            if (answer instanceof Reply.NotLeader other) {
                reply.accept(new Response.NotLeader(other.leader().flatMap(this::member)));
            } else {
                reply.accept(answer instanceof Reply.Refused why ? refused(why.why()) : new Response.Begun());
            }
        });
        if (!replica.mailbox().offer(transfer)) {
            reply.accept(OVERLOADED);
        }
    }

    private Response configure(NodeId member, Role role) {
        Optional<Configuration> now = replica.configuration();
        if (now.isEmpty()) {
            return membersAreFixed();
        }
        Optional<NodeId> lost = lostNode(now.get(), member);
        if (lost.isPresent() && role != Role.REMOVED) {
            // A late request. The operator's command will see the lost node, and remove it first.
            return new Response.Begun();
        } else if (role == Role.LEARNER && now.get().role(member) == Role.VOTER) {
            // A late one, too. Another command has promoted the server meanwhile, and has said so.
            return new Response.Begun();
        }
        NodeId node = lost.orElse(membership.roster().node(member));
        Set<NodeId> voters = new TreeSet<>(now.get().voters());
        voters.remove(node);
        if (role == Role.VOTER) {
            voters.add(node);
        }
        Set<NodeId> here = new TreeSet<>(Set.of(membership.roster().node(membership.self())));
        connected.get().stream()
                .filter(this::takesPart)
                .forEach(id -> here.add(membership.roster().node(id)));
        here.retainAll(voters);
        if (voters.isEmpty()) {
            return refused("a cluster needs at least one voter");
        } else if (2 * here.size() <= voters.size()) {
            // Nothing could be committed after this change, not even its own end.
            return refused("after this change, only " + here.size() + " of " + voters.size()
                    + " voters would take part, which is no majority; first start the other servers, or see"
                    + " whether they are behind, or their disks are full or hang");
        } else if (!voters.equals(now.get().voters()) && !membership.confirm(voters)) {
            // A promotion may have become impossible, so its command must look at the members again.
            return role == Role.VOTER
                    ? new Response.Begun()
                    : new Response.Refused(
                            Cause.NOT_NOW,
                            "too few of the remaining voters have saved the members; first start or remove those that"
                                    + " are down, or whose disks are full or hang");
        }
        Input.Configure change =
                new Input.Configure(node, role, replica.status().term(), now.get());
        return replica.mailbox().offer(change) ? new Response.Begun() : OVERLOADED;
    }

    private static Response refused(String why) {
        return new Response.Refused(Cause.INVALID, why);
    }
}
