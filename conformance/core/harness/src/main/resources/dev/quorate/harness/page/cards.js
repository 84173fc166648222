// A node as a card. What has changed is marked.

/** A card needs the same room in every step. Of a long trace, it is enough to look at some of them. */
const SAMPLES = 150;

function sampleDrawings(trace) {
    const stride = Math.ceil(trace.states.length / SAMPLES);
    return trace.states.flatMap((_, i) => i % stride === 0 || i === trace.last
        ? trace.nodes.map(name => ({name, ...drawingOf(trace, i, name)})) : []);
}

/** The size of a card that has room for any of these drawings. */
function cardSize(drawings, w) {
    const padding = w < 130 ? 7 : CARD.padding;
    const inner = w - 2 * padding;
    const lines = clamp(Math.max(...drawings.map(({facts}) => (flow(facts, inner).at(-1)?.line ?? 0) + 1)), 1, 5);
    return {w, h: CARD.header + lines * CARD.line + 9, padding, inner, lines};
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
    // A fact without a name is a phase. A node that is down has lost that, and its commit index.
    for (const fact of flow(now.facts.filter(([label]) => (label && !["commit", "done"].includes(label)) || kind !== "down" || !now.log), inner).filter(({line}) => line < lines)) {
        const baseline = top + CARD.header + 11 + fact.line * CARD.line;
        if (!old.facts.some(([name, value]) => name === fact.name && value === fact.value)) {
            card.append(marker(left + fact.x, baseline, fact.w));
        }
        card.append(svg("text", {class: "fact", x: left + fact.x, y: baseline},
            svg("tspan", {class: "label"}, fact.label), svg("tspan", {}, fact.shown),
            fact.shown !== fact.value && svg("title", {}, fact.value)));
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

/** An election timer: a clock face that runs down. */
function drawTimer(x, y, percent) {
    return svg("g", {class: percent >= 100 ? "timer expired" : "timer", transform: `translate(${x} ${y}) rotate(-90)`},
        svg("title", {}, percent < 100 ? "The election timer runs down" : "The election timer has expired"),
        svg("circle", {class: "face", r: 7}),
        svg("circle", {class: "run", r: 2.6, pathLength: 100, "stroke-dasharray": `${100 - percent} 100`}));
}
