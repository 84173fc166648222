package dev.quorate.server.members;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.quorate.core.NodeId;
import dev.quorate.server.peers.Introduction;
import dev.quorate.server.peers.Refusal;
import dev.quorate.server.peers.Transport;
import dev.quorate.server.replica.Turns;
import dev.quorate.server.storage.DiskFullException;
import dev.quorate.server.turns.BackgroundTask;
import dev.quorate.server.turns.Configuration;
import dev.quorate.server.turns.Input;
import dev.quorate.server.turns.Mailbox;
import dev.quorate.server.turns.NodeNames;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows who is who in the cluster: which data folder and which address each member has. It decides when a server with a
 * new data folder takes part, and which servers may connect. It runs in the turns of the replica, and before there is
 * one, in those of the {@link Participant}. Only the methods that say so may be called by other threads.
 */
public final class Membership implements Service, Transport.Handler {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    public static final long NOTICE_MICROS = 1_000_000;
    private static final int MAX_APPLICANTS = 100;

    /** A server without a notice for this long takes no turns, although its connections may be open. */
    public static final long SILENT_MICROS = 3 * NOTICE_MICROS;

    /** A new server dials every two seconds. One that was started by mistake must not pass for a lost disk for ever. */
    private static final long APPLICANT_MICROS = 10_000_000;

    private final NodeId self;
    private final boolean hasTls;
    private final Founding founding;
    private final ServerConnections network;
    private final Consumer<Roster> disk;

    /** While a roster is being saved, all decisions wait. Each result continues its decision in a turn. */
    private final BackgroundTask<Runnable> saving;

    private final Mailbox<Input> mailbox;
    private volatile Optional<Turns> replica = Optional.empty();

    private volatile Roster roster;

    /** What members have told this server, whether or not it could save that. A sick disk must delay no removal. */
    private volatile Roster told;

    private final Set<NodeId> tellers = ConcurrentHashMap.newKeySet();
    private final Set<Long> earlierFolders = ConcurrentHashMap.newKeySet();

    private volatile boolean joined;
    private volatile String trouble = "";

    /** The code of the cluster that this server could found now. */
    private volatile Optional<String> foundingCode = Optional.empty();

    /** Which cluster an operator wants to found, by its code. A restart forgets this. */
    private Predicate<String> ordered = code -> false;

    /** Members of a running cluster that have called this new server, and are not in its start command. */
    private final Set<NodeId> callers = new ConcurrentSkipListSet<>();

    /** The last notice of each other server. Only needed before this server has joined. */
    private final Map<NodeId, Notice> heard = new TreeMap<>();

    /** The servers that refuse this one, and why. */
    private final Map<NodeId, String> refusals = new ConcurrentSkipListMap<>();

    /** New servers that were refused, and wait until somebody admits them. */
    private final Map<NodeId, Introduction> applicants = new ConcurrentSkipListMap<>();

    private final Map<NodeId, Long> appliedAt = new TreeMap<>();

    /** The servers that were accepted before this one had joined. Its roster may have other folders for them. */
    private final Map<NodeId, Introduction> unchecked = new ConcurrentSkipListMap<>();

    private final Set<NodeId> connected = new ConcurrentSkipListSet<>();

    /** Servers that will be told the roster in the next turn. */
    private final Set<NodeId> untold = ConcurrentHashMap.newKeySet();

    /** Tasks from other threads for the next turn. */
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

    /** The last notice of each server that fully takes part, by its own account. */
    private final Map<NodeId, Account> accounts = new ConcurrentHashMap<>();

    /** Whether the others were told that they cannot count on this server. */
    private boolean toldImpaired;

    private long nextNotice;

    /**
     * Whether messages of a replaced server may still wait in the mailbox. They were sent by the old server, and must
     * not arrive after the new one has begun. So nobody hears of the new one before they were handled.
     */
    private boolean hasLeftovers;

    /** How many tasks in the mailbox wait behind such messages. */
    private int sweeps;

    /** When the present turn began. */
    private long turnAt;

    private long savingSince;

    /** Until when the last lack of space is worth an alarm. Each notice leads to another attempt. */
    private long fullUntil = Long.MIN_VALUE;

    private record Account(Notice notice, long heardAt) {}

