// A trace, with what the drawings need to know about it: its nodes, and where each message came from.

const WHOLE = "state";

/** The variable that Clients.java adds to a trace. */
const REQUESTS = "client requests";

/** The steps in which our models only update their own records. */
const BOOKKEEPING = ["Count", "Record", "Plan", "CatchUp"];

class Trace {
    /** The variables that are functions of the nodes, if there is no variable `nodes`. */
    #local = [];

    /** @param itf a trace in ITF; `#meta` may also have `name`, `violates` and `wrongAt` */
    constructor(itf) {
        this.meta = itf["#meta"] ?? {};
        // The nodes matter most, and the network is drawn anyway.
        const rank = name => name === "nodes" ? 0 : name === "network" ? 2 : 1;
        this.variables = [...itf.vars].sort((one, other) => rank(one) - rank(other));
        this.states = itf.states;
        this.loop = itf.loop;
        // The picture shows the others.
        const [first] = this.states;
        this.shownVariables = this.variables.filter(name =>
            name !== REQUESTS && !(name === "scene" && this.scene(0)) && !(name === "story" && first.story?.line === 0));
        this.#follow();
        this.requests = withClients(requestsIn(this.states, this.meta.spec), this.states);
        this.paragraphs = paragraphsIn(this.states);
        /** The different ways in which the network is split, each a list of groups. */
        this.partitions = [...new Map(this.states.map((_, i) => this.groups(i)).filter(groups => groups.length > 1)
            .map(groups => [canonical(groups), groups])).values()];
    }

    get last() {
        return this.states.length - 1;
    }

    /** The record of the event that led to state i: its `type`, and mostly a `node`. */
    event(i) {
        const event = this.states[i]["#meta"]?.event;
        return isRecord(event) ? event : {};
    }

    /** What is wrong in step i: each with a `title`, `what` has happened, and perhaps the `rule` that the judge applies. */
    problems(i) {
        const {problems} = this.event(i);
        const {violated, damage} = i === this.last && this.meta.damage
            ? {violated: this.meta.violates, damage: this.meta.damage} : this.states[i].story ?? {};
        return Array.isArray(problems) ? problems : violated ? [{title: `${violated} is violated`, what: damage}] : [];
    }

    /** What a run of the Java code knows besides the spec's variables: `down`, `cut`, `transit`, `lost` and `timers`. */
    scene(i) {
        const {scene} = this.states[i];
        return Array.isArray(scene?.transit) ? scene : undefined;
    }

    /** The pairs of nodes that cannot reach each other after step i. */
    cut(i) {
        return elements(this.scene(i)?.cut ?? []).map(elements);
    }

    isCut(i, one, other) {
        return one !== other && this.cut(i).some(link => link.includes(one) && link.includes(other));
    }

    /** The groups of nodes between which no message gets through. */
    groups(i) {
        return this.cut(i).length === 0 ? [this.nodes] : components(this.nodes, (one, other) => !this.isCut(i, one, other));
    }

    /** How far the election timer of a node has run, in percent; undefined if it does not run. */
    timer(i, name) {
        const now = at(this.scene(i)?.timers, name);
        const {type, node} = this.event(i);
        // A scenario decides whose timer expires. Another one may be overdue by the clock, but must not look so.
        return now === undefined ? now : same(node, name) && ["Timeout", "Suspect"].includes(type) ? 100 : Math.min(now, 80);
    }

    isLate(i, {key}) {
        return Boolean(this.scene(i)?.transit.some(({message, to, late}) => late && keyOf(message, to) === key));
    }

    /**
     * The last step of the beat that begins with step `first`, at most `limit`. The steps of a beat could happen at the same
     * time: messages arrive that were all sent before it, or a message is sent to one node after the other.
     */
    endOfBeat(first, limit = this.last) {
        const {type} = this.event(first);
        const joins = i => this.event(i).type === type && (this.steps[i].received ? this.steps[i].received.sentAt < first
            : /^(Send|Push|Lose|Tick|Disconnect|Elect)/.test(type) || this.requests.some(({asked, isCopy}) => asked === i && isCopy));
        let last = first;
        while (last < limit && this.scene(last) && joins(last + 1)) {
            last++;
        }
        return last;
    }

    /** The messages that are lost in step i, without those that have arrived before. */
    missed(i) {
        return this.steps[i].lost.filter(letter => letter.arrivedAt > i);
    }

    /** Whether a step only concerns the model, as when it removes a message that has arrived from its network. */
    isSilent(i) {
        const {type, node, message} = this.event(i);
        return node === undefined && !this.scene(i) && this.meta.spec in DRAWINGS
            && (type === "Lose" && message ? this.missed(i).length === 0 : BOOKKEEPING.includes(type));
    }

