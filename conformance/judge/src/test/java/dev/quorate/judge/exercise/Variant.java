package dev.quorate.judge.exercise;

import static dev.quorate.judge.exercise.ExerciseStage.ELECTIONS;
import static dev.quorate.judge.exercise.ExerciseStage.REPLICATION;
import static dev.quorate.judge.exercise.ExerciseStage.RESTARTS;
import static dev.quorate.judge.exercise.ExerciseStage.SAFETY;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A solution of the exercise, with some of its text replaced. */
record Variant(String name, List<Patch> patches) {
    /** A blank in {@code before} stands for any white space, and {@code $0} in {@code after} for the old text. */
    record Patch(String before, String after) {}

    /** A harmful variant, and the stage that must find it. */
    record Mistake(ExerciseStage stage, Variant variant) {}

    static final Variant SOLUTION = new Variant("the solution", List.of());

    private static final String ELECTED = "matchIndex.put(peer, 0); }";
    private static final String TO_ALL = "$0 peers.forEach(this::sendAppendEntries);";
    private static final String BACK_OFF = "Math.min(nextIndex.get(m.from()), m.matchIndex() + 1)";
    private static final String CONFLICT = "termAt(index) != entry.term()";
    private static final String OWN_TERM = "termAt(match) == currentTerm &&";

    private static final Variant ONE_ENTRY =
            of("one entry in a message", "subList(prev, log.size())", "subList(prev, Math.min(prev + 1, log.size()))");
    private static final Variant DECREMENT = of("nextIndex falls by one", BACK_OFF, "nextIndex.get(m.from()) - 1");
    private static final Variant HEARTBEAT = of("a heartbeat on election", ELECTED, TO_ALL);
    private static final Variant RETRY =
            of("a retry at once after a refusal", "m.matchIndex() + 1)));", "$0 sendAppendEntries(m.from());");
    private static final Variant AT_ONCE =
            of("a command is sent at once", "log.add(new Entry(currentTerm, command));", TO_ALL);
    private static final Variant NO_OP =
            of("a no-op on election", ELECTED, "$0 log.add(new Entry(currentTerm, null));");

    /** Figure 2 of the paper, with the no-op of §8. */
    static final Variant PAPER = HEARTBEAT.and(NO_OP).and(RETRY).and(AT_ONCE).and(DECREMENT);

    /** Has only what §5.2 and §5.3 say about a cluster with one leader. */
    static final Variant ONE_LEADER =
            of("one leader", "&& isUpToDate", "").and(CONFLICT, "false").and(OWN_TERM, "");

    static final List<Variant> CORRECT = List.of(
            SOLUTION,
            HEARTBEAT,
            RETRY,
            AT_ONCE,
            NO_OP,
            DECREMENT,
            ONE_ENTRY,
            of("no reply to an old leader", "send(new AppendEntriesReply(id, m.from(), currentTerm, false, 0));", ""),
            of("no reply to refuse a vote", "send(new RequestVoteReply(", "if (granted) $0"),
            of("matchIndex includes the leader", "int copies = 1;", "matchIndex.put(id, log.size()); int copies = 0;"),
            of("commitIndex is on disk", "commitIndex = 0;", ""),
            of(
                    "a refusal skips a whole term",
                    "termAt(index) != m.prevLogTerm()) {",
                    "$0 while (index > 1 && index <= log.size() && termAt(index - 1) == termAt(index)) index--;"),
            of(
                    "nextIndex never falls on success",
                    "nextIndex.put(m.from(), match + 1);",
                    "nextIndex.merge(m.from(), match + 1, Math::max);"),
            of("a pipeline", "log.size()), commitIndex));", "$0 nextIndex.put(peer, log.size() + 1);"),
            of(
                    "votes are in a field of its own",
                    "extends Node {",
                    "$0 java.util.Set<String> votesGranted = new java.util.HashSet<>();"),
            of(
                    "commits an old entry that all have",
                    OWN_TERM,
                    "(termAt(match) == currentTerm || copies > peers.size()) &&"),
            of(
                            "only its own vote is in votesGranted",
                            "extends Node {",
                            "$0 java.util.Set<String> others = new java.util.HashSet<>();")
                    .and("votesGranted.clear();", "$0 others.clear();")
                    .and("votesGranted.add(m.from());", "others.add(m.from());")
                    .and("isMajority(votesGranted.size())", "isMajority(others.size() + 1)"),
            of(
                    "copies are in a field of its own",
                    "extends Node {",
                    "$0 java.util.Map<String, Integer> matchIndex = new java.util.HashMap<>();"),
            of(
                            "no heartbeat on a busy link",
                            "extends Node {",
                            "$0 java.util.Set<String> busy = new java.util.HashSet<>();")
                    .and(
                            "log.add(new Entry(currentTerm, command));",
                            "$0 busy.clear(); peers.forEach(this::sendAppendEntries); busy.addAll(peers);")
                    .and("void sendAppendEntries(String peer) {", "$0 if (busy.remove(peer)) return;")
                    .and("role = Role.LEADER;", "$0 busy.clear();"),
            of(
                            "waits a tick before it repeats a request",
                            "extends Node {",
                            "$0 java.util.Set<String> asked = new java.util.HashSet<>();")
                    .and("void sendAppendEntries(String peer) {", "$0 if (asked.remove(peer)) return; asked.add(peer);")
                    .and("role = Role.LEADER;", "$0 asked.clear();")
                    .and("int match = matchIndex.get(m.from());", "$0 asked.remove(m.from());"),
            DECREMENT.and(ONE_ENTRY),
            of(
                            "an old message lowers commitIndex",
                            "commitIndex = Math.max(commitIndex,",
                            "if (m.leaderCommit() > commitIndex) commitIndex = (")
                    .and(ONE_ENTRY),
            PAPER);

