// The messages of a step. Each one is an envelope on its wire, or a label if there is room: labels never cover anything.

/** How far each kind of message has come, if nothing is in the way. */
const REST = {received: 0.6, sent: 0.45, lost: 0.55, waiting: 0.6};
const ENVELOPE = {w: 18, h: 13};

/** How far an envelope may move off its wire, the nearest places first. */
const ASIDE = [[0, 0], ...[8, 16, 24, 32].flatMap(far => [[far, 0], [-far, 0], [0, far], [0, -far]])];

class Messages {
    wires = svg("g");
    marks = svg("g");
    #named = new Set();

    /** @param taken the boxes that messages must not cover */
    constructor(layout, walls, taken, moves) {
        Object.assign(this, {layout, walls, taken, moves});
    }

    /** Draws the messages of the steps from `first` to i, and on each wire the last one that was lost after the state `since`. */
    draw(trace, i, since, first) {
        const steps = trace.steps.slice(first, i + 1);
        const sent = steps.flatMap(step => step.sent);
        const waiting = trace.steps[i].waiting.filter(letter => !sent.includes(letter));
        const lost = steps.flatMap((_, k) => trace.missed(first + k));
        const stopped = trace.steps.slice(since + 1, first).flatMap((_, k) => trace.missed(since + 1 + k))
            .filter(({from, to, sentAt}) => !trace.steps.slice(sentAt + 1, i + 1).flatMap(step => step.sent).concat(lost)
                .some(later => same([later.from, later.to], [from, to])))
            // Beside such a cross, a message that is still on its way would look lost.
            .filter(({from, to}) => !waiting.some(letter => letter.arrivedAt > i && [from, to].every(end => [letter.from, letter.to].includes(end))));
        const kinds = {
            received: steps.flatMap(step => step.received ?? []),
            lost: [...lost, ...stopped],
            sent: sent.filter(letter => !lost.includes(letter)),
            waiting: waiting.filter(letter => letter.arrivedAt > i),
        };
        const groups = Object.entries(kinds).flatMap(([kind, all]) => byWire(all).map(letters =>
            ({kind, letters, ...letters[0], line: this.layout.wire(letters[0].from, letters[0].to)}))).filter(({line}) => line);
        // First every message gets a small sign. Then labels take what room is left.
        for (const group of groups) {
            const {kind, from, to, line} = group;
            const rest = (kind === "lost" ? this.walls.hit(from, to, line) : undefined) ?? REST[kind];
            group.sign = kind === "lost" ? this.#sign(line, rest, [], []) : this.#sign(line, rest, this.walls.boxes, stampsOf(group.letters));
            this.taken.push(group.sign);
        }
        groups.forEach(group => group.kind === "lost" ? this.#lost(group, lost.includes(group.letters[0]))
            : this.#message(group, trace.isLate(i, group)));
    }

    /** The box of a stamp, an envelope or a cross: on its wire, or beside it if the wire is full. */
    #sign(line, rest, walls, stamps) {
        for (const shape of [...stamps, ENVELOPE]) {
            for (const [dx, dy] of ASIDE) {
                const box = this.#room(t => ({x: line(t).x + dx, y: line(t).y + dy}), rest, 1, [shape], walls);
                if (box) {
                    return box;
                }
            }
        }
        return {...line(rest), ...ENVELOPE, t: rest};
    }

