// The stage: the nodes in a ring, and the messages between them.

const CARD = {header: 34, line: 18, log: 40};

/** How far a message on its way has come. */
const WAITING = 0.82;

/** Where the line of a message begins: behind the card of its sender, so that there is no gap. */
const INSIDE = -0.25;

class Stage {
    /** @param svg the element to draw into */
    constructor(svg) {
        this.svg = svg;
        this.resize();
    }

    /** Learns how much room there is. To ask for it in every step would make the browser lay out the page twice. */
    resize() {
        this.width = Math.max(300, this.svg.parentElement.clientWidth);
    }

    /** Draws step i of a trace. Messages move if it follows the step that was shown before. */
    draw(trace, i, moves = false) {
        const {width} = this;
        const cards = trace.nodes.map(name => this.#card(trace, i, name));
        const {places, size, height} = arrange(trace, cards, width);
        this.svg.setAttribute("viewBox", `0 0 ${width} ${height}`);
        this.svg.setAttribute("height", height);
        this.svg.setAttribute("aria-label", describe(trace, i));
        const layers = {wires: svg("g"), cards: svg("g"), messages: svg("g")};
        cards.forEach((card, k) => layers.cards.append(drawCard(card, places[k], size)));
        const placeOf = name => places[trace.nodes.findIndex(node => same(node, name))];
        trace.connections(i).forEach(([from, to]) => layers.wires.append(drawConnection(placeOf(from), placeOf(to))));
        const broken = trace.broken(i);
        if (broken) {
            layers.wires.append(drawBreak(...broken.map(placeOf)));
        }
        this.#messages(trace.steps[i], i, (from, to) => wire(placeOf(from), placeOf(to), size), layers, moves);
        this.svg.replaceChildren(layers.wires, layers.cards, layers.messages);
    }

    #card(trace, i, name) {
        const event = trace.event(i);
        const card = drawingOf(trace, i, name);
        const old = new Map(drawingOf(trace, Math.max(0, i - 1), name).facts);
        return {
            ...card,
            name: text(name),
            facts: card.facts.map(([fact, value]) => ({fact, value, changed: old.get(fact) !== value})),
            acts: i > 0 && same(event.node, name),
            restarts: event.type === "Restart" && same(event.node, name),
            isUp: trace.isUp(i, name),
        };
    }

    #messages(step, i, wireOf, layers, moves) {
        const {received} = step;
        const groups = [
            ...byWire(received ? [received] : []).map(group => ({...group, kind: "received", rest: 0.78, mark: received.again ? "again " : ""})),
            ...byWire(step.sent).map(group => ({...group, kind: "sent", rest: 0.7, mark: ""})),
            ...byWire(step.lost.filter(letter => letter.arrivedAt > i)).map(group => ({...group, kind: "lost", rest: 0.5, mark: "lost "})),
        ];
        const taken = new Set(groups.map(group => group.wire));
        byWire(step.waiting.filter(letter => letter.arrivedAt > i)).forEach(({wire: id, letters}) => {
            const line = wireOf(letters[0].from, letters[0].to);
            if (line && !taken.has(id)) {
                layers.wires.append(svg("path", {class: "wire waits", d: `M${line(INSIDE).x} ${line(INSIDE).y}L${line(WAITING).x} ${line(WAITING).y}`}));
                layers.messages.append(drawWaiting(line, letters));
            }
        });
        for (const {letters, kind, rest, mark} of groups) {
            const line = wireOf(letters[0].from, letters[0].to);
            if (line) {
                layers.wires.append(drawWire(line, kind, rest));
                // On a phone, the names of lost messages would cover the nodes.
                layers.messages.append(kind === "lost" && this.width < 560 ? drawCross(line(rest))
                    : drawMessage(line, letters, kind, rest, mark, moves));
            }
        }
    }
}

/** Groups messages that go from one node to another. */
function byWire(letters) {
    const groups = new Map();
    for (const letter of letters) {
        const wire = canonical([letter.from, letter.to]);
        groups.set(wire, [...groups.get(wire) ?? [], letter]);
    }
    return [...groups].map(([wire, letters]) => ({wire, letters}));
}

/** Finds a place for each node. If nodes have different roles, each role has a column. Otherwise they form a ring. */
function arrange(trace, cards, width) {
    const {roles} = trace;
    const isNarrow = width < 560;
    const across = roles.length === 1 ? Math.min(cards.length, 2) : isNarrow ? Math.max(...roles.map(role => role.length)) : roles.length;
    const between = isNarrow ? 10 : roles.length > 1 ? 120 : 40;
    const w = Math.min(cards.length > 4 ? 184 : 216, (width - 12 - (across - 1) * between) / across);
    const lines = w < 200 ? 3 : 2;
    const padding = w < 130 ? 8 : 12;
    const h = CARD.header + lines * CARD.line + (cards.some(card => card.log) ? CARD.log : 0) + padding;
    const places = roles.length === 1 ? ring(cards.length, width, {w, h}) : columns(trace, roles, width, {w, h}, isNarrow);
    return {places, size: {w, h, lines, padding}, height: Math.max(...places.map(({y}) => y)) + h / 2 + 8};
}

