// How a node of each protocol family is drawn. A drawing turns a node's state into
//   role    what the node is now, in a word
//   leads   whether this is the role that all others follow
//   active  whether it is on the way to that role
//   facts   pairs of a name and a value
//   log     the entries of its log: {at, text, committed}, if it has one
// To draw another protocol, add its spec's name to the table at the end. Every function gets the node's state and name, and
// the constants of the model.

const isNone = value => value === undefined || value === "None";
/** A value in as few signs as possible: of a record only the values. */
const brief = value => isRecord(value) ? Object.values(value).map(brief).join("·")
    : isSet(value) && value["#set"].length === 1 ? brief(value["#set"][0])
    : isNone(value) ? "–" : text(value);
const unless = (absent, name, value) => absent ? [] : [[name, text(value)]];

function logOf(entries, before, committed, at) {
    return entries.map((entry, i) => ({
        at: at(entry),
        text: brief(entry.command ?? entry.type ?? entry),
        committed: before + i < committed,
    }));
}

function drawRaft(s) {
    const entries = Array.isArray(s.log) ? s.log : s.log.entries;
    const compacted = Array.isArray(s.log) ? 0 : s.log.snapshot.lastIndex;
    return {
        role: s.role,
        leads: s.role === "Leader",
        active: /Candidate/.test(s.role),
        facts: [["term", text(s.currentTerm)], ["commit", text(s.commitIndex)],
            ["vote", isNone(s.votedFor) ? "–" : text(s.votedFor)]],
        compacted,
        log: logOf(entries, compacted, s.commitIndex, entry => entry.term),
    };
}

/** The constant that names a node, such as Acceptor; empty if several do, because then a node has several roles. */
function roleIn(constants, name) {
    const found = Object.entries(constants ?? {}).filter(([, value]) => elements(value).some(node => same(node, name)));
    return found.length === 1 ? found[0][0].replace(/(Set|s)$/, "") : "";
}

function drawBasicPaxos(s, name, constants) {
    const {acceptor, learner} = s;
    const proposer = s.proposer ?? s.coordinator;
    const proposes = proposer.ballot > 0;
    return {
        role: roleIn(constants, name) || [proposes && "Proposer", acceptor.promised > 0 && "Acceptor", !isEmpty(learner.votes) && "Learner"]
            .filter(Boolean).join(", "),
        leads: !isNone(learner.learned),
        active: proposer.preparing,
        facts: [...unless(!proposes, "ballot", proposer.ballot), ...unless(!acceptor.promised, "promised", acceptor.promised),
            ...unless(isNone(acceptor.value), "voted", `${text(acceptor.value)} in ${text(acceptor.ballot)}`),
            ...unless(isNone(learner.learned), "learned", learner.learned)],
    };
}

function drawMultiPaxos(s) {
    const known = s.commitIndex ?? s.log.length;
    const entries = s.accepted?.length > s.log.length
        ? [...s.log, ...s.accepted.slice(s.log.length)] : s.log;
    const compacted = s.snapshot?.lastIndex ?? 0;
    return {
        role: s.role,
        leads: s.role === "Leader",
        active: s.role !== "Leader" && s.role !== "Follower",
        facts: [["ballot", text(s.ballot)], ["commit", text(known)]],
        compacted,
        log: logOf(entries, compacted, known, entry => entry?.ballot),
    };
}

function drawZab(s, name) {
    const leads = same(s.leader, name);
    const transactions = Array.isArray(s.history) ? s.history : s.history.transactions;
    const compacted = Array.isArray(s.history) ? 0 : s.history.snapshot.lastIndex;
    return {
        role: s.phase === "Election" ? "Looking" : leads ? "Leader" : `Follower of ${text(s.leader)}`,
        leads,
        active: s.phase === "Election",
        facts: [["epoch", text(s.currentEpoch)], ["accepted", text(s.acceptedEpoch)], ["in", s.phase.toLowerCase()]],
        compacted,
        log: logOf(transactions, compacted, s.lastCommitted, entry => entry.zxid && `${entry.zxid.epoch}.${entry.zxid.counter}`),
    };
}

