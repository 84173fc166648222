// A trace, with what the drawings need to know about it: its nodes, and where each message came from.

const WHOLE = "state";

class Trace {
    /** The variables that are functions of the nodes, if there is no variable `nodes`. */
    #local = [];

    /** @param itf a trace in ITF; `#meta` may also have `name`, `violates`, `wrongAt` and `actions` */
    constructor(itf) {
        this.meta = itf["#meta"] ?? {};
        // The nodes matter most, and the network is drawn anyway.
        const rank = name => name === "nodes" ? 0 : name === "network" ? 2 : 1;
        this.variables = [...itf.vars].sort((one, other) => rank(one) - rank(other));
        this.states = itf.states;
        this.loop = itf.loop;
        this.#follow();
    }

    get last() {
        return this.states.length - 1;
    }

    /** The record of the event that led to state i: its `type`, and mostly a `node`. */
    event(i) {
        const event = this.states[i]["#meta"]?.event ?? this.states[i].event;
        return isRecord(event) ? event : {};
    }

    /** What the judge has found wrong in step i: each with a `title`, `what` has happened, and the `rule`. */
    problems(i) {
        const {problems} = this.event(i);
        return Array.isArray(problems) ? problems : [];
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
        return !isIn(state.down)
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
        const shared = [...domains.values()].filter(names => names.length > 1).sort((one, other) => other.length - one.length)[0];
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
        this.steps = [];
        const latest = new Map();
        const acted = new Map();
        let waiting = [];
        for (let i = 0; i < this.states.length; i++) {
            const {message, node} = this.event(i);
            if (node !== undefined && !acted.has(text(node))) {
                acted.set(text(node), i);
            }
            const step = {received: null, sent: [], lost: [], waiting: []};
            const old = new Map();
            waiting.forEach(letter => old.set(letter.key, [...old.get(letter.key) ?? [], letter]));
            if (message && node !== undefined) {
                const key = keyOf(message, node);
                const arrived = old.get(key)?.[0] ?? latest.get(key) ?? {message, from: message.from, to: node, key, arrivedAt: i};
                step.received = {...arrived, again: arrived.arrivedAt < i};
                arrived.arrivedAt = Math.min(arrived.arrivedAt, i);
                if (isMap(this.states[i].network)) {
                    old.get(key)?.shift();
                }
            }
            waiting = letters(this.states[i].network).map(letter => {
                const known = old.get(letter.key)?.shift();
                if (known) {
                    step.waiting.push(known);
                    return known;
                }
                const sent = {...letter, sentAt: i, arrivedAt: Infinity};
                latest.set(letter.key, sent);
                step.sent.push(sent);
                return sent;
            });
            const taken = step.received?.key;
            old.forEach(left => step.lost.push(...left.filter(letter => letter.key !== taken)));
            this.steps.push(step);
        }
        this.roles = rolesOf(this.nodes, name => acted.get(text(name)) ?? Infinity, [...latest.values()]);
        this.nodes = this.roles.flat();
    }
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
    return roles.size > 3 ? [nodes] : [...roles.values()].sort((one, other) => first(one) < first(other) ? -1 : 1);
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
            .map(to => ({message, from: message.from, to, key: keyOf(message, to)})));
}