function columns(trace, roles, width, {w, h}, isNarrow) {
    const most = Math.max(...roles.map(role => role.length));
    return trace.nodes.map(name => {
        const role = roles.findIndex(names => names.includes(name));
        const k = roles[role].indexOf(name) + (most - roles[role].length) / 2 + 0.5;
        return isNarrow
            ? {x: k * width / most, y: 8 + h / 2 + role * (h + 70)}
            : {x: w / 2 + 6 + role * (width - w - 12) / (roles.length - 1), y: 8 + (k - 0.5) * (h + 34) + h / 2};
    });
}

/** Where the ring begins, in half turns: two nodes stand beside each other, and four in a square. */
const START = {2: 1, 4: 0.75};

function ring(count, width, {w, h}) {
    // On a phone, two nodes stand above each other, so that there is room for their messages.
    const start = count === 2 && width < 560 ? 0.5 : START[count] ?? 0.5;
    const angles = Array.from({length: count}, (_, k) => 2 * Math.PI * k / count - start * Math.PI);
    const rx = Math.min(400, ((width - w) / 2 - 6) / Math.max(...angles.map(Math.cos)));
    const places = angles.map(angle => ({x: width / 2 + Math.cos(angle) * rx, row: Math.round(Math.sin(angle) * 1000)}));
    const rows = [...new Set(places.map(({row}) => row))].sort((one, other) => one - other);
    let y = 8 + h / 2;
    rows.forEach((row, k) => {
        const members = places.filter(place => place.row === row);
        const above = places.filter(place => place.row === rows[k - 1]);
        // Cards below each other need more room than cards that are only lower.
        const isBelow = members.some(one => above.some(other => Math.abs(one.x - other.x) < w + 20));
        y += k === 0 ? 0 : isBelow || count === 3 ? h + (count < 5 ? 100 : 64) : h * 0.8 + 40;
        members.forEach(place => {
            place.y = y;
            if (members.length === 2) {
                // Beside each other, also on a phone.
                const side = place.x < width / 2 ? -1 : 1;
                place.x = width / 2 + side * Math.max(Math.abs(place.x - width / 2), w / 2 + 5);
            }
        });
    });
    return places;
}

/** The line from the edge of one card to the edge of another, a little to its side so that both ways can be seen. */
function wire(from, to, {w, h}) {
    if (!from || !to || from === to) {
        return null;
    }
    const dx = to.x - from.x;
    const dy = to.y - from.y;
    const length = Math.hypot(dx, dy);
    const side = {x: -dy / length * 11, y: dx / length * 11};
    const cut = Math.min((w / 2 + 5) / Math.abs(dx || 1e-9), (h / 2 + 5) / Math.abs(dy || 1e-9));
    const point = t => ({x: from.x + dx * t + side.x, y: from.y + dy * t + side.y});
    return t => point(cut + t * (1 - 2 * cut));
}

function drawCard(card, {x, y}, {w, h, lines, padding}) {
    const left = x - w / 2;
    const top = y - h / 2;
    const inner = w - 2 * padding;
    const state = !card.isUp ? "down" : card.leads ? "leads" : card.active ? "active" : "";
    const role = !card.isUp ? "down" : card.restarts ? `${card.role} ⟲ restarted` : card.role;
    const nameWidth = widthOf(card.name, 15, 650);
    const group = svg("g", {class: `card ${state} ${card.acts ? "acts" : ""}`, "data-node": card.name},
        svg("rect", {class: "halo", x: left - 4, y: top - 4, width: w + 8, height: h + 8, rx: 12}),
        svg("rect", {class: "box", x: left, y: top, width: w, height: h, rx: 9}),
        svg("text", {class: "name", x: left + padding, y: top + 23}, card.name),
        svg("text", {class: "role", x: left + w - padding, y: top + 23},
            fit(role, inner - nameWidth - 4, 12, 600)));
    let place = 0;
    for (const {fact, value, changed} of card.facts) {
        // Two short facts share a line.
        const isShort = widthOf(`${fact} ${value}`, 12, 700) < inner / 2 - 4;
        place += !isShort && place % 2 === 1 ? 1 : 0;
        if (place < 2 * lines) {
            const x = left + padding + (place % 2) * inner / 2;
            const y = top + CARD.header + 12 + Math.floor(place / 2) * CARD.line;
            group.append(svg("text", {class: changed ? "fact changed" : "fact", x, y},
                svg("tspan", {class: "label"}, fact && fact + " "),
                svg("tspan", {}, fit(value, inner - widthOf(fact + " "), 12, changed ? 700 : 400))));
        }
        place += isShort ? 1 : 2;
    }
    if (card.log) {
        group.append(...drawLog(card, left + padding, top + h - CARD.log - 4, inner));
    }
    return group;
}

