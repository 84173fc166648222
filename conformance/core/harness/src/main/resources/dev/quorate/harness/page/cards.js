// A node as a card, and its clients beside it. What has changed is marked.

/** A card needs the same room in every step. Of a long trace, it is enough to look at some of them. */
const SAMPLES = 150;

/** The size of the cards of a trace, and the width of a log entry. */
function cardSize(trace, w) {
    const padding = w < 130 ? 7 : CARD.padding;
    const inner = w - 2 * padding;
    const stride = Math.ceil(trace.states.length / SAMPLES);
    const drawings = trace.states.flatMap((_, i) => i % stride === 0 || i === trace.last
        ? trace.nodes.map(name => drawingOf(trace, i, name)) : []);
    const largest = measure => drawings.reduce((most, drawing) => Math.max(most, measure(drawing)), 0);
    const lines = clamp(largest(({facts}) => (flow(facts, inner).at(-1)?.line ?? 0) + 1), 1, 4);
    const longest = largest(({log = []}) => Math.max(0, ...log.slice(-6).map(entry => widthOf(entry.text, 12, 600))));
    const entries = largest(({log = []}) => log.length);
    const entry = clamp(Math.max(longest + 10, Math.min(48, inner / Math.max(1, entries))), 22, 64);
    const h = CARD.header + lines * CARD.line + (drawings.some(({log}) => log) ? CARD.log : 0) + 9;
    return {w, h, padding, inner, lines, entry};
}

/** Places facts like words in a paragraph. */
function flow(facts, width) {
    let [x, line] = [0, 0];
    return facts.map(([name, value]) => {
        const label = name && `${name} `;
        const shown = fit(value, width - widthOf(label), 12, 600);
        const w = widthOf(label) + widthOf(shown, 12, 600);
        if (x > 0 && x + w > width) {
            [x, line] = [0, line + 1];
        }
        x += w + 9;
        return {name, value, label, shown, x: x - w - 9, w, line};
    });
}

/** The marker behind a text that has changed. */
const marker = (x, baseline, w) => svg("rect", {class: "marker", x: x - 3, y: baseline - 12, width: w + 6, height: 16, rx: 4});

/**
 * Draws a node after step i.
 *
 * @param since the state to compare with
 */
function drawCard(trace, i, since, {name, x, y}, size) {
    const {w, h, padding, inner, lines} = size;
    const [left, top] = [x - w / 2 + padding, y - h / 2];
    const now = drawingOf(trace, i, name);
    const old = drawingOf(trace, since, name);
    const kind = !trace.isUp(i, name) ? "down" : now.leads ? "leads" : now.active ? "active" : "";
    const acts = i > 0 && same(trace.event(i).node, name);
    const card = svg("g", {class: `card ${kind} ${acts ? "acts" : ""}`, "data-node": text(name)},
        svg("rect", {class: "halo", x: x - w / 2 - 4, y: top - 4, width: w + 8, height: h + 8, rx: 14}),
        svg("rect", {class: "box", x: x - w / 2, y: top, width: w, height: h, rx: 10}),
        drawHeader(trace, i, name, [roleAt(trace, i, name, now), roleAt(trace, since, name, old)], left, top + 21, inner));
    // A fact without a name is a phase, which a node that is down does not have.
    for (const fact of flow(now.facts.filter(([label]) => label || kind !== "down" || !now.log), inner).filter(({line}) => line < lines)) {
        const baseline = top + CARD.header + 11 + fact.line * CARD.line;
        if (!old.facts.some(([name, value]) => name === fact.name && value === fact.value)) {
            card.append(marker(left + fact.x, baseline, fact.w));
        }
        card.append(svg("text", {class: "fact", x: left + fact.x, y: baseline},
            svg("tspan", {class: "label"}, fact.label), svg("tspan", {}, fact.shown),
            fact.shown !== fact.value && svg("title", {}, fact.value)));
    }
    if (now.log) {
        card.append(...drawLog(now, old, left, top + h - CARD.log - 2, size));
    }
    return card;
}

const roleAt = (trace, i, name, drawing) => trace.isUp(i, name) ? drawing.role : "down";

function drawHeader(trace, i, name, [role, oldRole], left, baseline, inner) {
    const timer = trace.timer(i, name);
    const shownName = fit(text(name), inner, 15, 650);
    const taken = widthOf(shownName, 15, 650) + (timer === undefined ? 4 : 24);
    const size = widthOf(role, 12, 600) > inner - taken ? 10 : 12;
    const shown = fit(role, inner - taken, size, 600);
    const w = widthOf(shown, size, 600);
    return [
        svg("text", {class: "name", x: left, y: baseline}, shownName),
        timer !== undefined && drawTimer(left + taken - 11, baseline - 5, timer),
        role !== oldRole && role !== "" && marker(left + inner - w, baseline, w),
        svg("text", {class: size < 12 ? "role small" : "role", x: left + inner, y: baseline}, shown),
    ];
}

/** An election timer: a clock face that fills up. */
function drawTimer(x, y, percent) {
    return svg("g", {class: percent >= 100 ? "timer expired" : "timer", transform: `translate(${x} ${y}) rotate(-90)`},
        svg("title", {}, `The election timer has run ${percent}% of its time`),
        svg("circle", {class: "face", r: 7}),
        svg("circle", {class: "run", r: 2.6, pathLength: 100, "stroke-dasharray": `${percent} 100`}));
}