function drawElection(s) {
    return {
        role: s.state,
        leads: s.state === "Leading",
        active: s.state === "Looking",
        facts: [["votes for", text(s.vote.leader)], ["round", text(s.round)], ["last zxid", `${s.zxid.epoch}.${s.zxid.counter}`],
            ...unless(isEmpty(s.supporters), "supported by", s.supporters["#set"].map(text).join(", "))],
    };
}

function drawPrimaryBackup(s, name) {
    const leads = same(s.primary, name);
    return {
        role: leads ? "Primary" : `Backup of ${text(s.primary)}`,
        leads,
        facts: [...unless(!leads, "acknowledged", s.acked), ...unless(isEmpty(s.awaited), "waits for", s.awaited["#set"].map(text).join(", ")),
            ...unless(isEmpty(s.excluded), "without", s.excluded["#set"].map(text).join(", "))],
        log: logOf(s.log, 0, s.acked, () => undefined),
    };
}

/** A register on several nodes. ABD's values have a timestamp. */
function drawRegister(s) {
    const {value, timestamp} = s.stored ?? s;
    const heard = elements(s.heard).map(one => text(one.node ?? one));
    return {
        role: s.phase,
        active: !/^(Idle|Done)$/.test(s.phase),
        facts: [["value", isNone(value) ? "–" : text(value)], ...unless(!timestamp?.counter, "written at", stampOf(timestamp)),
            ...unless(isNone(s.request), "client", s.request), ...unless(heard.length === 0, "heard", heard.join(", "))],
    };
}

/** When a value was written: a counter and its node, or a vector of counters. */
const stampOf = stamp => stamp?.counts ? mappings(stamp.counts).map(([, count]) => text(count)).join("·")
    : `${text(stamp?.counter)}·${text(stamp?.writer ?? stamp?.node)}`;

function drawGossip(s) {
    const versions = s.versions["#set"];
    return {
        role: versions.length > 1 ? "conflict" : "",
        facts: versions.length === 0 ? [["value", "–"]]
            : versions.map(({value, stamp}) => ["value", `${text(value)}, written at ${stampOf(stamp)}`]),
    };
}

function drawDnsCache(s, name, constants) {
    const holds = same(constants?.Authority, name);
    return {
        role: holds ? "Authority" : "Resolver",
        leads: holds,
        active: s.reading,
        facts: [["clock", text(s.clock)], ...holds ? [["value", brief(s.value)]]
            : [["cache", isNone(s.cache) ? "empty" : isNone(s.cache.value) ? "no value" : text(s.cache.value)],
                ...unless(isNone(s.cache), "since", s.cache.since), ...unless(!s.reading, "a client reads", "")]],
    };
}

/** What a node has reported to the judge. An entry is a text such as "2:c7", and is solid once the node has applied it. */
const drawJudged = term => s => ({
    role: s.leads ? "Leader" : "",
    leads: s.leads,
    facts: [[term, text(s.term)], ...unless(isNone(s.votedFor), "vote", s.votedFor),
        ...unless(isEmpty(s.applied), "applied", (s.applied.length > 3 ? ["…", ...s.applied.slice(-2)] : s.applied).join(" ")),
        ...unless(isNone(s.answered), "read", s.answered)],
    log: s.log.map((entry, i) => {
        const [, at, content] = /^(-?\d+):(.*)/s.exec(entry);
        const isCommand = /^c\d+$/.test(content);
        return {at: at < 0 ? "" : at, text: content, committed: i < s.lastApplied && (!isCommand || s.applied.includes(content))};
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
        log: log && logOf(s[log], 0, 0, entry => isRecord(entry) ? entry.term : undefined),
    };
}

const DRAWINGS = {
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
    "judged-raft": drawJudged("term"),
    "judged-multi-paxos": drawJudged("ballot"),
    "judged-zab": drawJudged("epoch"),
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