/** Draws the latest entries of a log. Those that are committed have a solid border. */
function drawLog({log, compacted = 0}, left, top, width) {
    const longest = Math.max(0, ...log.slice(-6).map(entry => widthOf(entry.text)));
    const cell = Math.max(26, Math.min(64, longest + 10));
    const isLong = compacted > 0 || log.length * cell > width;
    const shown = isLong ? log.slice(-Math.floor((width - 34) / cell)) : log;
    const before = compacted + log.length - shown.length;
    const drawn = [];
    if (before > 0) {
        drawn.push(svg("text", {class: "before", x: left, y: top + 20}, `${before} …`));
    } else if (log.length === 0) {
        drawn.push(svg("text", {class: "empty", x: left, y: top + 20}, "empty log"));
    }
    shown.forEach((entry, k) => {
        const x = left + (before > 0 ? 34 : 0) + k * cell;
        const middle = x + cell / 2 - 1;
        drawn.push(
            svg("rect", {class: entry.committed ? "entry committed" : "entry", x: x + 0.5, y: top, width: cell - 3, height: 31, rx: 3},
                svg("title", {}, `${entry.text}${entry.at === undefined ? "" : ` of ${entry.at}`}${entry.committed ? ", committed" : ""}`)),
            svg("text", {class: "entry-at", x: middle, y: top + 11}, fit(text(entry.at ?? ""), cell - 4, 9)),
            svg("text", {class: "entry-text", x: middle, y: top + 25}, fit(entry.text, cell - 5)));
    });
    return drawn;
}

/** A connection between two nodes. The cards cover its ends. */
const drawConnection = (from, to) => svg("line", {class: "connection", x1: from.x, y1: from.y, x2: to.x, y2: to.y});

const drawCross = ({x, y}) => svg("path", {class: "cross", d: `M${x - 6} ${y - 6}l12 12m0 -12l-12 12`});

function drawBreak(one, other) {
    const x = (one.x + other.x) / 2;
    const y = (one.y + other.y) / 2;
    return svg("g", {}, svg("line", {class: "wire lost", x1: one.x, y1: one.y, x2: other.x, y2: other.y}), drawCross({x, y}));
}

function drawWire(line, kind, rest) {
    const end = line(kind === "received" ? 1 : rest);
    return svg("path", {class: `wire ${kind}`, d: arrow(line(INSIDE), end)});
}

function drawMessage(line, letters, kind, rest, mark, moves) {
    const names = [...new Set(letters.map(letter => nameOf(letter.message)))];
    const label = mark + fit(names[0], 180, 12, 600)
        + (letters.length === 1 ? "" : names.length === 1 ? ` ×${letters.length}` : ` +${letters.length - 1}`);
    const width = widthOf(label, 12, 600) + 18;
    const {x, y} = line(rest);
    const group = svg("g", {class: `message ${kind}`, transform: `translate(${x} ${y})`},
        svg("title", {}, letters.map(letter => `${nameOf(letter.message)}: ${detailsOf(letter.message, "type", "from", "to")}`).join("\n")),
        svg("rect", {x: -width / 2, y: -11, width, height: 22, rx: 11}),
        svg("text", {y: 4}, label));
    if (moves && kind !== "lost") {
        const start = line(0);
        group.animate(
            [{transform: `translate(${start.x}px, ${start.y}px)`, opacity: 0.3}, {transform: `translate(${x}px, ${y}px)`, opacity: 1}],
            {duration: 420, delay: kind === "sent" ? 180 : 0, fill: "backwards", easing: "cubic-bezier(.3, .1, .2, 1)"});
    }
    return group;
}

/** Messages that may still arrive: a small envelope on the way. */
function drawWaiting(line, letters) {
    const {x, y} = line(WAITING);
    return svg("g", {class: "waiting", transform: `translate(${x} ${y})`},
        svg("title", {}, letters.map(letter =>
            `${nameOf(letter.message)} from ${text(letter.from)} to ${text(letter.to)} is on its way`).join("\n")),
        svg("rect", {x: -8, y: -5.5, width: 16, height: 11, rx: 1.5}),
        svg("path", {d: "M-8 -5 L0 1.5 L8 -5"}),
        letters.length > 1 && svg("text", {x: 12, y: 4}, letters.length));
}

/** The whole picture in words, for those who cannot see it. */
function describe(trace, i) {
    const nodes = trace.nodes.map(name => {
        const {role, facts, log} = drawingOf(trace, i, name);
        const entries = log?.length ? `, log ${log.map(entry => entry.text + (entry.committed ? " (committed)" : "")).join(", ")}` : "";
        return `${text(name)}: ${trace.isUp(i, name) ? role : "down"}, ${facts.map(fact => fact.join(" ")).join(", ")}${entries}`;
    });
    return `After step ${i}. ${nodes.join(". ")}.`;
}