/** Draws the latest entries of a log, each above its index. */
function drawLog({log, compacted = 0, logName = "log"}, old, left, top, {inner, entry: cell}) {
    const isLong = compacted > 0 || log.length * cell > inner + 3;
    const shown = isLong ? log.slice(-Math.max(1, Math.floor((inner - 14) / cell))) : log;
    const before = compacted + log.length - shown.length;
    const note = before > 0 ? (log.length === 0 ? `snapshot up to ${before}` : "…") : log.length === 0 ? `empty ${logName}` : "";
    return [svg("text", {class: "empty", x: left, y: top + 21}, note), ...shown.map((entry, k) => {
        const index = before + k + 1;
        const changed = !same(entry, old.log?.[index - 1 - (old.compacted ?? 0)]);
        const x = left + (before > 0 ? 16 : 0) + k * cell;
        return svg("g", {}, drawEntry(entry, x, top, cell - 4, changed),
            svg("text", {class: "index", x: x + cell / 2 - 2, y: top + 44}, index));
    })];
}

const tagOf = ({long, short}, width) => widthOf(long, 9) <= width - 3 ? long : short;

/** An entry has the colour of its term, and names it in words, so that nobody takes the term for the index. */
function drawEntry({text: command, term, committed}, x, y, w, changed = false) {
    const tag = term ? tagOf(term, w) : "";
    return svg("g", {class: `entry hue${Math.abs(term?.number ?? 1) % 6}${committed ? " committed" : ""}${command ? (changed ? " changed" : "") : " hole"}`},
        svg("title", {}, !command ? "a gap" : [command, term?.long, committed ? "committed" : "not known to be committed"].filter(Boolean).join(", ")),
        changed && command && svg("rect", {class: "marker", x: x - 3, y: y - 3, width: w + 6, height: 38, rx: 7}),
        svg("rect", {class: "slot", x, y, width: w, height: 32, rx: 4}),
        svg("text", {class: "command", x: x + w / 2, y: y + (tag ? 15 : 20)}, fit(command, w - 2, 12, 600)),
        svg("text", {class: "term", x: x + w / 2, y: y + 27}, fit(tag, w, 9)));
}

// Clients.

/** What a client asks, and what it knows after step i. */
function wordsOfClient({command, status, answer, ended, isDecision}, i) {
    const asks = command === undefined ? "read" : `${isDecision ? "wants" : "write"} ${command}`;
    const result = command === undefined || isDecision ? (answer === undefined ? "no value" : `gets ${answer}`) : "ok";
    return [asks, ended > i ? "waiting…" : {ANSWERED: result, REFUSED: "refused", UNANSWERED: "no answer", UNKNOWN: "unknown"}[status]];
}

const widthOfClient = request => 32 + Math.max(...wordsOfClient(request, request.ended).map(words => widthOf(words ?? "", 11, 600)));

/** The clients of a node that there is room for, each with its box: first those with news, then those that wait. */
function clientsAt(trace, i, since, place) {
    const {side, clientWidth: w} = place;
    const isBeside = side === "left" || side === "right";
    const room = isBeside ? 2 : Math.max(1, Math.floor((place.w + CLIENT.gap) / (w + CLIENT.gap)));
    const hasNews = ({asked, ended}) => asked > since || (ended > since && ended <= i);
    const rank = request => hasNews(request) ? 2 : request.ended > i ? 1 : 0;
    const shown = trace.requests.filter(({node, asked, isCopy}) => !isCopy && asked <= i && same(node, place.name))
        .sort((one, other) => rank(one) - rank(other) || one.asked - other.asked).slice(-room)
        .sort((one, other) => one.asked - other.asked);
    const sign = side === "left" || side === "above" ? -1 : 1;
    return shown.map((request, k) => {
        const offset = k - (shown.length - 1) / 2;
        const box = {w, h: CLIENT.height, ...isBeside
            ? {x: place.x + sign * ((place.w + w) / 2 + CLIENT.distance), y: place.y + offset * (CLIENT.height + CLIENT.gap)}
            : {x: place.x + offset * (w + CLIENT.gap), y: place.y + sign * ((place.h + CLIENT.height) / 2 + CLIENT.distance)}};
        return {...box, request, hasNews: hasNews(request), to: isBeside ? {x: place.x, y: box.y} : {x: box.x, y: place.y}};
    });
}

function drawClient({x, y, w, h, request, hasNews, to}, i) {
    const [asks, knows] = wordsOfClient(request, i);
    const status = request.ended > i ? "waits" : request.status.toLowerCase();
    // A value that is read may be stale, so only a write is shown as a success.
    const kind = status === "answered" && request.command === undefined ? "read" : status;
    const left = x - w / 2;
    return svg("g", {class: `client ${kind}${hasNews ? " news" : ""}`},
        svg("title", {}, `A client of ${text(request.node)}: ${asks}, ${knows}`),
        svg("line", {x1: x, y1: y, x2: to.x, y2: to.y}),
        svg("rect", {x: left, y: y - h / 2, width: w, height: h, rx: 10}),
        drawPerson(left + 14, y),
        svg("text", {class: "asks", x: left + 26, y: y - 3}, fit(asks, w - 29, 11)),
        svg("text", {class: "knows", x: left + 26, y: y + 11}, fit(knows, w - 26, 11, 600)));
}

const drawPerson = (x, y) => svg("path", {class: "person", d: `M${x} ${y - 8}a3.6 3.6 0 1 0 .01 0zM${x - 7} ${y + 8}a7 7 0 0 1 14 0z`});
