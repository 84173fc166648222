// The stage: the nodes, their clients, the walls and the messages of one step.

class Stage {
    #trace = null;
    #layout = null;

    /**
     * @param svg the element to draw into
     * @param signs the element that explains the signs, if there is one
     */
    constructor(svg, signs) {
        this.svg = svg;
        this.signs = signs;
        this.resize();
    }

    /** Learns how much room there is. To ask for it in every step would make the browser lay out the page twice. */
    resize() {
        this.width = Math.max(280, this.svg.parentElement.clientWidth);
    }

    /**
     * Draws step i of a trace.
     *
     * @param since the earlier state whose differences are marked
     * @param moves whether the messages fly to their places
     */
    draw(trace, i, since, moves) {
        if (this.#trace !== trace || this.#layout.width !== this.width) {
            [this.#trace, this.#layout] = [trace, new Layout(trace, this.width)];
            this.signs?.replaceChildren(...keyOfSigns(trace, this.#layout.card));
        }
        const layout = this.#layout;
        this.svg.setAttribute("viewBox", `0 0 ${layout.width} ${layout.height}`);
        this.svg.setAttribute("height", layout.height);
        this.svg.setAttribute("aria-label", describe(trace, i));
        const walls = drawWalls(trace, i, layout);
        const clients = layout.places.filter(({side}) => side).flatMap(place => clientsAt(trace, i, since, place));
        const messages = new Messages(layout, walls, [...layout.places, ...clients], moves);
        messages.draw(trace, i, since);
        this.svg.replaceChildren(
            svg("g", {}, drawConnections(trace, i, layout), walls.drawings),
            messages.wires,
            svg("g", {}, clients.map(client => drawClient(client, i))),
            svg("g", {}, trace.nodes.map(name => drawCard(trace, i, since, layout.placeOf(name), layout.card))),
            messages.marks);
    }
}

/** The open connections, and one that breaks in this step. */
function drawConnections(trace, i, layout) {
    const broken = trace.broken(i) && layout.wire(...trace.broken(i), 0);
    const open = trace.connections(i).map(ends => layout.wire(...ends, 0)).filter(Boolean);
    return [
        ...open.map(line => svg("path", {class: "connection", d: pathOf(line, 1)})),
        ...broken ? [svg("path", {class: "wire lost", d: pathOf(broken, 1)}), drawCross(broken(0.5))] : [],
    ];
}

/** Explains the signs that a trace has. */
function keyOfSigns(trace, card) {
    const sign = (width, drawing, words) => element("span", {}, svg("svg", {viewBox: `0 0 ${width} 20`, width, "aria-hidden": "true"}, drawing), words);
    const entry = committed => svg("g", {class: `entry hue1${committed ? " committed" : ""}`},
        svg("rect", {class: "slot", x: 1, y: 3, width: 16, height: 14, rx: 3}));
    const logs = trace.nodes.map(name => drawingOf(trace, trace.last, name).log).filter(Boolean);
    const term = logs.flat().find(each => each.term)?.term;
    return [
        sign(22, marker(3, 14, 16), "changed"),
        logs.length > 0 && [sign(18, entry(true), "committed"), sign(18, entry(false), "not known to be committed")],
        term && tagOf(term, card.entry - 4) === term.short && element("span", {}, `${term.short} = ${term.long}`),
        trace.nodes.some(name => trace.timer(0, name) !== undefined) && sign(18, drawTimer(9, 10, 65), "election timer"),
        trace.requests.length > 0 && sign(16, drawPerson(8, 10), "client"),
        trace.states.some((_, i) => trace.cut(i).length > 0) && sign(34, drawWall("M4 10H30"), "no message gets through"),
    ].flat().filter(Boolean);
}

/** The whole picture in words, for those who cannot see it. */
function describe(trace, i) {
    const nodes = trace.nodes.map(name => {
        const drawing = drawingOf(trace, i, name);
        const {facts, log} = drawing;
        const entries = log?.length ? `, log ${log.map(entry => (entry.text || "gap") + (entry.committed ? " (committed)" : "")).join(", ")}` : "";
        return `${text(name)}: ${roleAt(trace, i, name, drawing)}, ${facts.map(fact => fact.join(" ")).join(", ")}${entries}`;
    });
    const clients = trace.requests.filter(({asked, ended}) => asked <= i && ended >= i)
        .map(request => `A client of ${text(request.node)}: ${wordsOfClient(request, i).join(", ")}`);
    return `After step ${i}. ${[...nodes, ...trace.cut(i).length > 0 ? [cutInWords(trace, i)] : [], ...clients].join(". ")}.`;
}
