// What only the reader can see: that a quorum has done something, or that a value is chosen. Perhaps no node knows it yet.

class Quorums {
    #trace;

    /** The nodes that count. A model may have other quorums than majorities, and changes of membership have, too. */
    #voters;

    /** The decisions of Paxos, each with its `slot`, `ballot`, `value`, `members`, and `step`. Each further vote adds one with more members. */
    #decisions;

    constructor(trace) {
        const {constants, model} = trace.meta;
        const hasMajorities = trace.scene(0) && ["scenario", "what-if"].includes(model)
            && Object.keys(constants).every(name => !/Voters|Quorum|Acceptor/.test(name))
            && trace.states.every((_, i) => !["ChangeMembership", "Replace"].includes(trace.event(i).type));
        this.#trace = trace;
        this.#voters = hasMajorities ? trace.nodes.filter(name => ["", "Acceptor"].includes(roleByName(constants, name))) : [];
        this.#decisions = this.#findDecisions();
    }

    /** An acceptor keeps only its latest vote, so the votes are gathered from all steps. */
    #findDecisions() {
        const trace = this.#trace;
        const {length} = this.#voters;
        const fast = trace.steps.flatMap(({sent}) => sent).filter(({message}) => message.type === "Any").map(({message}) => message.ballot);
        const tallies = new Map();
        const decisions = [];
        trace.states.forEach((_, step) => this.#voters.forEach(name => votesOf(trace.node(step, name)).forEach(vote => {
            const earlier = tallies.get(canonical(vote)) ?? [];
            if (!earlier.includes(name)) {
                const members = [...earlier, name].sort();
                tallies.set(canonical(vote), members);
                if (members.length >= (fast.includes(vote.ballot) ? Math.ceil(3 * length / 4) : Math.floor(length / 2) + 1)) {
                    decisions.push({...vote, members, step});
                }
            }
        })));
        return decisions;
    }

    /** The values that are chosen after step i. Only a planted bug gives several. */
    chosen(i, slot = 0) {
        return [...new Set(this.#decisions.filter(each => each.step <= i && each.slot === slot).map(({value}) => value))];
    }

    /** The foot of the grid; see drawGrid. */
    foot(i, rows) {
        return this.#voters.length === 0 ? undefined : this.#trace.meta.spec !== "multi-paxos" ? confirmations(rows)
            : {name: "chosen", of: slot => ({words: this.chosen(i, slot).join(", ") || undefined, isQuorum: true, isWrong: this.chosen(i, slot).length > 1})};
    }

    /** The latest quorum that has formed after the state `since`: its `members`, their `deed` in words, and perhaps a `warning`. */
    formed(i, since) {
        const old = this.#all(since).map(({deed}) => deed);
        return this.#all(i).findLast(({deed}) => !old.includes(deed));
    }

    #all(i) {
        const trace = this.#trace;
        const deeds = this.#voters.map(name => at(DEEDS, trace.meta.spec.replace("-complete", ""))?.(trace.node(i, name)) ?? []);
        const shared = [...new Set(deeds.flat().filter(Boolean))].map(deed => ({deed, members: this.#voters.filter((_, k) => deeds[k].includes(deed))}));
        const rows = this.#voters.map(name => rowOf(trace, i, name));
        const confirmed = rows.filter(({leads, matchIndex}) => leads && matchIndex).flatMap(leader => Array.from({length: lengthOf(leader)}, (_, k) =>
            ({deed: `have confirmed index ${k + 1} in term ${leader.term}`, members: holdersOf(rows, leader, k + 1), warning: warningOf(leader, k + 1)})));
        const voted = this.#decisions.filter(({step}) => step <= i).map(({slot, ballot, value, members}) =>
            ({deed: `have voted for ${value} in ballot ${ballot}${slot ? `, slot ${slot}` : ""}`, members}));
        return [...shared, ...confirmed, ...voted].filter(({members}) => 2 * members.length > this.#voters.length);
    }
}

/** Raft's commit rule: a quorum does not commit an entry of an earlier term. */
function warningOf(leader, index) {
    const {term, committed} = entryAt(leader, index) ?? {committed: true};
    return !committed && term.number < leader.term && `That does not commit an entry of ${term.long}.`;
}

/** The votes that an acceptor holds. A single decision has the slot 0. */
const votesOf = ({acceptor, accepted}) => acceptor ? (isNone(acceptor.value) ? [] : [{slot: 0, ballot: acceptor.ballot, value: acceptor.value}])
    : mappings(accepted).map(([slot, {ballot, command}]) => ({slot, ballot, value: command.replace(/^NoOp$/, "no-op")}));

const promised = ballot => [ballot > 0 && `have promised ballot ${ballot}`];
const stored = value => [!isNone(value) && `store ${text(value)}`];

/** What a node has done that counts if a quorum does it, the latest last. */
const DEEDS = {
    "raft": s => [!isNone(s.votedFor) && `have voted for ${s.votedFor} in term ${s.currentTerm}`],
    "basic-paxos": s => promised(s.acceptor.promised),
    "fast-paxos": s => promised(s.acceptor.promised),
    "multi-paxos": s => s.accepted ? promised(s.ballot) : [],
    "zab": s => [s.acceptedEpoch > 0 && `have accepted epoch ${s.acceptedEpoch}`, s.currentEpoch > 0 && `have currentEpoch ${s.currentEpoch}`,
        ...(s.history.transactions ?? s.history).filter(({zxid}) => zxid.epoch === s.currentEpoch)
            .map(({zxid, command}) => `store ${command} with zxid ${zxid.epoch}:${zxid.counter}`)],
    "abd": s => stored(s.stored.value),
    "majority-register": s => stored(s.value),
};

/** A deed in one word, for the members of its quorum. */
const tagOfDeed = deed => /^have (\w+ed) /.exec(deed)?.[1] ?? (deed.startsWith("store") ? "stored" : deed.replace("have currentEpoch", "epoch"));

/** A node as a row of the grid. */
const rowOf = (trace, i, name) => ({...drawingOf(trace, i, name), name, isUp: trace.isUp(i, name)});
