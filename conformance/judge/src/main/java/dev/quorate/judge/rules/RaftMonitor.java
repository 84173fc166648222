package dev.quorate.judge.rules;

import dev.quorate.judge.adapter.Entry;
import dev.quorate.judge.adapter.RaftFacts;
import dev.quorate.judge.adapter.RaftFacts.Ack;
import dev.quorate.judge.adapter.RaftFacts.AppendEntries;
import dev.quorate.judge.adapter.RaftFacts.Fetch;
import dev.quorate.judge.adapter.RaftFacts.Heartbeat;
import dev.quorate.judge.adapter.RaftFacts.InstallSnapshot;
import dev.quorate.judge.adapter.RaftFacts.RequestVote;
import dev.quorate.judge.adapter.Summary;
import dev.quorate.judge.adapter.Traits;
import dev.quorate.judge.adapter.Write;
import dev.quorate.judge.rules.RaftRules.Leader;
import dev.quorate.judge.rules.RaftRules.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Explains what Raft nodes report by steps of {@link RaftRules}.
 *
 * <p>Some steps show in no message, so the monitor takes them for the nodes. A node leads when it first sends or stores
 * something as a leader, and votes for itself then if it needs to. A leader acknowledges its own entries when they are
 * on its disk. An entry is committed as soon as the rules allow it, which is before any node can know.
 *
 * <p>A leader that commits too early changes no state of the rules, and some do so in most runs. So the monitor notes
 * that and goes on, until a later leader lacks such an entry. Otherwise such a bug would hide all that follow it.
 */
final class RaftMonitor implements Monitor {
    private static final int ANYBODY = 0;
    private static final String NOT_ON_DISK = "n%d acknowledges %s before it is on disk";

    /** What is known of one node. */
    private static final class Node extends StoredState {
        final int id;

        /** The end of its log in each term in which it has asked for votes. */
        final Map<Long, Position> claims = new HashMap<>();

        /** For each term in which it has asked with several logs, the best of the earlier ones. */
        final Map<Long, Position> bestClaims = new HashMap<>();

        /** For each term, whom it has promised its support without knowing that candidate's log. */
        final Map<Long, Integer> promises = new HashMap<>();

        /** Its latest vote or promise. */
        RaftFacts.StoreTerm given = new RaftFacts.StoreTerm(0, ANYBODY);

        boolean hasRestartedSince;

        /** What it has acknowledged in this step without having it. It may still write it. */
        Optional<Log> unwritten = Optional.empty();

        /** The breach by which it may lack entries that it has acknowledged. */
        Optional<Breach> lapse = Optional.empty();

        /** The latest term that it has led, and the latest one in which it has acknowledged a leader. */
        long led;

        long followed;

        /** Whether it has acted as a leader since its last start. */
        boolean hasLedSinceStart;

        Node(int id, Log empty) {
            super(empty);
            this.id = id;
        }

        boolean hasPromised(int candidate, long term) {
            Integer promised = promises.get(term);
            return promised != null && (promised == ANYBODY || promised == candidate);
        }
    }

    private final RaftRules rules;
    private final boolean hasDisks;
    private final Consumer<Breach> notes;
    private final List<Node> nodes;
    private final List<Config> configs = new ArrayList<>();
    private Log committed;
    private Config config;

    /** The committed log with what leaders have committed too early, and the breach of the latest such commit. */
    private Log declared;

    private Breach early;

    /** The entries that no leader has made. They take the place of the empty log of the rules. */
    private Log firstEntries;

    RaftMonitor(RaftRules rules, boolean hasDisks, Consumer<Breach> notes) {
        this.hasDisks = hasDisks;
        this.rules = rules;
        this.notes = notes;
        nodes = IntStream.rangeClosed(1, Traits.MAX_NODES)
                .mapToObj(id -> new Node(id, rules.empty))
                .toList();
        firstEntries = rules.empty;
        committed = rules.empty;
        declared = committed;
        config = rules.latest(committed);
        configs.add(config);
    }

    private Node node(int id) {
        return nodes.get(id - 1);
    }