    /**
     * Creates the membership of a server.
     *
     * @param hasTls whether servers prove their ids. Only then is it of use to distrust some
     * @param own the roster in the start command: as founders all servers, and as member only this one
     * @param saved the roster on disk; empty if this server has not joined the cluster yet
     * @param disk makes a roster durable, in place of the previous one
     * @param background runs {@code disk}
     * @param mailbox the server's inputs
     */
    public Membership(
            NodeId self,
            boolean hasTls,
            Roster own,
            Optional<Roster> saved,
            ServerConnections network,
            Consumer<Roster> disk,
            Executor background,
            Mailbox<Input> mailbox) {
        this.self = self;
        this.hasTls = hasTls;
        this.network = network;
        this.disk = disk;
        this.mailbox = mailbox;
        saving = new BackgroundTask<>(background, mailbox::wake);
        founding = new Founding(self, own);
        joined = saved.isPresent();
        String address = own.entry(self).address();
        roster = saved.map(known -> known.with(self, known.entry(self).at(address)))
                .orElse(own);
        told = new Roster(Set.of(), Map.of());
        decide();
    }

    /** Connects to the other members. Must be called before the first turn, when there is a network. */
    public void connect() {
        roster.members().forEach((id, member) -> {
            if (member.isRemoved()) {
                // The start command may still name it.
                network.disconnect(id);
            } else if (!id.equals(self)) {
                network.connect(id, member.address());
            }
        });
    }

    /** This server. */
    public NodeId self() {
        return self;
    }

    /** Whether this server takes part in the protocol. Any thread may ask. */
    public boolean hasJoined() {
        return joined;
    }

    /** The members as this server knows them. Any thread may ask. */
    public Roster roster() {
        return roster;
    }

    /** Whether a server was removed, as far as this one has heard. The roster may not say so yet. Any thread may ask. */
    public boolean wasRemoved(NodeId id) {
        return removal(id).isPresent();
    }

    /** The entry that says so. It differs from that of any earlier removal. Any thread may ask. */
    public Optional<Member> removal(NodeId id) {
        return Stream.of(roster, told)
                .flatMap(known -> known.member(id).stream())
                .reduce(Member::newer)
                .filter(Member::isRemoved);
    }

    /** Whether this process has the word of a majority, one of which knows each finished removal. Any thread may ask. */
    public boolean hasHeardMajority() {
        Set<NodeId> voters = replica.flatMap(Turns::configuration)
                .map(now -> now.voters().stream().map(NodeNames::server).collect(Collectors.toSet()))
                .orElseGet(roster::founders);
        return 2
                        * Sets.filter(voters, id -> id.equals(self) || tellers.contains(id))
                                .size()
                > voters.size();
    }

    /** The address of a server, also if this one could not save it; empty if it knows none. Any thread may ask. */
    public String address(NodeId id) {
        return Stream.of(roster, told)
                .flatMap(known -> known.member(id).stream())
                .reduce(Member::newer)
                .map(Member::address)
                .orElse("");
    }

    /** All servers that are or were members, as far as this one has heard. Any thread may ask. */
    public Set<NodeId> heardOf() {
        return Sets.union(roster.members().keySet(), told.members().keySet());
    }

    /** The servers that were admitted and not removed, also if this one could not save that. Any thread may ask. */
    public Set<NodeId> unremoved() {
        return Sets.filter(heardOf(), id -> !wasRemoved(id));
    }

    /** The data folders in earlier rosters of this process. No other cluster has them. Any thread may ask. */
    public Set<Long> earlierFolders() {
        return Set.copyOf(earlierFolders);
    }

    /** The servers that this one is connected to. Any thread may ask. */
    public List<NodeId> connected() {
        return List.copyOf(connected);
    }

    /** The new servers that wait until somebody admits them. Any thread may ask. */
    public Map<NodeId, Introduction> applicants() {
        return Map.copyOf(applicants);
    }

    /** Whether another member fully takes part with the data folder that it has now. Any thread may ask. */
    public boolean takesPart(NodeId id) {
        Account account = accounts.get(id);
        // Its generation would not do: two leaders may admit the same folder, and the server keeps the first number.
        return roster.member(id)
                .filter(known -> !known.isRemoved()
                        && account != null
                        && known.folder() == account.notice().sender().folder())
                .isPresent();
    }

    /** Why this server does not take part, or why others refuse it; empty if all is well. Any thread may ask. */
    public String trouble() {
        return trouble;
    }

