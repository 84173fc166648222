// How a node of each protocol family is drawn. A drawing turns a node's state into
//   role    what the node is now, in a word
//   leads   whether this is the role that all others follow
//   active  whether it is on the way to that role
//   facts   pairs of a name and a value
//   log     the entries of its log: {text, term, committed}, if it has one. A gap has no text
//   and perhaps its `term`, its `matchIndex`, the number of `compacted` entries, and an `indexName` such as "slot"
// To draw another protocol, add its spec's name to the table at the end. Every function gets the node's state and name, and
// the constants of the model.

const isNone = value => value === undefined || value === "None";
/** A value in as few signs as possible: of a record only the values. */
const brief = value => isRecord(value) ? Object.values(value).map(brief).join("·")
    : isSet(value) && value["#set"].length === 1 ? brief(value["#set"][0])
    : isNone(value) ? "–" : text(value);
const unless = (absent, name, value) => absent ? [] : [[name, text(value)]];

/** The term of an entry, or what the protocol has instead: its `number`, and a `long` and a `short` way to write it. */
const termOf = (name, number) => Number.isInteger(number) && number > 0
    ? {number, long: `${name} ${number}`, short: (name === "ballot" ? "#" : name[0]) + number} : undefined;

function logOf(entries, before, committed, term) {
    return entries.map((entry, i) => ({
        term: term(entry),
        text: entry.command === "None" ? "" : entry.configuration ? `${elements(entry.configuration.voters).length} voters`.replace(/^1 voters/, "1 voter")
            : brief(entry.command ?? entry.type ?? entry).replace(/^NoOp$/, "no-op"),
        committed: before + i < committed,
    }));
}

/** The rounds in which a leader asks a quorum whether it may answer reads. */
const roundsOf = ({round, confirmed} = {}) => round > 0 ? [["round", text(round)], ["confirmed", text(confirmed)]] : [];

const namesIn = set => elements(set).map(text).join(" ");

function drawRaft(s) {
    const entries = Array.isArray(s.log) ? s.log : s.log.entries;
    const compacted = Array.isArray(s.log) ? 0 : s.log.snapshot.lastIndex;
    return {
        role: s.role,
        leads: s.role === "Leader",
        active: /Candidate/.test(s.role),
        facts: [["term", text(s.currentTerm)], ["commit", text(s.commitIndex)],
            /Candidate/.test(s.role) ? ["votes", text(elements(s.votesGranted).length)] : ["vote", brief(s.votedFor)],
            ...roundsOf(s.leading)],
        term: s.currentTerm,
        matchIndex: s.matchIndex ?? s.leading?.matchIndex,
        compacted,
        log: logOf(entries, compacted, s.commitIndex, entry => termOf("term", entry.term)),
    };
}

/** The constant that names a node, such as Acceptor; empty if several do, because then a node has several roles. */
function roleIn(constants, name) {
    const found = Object.entries(constants ?? {})
        .filter(([role, value]) => role !== "Node" && elements(value).some(node => same(node, name)));
    return found.length === 1 ? found[0][0].replace(/(Set|s)$/, "") : "";
}

/** In a scenario, the names p1, a1 and l1 give the nodes their roles. */
function roleByName({Node = []} = {}, name) {
    const initials = [...new Set(elements(Node).map(node => /^[pal](?=\d)/.exec(text(node))?.[0] ?? "?"))].sort().join("");
    return /^al?p$/.test(initials) ? {p: "Proposer", a: "Acceptor", l: "Learner"}[text(name)[0]] : "";
}

function drawBasicPaxos(s, name, constants) {
    const {acceptor, learner} = s;
    const proposer = s.proposer ?? s.coordinator;
    const role = roleIn(constants, name) || (s.proposer ? roleByName(constants, name) : "");
    const votes = isNone(learner.learned) ? elements(learner.votes) : [];
    const seen = votes.filter(({ballot}) => votes.every(other => other.ballot <= ballot)).map(({value}) => value);
    const accepts = role === "Acceptor" || role === "";
    return {
        role: role || (proposer.ballot > 0 ? (s.proposer ? "Proposer" : "Coordinator") : ""),
        leads: !isNone(learner.learned),
        active: proposer.preparing,
        facts: [...unless(proposer.ballot === 0, "highest ballot", proposer.ballot),
            ...unless(!proposer.preparing, "promises", elements(proposer.promises).length),
            ...unless(!accepts, "promised", acceptor.promised || "–"),
            ...unless(!accepts, "voted", isNone(acceptor.value) ? "–" : `${text(acceptor.value)} in ${text(acceptor.ballot)}`),
            ...unless(!acceptor.any, "open to", "any value"), ...unless(seen.length === 0, "tally", namesIn(seen)),
            ...unless(isNone(learner.learned) && role !== "Learner", "learned", brief(learner.learned))],
    };
}