    @Override
    public void sent(int from, int to, Summary message) {
        Node n = node(from);
        switch (message) {
            case AppendEntries m -> {
                Leader leader = lead(n, m.term());
                shows(leader, m.prevLogIndex() + 1, m.entries());
                checkPrevious(leader, m);
                checkCommitted(n, m.leaderCommit());
            }
            case Ack m -> acknowledge(n, m.term(), m.index());
            case Fetch m -> {
                Leader leader = rules.leaders.get(m.term());
                if (leader != null && leader.log.has(m.lastLogIndex(), m.lastLogTerm())) {
                    acknowledge(n, m.term(), m.lastLogIndex());
                }
            }
            case RequestVote m -> {
                if (m.lastLogIndex() < 0) {
                    throw new IllegalArgumentException("an empty log ends at the index 0");
                }
                // The paper gives an empty log no last term, and many write -1 for that.
                long lastTerm = m.lastLogIndex() == 0 ? Math.max(0, m.lastLogTerm()) : m.lastLogTerm();
                claim(n, checkTerm(m.term()), new Position(lastTerm, m.lastLogIndex()));
            }
            case RaftFacts.Vote m -> vote(n, to, checkTerm(m.term()));
            case RaftFacts.Promise m -> vote(n, ANYBODY, checkTerm(m.term()));
            case Heartbeat m -> {
                lead(n, m.term());
                checkCommitted(n, m.leaderCommit());
            }
            case InstallSnapshot m -> {
                lead(n, m.term());
                checkSnapshot(n, m.lastIndex(), m.lastTerm());
            }
            case null, default -> throw new IllegalArgumentException("Raft has no such message");
        }
    }

    /** Blames the leader for a wrong {@code prevLogTerm}, and not the follower that acts on it. */
    private void checkPrevious(Leader leader, AppendEntries m) {
        long index = m.prevLogIndex();
        if (m.prevLogTerm() > 0
                && index > 0
                && index <= leader.log.length()
                && !leader.log.has(index, m.prevLogTerm())) {
            notes.accept(RaftRule.LOG_MATCHING.broken(
                    "n%d sends prevLogTerm %d, but has %s", leader.node, m.prevLogTerm(), leader.log.prefix(index)));
        }
    }

    private static long checkTerm(long term) {
        if (term < 1) {
            throw new IllegalArgumentException("terms count from 1");
        }
        return term;
    }

    @Override
    public void storedAtStart(int node, Write write) {
        Node n = node(node);
        n.takeFirst(write);
        n.disk = hasDisks ? n.disk : n.log;
        if (n.log.startsWith(firstEntries)) {
            firstEntries = n.log;
            committed = n.log;
            declared = n.log;
        } else if (!firstEntries.startsWith(n.log)) {
            throw new IllegalArgumentException("another node has other first entries");
        }
    }

    @Override
    public void stored(int node, Write write) {
        Node n = node(node);
        Log before = n.disk;
        if (write instanceof Write.OfEntries w) {
            explain(n, w.index(), w.entries());
        }
        // Unless a rule is broken, a snapshot stands for committed entries.
        n.take(write, Stream.concat(Stream.of(committed), nodes.stream().map(other -> other.log)));
        n.disk = hasDisks ? n.disk : n.log;
        if (write instanceof RaftFacts.StoreTerm w) {
            if (w.votedFor() != 0
                    && w.term() == n.given.term()
                    && n.given.votedFor() != ANYBODY
                    && !n.hasRestartedSince) {
                // The disk is not to blame if a node replaces a vote that it still knows.
                rules.checkOneVote(n.id, w.votedFor(), w.term());
            }
            checkVoteOnDisk(n, "n%d has voted in term %d, but then stores term %d and %s");
            return;
        } else if (write instanceof RaftFacts.StoreSnapshot w) {
            checkSnapshot(n, w.lastIndex(), w.lastTerm());
        }
        Log owed = rules.mustHold(n.id, Long.MAX_VALUE);
        if (before.startsWith(owed) && !n.disk.startsWith(owed)) {
            noteLapse(
                    n,
                    RaftRule.KEEPS_ENTRIES.broken(
                            "n%d has acknowledged %s, but then drops it, or an entry before it", n.id, owed));
        }
        countOwnCopy(n);
    }