    static final Mistake FIGURE_8 = mistake(SAFETY, "commits an entry of an old term", OWN_TERM, "");

    static final List<Mistake> HARMFUL = List.of(
            mistake(ELECTIONS, "votes twice", "votedFor == null || votedFor.equals(m.from())", "true"),
            mistake(ELECTIONS, "does not note its own vote", "votedFor = id;", "votedFor = null;"),
            mistake(ELECTIONS, "keeps the votes of an old term", "votesGranted.clear();", ""),
            mistake(ELECTIONS, "counts a late vote", "|| m.term() < currentTerm || !m.granted()", "|| !m.granted()"),
            mistake(ELECTIONS, "half is a majority", "2 * count >", "2 * count >="),
            mistake(ELECTIONS, "refuses an equal log", "m.lastLogIndex() >=", "m.lastLogIndex() >"),
            mistake(SAFETY, "a heartbeat clears the vote", "int index = m.prevLogIndex();", "votedFor = null; $0"),
            mistake(REPLICATION, "an old message truncates", CONFLICT, "true"),
            mistake(REPLICATION, "appends an entry twice", "if (index > lastLogIndex()) {", "if (true) {"),
            mistake(
                    REPLICATION,
                    "names the wrong prevLogTerm",
                    "prev, termAt(prev)",
                    "prev, prev == 0 ? 0 : termAt(prev - 1)"),
            mistake(REPLICATION, "two copies commit", "isMajority(copies)", "copies >= 2"),
            mistake(SAFETY, "keeps its vote in a new term", "votedFor = null;", ""),
            mistake(SAFETY, "votes for any log", "&& isUpToDate", ""),
            mistake(SAFETY, "the longer log wins", "m.lastLogTerm() > lastTerm || m.lastLogTerm() == lastTerm &&", ""),
            mistake(SAFETY, "ignores prevLogTerm", "termAt(index) != m.prevLogTerm()", "false"),
            mistake(SAFETY, "keeps a conflicting entry", CONFLICT, "false"),
            mistake(SAFETY, "compares only the first entry", CONFLICT, "index == m.prevLogIndex() + 1 && $0"),
            mistake(SAFETY, "acknowledges its whole log", "true, index", "true, lastLogIndex()"),
            mistake(SAFETY, "follows an old leader", "if (m.term() < currentTerm) {", "if (false) {"),
            mistake(SAFETY, "never backs off", BACK_OFF, "nextIndex.get(m.from())"),
            mistake(
                    SAFETY,
                    "needs every vote",
                    "isMajority(votesGranted.size())",
                    "votesGranted.size() > peers.size()"),
            mistake(SAFETY, "needs every copy", "isMajority(copies)", "copies > peers.size()"),
            mistake(REPLICATION, "sends no heartbeats", "send(new AppendEntries(", "if (prev < log.size()) $0"),
            FIGURE_8,
            mistake(SAFETY, "keeps matchIndex", "matchIndex.put(peer, 0)", "matchIndex.putIfAbsent(peer, 0)"),
            mistake(SAFETY, "counts a reply of an old term", "Role.LEADER || m.term() < currentTerm", "Role.LEADER"),
            new Mistake(
                    SAFETY,
                    of("commits past the message", "m.leaderCommit(), index)", "m.leaderCommit(), log.size())")
                            .and(ONE_ENTRY)),
            mistake(RESTARTS, "forgets its vote", "commitIndex = 0;", "$0 votedFor = null;"),
            mistake(RESTARTS, "forgets its term", "commitIndex = 0;", "$0 currentTerm = 0;"),
            mistake(RESTARTS, "forgets its log", "commitIndex = 0;", "$0 log.clear();"));

    static Variant of(String name, String before, String after) {
        return new Variant(name, List.of(new Patch(before, after)));
    }

    private static Mistake mistake(ExerciseStage stage, String name, String before, String after) {
        return new Mistake(stage, of(name, before, after));
    }

    Variant and(String before, String after) {
        return new Variant(name, and(of(name, before, after)).patches);
    }

    private Variant and(Variant other) {
        List<Patch> both = new ArrayList<>(patches);
        both.addAll(other.patches);
        return new Variant(name + "; " + other.name, both);
    }

    String code() throws IOException {
        String code;
        try (InputStream text = Variant.class.getResourceAsStream("/exercise/MyRaft.java")) {
            code = new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
        for (Patch patch : patches) {
            Matcher place = Pattern.compile(Pattern.quote(patch.before).replace(" ", "\\E\\s+\\Q"))
                    .matcher(code);
            assertEquals(1, place.results().count(), patch.before);
            code = place.replaceFirst(patch.after);
        }
        return code;
    }

    @Override
    public String toString() {
        return name;
    }
}