    #message({kind, letters, from, to, again, line, sign}, isLate) {
        this.taken = this.taken.filter(box => box !== sign);
        const box = this.#label(letters, again ? "again: " : isLate ? "late: " : "", line, sign.t, 1) ?? sign;
        this.taken.push(box);
        this.wires.append(svg("path", {class: `wire ${kind === "waiting" ? "waits" : kind}`, d: pathOf(line, 1) + headOf(line)}));
        const mark = svg("g", {class: `message ${kind}${isLate ? " late" : ""}`, "data-from": text(from), "data-to": text(to), transform: moved(box)},
            titleOfLetters(letters, {received: "arrives", sent: "is sent", waiting: "is on its way"}[kind]),
            box.label ? drawLabel(box) : drawEnvelope(letters.length));
        mark.letters = letters;
        this.marks.append(mark);
        if (this.moves && kind !== "waiting") {
            const frame = (place, opacity, offset) => ({transform: moved(place, "px"), opacity, offset});
            // A message arrives from where it has waited, and its label then stays on the wire. Answers leave after that.
            mark.animate(kind === "sent" ? [frame(line(0), 0, 0), frame(line(0), 0, 0.45), frame(line(0), 1, 0.5), frame(box, 1, 1)]
                : [frame(line(REST.sent), 1, 0), frame(line(1), 1, 0.45), frame(line(1), 0, 0.6), frame(box, 0, 0.8), frame(box, 1, 1)], 520);
        }
    }

    /** A lost message ends in a cross, at the wall if there is one. */
    #lost({letters, line, sign}, isNew) {
        this.wires.append(svg("path", {class: "wire lost", d: `${pathOf(line, sign.t)}L${sign.x} ${sign.y}`}));
        const cross = svg("g", {class: "loss"}, titleOfLetters(letters, "is lost"), drawCross(sign, "behind"), drawCross(sign));
        this.marks.append(Object.assign(cross, {letters}));
        const box = isNew && this.#label(letters, "lost: ", line, sign.t / 2, sign.t);
        if (box) {
            this.taken.push(box);
            this.marks.append(svg("g", {class: "message lost", transform: moved(box)}, drawLabel(box)));
        }
    }

    /** The box of the longest label that there is room for. It is enough to name one of several equal messages. */
    #label(letters, prefix, line, rest, end) {
        const {message} = letters[0];
        const more = letters.length > 1 ? " …" : "";
        const labels = [gistOf(message), gistOf(message, "short"), stampOfMessage(message)]
            .map(gist => prefix + fit(`${nameOf(message)} ${gist}`.trim(), 320, 11, 600) + more);
        const shapes = labels.map(label => ({label, w: widthOf(label, 11, 600) + 16, h: 20}));
        // Between two cards, only a label of two lines may fit.
        const folded = labels.slice(0, 2).map(label => label.replace(" (", "\n(")).filter(label => label.includes("\n"))
            .map(label => ({label, w: Math.max(...label.split("\n").map(words => widthOf(words, 11, 600))) + 12, h: 32}));
        const box = this.#named.has(labels[0]) ? undefined : this.#room(line, rest, end, [shapes[0], ...folded, ...shapes.slice(1)], this.walls.boxes);
        if (box) {
            this.#named.add(labels[0]);
        }
        return box;
    }

    /** Finds room on a wire for the first shape that fits, near the fraction `rest` of the wire and before `end`. */
    #room(line, rest, end, shapes, walls) {
        const taken = [...this.taken, ...walls];
        const {width, height} = this.layout;
        const fractions = Array.from({length: 51}, (_, k) => rest + (k % 2 ? -1 : 1) * Math.ceil(k / 2) * 0.04).filter(t => t >= 0 && t <= end);
        const isFree = box => box.x > box.w / 2 && box.x < width - box.w / 2 && box.y > box.h / 2 && box.y < height - box.h / 2
            && !taken.some(other => overlaps(box, other, 2));
        for (const {label, w, h} of shapes) {
            for (const t of fractions) {
                const {x, y} = line(t);
                const box = {x, y, w, h, t, label};
                if (isFree(box)) {
                    return box;
                }
            }
        }
        return undefined;
    }
}

/** The shape of the shortest label, if there is one. */
function stampsOf([{message}, ...more]) {
    const stamp = stampOfMessage(message);
    const label = stamp + (more.length > 0 ? " …" : "");
    return stamp ? [{label, w: widthOf(label, 11, 600) + 8, h: 15}] : [];
}

const moved = ({x, y}, unit = "") => `translate(${x}${unit}, ${y}${unit})`;

/** Groups messages that go from one node to another. */
function byWire(letters) {
    const groups = new Map();
    for (const letter of letters) {
        const wire = canonical([letter.from, letter.to]);
        groups.set(wire, [...groups.get(wire) ?? [], letter]);
    }
    return [...groups.values()];
}

/** The path of a wire, up to a fraction of it. */
const pathOf = (line, end) => Array.from({length: 17}, (_, k) => line(end * k / 16))
    .map(({x, y}, k) => `${k ? "L" : "M"}${x.toFixed(1)} ${y.toFixed(1)}`).join("");

const headOf = line => arrow(line(0.97), line(1));

const titleOfLetters = (letters, what) => svg("title", {}, letters.map(({message, from, to}) =>
    [`${nameOf(message)} from ${text(from)} to ${text(to)} ${what}`, detailsOf(message, "type", "from", "to")].filter(Boolean).join(": ")).join("\n"));

const drawLabel = ({label, w, h}) => [svg("rect", {x: -w / 2, y: -h / 2, width: w, height: h, rx: Math.min(10, h / 2)}),
    label.split("\n").map((words, k, {length}) => svg("text", {y: 4 + 13 * (k - (length - 1) / 2)}, words))];

/** An envelope, or a pile of them. */
const drawEnvelope = count => [
    count > 1 && svg("rect", {x: -6, y: -8, width: 16, height: 11, rx: 2}),
    svg("rect", {x: -8, y: -5.5, width: 16, height: 11, rx: 2}),
    svg("path", {class: "flap", d: "M-7 -4.5L0 1.5L7 -4.5"}),
];

const drawCross = ({x, y}, kind = "") => svg("path", {class: `cross ${kind}`, d: `M${x - 5} ${y - 5}l10 10m0 -10l-10 10`});