    @Override
    public void stepEnded(int node) {
        Node n = node(node);
        n.unwritten.ifPresent(claimed -> {
            if (!n.log.startsWith(claimed)) {
                Log first = claimed.prefix(n.log.shared(claimed).length() + 1L);
                Object own = n.log.length() < first.length()
                        ? "nothing"
                        : n.log.prefix(first.length()).last();
                noteLapse(
                        n,
                        RaftRule.ACK_IN_LOG.broken(
                                "n%d acknowledges index %d, but has %s at index %d, where its leader has %s",
                                n.id, claimed.length(), own, first.length(), first.last()));
            } else if (hasDisks) {
                noteLapse(n, RaftRule.ACK_ON_DISK.broken(NOT_ON_DISK, n.id, claimed));
            }
        });
        n.unwritten = Optional.empty();
    }

    private void noteLapse(Node n, Breach breach) {
        n.lapse = n.lapse.or(() -> Optional.of(breach));
        notes.accept(breach);
    }

    @Override
    public void restarted(int node) {
        node(node).log = node(node).disk;
        node(node).hasRestartedSince = true;
        node(node).hasLedSinceStart = false;
    }

    // Elections

    /**
     * A candidate may ask before its term is on disk. After a restart, it can then ask again with another log. The earlier
     * votes count for that log if the rules allow them. So does a late vote for the first request.
     */
    private void claim(Node n, long term, Position last) {
        Position before = n.claims.put(term, last);
        if (before != null && !before.equals(last)) {
            n.bestClaims.merge(term, before, (one, other) -> one.reaches(other) ? one : other);
            rules.votesIn(term).stream()
                    .filter(vote -> vote.candidate() == n.id)
                    .forEach(vote -> node(vote.by()).promises.putIfAbsent(term, n.id));
        }
    }

    private void vote(Node n, int candidate, long term) {
        Position claim = candidate == ANYBODY ? null : node(candidate).claims.get(term);
        if (claim != null && !fitsOnlyAnEarlierClaim(n, node(candidate), term)) {
            stopAfterLapse(n, term, claim);
            rules.vote(n.id, candidate, term, claim);
        } else {
            // The step of the rules has to wait until the leader and its log are known.
            if (candidate != ANYBODY) {
                rules.checkOneVote(n.id, candidate, term);
            }
            n.promises.putIfAbsent(term, candidate);
        }
        gives(n, candidate, term);
    }

    private boolean fitsOnlyAnEarlierClaim(Node voter, Node candidate, long term) {
        Position earlier = candidate.bestClaims.get(term);
        return earlier != null
                && rules.isUpToDate(earlier, voter.id, term)
                && !rules.isUpToDate(candidate.claims.get(term), voter.id, term);
    }

    /** A vote is lawful if it fits the log that the node really has. The rules cannot go on then, but the earlier breach is to blame. */
    private void stopAfterLapse(Node voter, long term, Position last) {
        if (rules.isUpToDate(last, voter.id, term) || !last.reaches(Position.end(voter.log))) {
            return;
        }
        if (voter.lapse.isPresent()) {
            throw voter.lapse.get();
        } else if (voter.log.startsWith(rules.mustHold(voter.id, term))) {
            throw RaftRule.LOG_MATCHING.broken(
                    "n%d has kept %s behind %s, and votes by that",
                    voter.id, voter.log, rules.mustHold(voter.id, term));
        }
    }

    private void gives(Node n, int candidate, long term) {
        if (term > n.given.term()) {
            n.given = new RaftFacts.StoreTerm(term, candidate);
            n.hasRestartedSince = false;
            checkVoteOnDisk(n, "n%d votes in term %d, but its disk has term %d and %s");
        }
    }

    private void checkVoteOnDisk(Node n, String pattern) {
        boolean isSame = n.given.votedFor() == ANYBODY || n.given.votedFor() == n.stored.votedFor();
        if (hasDisks && (n.stored.term() < n.given.term() || (n.stored.term() == n.given.term() && !isSame))) {
            String vote = n.stored.votedFor() == 0 ? "no vote" : "a vote for n" + n.stored.votedFor();
            notes.accept(RaftRule.VOTE_ON_DISK.broken(pattern, n.id, n.given.term(), n.stored.term(), vote));
        }
    }

