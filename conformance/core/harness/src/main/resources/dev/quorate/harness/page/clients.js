// The clients. Each has a name, stands beside the node that it has asked last, and shows that request.

const CLIENT_NAMES = ["Alice", "Bob", "Carol", "Dave", "Erin", "Frank", "Grace"];

/** Gives each request a `client`. Unless the scenario names it, it is one of at most two at that node, and if possible one that does not wait. */
function withClients(requests, states) {
    const unused = CLIENT_NAMES.filter(name => !states.some(({story}) => story?.client === name));
    const latest = new Map();
    const writers = new Map();
    const writes = new Map();
    requests.filter(({command, status}) => command !== undefined && status !== "REFUSED")
        .forEach(write => writes.set(write.command, [...writes.get(write.command) ?? [], write]));
    return requests.map(request => {
        if (request.isCopy) {
            return {...request, client: writers.get(request.command)};
        }
        const present = [...latest].filter(([, {node}]) => same(node, request.node));
        const [known] = present.find(([, {ended}]) => ended < request.asked) ?? present[1] ?? [];
        const client = states[request.asked].story?.client ?? known ?? unused.shift() ?? `Client ${latest.size + 1}`;
        latest.set(client, request);
        writers.set(request.command, client);
        return {...request, client, isStale: isStale(request, requests, writes)};
    });
}

/** Whether a read returns a value although, before it began, a client knew of a write that came after that value. */
function isStale(read, requests, writesByValue) {
    if (read.command !== undefined || read.status !== "ANSWERED") {
        return false;
    }
    const writesOf = value => (writesByValue.get(value) ?? []).filter(({asked}) => asked < read.ended);
    const precedes = (one, other) => one.status === "ANSWERED" && one.ended < other.asked;
    const sources = writesOf(read.answer);
    const areLater = writes => writes.length > 0 && writes.every(write => sources.every(source => precedes(source, write)));
    return (read.answer === undefined || sources.length > 0)
        && requests.some(known => precedes(known, read) && areLater(known.command === undefined ? writesOf(known.answer) : [known]));
}

/** For each client, its latest request after step i; or its first one, if that is still to come. */
function requestsOnStage(trace, i) {
    const latest = new Map();
    trace.requests.filter(({isCopy}) => !isCopy)
        .forEach(request => (request.asked <= i || !latest.has(request.client)) && latest.set(request.client, request));
    return [...latest.values()];
}

/** How many clients ever stand at a node together. */
function crowdAt(trace, name) {
    const moments = trace.scene(0) ? trace.requests.map(({asked}) => asked) : [0];
    return Math.max(0, ...moments.map(i => requestsOnStage(trace, i).filter(({node}) => same(node, name)).length));
}

/** What a client asks, and what it knows after step i. An old answer is in the past tense. */
function wordsOfClient({client, command, status, answer, asked, ended, isDecision, isStale}, i, isNew = true) {
    const asks = command === undefined ? "read" : `${isDecision ? "wants" : "write"} ${command}`;
    const value = answer === undefined ? "no value" : `${isStale ? "" : isNew ? "gets " : "got "}${answer}`;
    const result = command === undefined || isDecision ? `${value}${isStale ? ": stale!" : ""}` : "ok";
    return asked > i ? [client, ""]
        : [`${client}: ${asks}`, ended > i ? "waiting…" : {ANSWERED: result, REFUSED: "refused", UNANSWERED: "no answer", UNKNOWN: "unknown"}[status]];
}

function widthOfClient(request) {
    const [asks, knows = ""] = wordsOfClient(request, request.ended);
    return Math.max(14 + widthOf(asks, 11), 32 + widthOf(knows, 11, 600));
}

/** The clients of a node, each with its box. */
function clientsAt(trace, i, since, place) {
    const {side, clientWidth: w} = place;
    const isBeside = side === "left" || side === "right";
    const sign = side === "left" || side === "above" ? -1 : 1;
    const pitch = CLIENT.height + CLIENT.gap;
    return requestsOnStage(trace, i).filter(({node}) => same(node, place.name)).map((request, k, {length}) => {
        const box = {w, h: CLIENT.height, ...isBeside
            ? {x: place.x + sign * ((place.w + w) / 2 + CLIENT.distance), y: place.y + (k - (length - 1) / 2) * pitch}
            : {x: place.x, y: place.y + sign * ((place.h + CLIENT.height) / 2 + CLIENT.distance + (length - 1 - k) * pitch)}};
        const hasNews = [request.asked, request.ended].some(step => step > since && step <= i);
        return {...box, request, hasNews, to: {x: place.x, y: isBeside ? box.y : place.y}};
    });
}

/** In Fast Paxos, a client also sends its value to the acceptors at which it does not stand. */
function drawCopies(trace, i, since, from, layout) {
    return trace.requests.filter(({isCopy, client, asked}) => isCopy && client === from.request.client && since < asked && asked <= i).map(({node}) => {
        const card = layout.placeOf(node);
        const edge = Array.from({length: 101}, (_, k) => partWay(from, card, k / 100)).find(point => contains(card, point, 6));
        return svg("path", {class: "wire request", d: arrow(from, edge, 9)});
    });
}

function drawClient({x, y, w, h, request, hasNews, to}, i) {
    const [asks, knows] = wordsOfClient(request, i, hasNews);
    const status = request.asked > i ? "idle" : request.ended > i ? "waits" : request.status.toLowerCase();
    const kind = status === "answered" && request.command === undefined ? (request.isStale ? "stale" : "read") : status;
    const left = x - w / 2;
    return svg("g", {class: `client ${kind}${hasNews ? " news" : ""}`, "data-asked": request.asked},
        svg("title", {}, [asks, knows].filter(Boolean).join(", ")),
        svg("line", {x1: x, y1: y, x2: to.x, y2: to.y}),
        svg("rect", {x: left, y: y - h / 2, width: w, height: h, rx: 10}),
        svg("path", {class: "person", d: `M${left + 13} ${y + 1}a2.8 2.8 0 1 0 .01 0zM${left + 7.5} ${y + 13}a5.5 5.5 0 0 1 11 0z`}),
        svg("text", {class: "asks", x: left + 7, y: y - 4}, fit(asks, w - 8, 11)),
        svg("text", {class: "knows", x: left + 23, y: y + 12}, fit(knows, w - 24, 11, 600)));
}