    /** Whether another server refuses this one, because it is no member or has other data. Any thread may ask. */
    public boolean isRefused() {
        return !refusals.isEmpty();
    }

    /** The code of the cluster that this server could found now, if any. Any thread may ask. */
    public Optional<String> foundingCode() {
        return foundingCode;
    }

    /** Founds a cluster as soon as all its servers are new, and its code is the wanted one. Any thread may call. */
    public void found(Predicate<String> code) {
        later(() -> {
            ordered = code;
            decide();
        });
    }

    // Called by the network's threads.

    @Override
    public void received(NodeId from, byte[] payload) {
        if (!hasTls || isTrusted(from)) {
            overhear(from, new Decoder(ByteBuffer.wrap(payload)));
            // If the mailbox is full, the message is dropped. Protocols must cope with lost messages anyway.
            mailbox.offer(new Input.Received(from, ByteBuffer.wrap(payload)));
        }
    }

    /** Not in a turn, because a replica whose log is full or hangs drops all messages. */
    private void overhear(NodeId from, Decoder message) {
        try {
            if (joined && Kind.read(message) == Kind.MEMBERS) {
                note(Notice.decode(from, message));
            }
        } catch (Decoder.MalformedException | IllegalArgumentException ignored) {
            // The turn that takes the message logs this.
        }
    }

    private synchronized void note(Notice notice) {
        if (notice.hasJoined() && isOfKnownFolder(notice)) {
            told = told.merge(notice.roster()).with(self, roster.entry(self));
            tellers.add(notice.from());
        }
    }

    /** Suppose that a new server believed any certificate. A removed server could call itself a member, and all would hear it. */
    private boolean isTrusted(NodeId other) {
        return joined
                ? roster.member(other).filter(member -> !member.isRemoved()).isPresent() && !wasRemoved(other)
                : founding.own().founders().contains(other);
    }

    @Override
    public Introduction introduction() {
        Member me = roster.entry(self);
        return new Introduction(me.folder(), me.generation(), me.address());
    }

    @Override
    public Optional<Refusal> introduced(NodeId node, Introduction introduction) {
        if (!joined) {
            boolean isUnlisted =
                    introduction.generation() > 0 && !founding.own().founders().contains(node);
            if (isUnlisted && callers.size() < MAX_APPLICANTS && callers.add(node)) {
                later(() -> callBack(node, introduction.address()));
            }
            if (unchecked.size() < MAX_APPLICANTS || unchecked.containsKey(node)) {
                unchecked.put(node, introduction);
            }
            later(this::checkConnections);
            return Optional.empty();
        }
        Optional<Refusal> refusal = Refusals.check(roster, node, introduction);
        if (refusal.isPresent() && introduction.generation() == 0 && applicants.size() < MAX_APPLICANTS) {
            applicants.put(node, introduction);
            later(() -> {
                appliedAt.put(node, turnAt);
                forgetRefusal(node);
            });
        } else if (refusal.isEmpty()) {
            applicants.remove(node);
            later(() -> learn(node, introduction));
        }
        return refusal;
    }

    @Override
    public void refused(NodeId by, Refusal refusal) {
        if (refusal.reason() == Refusal.Reason.FOLDER || refusal.reason() == Refusal.Reason.UNKNOWN_PEER) {
            later(() -> {
                if (applicants.containsKey(by) || (joined && !isTrusted(by))) {
                    // Its folder is empty, or it was removed, so it cannot know who is a member.
                    return;
                }
                heard.remove(by);
                refusals.put(by, refusal.text());
                foundingCode = Optional.empty();
                complain("");
            });
        }
    }

    @Override
    public void connected(NodeId to) {
        connected.add(to);
        untold.add(to);
        later(() -> forgetRefusal(to));
    }

    private void forgetRefusal(NodeId by) {
        if (refusals.remove(by) != null) {
            complain("");
        }
    }

    @Override
    public void disconnected(NodeId from) {
        connected.remove(from);
    }

    // Called between the turns. These steps do nothing while a roster is being saved, and must be repeated. If they
    // waited for the disk, they might be taken in a later term, and overrule what the operator has ordered since.

