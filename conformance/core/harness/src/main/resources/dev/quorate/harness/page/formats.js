// Reads the traces that a reader drops on the page: ITF, the counterexamples that TLC writes with `-dumpTrace json`,
// and the logs of our servers and simulations. Each becomes ITF. A file that is none of these gives an Error that says why.

function readTrace(content, name) {
    const lines = content.trimStart();
    if (/^\{[^\n]*"format"\s*:\s*"quorate-log"/.test(lines)) {
        return readLog(lines, name);
    }
    let json;
    try {
        json = JSON.parse(lines, (key, value) => value?.["#tup"] ?? value);
    } catch (e) {
        throw new Error(`${name} is not a trace: it is not JSON (${e.message}).`);
    }
    const trace = isObject(json) && Array.isArray(json.states) ? json : readTlc(json, name);
    return checked({...trace, "#meta": {description: "", ...trace["#meta"], name}}, name);
}

/** A trace in the data of the page. */
function ownTrace(trace) {
    if (trace.text === undefined) {
        return inOurTerms(trace);
    }
    const read = readTrace(trace.text, trace.name);
    return !trace.isUnexplained ? read : {...read, "#meta": {...read["#meta"], description: "The spec does not explain the last step of this simulation", differsAt: read.states.length - 1}};
}

function checked(trace, name) {
    if (trace.states.length === 0) {
        throw new Error(`${name} has no states.`);
    }
    const variables = trace.vars ?? Object.keys(trace.states[0]).filter(key => key[0] !== "#");
    trace.states.forEach((state, i) => {
        const missing = variables.find(variable => !isObject(state) || state[variable] === undefined);
        if (missing !== undefined) {
            throw new Error(`${name}: state ${i} has no variable ${missing}.`);
        }
    });
    const isState = i => i === undefined || (Number.isInteger(i) && i >= 0 && i < trace.states.length);
    if (!isState(trace.loop)) {
        throw new Error(`${name}: the loop leads to state ${text(trace.loop)}, which does not exist.`);
    }
    return inOurTerms({...trace, vars: variables.filter(variable => variable !== "event")});
}

/** TLC numbers the states of a counterexample, and names the action between two of them. */
function readTlc(json, name) {
    const states = Array.isArray(json) ? json.map((state, i) => [i + 1, state]) : json?.state ?? json?.counterexample?.state;
    if (!Array.isArray(states) || !states.every(pair => Array.isArray(pair) && isObject(pair[1]))) {
        throw new Error(`${name} is not a trace: expected ITF, a counterexample of TLC, or a log of Quorate.`);
    }
    const actions = json.action ?? json.counterexample?.action ?? [];
    const last = Math.max(...states.map(([number]) => number));
    const back = actions.find(([[from], , [to]]) => from === last && to <= last);
    return {
        states: states.sort(([one], [other]) => one - other).map(([number, state]) => {
            const action = actions.find(([[from], , [to]]) => from === number - 1 && to === number)?.[1];
            return {"#meta": action && !state.event ? {event: {...action.context, type: action.name}} : {}, ...state};
        }),
        ...back && {loop: back[2][0] - 1},
    };
}

/** A log has what each event changed. Messages that never arrive are lost in the next step. */
function readLog(content, name) {
    const lines = content.split("\n").filter(line => line.trim()).map((line, i) => {
        try {
            return JSON.parse(line);
        } catch (e) {
            throw new Error(`${name}: line ${i + 1} is not JSON. Is the log complete?`);
        }
    });
    const header = lines.shift();
    if (!Array.isArray(header.nodes)) {
        throw new Error(`${name} is not a log of Quorate: its first line names no nodes.`);
    }
    const receipts = new Map();
    for (const {event} of lines) {
        if (event?.message) {
            const key = keyOf(event.message, event.node);
            receipts.set(key, (receipts.get(key) ?? 0) + 1);
        }
    }
    let nodes = new Map(header.nodes.map(node => [node, {}]));
    let network = [];
    const states = lines.map((line, i) => {
        if (!isObject(line.event)) {
            throw new Error(`${name}: line ${i + 2} has no event.`);
        }
        network = network.filter(message => receipts.get(keyOf(message, message.to)) > 0);
        if (line.event.type === "Init") {
            nodes = new Map(header.nodes.map(node => [node, line.states?.[node] ?? {}]));
            network = [];
        } else {
            nodes = new Map(nodes).set(line.node, line.state ?? changed(nodes.get(line.node), line.changes));
        }
        const {message, node} = line.event;
        if (message) {
            const key = keyOf(message, node);
            const arrived = network.findIndex(sent => keyOf(sent, sent.to) === key);
            receipts.set(key, receipts.get(key) - 1);
            network = network.filter((_, k) => k !== arrived);
        }
        network = [...network, ...elements(line.sent ?? []).flatMap(sent => elements(sent.to).map(to => ({...sent, to})))];
        return {"#meta": {event: line.event}, nodes: {"#map": [...nodes]}, network: {"#map": [["in flight", network]]}};
    });
    return checked({"#meta": {spec: header.spec, description: `A log of ${header.nodes.length} nodes`, name}, vars: ["nodes", "network"], states}, name);
}

/** Applies the changes of a log line: `#keep` and `#append` change a sequence, `#changes` the fields of a record. */
function changed(before, changes) {
    const after = {...before};
    for (const [field, change] of Object.entries(changes ?? {})) {
        after[field] = isObject(change) && "#keep" in change ? [...before[field].slice(0, change["#keep"]), ...change["#append"]]
            : isObject(change) && "#changes" in change ? changed(before[field], change["#changes"])
            : change;
    }
    return after;
}
