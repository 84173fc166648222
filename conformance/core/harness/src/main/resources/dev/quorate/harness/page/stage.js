// The stage: the nodes, their logs and clients, the walls and the messages of one step.

class Stage {
    #trace = null;
    #layout = null;
    #quorums = null;

    /** The size of the grid of logs, and its corner `x` and `y`; null if the nodes never have an entry. */
    #grid = null;

    #size = null;

    /**
     * @param svg the element to draw into
     * @param signs the element that explains the signs, if there is one
     * @param caption the element that names a quorum and the chosen value, if there is one
     */
    constructor(svg, signs, caption) {
        this.caption = caption;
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
     * @param first the first of the steps whose messages travel together
     */
    draw(trace, i, since, moves, first = i) {
        if (this.#trace !== trace || this.#size.width !== this.width) {
            this.#arrange(trace);
        }
        const layout = this.#layout;
        const timers = this.#timers();
        this.svg.setAttribute("viewBox", `0 ${this.#size.top} ${this.width} ${this.#size.height}`);
        this.svg.setAttribute("height", this.#size.height);
        this.svg.setAttribute("aria-label", describe(trace, i));
        const walls = drawWalls(trace, i, layout);
        const clients = layout.places.filter(({side}) => side).flatMap(place => clientsAt(trace, i, since, place));
        const quorum = this.#quorums.formed(i, since);
        const tags = (quorum?.members ?? []).map(name => layout.placeOf(name)).map(({x, y, w, h}) => ({x: x + w / 2 - 40, y: y + h / 2, w: 68, h: 14}));
        const messages = new Messages(layout, walls, [...layout.places, ...clients, ...tags], moves);
        messages.draw(trace, i, since, first);
        this.svg.replaceChildren(
            svg("g", {}, drawConnections(trace, i, layout), walls.drawings),
            messages.wires,
            svg("g", {}, clients.map(client => drawCopies(trace, i, since, client, layout))),
            svg("g", {}, clients.map(client => drawClient(client, i))),
            svg("g", {}, trace.nodes.map(name => drawCard(trace, i, since, layout.placeOf(name), layout.card))),
            svg("g", {}, tags.map(({x, y, w}) => drawTag("quorum", x, y, tagOfDeed(quorum.deed), w))),
            svg("g", {}, this.#grid && this.#drawLogs(trace, i, since)),
            messages.marks);
        this.#drawCaption(this.#quorums.chosen(i), quorum);
        if (moves) {
            this.#timers().forEach((run, node) => run.animate([timers.get(node) ?? run, run]
                .map(each => ({strokeDasharray: each.getAttribute("stroke-dasharray")})), 500));
        }
    }

    #timers() {
        return new Map([...this.svg.querySelectorAll(".timer .run")].map(run => [run.closest(".card").dataset.node, run]));
    }

    /** The logs stand beside the nodes if there is room, and otherwise below them. Below many nodes, they would be off a phone's screen. */
    #arrange(trace) {
        const {width} = this;
        const drawings = sampleDrawings(trace);
        const grid = drawings.some(lengthOf) ? gridSize(drawings, width) : null;
        const isBeside = grid && width - grid.w >= 500;
        const layout = new Layout(trace, isBeside ? width - grid.w - 16 : width, drawings);
        const h = GRID.top + trace.nodes.length * GRID.row + GRID.foot;
        const top = grid && !isBeside && trace.nodes.length > 3 ? -h : 0;
        this.#grid = grid && {...grid, ...isBeside ? {x: width - grid.w, y: Math.max(0, (layout.height - h) / 2)} : {x: (width - grid.w) / 2, y: top || layout.height + 4}};
        this.#size = {width, top, height: Math.max(layout.height, grid ? this.#grid.y + h : 0) - top};
        [this.#trace, this.#layout, this.#quorums] = [trace, layout, new Quorums(trace)];
        this.signs?.replaceChildren(...keyOfSigns(trace, drawings));
        this.caption?.toggleAttribute("hidden", !trace.scene(0));
    }

    #drawLogs(trace, i, since) {
        const rows = trace.nodes.map(name => ({...rowOf(trace, i, name), old: drawingOf(trace, since, name)}));
        return svg("g", {transform: moved(this.#grid)}, drawGrid(rows, this.#grid, this.#quorums.foot(i, rows)));
    }

    #drawCaption(chosen, quorum) {
        this.caption?.replaceChildren(...[
            chosen.length > 0 && element("strong", {class: chosen.length > 1 && "wrong"}, `Chosen: ${listOf(chosen)}`),
            quorum && ` ${chosen.length > 0 ? "Just now, a" : "A"} quorum: ${listOf(quorum.members)} ${quorum.deed}.`,
            quorum?.warning && element("span", {class: "warning"}, ` ${quorum.warning}`),
        ].filter(Boolean));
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
function keyOfSigns(trace, drawings) {
    const sign = (width, drawing, words) => element("span", {}, svg("svg", {viewBox: `0 0 ${width} 20`, width, "aria-hidden": "true"}, drawing), words);
    const entry = committed => svg("g", {class: `entry ${drawings.some(({log}) => log?.[0]?.term) ? "hue1" : "plain"}${committed ? " committed" : ""}`},
        svg("rect", {class: "slot", x: 1, y: 3, width: 16, height: 14, rx: 3}));
    const final = trace.meta.spec === "primary-backup" ? "done" : "committed";
    const logs = drawings.filter(lengthOf);
    const term = trace.steps.flatMap(({sent}) => sent).map(({message}) => termOfMessage(message)).find(each => each?.number);
    return [
        sign(22, marker(3, 14, 16), "changed"),
        logs.length > 0 && [sign(18, entry(true), final), sign(18, entry(false), `not known to be ${final}`)],
        logs.some(({matchIndex}) => matchIndex) && sign(9, svg("path", {class: "match", d: "M1 2h5v16h-5"}), "confirmed to the latest leader ★"),
        term && element("span", {}, `${term.short} = ${term.long}`),
        trace.states.some((_, i) => mappings(trace.scene(i)?.timers).length > 0) && sign(18, drawTimer(9, 10, 65), "election timer"),
        trace.states.some((_, i) => trace.cut(i).length > 0) && sign(34, drawWall("M4 10H30"), "no message gets through"),
    ].flat().filter(Boolean);
}

/** The whole picture in words, for those who cannot see it. */
function describe(trace, i) {
    const nodes = trace.nodes.map(name => {
        const drawing = drawingOf(trace, i, name);
        const {facts, log} = drawing;
        const entries = log?.length ? `, log ${logInWords(log)}` : "";
        return `${text(name)}: ${roleAt(trace, i, name, drawing)}, ${facts.map(fact => fact.join(" ")).join(", ")}${entries}`;
    });
    const clients = requestsOnStage(trace, i).filter(({asked}) => asked <= i)
        .map(request => `At ${text(request.node)}, ${wordsOfClient(request, i).join(", ")}`);
    return `After step ${i}. ${[...nodes, ...trace.cut(i).length > 0 ? [cutInWords(trace, i)] : [], ...clients].join(". ")}.`;
}