    /** Node n acts as the leader of a term. */
    private Leader lead(Node n, long term) {
        Leader known = rules.leaders.get(checkTerm(term));
        n.hasLedSinceStart = true;
        if (known != null && known.node == n.id) {
            return known;
        }
        Log log = campaignLog(n, term);
        List<Integer> promisers = nodes.stream()
                .filter(voter -> voter.hasPromised(n.id, term))
                .map(voter -> voter.id)
                .toList();
        promisers.forEach(voter -> voteIfAllowed(node(voter), n, term, log));
        boolean needsOwnVote = !rules.isElected(n.id, term, log) && voteIfAllowed(n, n, term, log);
        if (!rules.isElected(n.id, term, log) && rules.latest(log).isQuorum(promisers::contains)) {
            promisers.forEach(voter -> checkCovers(n, term, log, voter));
        }
        checkClaim(n, term, log);
        Leader leader = rules.lead(n.id, term, log);
        if (leader.since <= firstEntries.length()) {
            // The first entries may add the voters one by one. That is no change which has to be committed.
            leader.since = 0;
        }
        if (needsOwnVote) {
            // Where a coordinator appoints the leader, only the term must be on disk.
            gives(n, nodes.stream().anyMatch(voter -> voter.hasPromised(ANYBODY, term)) ? ANYBODY : n.id, term);
        }
        declare(committed);
        n.led = Math.max(n.led, term);
        countOwnCopy(n);
        return leader;
    }

    /** If only its own vote is missing, a candidate has not miscounted. It has named an older log than its own. */
    private void checkClaim(Node n, long term, Log claimed) {
        List<Integer> voters = rules.voters(n.id, term, claimed);
        if (!rules.isElected(n.id, term, claimed)
                && !rules.isUpToDate(Position.end(claimed), n.id, term)
                && rules.latest(claimed).isQuorum(voter -> voter == n.id || voters.contains(voter))) {
            throw RaftRule.ELECTED.broken(
                    "n%d has asked for votes with a log that ends with %s, but has stored %s",
                    n.id, claimed, rules.mustHold(n.id, term));
        }
    }

    /** To choose the wrong log is another mistake than to lack promises, so it has its own message. */
    private void checkCovers(Node leader, long term, Log log, int voter) {
        if (!rules.isUpToDate(Position.end(log), voter, term)) {
            throw RaftRule.ELECTED.broken(
                    "n%d leads term %d with a log that ends with %s, but needs n%d, which has acknowledged %s",
                    leader.id, term, log, voter, rules.mustHold(voter, term));
        }
    }

    private boolean voteIfAllowed(Node voter, Node candidate, long term, Log log) {
        Position last = Position.end(log);
        stopAfterLapse(voter, term, last);
        boolean isAllowed =
                rules.otherVote(voter.id, candidate.id, term).isEmpty() && rules.isUpToDate(last, voter.id, term);
        if (isAllowed) {
            rules.vote(voter.id, candidate.id, term, last);
        }
        return isAllowed;
    }

    /** The log with which a node has stood for election, as an earlier leader had it. */
    private Log campaignLog(Node n, long term) {
        Position last = n.claims.getOrDefault(term, Position.end(n.log));
        Leader maker = rules.leaders.get(last.term());
        if (last.index() == 0 || last.equals(Position.end(firstEntries))) {
            if (last.index() < firstEntries.length()) {
                throw RaftRule.ELECTED.broken("n%d leads term %d without the first entries", n.id, term);
            } else if (firstEntries.last().term() >= term
                    || !rules.latest(firstEntries).equals(configs.get(0))) {
                throw new IllegalArgumentException(
                        "the first entries need a term before the first election, and the voters of the start");
            }
            return firstEntries;
        } else if (maker == null || !maker.log.has(last.index(), last.term())) {
            throw RaftRule.HAS_LEADER.broken("n%d leads term %d with %s, which no leader has made", n.id, term, last);
        }
        return maker.log.prefix(last.index());
    }

