// Turns the data of the page, and the files that a reader drops on it, into traces. Only logs are read here.

/** @param code gives the Java code of the page, which reads all traces */
async function readTrace(content, name, code) {
    const lines = content.trimStart();
    if (/^\{[^\n]*"format"\s*:\s*"quorate-log"/.test(lines)) {
        return readLog(lines, name);
    }
    const answer = (await code()).read(lines, name);
    if (answer.startsWith(`${name}:`)) {
        throw new Error(answer);
    }
    const trace = JSON.parse(answer);
    return inOurTerms({...trace, "#meta": {...trace["#meta"], name}});
}

/** A trace in the data of the page. */
function ownTrace(trace) {
    if (trace.text === undefined) {
        return inOurTerms(trace);
    }
    const read = readLog(trace.text, trace.name);
    return !trace.isUnexplained ? read : {...read, "#meta": {...read["#meta"], description: "The spec does not explain the last step of this simulation", differsAt: read.states.length - 1}};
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
    if (states.length === 0) {
        throw new Error(`${name} has no states.`);
    }
    return {"#meta": {spec: header.spec, description: `A log of ${header.nodes.length} nodes`, name}, vars: ["nodes", "network"], states};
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
