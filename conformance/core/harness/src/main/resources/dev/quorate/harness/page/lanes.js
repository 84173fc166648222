// The lanes: one for each node, with time to the right, and the messages as arrows between them.

class Lanes {
    constructor(svg) {
        this.svg = svg;
        this.resize();
    }

    resize() {
        this.width = Math.max(300, this.svg.parentElement.clientWidth);
    }

    /** Draws only the steps around step i that there is room for. */
    draw(trace, i) {
        const {width} = this;
        const row = 30;
        const top = 26;
        const gutter = Math.min(90, 18 + Math.max(16, ...trace.nodes.map(name => widthOf(text(name), 12, 600))));
        const column = width < 600 ? 26 : 34;
        const room = Math.floor((width - gutter) / column);
        const first = Math.max(0, Math.min(i - Math.floor(room / 2), trace.last - room + 1));
        const last = Math.min(trace.last, first + room - 1);
        const x = step => gutter + (step - first + 0.5) * column;
        const y = node => top + (trace.nodes.findIndex(name => same(name, node)) + 0.5) * row;
        const height = top + trace.nodes.length * row + 4;
        const parts = [svg("rect", {class: "now", x: x(i) - column / 2, y: 0, width: column, height, rx: 5})];
        trace.nodes.forEach(name => parts.push(
            svg("text", {class: "lane-name", x: 0, y: y(name) + 4}, fit(text(name), gutter - 10, 12, 600)),
            svg("line", {class: "lane", x1: gutter, y1: y(name), x2: width, y2: y(name)})));
        const arrows = svg("g", {"clip-path": "url(#window)"});
        parts.push(svg("clipPath", {id: "window"}, svg("rect", {x: gutter, y: 0, width: width - gutter, height})), arrows);
        for (let step = first; step <= last; step++) {
            const later = step > i ? " later" : "";
            const {received} = trace.steps[step];
            if (received?.sentAt !== undefined) {
                arrows.append(svg("path", {
                    class: `flight${later}${received.again ? " again" : ""}${step === i ? " current" : ""}`,
                    d: bowed({x: x(received.sentAt), y: y(received.from)}, {x: x(step), y: y(received.to)}),
                }));
            }
            for (const letter of trace.missed(step)) {
                const end = {x: x(step), y: y(letter.from) + (y(letter.to) - y(letter.from)) * 0.6};
                arrows.append(
                    svg("line", {class: `flight lost${later}`, x1: x(letter.sentAt), y1: y(letter.from), x2: end.x, y2: end.y}),
                    svg("path", {class: `cross${later}`, d: `M${end.x - 4} ${end.y - 4}l8 8m0 -8l-8 8`}));
            }
            const {node, type} = trace.event(step);
            if (node !== undefined) {
                parts.push(type === "Restart"
                    ? svg("path", {class: `restart${later}`, d: `M${x(step) - 4} ${y(node) - 7}v14m8 -14v14`})
                    : svg("circle", {class: `dot${received ? " receives" : ""}${later}`, cx: x(step), cy: y(node), r: 4.5}));
            }
            const broken = trace.broken(step);
            if (broken) {
                const [one, other] = broken.map(y);
                parts.push(svg("line", {class: `flight lost${later}`, x1: x(step), y1: one, x2: x(step), y2: other}),
                    svg("path", {class: `cross${later}`, d: `M${x(step) - 4} ${(one + other) / 2 - 4}l8 8m0 -8l-8 8`}));
            }
            const isMarked = step === trace.meta.wrongAt || step === trace.meta.refusedAt || step === differsAt(trace.meta)
                || trace.problems(step).length > 0;
            parts.push(svg("text", {class: isMarked ? "tick wrong" : "tick", x: x(step), y: 15},
                isMarked ? `${step}!` : step % 5 === 0 || step === i ? step : "·"));
            parts.push(svg("rect", {class: "hit", x: x(step) - column / 2, y: 0, width: column, height, onclick: () => player.goTo(step)},
                svg("title", {}, `${step}: ${sentence(trace, step)}`)));
        }
        if (trace.loop !== undefined && last === trace.last) {
            const from = Math.max(x(trace.loop), gutter + 2);
            parts.push(svg("path", {class: "loop", d: `M${x(last)} ${height}v7H${from}${arrow({x: from, y: height + 7}, {x: from, y: height})}`}),
                svg("text", {class: "loop-text", x: (from + x(last)) / 2, y: height + 22}, trace.loop === trace.last ? "nothing more happens" : `⟳ repeats from step ${trace.loop} for ever`));
        }
        const whole = height + (trace.loop === undefined ? 0 : 28);
        this.svg.setAttribute("viewBox", `0 0 ${width} ${whole}`);
        this.svg.setAttribute("height", whole);
        this.svg.replaceChildren(...parts);
    }
}

/** An arrow that is a little bent. Straight ones from one node to several others would often lie on top of each other. */
function bowed(from, to) {
    const bend = {x: from.x + (to.x - from.x) * 0.62, y: from.y + (to.y - from.y) * 0.38};
    const [, , head] = arrow(bend, to).split("M");
    return `M${from.x} ${from.y}Q${bend.x} ${bend.y} ${to.x} ${to.y}M${head}`;
}