    // Replication

    /** Each entry that a node writes comes from a leader, or shows that the node leads. */
    private void explain(Node n, long first, List<Entry> entries) {
        Log before = n.log;
        Log written = before.replacing(first, entries);
        for (int k = 0; k < entries.size(); k++) {
            Entry entry = entries.get(k);
            long index = first + k;
            Leader maker = rules.leaders.get(entry.term());
            if (firstEntries.has(index, entry) || (maker != null && maker.log.has(index, entry))) {
                continue;
            } else if (isCopy(n, entry, maker)) {
                throw RaftRule.LOG_MATCHING.broken(
                        "n%d stores %s at index %d, where the leader of that term has no such entry",
                        n.id, entry, index);
            }
            n.log = written.prefix(index - 1);
            shows(lead(n, entry.term()), index, List.of(entry));
        }
        n.log = before;
    }

    /** Whether a node has an entry from another one, and has not made it as a second leader of its term. */
    private boolean isCopy(Node n, Entry entry, Leader maker) {
        if (maker == null) {
            return firstEntries.after(0).contains(entry) && !n.claims.containsKey(entry.term());
        }
        boolean isKnownCommand =
                !entry.command().isEmpty() && maker.log.after(0).contains(entry);
        return maker.node == n.id
                ? isKnownCommand && n.stored.term() > entry.term()
                : isKnownCommand || !n.claims.containsKey(entry.term());
    }

    /** A leader shows that it has these entries, from an index on. Those beyond its known log are new. */
    private void shows(Leader leader, long first, List<Entry> entries) {
        for (int k = 0; k < entries.size(); k++) {
            Entry entry = entries.get(k);
            long index = first + k;
            if (index < 1) {
                throw new IllegalArgumentException("the first entry of a log has the index 1");
            } else if (index <= leader.log.length()) {
                Entry before = leader.log.prefix(index).last();
                if (!before.equals(entry)) {
                    throw RaftRule.LEADS_ONCE.broken(
                            "n%d leads term %d with %s at index %d, where its log must have %s",
                            leader.node, leader.term, entry, index, before);
                }
            } else if (index > leader.log.length() + 1 || entry.term() != leader.term) {
                throw RaftRule.LEADS_ONCE.broken(
                        "n%d leads term %d with %s at index %d, although its log ended with %s",
                        leader.node, leader.term, entry, index, leader.log);
            } else {
                extend(leader, entry);
            }
        }
    }

    private void extend(Leader leader, Entry entry) {
        rules.extend(leader, entry);
        if (leader.since == leader.log.length()) {
            configs.add(leader.config);
            commit(leader);
        }
    }

    private void acknowledge(Node n, long term, long index) {
        Leader leader = rules.leaders.get(term);
        if (leader == null || index > leader.log.length()) {
            // Every leader has the committed entries, so such an answer misleads nobody.
            if (index > committed.length()) {
                throw leader == null
                        ? RaftRule.HAS_LEADER.broken(
                                "n%d acknowledges index %d in term %d, which has no leader", n.id, index, term)
                        : RaftRule.ACK_IN_LOG.broken(
                                "n%d acknowledges index %d, but the log of its leader ends at index %d",
                                n.id, index, leader.log.length());
            }
            return;
        }
        n.followed = Math.max(n.followed, term);
        if (index > leader.acked[n.id]) {
            if (n.given.term() > Math.max(term, rules.lastVote(n.id))) {
                throw RaftRule.NO_LATER_VOTE.broken(
                        "n%d has promised term %d, but acknowledges index %d in term %d",
                        n.id, n.given.term(), index, term);
            }
            rules.acknowledge(n.id, leader, (int) index);
            checkAck(n, leader, index);
            commit(leader);
        }
    }

    /** A restart can cost a leader its own entries. If a successor sends them back, that is no copy for the old term. */
    private void countOwnCopy(Node n) {
        Leader leader = n.hasLedSinceStart && n.led >= n.given.term() ? rules.leaders.get(n.led) : null;
        if (leader != null) {
            rules.acknowledge(n.id, leader, n.disk.shared(leader.log).length());
            commit(leader);
        }
    }