/** The slots of the textbook version: the commands that a node knows to be chosen, and then what it has accepted. */
function slotsOf({log, accepted}) {
    const proposals = new Map(mappings(accepted));
    return Array.from({length: Math.max(log.length, ...proposals.keys())}, (_, i) => {
        const proposal = proposals.get(i + 1) ?? {command: "None"};
        return i < log.length && !same(log[i], proposal.command) ? {command: log[i]} : proposal;
    });
}

function drawMultiPaxos(s, name, {Node}) {
    const known = s.commitIndex ?? s.log.length;
    const compacted = s.snapshot?.lastIndex ?? 0;
    // The leader knows that a slot is chosen even while an earlier one is open.
    const chosen = mappings(s.accepted && s.acks).filter(([, acks]) => 2 * elements(acks).length > elements(Node).length).map(([slot]) => slot);
    return {
        role: s.role,
        leads: s.role === "Leader",
        active: s.role !== "Leader" && s.role !== "Follower",
        facts: [["ballot", text(s.ballot)], ["commit", text(known)], ...roundsOf(s.reading)],
        term: s.ballot,
        indexName: "slot",
        compacted,
        log: logOf(s.accepted ? slotsOf(s) : s.log, compacted, known, entry => termOf("ballot", entry.ballot))
            .map((entry, i) => ({...entry, committed: entry.committed || chosen.includes(i + 1)})),
    };
}

function drawZab(s, name) {
    const leads = same(s.leader, name);
    const transactions = Array.isArray(s.history) ? s.history : s.history.transactions;
    const compacted = Array.isArray(s.history) ? 0 : s.history.snapshot.lastIndex;
    return {
        role: s.phase === "Election" ? "Looking" : leads ? "Leader" : "Follower",
        leads,
        active: s.phase === "Election",
        facts: [["acceptedEpoch", text(s.acceptedEpoch)], ["currentEpoch", text(s.currentEpoch)],
            ["", s.phase === "Synchronization" ? "sync" : s.phase.toLowerCase()], ...unless(leads || isNone(s.leader), "with", s.leader),
            ...roundsOf(s)],
        compacted,
        term: s.acceptedEpoch,
        log: logOf(transactions, compacted, s.lastCommitted, ({zxid: {epoch, counter}}) =>
            ({number: epoch, long: `zxid ${epoch}:${counter}`, short: `${epoch}:${counter}`})),
    };
}

function drawElection(s) {
    return {
        role: s.state,
        leads: s.state === "Leading",
        active: s.state === "Looking",
        facts: [["votes for", text(s.vote.leader)], ["round", text(s.round)], ["last zxid", `${s.zxid.epoch}.${s.zxid.counter}`],
            ...unless(isEmpty(s.supporters), "supported by", namesIn(s.supporters))],
    };
}

function drawPrimaryBackup(s, name) {
    const leads = same(s.primary, name);
    return {
        role: leads ? "Primary" : "Backup",
        leads,
        facts: [leads ? ["done", text(s.acked)] : ["primary", text(s.primary)],
            ...unless(isEmpty(s.awaited), "waits for", namesIn(s.awaited)), ...unless(isEmpty(s.excluded), "without", namesIn(s.excluded))],
        log: logOf(s.log, 0, s.acked, () => undefined),
    };
}

/** A register on several nodes. ABD's values have a timestamp. */
function drawRegister(s) {
    const {value, timestamp} = s.stored ?? s;
    const active = !/^(Idle|Done)$/.test(s.phase);
    return {
        role: active ? s.phase : "",
        active,
        facts: [["value", brief(value)], ...unless(!timestamp?.counter, "timestamp", stampOf(timestamp)),
            ...isSet(s.heard) ? unless(isEmpty(s.heard), "heard", namesIn(s.heard))
                : (isNone(s.request) ? s.heard : []).map(one => [`${text(one.node)} said`, brief(one.value)])],
    };
}