    /** The state of a node after step i. */
    node(i, name) {
        const state = this.states[i];
        return this.variables.includes("nodes") ? at(state.nodes, name)
            : Object.fromEntries(this.#local.map(variable => [variable, this.nodes[0] === WHOLE ? state[variable] : at(state[variable], name)]));
    }

    /** Whether a node takes part. Some models have nodes that are down for a while. */
    isUp(i, name) {
        const state = this.states[i];
        const isIn = set => isSet(set) && set["#set"].some(other => same(other, name));
        return !isIn(state.down) && !isIn(this.scene(i)?.down)
            && !(isSet(state.up) && !isIn(state.up))
            && !(isSet(state.alive) && !isIn(state.alive))
            && this.node(i, name)?.up !== false;
    }

    /**
     * Finds the nodes. A spec without a variable `nodes` mostly has several functions of the same nodes, such as `log` and
     * `votedFor`; one without any is drawn as a single node.
     */
    #findNodes() {
        const [first] = this.states;
        if (isMap(first.nodes) || isRecord(first.nodes)) {
            this.nodes = mappings(first.nodes).map(([name]) => name);
            return;
        }
        const domains = new Map();
        for (const variable of this.variables.filter(name => isMap(first[name]) || isRecord(first[name]))) {
            const domain = canonical({"#set": mappings(first[variable]).map(([name]) => name)});
            domains.set(domain, [...domains.get(domain) ?? [], variable]);
        }
        const senders = [...new Set(this.states.flatMap(({network}) => letters(network)).map(({from}) => from))];
        const hasSenders = ([name]) => senders.length > 0 && senders.every(node => at(first[name], node) !== undefined);
        const shared = [...domains.values()].filter(names => names.length > 1 || hasSenders(names))
            .sort((one, other) => other.length - one.length)[0];
        this.#local = shared ?? this.variables;
        this.nodes = shared ? mappings(first[shared[0]]).map(([name]) => name) : [WHOLE];
    }

    /** The pairs of nodes that are connected after step i, if the network has channels. */
    connections(i) {
        return mappings(this.states[i].network).map(([ends]) => ends).filter(ends => Array.isArray(ends) && ends.length === 2);
    }

    /** The nodes between which a connection breaks in step i. */
    broken(i) {
        const {type, between} = this.event(i);
        return type === "Disconnect" && isSet(between) && between["#set"].length === 2 ? between["#set"] : null;
    }

    /** Finds the nodes, and follows every message from its sender to its receiver. */
    #follow() {
        this.#findNodes();
        const latest = new Map();
        const acted = new Map();
        let waiting = [];
        this.steps = this.states.map((_, i) => {
            const {node} = this.event(i);
            if (node !== undefined && !acted.has(text(node))) {
                acted.set(text(node), i);
            }
            const step = this.event(i).rewrites ? this.#renumbered(i, waiting) : this.#step(i, waiting, latest);
            waiting = [...step.waiting, ...step.sent.filter(letter => !step.lost.includes(letter))];
            return step;
        });
        this.roles = rolesOf(this.nodes, name => acted.get(text(name)) ?? Infinity, [...latest.values()]);
        this.nodes = this.roles.flat();
    }

    /**
     * The messages of step i.
     *
     * @param before those in the network before it
     * @param latest the last letter that was sent with each key
     */
    #step(i, before, latest) {
        const {type, message, node} = this.event(i);
        const {network} = this.states[i];
        const scene = this.scene(i);
        const step = {received: null, sent: [], lost: [], waiting: []};
        const old = new Map();
        before.filter(letter => !scene || letter.arrivedAt >= i).forEach(letter => old.set(letter.key, [...old.get(letter.key) ?? [], letter]));
        if (message && node !== undefined) {
            const key = keyOf(message, node);
            const arrived = old.get(key)?.[0] ?? latest.get(key) ?? {message, from: message.from, to: node, key, arrivedAt: i};
            step.received = {...arrived, step: i, again: arrived.arrivedAt < i};
            arrived.arrivedAt = Math.min(arrived.arrivedAt, i);
            if (scene || isMap(network)) {
                old.get(key)?.shift();
            }
        }
        const follow = (letter, ifKnown) => {
            const known = old.get(letter.key)?.shift();
            const found = known ?? {...letter, sentAt: i, arrivedAt: Infinity};
            (known ? ifKnown : step.sent).push(found);
            latest.set(letter.key, found);
            return found;
        };
        (scene ? scene.transit.map(letterOf) : letters(network)).forEach(letter => follow(letter, step.waiting));
        if (scene) {
            step.lost = scene.lost.map(letter => follow(letterOf(letter), []));
        } else if (!isSet(network) || node === undefined || !(this.meta.spec in DRAWINGS) || type === "Restart") {
            // In the step of a node, our models only remove messages from a set that can no longer have an effect.
            step.lost = [...old.values()].flat().filter(letter => letter.key !== step.received?.key);
        }
        return step;
    }

    /** The messages after the model has rewritten them. They are the same ones as before: none is sent, and none is lost. */
    #renumbered(i, before) {
        const waiting = letters(this.states[i].network).map(letter => ({
            sentAt: i,
            arrivedAt: Infinity,
            ...before.findLast(old => same([old.from, old.to, old.message.type], [letter.from, letter.to, letter.message.type])),
            ...letter,
        }));
        return {received: null, sent: [], lost: [], waiting};
    }
}