    /**
     * Accepts the data folder of a new server that was refused before. Its id is either unknown, or that of a member
     * that it replaces. Does nothing if the old server still belongs to a quorum.
     */
    public void admit(NodeId id) {
        Introduction applicant = applicants.get(id);
        // The network's thread may have noted an applicant again, just when it was admitted.
        if (applicant != null && Refusals.check(roster, id, applicant).isPresent() && isOut(id)) {
            Turns own = replica.orElseThrow();
            long term = own.configuration().isPresent()
                    ? Member.NEW_NODE
                    : own.status().term();
            decideOn(Set.of(id), before -> before.next(applicant.folder(), applicant.address(), term));
        }
    }

    /**
     * Refuses a server from now on. Does nothing if it still belongs to a quorum.
     *
     * @return whether that is done, and a majority of the voters has saved it
     */
    public boolean remove(NodeId id) {
        // Also if it was removed before: a deposed leader may still be saving its admission.
        return isOut(id)
                && decideOn(Set.of(id), before -> before.isRemoved() ? before : before.removed())
                && !unfinishedRemovals().contains(id);
    }

    /** The removed servers of which no majority of the voters is known to have heard. */
    public Set<NodeId> unfinishedRemovals() {
        Set<NodeId> voters =
                replica.flatMap(Turns::configuration).map(Configuration::voters).orElse(Set.of());
        return Maps.filterEntries(
                        Maps.filterValues(roster.members(), Member::isRemoved),
                        removal -> 2 * countInformed(voters, Map.ofEntries(removal)) <= voters.size())
                .keySet();
    }

    /**
     * Overrules whatever earlier leaders have decided on some nodes, before these become the voters. Suppose that a leader
     * removes a server, and its disk hangs. Its successor adds the server again. When the disk answers, all would shut out
     * a voter.
     *
     * @return whether that is done, and enough of these nodes have saved it
     */
    public boolean confirm(Set<NodeId> voters) {
        Set<NodeId> servers = voters.stream().map(NodeNames::server).collect(Collectors.toSet());
        // A server that is shut out cannot speak for itself. So each majority needs two that are informed.
        int needed = Math.min(voters.size(), (voters.size() + 1) / 2 + 1);
        return voters.stream().allMatch(this::isAcceptedMember)
                && decideOn(servers, before -> before)
                && countInformed(voters, roster.members()) >= needed;
    }

    /** Whether this server leads, and a learner or voter is the present data folder of its server. */
    private boolean isAcceptedMember(NodeId node) {
        NodeId id = NodeNames.server(node);
        return roster.present().containsKey(id)
                && roster.node(id).equals(node)
                && replica.filter(one -> one.status().leads())
                        .flatMap(Turns::configuration)
                        .filter(now -> now.members().contains(node))
                        .isPresent();
    }

    /**
     * Changes the entries of some servers, unless a later leader has decided on one of them.
     *
     * @return whether this very decision is saved already
     */
    private boolean decideOn(Set<NodeId> ids, UnaryOperator<Member> decision) {
        Turns own = replica.orElseThrow();
        long term = own.configuration().isPresent() ? own.status().term() : 0;
        Roster next = roster;
        for (NodeId id : ids) {
            Member before = roster.member(id).orElse(Member.NOBODY);
            if (before.decidedIn() > term) {
                return false;
            }
            next = next.with(id, decision.apply(before).byLeaderOf(term));
        }
        if (saving.isIdle()) {
            change(next);
        }
        return saving.isIdle();
    }

    /** How many of these nodes have saved these entries of this server's roster, or newer ones. */
    private int countInformed(Set<NodeId> nodes, Map<NodeId, Member> entries) {
        Set<NodeId> informed = new HashSet<>(Set.of(roster.node(self)));
        accounts.forEach((other, account) -> {
            if (account.notice().knowsAllOf(new Roster(roster.founders(), entries))) {
                informed.add(account.notice().roster().node(other));
            }
        });
        return Sets.intersection(nodes, informed).size();
    }

    /** Whether this server leads, and has committed that a server is no member. With fixed members it need not. */
    private boolean isOut(NodeId id) {
        return replica.filter(one -> one.configuration()
                        .map(now -> now.excludes(id) && one.status().leads())
                        .orElse(true))
                .isPresent();
    }

    private void later(Runnable task) {
        tasks.add(task);
        mailbox.wake();
    }

    // Called in the turns.

    /** The replica has begun. */
    void begun(Turns itsReplica) {
        replica = Optional.of(itsReplica);
    }