/** When a value was written: a counter and its node, or a vector of counters. */
const stampOf = stamp => stamp?.counts ? `[${mappings(stamp.counts).map(([, count]) => text(count)).join(" ")}]`
    : `(${text(stamp?.counter)}, ${text(stamp?.writer ?? stamp?.node)})`;

function drawGossip(s) {
    const versions = s.versions["#set"];
    return {
        role: versions.length > 1 ? "siblings" : "",
        facts: versions.length === 0 ? [["value", "–"]]
            : versions.flatMap(({value, stamp}) => versions.length > 1 ? [["", `${text(value)} ${stampOf(stamp)}`]]
                : [["value", text(value)], [stamp.counts ? "vector" : "timestamp", stampOf(stamp)]]),
    };
}

function drawDnsCache(s, name, constants) {
    // Unless a model names the authority, it is the first node.
    const holds = same(constants.Authority ?? elements(constants.Node).toSorted()[0], name);
    return {
        role: holds ? "Authority" : "Resolver",
        leads: holds,
        active: s.reading,
        facts: [["clock", text(s.clock)], ...holds ? [["value", brief(s.value)]]
            : [["cache", isNone(s.cache) ? "empty" : isNone(s.cache.value) ? "no value" : text(s.cache.value)],
                ...unless(isNone(s.cache), "since", s.cache.since)]],
    };
}

/** What a node has reported to the judge. An entry is a text such as "2:c7", and is solid once the node has applied it. */
const drawJudged = s => ({
    role: s.leads ? "Leader" : "",
    leads: s.leads,
    term: s.term,
    facts: [["term", text(s.term)], ...unless(isNone(s.votedFor), "vote", s.votedFor),
        ...unless(isEmpty(s.applied), "applied", (s.applied.length > 3 ? ["…", ...s.applied.slice(-2)] : s.applied).join(" ")),
        ...unless(isNone(s.answered), "told", s.answered)],
    log: s.log.map((entry, i) => {
        const [, at, content] = /^(-?\d+):(.*)/s.exec(entry);
        const isCommand = /^c\d+$/.test(content);
        return {term: termOf("term", Number(at)), text: content, committed: i < s.lastApplied && (!isCommand || s.applied.includes(content))};
    }),
});

/** Any other node: a field that looks like a role, a field that looks like a log, and the first short fields. */
function drawAny(s) {
    if (!isRecord(s)) {
        return {role: "", facts: [["", text(s)]]};
    }
    const role = ["role", "phase", "state", "status"].find(name => typeof s[name] === "string");
    const log = ["log", "history"].find(name => Array.isArray(s[name]));
    return {
        role: role ? s[role] : "",
        leads: /^(Leader|Leading|Primary)$/.test(s[role]),
        facts: Object.entries(s).filter(([name, value]) => name !== role && name !== log && !isNone(value) && !isEmpty(value)
            && value !== false).map(([name, value]) => [name, brief(value)]).slice(0, 4),
        log: log && logOf(s[log], 0, 0, entry => termOf("term", entry.term)),
    };
}

const DRAWINGS = {
    __proto__: null,
    "raft": drawRaft,
    "raft-complete": drawRaft,
    "basic-paxos": drawBasicPaxos,
    "fast-paxos": drawBasicPaxos,
    "multi-paxos": drawMultiPaxos,
    "multi-paxos-complete": drawMultiPaxos,
    "zab-complete": drawZab,
    "zab": drawZab,
    "fast-leader-election": drawElection,
    "primary-backup": drawPrimaryBackup,
    "abd": drawRegister,
    "majority-register": drawRegister,
    "gossip": drawGossip,
    "gossip-vector": drawGossip,
    "dns-cache": drawDnsCache,
    "judged-raft": drawJudged,
};

/** Draws a node. A trace that only claims to be of a protocol may have other fields. */
function drawingOf(trace, i, name) {
    const state = trace.node(i, name);
    try {
        return DRAWINGS[trace.meta.spec]?.(state, name, trace.meta.constants) ?? drawAny(state);
    } catch (e) {
        return drawAny(state);
    }
}