/** Splits a list into the groups whose members are linked, directly or through others. */
function components(names, isLinked) {
    const groups = names.reduce((found, name) => {
        const touched = found.filter(group => group.some(other => isLinked(name, other)));
        return [...found.filter(group => !touched.includes(group)), [...touched.flat(), name]];
    }, []);
    const byOrder = (one, other) => names.indexOf(one) - names.indexOf(other);
    return groups.map(group => group.sort(byOrder)).sort(([one], [other]) => byOrder(one, other));
}

/**
 * The requests of clients, each with the steps in which it was `asked` and `ended`. The client of a decision is told
 * the chosen value. In Fast Paxos, one client sends its value to all acceptors, so later requests for it are copies.
 */
function requestsIn(states, spec) {
    const isDecision = /^(basic|fast)-paxos$/.test(spec);
    const requests = new Map();
    states.forEach((state, i) => elements(state[REQUESTS] ?? []).forEach(request => {
        // With version vectors, a read returns all siblings. The simulator's clients take only the first one.
        const siblings = elements(at(state.nodes, request.node)?.versions ?? []).map(({value}) => text(value));
        const answer = siblings.length > 1 ? siblings.join(", ") : request.answer;
        requests.set(request.asked, {...request, answer, isDecision, ended: request.status === "WAITS" ? Infinity : i});
    }));
    return [...requests.values()].map((request, k, all) =>
        ({...request, isCopy: spec === "fast-paxos" && all.findIndex(({command}) => command === request.command) < k}));
}

/**
 * The narration of a scenario: each paragraph has `words`, and tells the steps after the state `from` up to the state `to`.
 * The steps that a reader has chosen are the last paragraph. A scenario with only a title has none.
 */
function paragraphsIn(states) {
    const told = states.findLastIndex(state => Number.isInteger(state.story?.line));
    const isBranch = told < states.length - 1;
    const narrated = states.slice(0, told + 1).flatMap(({story}, from) => (story?.narration ?? []).map(words => ({words, from})));
    if (narrated.length === 0 && !states[0].story?.introduction) {
        return [];
    }
    const start = {words: states[0].story.introduction, from: Math.max(0, states.findIndex(({story}) => story?.["story-begins"]))};
    const all = [{...start, from: 0}, ...(narrated[0]?.from ?? told) > start.from ? [start] : [], ...narrated.filter(({from}) => !isBranch || from < told),
        ...isBranch ? [{from: told, isOwn: true}] : []];
    return all.map((paragraph, k) => ({...paragraph, to: all[k + 1]?.from ?? states.length - 1}));
}

/**
 * Groups nodes whose names begin alike, such as a1 and a2: they play the same role. Those that act first come first. If
 * nodes of one role send messages to each other, the roles do not shape the protocol, and all nodes are one group.
 */
function rolesOf(nodes, firstStep, messages) {
    const roles = new Map();
    const roleOf = name => text(name).replace(/\d+$/, "");
    for (const name of nodes) {
        roles.set(roleOf(name), [...roles.get(roleOf(name)) ?? [], name]);
    }
    if (messages.some(({from, to}) => roleOf(from) === roleOf(to) && !same(from, to))) {
        return [nodes];
    }
    const first = names => Math.min(...names.map(firstStep));
    return roles.size > 3 || roles.size === nodes.length ? [nodes] : [...roles.values()].sort((one, other) => first(one) < first(other) ? -1 : 1);
}

/** Identifies a message to one of its receivers. A log has one object for a message, however long it is on its way. */
function keyOf(message, receiver) {
    if (!keys.has(message) || message.to !== receiver) {
        keys.set(message, canonical({...message, to: receiver}));
    }
    return keys.get(message);
}

const keys = new WeakMap();

/** The messages in a network, which is a set or consists of channels: one letter for each receiver of a message. */
function letters(network) {
    const messages = isSet(network) ? network["#set"] : mappings(network).flatMap(([, channel]) => elements(channel));
    return messages.filter(message => isRecord(message) && "from" in message && "to" in message)
        .flatMap(message => elements(message.to)
            .map(to => letterOf({message, to})));
}

const letterOf = ({message, to}) => ({message, from: message.from, to, key: keyOf(message, to)});