    @Override
    public Kind kind() {
        return Kind.MEMBERS;
    }

    @Override
    public void receive(NodeId from, Decoder message) {
        Notice notice = Notice.decode(from, message);
        if (notice.hasJoined() && !notice.impaired()) {
            accounts.put(from, new Account(notice, turnAt));
        } else {
            accounts.remove(from);
        }
        // Notices are repeated every second, and must not pile up behind a disk that hangs.
        if (!isSavingStuck()) {
            tasks.add(() -> hear(notice));
        }
    }

    @Override
    public long turn(long now) {
        turnAt = now;
        while (isSaved() && !awaitsReplica() && !tasks.isEmpty()) {
            tasks.remove().run();
        }
        accounts.values().removeIf(account -> now - account.heardAt() > SILENT_MICROS);
        if (awaitsReplica()) {
            return now;
        } else if (!joined) {
            alarms().forEach(this::complain);
        }
        boolean isDue = now >= nextNotice;
        if (isDue) {
            applicants.keySet().removeIf(id -> now - appliedAt.getOrDefault(id, now) > APPLICANT_MICROS);
            appliedAt.keySet().retainAll(applicants.keySet());
            // A notice may get lost. A server that never heard of a replacement would refuse the new server for good.
            nextNotice = now + NOTICE_MICROS;
            untold.addAll(connected);
        }
        boolean asks = isDue && !joined;
        if (asks && saving.isIdle()) {
            decide();
        }
        if (hasLeftovers && mailbox.offer(new Input.Barrier(() -> sweeps--))) {
            hasLeftovers = false;
            sweeps++;
        }
        if (!hasLeftovers && sweeps == 0) {
            tell(asks);
        }
        return nextNotice;
    }

    /** The replica begins after this turn, and may open the storage again. Only then is it known in which term. */
    private boolean awaitsReplica() {
        return joined && replica.isEmpty() && !roster.entry(self).isFounder();
    }

    @Override
    public List<String> alarms() {
        if (isSavingStuck()) {
            return List.of("the disk has not finished a write of the members for seconds");
        }
        return turnAt < fullUntil ? List.of("the disk is full, and the members cannot be saved") : List.of();
    }

    private boolean isSavingStuck() {
        return !saving.isIdle() && turnAt - savingSince >= SILENT_MICROS;
    }

    private void tell(boolean asks) {
        long term = replica.map(one -> one.status().term()).orElse(0L);
        boolean impaired = replica.filter(Turns::isImpaired).isPresent();
        if (impaired != toldImpaired) {
            toldImpaired = impaired;
            untold.addAll(connected);
        }
        boolean hasSent = false;
        for (NodeId peer : connected) {
            if (untold.remove(peer) || asks) {
                network.send(peer, new Notice(self, roster, term, impaired, asks).encode());
                hasSent = true;
            }
        }
        if (hasSent) {
            network.flush();
        }
    }

    private void hear(Notice notice) {
        if (notice.asks()) {
            untold.add(notice.from());
        }
        if (!joined) {
            heard.put(notice.from(), notice);
            roster = roster.with(notice.from(), notice.sender());
            decide();
        } else if (notice.hasJoined() && isOfKnownFolder(notice)) {
            // Only a member is believed: a new server also names other new ones, which nobody has admitted.
            // Others may know that this server was replaced or removed. Then they refuse it, but it stays who it is.
            Member me = roster.entry(self);
            Roster merged = roster.merge(notice.roster()).with(self, me);
            // It has named its address when it connected, but the disk may have been full then.
            Member sender = merged.entry(notice.from()).at(notice.sender().address());
            change(merged.with(notice.from(), sender));
        }
    }

    private boolean isOfKnownFolder(Notice notice) {
        return roster.member(notice.from())
                        .filter(known -> !known.isRemoved()
                                && known.folder() == notice.sender().folder())
                        .isPresent()
                && !wasRemoved(notice.from());
    }

    /** A member was accepted. Its address may be new. */
    private void learn(NodeId node, Introduction introduction) {
        Member known = roster.members().get(node);
        if (known != null && known.folder() == introduction.folder()) {
            change(roster.with(node, known.at(introduction.address())));
        }
    }