    private void checkAck(Node n, Leader leader, long index) {
        // An answer that has waited for a slow disk may name entries which a later leader has replaced.
        Log claimed = rules.leaders.tailMap(leader.term, false).values().stream()
                .map(later -> later.initial)
                .reduce(leader.log.prefix(index), Log::shared);
        Log owed = rules.mustHold(n.id, Long.MAX_VALUE);
        if (!n.log.startsWith(claimed)) {
            n.unwritten = Optional.of(claimed);
        } else if (!n.disk.startsWith(owed) && claimed.startsWith(owed)) {
            noteLapse(n, RaftRule.ACK_ON_DISK.broken(NOT_ON_DISK, n.id, owed));
        } else if (hasDisks && n.stored.term() < leader.term && RaftRules.isOwnTerm(leader, index)) {
            // After a restart, it would let an earlier leader overwrite this entry.
            notes.accept(RaftRule.ACK_ON_DISK.broken(
                    "n%d acknowledges an entry of term %d, but its disk has term %d",
                    n.id, leader.term, n.stored.term()));
        }
    }

    // Commits

    private void commit(Leader leader) {
        int index = Math.max(leader.committed, leader.initial.length());
        while (RaftRules.isReplicated(leader, index + 1)) {
            index++;
        }
        if (index > leader.committed && RaftRules.isOwnTerm(leader, index)) {
            Log log = rules.commit(leader, index);
            // Agreement is proved, so the longest commit begins with all others.
            if (log.length() > committed.length()) {
                config = index >= leader.since ? leader.config : rules.latest(log);
                committed = log;
                declare(log);
            }
        }
    }

    private void declare(Log log) {
        declared = log.length() > declared.length() ? log : declared;
        // LeaderCompleteness is proved, so only an early commit can be missing.
        if (!rules.leaders.lastEntry().getValue().log.startsWith(declared)) {
            throw early;
        }
    }

    /** A node treats an index as committed. If it is not, the latest leader that the node knows must explain it. */
    private void checkCommitted(Node n, long index) {
        if (index <= declared.length()) {
            return;
        }
        Leader leader = rules.leaders.get(Math.max(n.led, n.followed));
        try {
            if (leader != null) {
                RaftRules.checkCommit(leader, index);
            }
        } catch (Breach breach) {
            if (leader.node != n.id || index > leader.log.length()) {
                throw breach;
            }
            early = breach;
            if (!isEverywhere(leader, index)) {
                notes.accept(breach);
            }
            declare(leader.log.prefix(index));
            return;
        }
        throw RaftRule.REPLICATED.broken("n%d treats index %d as committed, but follows no leader", n.id, index);
    }

    /** The paper lets a leader commit an older entry that every server has (§5.4.2). No later leader can lack it. */
    private boolean isEverywhere(Leader leader, long index) {
        return configs.size() == 1
                && config.voters().stream()
                        .allMatch(voter ->
                                leader.acked[voter] >= index && node(voter).disk.startsWith(leader.log.prefix(index)));
    }

    private void checkSnapshot(Node n, long index, long term) {
        checkCommitted(n, index);
        Log snapshot = declared.prefix(index);
        if (snapshot.last().term() != term && index > 0) {
            throw CommonRule.APPLIES_COMMITTED.broken(
                    "n%d has a snapshot that ends with %s, but %s is committed",
                    n.id, new Position(term, index), snapshot);
        }
    }

    @Override
    public String committed(int node, long index) {
        checkCommitted(node(node), index);
        return declared.prefix(index).last().command();
    }

    @Override
    public boolean isCommitted(long index) {
        return index <= declared.length()
                || rules.leaders.values().stream().anyMatch(leader -> isEverywhere(leader, index));
    }

    @Override
    public Config config() {
        return config;
    }

    @Override
    public Config leadersConfig() {
        return rules.leaders.isEmpty() ? config : rules.leaders.lastEntry().getValue().config;
    }

    @Override
    public List<Config> configs() {
        return configs;
    }

    @Override
    public Stored storedAt(int node) {
        return node(node).view();
    }
}