    private void decide() {
        if (joined) {
            return;
        }
        Founding.Decision decision = hasTls ? founding.decideWarily(heard) : founding.decide(heard);
        foundingCode = Optional.empty();
        if (decision instanceof Founding.Decision.Join join) {
            join(join.roster());
        } else if (decision instanceof Founding.Decision.Wait wait) {
            complain(wait.why());
        } else if (!callers.isEmpty()) {
            complain("server " + Roster.names(callers) + " of a running cluster has called this one, so it founds no"
                    + " other; start it with all servers in --cluster");
        } else if (refusals.isEmpty()) {
            foundIfOrdered(((Founding.Decision.Found) decision).roster());
        }
    }

    private void foundIfOrdered(Roster founders) {
        foundingCode = Optional.of(founders.code());
        if (ordered.test(founders.code())) {
            join(founders);
        } else {
            complain(
                    "all servers in --cluster have empty data folders. If this cluster has run before, mount their disks,"
                            + " or start its other servers. Only if it is new, run `quorate admin found "
                            + founders.code() + "`");
        }
    }

    private void join(Roster members) {
        change(members, () -> {
            joined = true;
            trouble = "";
            heard.clear();
            checkConnections();
            callers.removeAll(members.present().keySet());
            callers.forEach(network::disconnect);
            callers.forEach(refusals::remove);
            LOG.info(
                    "{}: joined the cluster of servers {}",
                    self,
                    Roster.names(members.present().keySet()));
        });
    }

    private void checkConnections() {
        unchecked.forEach((node, introduction) -> {
            if (joined
                    && unchecked.remove(node, introduction)
                    && Refusals.check(roster, node, introduction).isPresent()) {
                network.reset(node);
            }
        });
    }

    /** The cluster may have grown since the start command was written. Then the caller's refusal says what to do. */
    private void callBack(NodeId caller, String address) {
        if (!joined) {
            network.connect(caller, address);
            decide();
        }
    }

    /** Says why this server is in trouble: because another one refuses it, or for the given reason. */
    private void complain(String otherwise) {
        String why = refusals.values().stream()
                .findFirst()
                .map(refusal -> founding.isAcceptedAsFounder(heard) ? Refusals.disputed(self) : refusal)
                .orElse(otherwise);
        if (why.equals(trouble)) {
            return;
        } else if (!refusals.isEmpty()) {
            LOG.warn("{}: refused by server {}: {}", self, Roster.names(refusals.keySet()), why);
        } else if (!why.isEmpty()) {
            LOG.info("{}: does not take part yet: {}", self, why);
        }
        trouble = why;
    }

    private void change(Roster next) {
        change(next, () -> {});
    }

    /** Uses another roster once it is on disk, and then goes on. If the disk is full, nothing changes. */
    private void change(Roster next, Runnable then) {
        if (next.equals(roster)) {
            then.run();
            return;
        }
        savingSince = turnAt;
        saving.start(() -> {
            disk.accept(next);
            return () -> {
                use(next);
                then.run();
            };
        });
    }

    private boolean isSaved() {
        try {
            saving.poll().ifPresent(Runnable::run);
        } catch (DiskFullException e) {
            LOG.error("{}: could not save the members of the cluster: {}", self, e.getMessage());
            fullUntil = turnAt + SILENT_MICROS;
        }
        return saving.isIdle();
    }

    private void use(Roster next) {
        Roster before = roster;
        if (joined) {
            before.present().values().forEach(member -> earlierFolders.add(member.folder()));
        }
        roster = next;
        next.members().forEach((id, member) -> {
            if (!id.equals(self)) {
                follow(id, Optional.ofNullable(before.members().get(id)), member);
            }
        });
        untold.addAll(connected);
    }

    private void follow(NodeId id, Optional<Member> before, Member now) {
        boolean isSame = before.filter(one -> one.generation() == now.generation() && one.folder() == now.folder())
                .isPresent();
        if (!now.isRemoved() && !isSame) {
            // Somebody has admitted a folder. To admit the old applicant now could throw out a server that has joined.
            // One that still waits will introduce itself again.
            applicants.remove(id);
        }
        if (now.isRemoved()) {
            forgetRefusal(id);
            network.disconnect(id);
            return;
        }
        network.connect(id, now.address());
        if (before.isPresent() && before.get().folder() != now.folder()) {
            network.reset(id);
            hasLeftovers = true;
        }
    }
}
