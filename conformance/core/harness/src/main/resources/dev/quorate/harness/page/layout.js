// Where the nodes stand. They form rows, and each node has a cell of its row. The cells cover the whole picture, so a wall
// can run along their borders without touching a node. The layout is the same in all steps of a trace.

const NARROW = 560;
const CARD = {header: 30, line: 17, padding: 11};
const CLIENT = {height: 36, gap: 4, distance: 12, least: 84, most: 140};
const MARGIN = 6;

/** A box is {x, y, w, h}, where x and y are its centre. */
const overlaps = (one, other, gap = 0) => Math.abs(one.x - other.x) < (one.w + other.w) / 2 + gap
    && Math.abs(one.y - other.y) < (one.h + other.h) / 2 + gap;
const contains = (box, {x, y}, gap = 0) => overlaps(box, {x, y, w: 0, h: 0}, gap);
const clamp = (value, least, most) => Math.max(least, Math.min(most, value));

class Layout {
    /** The box of each node's card, with its `name`, its `cell`, and the `side` on which its clients stand. */
    places = [];

    #wires = new Map();

    /** @param drawings some drawings of the nodes, for which the cards need room */
    constructor(trace, width, drawings) {
        this.width = width;
        this.isNarrow = width < NARROW;
        const isRing = trace.roles.length === 1;
        const seatings = !isRing ? [trace.roles.flatMap(role => split(role, Math.floor(width / 112)))]
            : [trace.nodes, ...trace.partitions.map(groups => groups.flat())].map(order => ring(order, this.isNarrow));
        const most = Math.max(...seatings[0].map(row => row.length));
        const gutter = isRing ? Math.max(64, width / (this.isNarrow ? 5 : 3.4)) : 10;
        const w = Math.min(isRing ? 204 : 170, (width - 2 * MARGIN - (most - 1) * gutter) / most);
        this.card = cardSize(drawings, w);
        const clientWidth = clamp(Math.max(0, ...trace.requests.map(widthOfClient)), CLIENT.least, CLIENT.most);
        const arrange = rows => this.#arrange(rows, trace, isRing, clientWidth);
        // Neighbours in the ring can share a wall.
        const walls = seatings.map(rows => {
            arrange(rows);
            return trace.partitions.filter(groups => this.canWall(groups)).length;
        });
        arrange(seatings[walls.indexOf(Math.max(...walls))]);
    }

    #arrange(rows, trace, isRing, clientWidth) {
        const {width, card: {w, h}} = this;
        const gap = rows.length > 2 && isRing ? (this.isNarrow ? 46 : 58) : rows.length > 2 ? 84 : isRing ? 96 : 132;
        this.places = [];
        let top = 0;
        rows.forEach((row, r) => {
            const isLast = r === rows.length - 1;
            const xs = this.#across(row.length, isRing, rows.length > 2 && isLast, clientWidth);
            const places = row.map((name, k) => {
                const room = k === row.length - 1 ? width - xs[k] - w / 2 : k === 0 ? xs[k] - w / 2 : 0;
                const crowd = crowdAt(trace, name);
                const isBeside = room >= clientWidth + CLIENT.distance + 2 && crowd <= 2;
                const side = crowd === 0 ? undefined
                    : isBeside ? (k === row.length - 1 ? "right" : "left") : r === 0 && !isLast ? "above" : "below";
                return {name, x: xs[k], w, h, side, crowd, clientWidth: isBeside ? clientWidth : Math.min(clientWidth, w + 8)};
            });
            const extra = side => Math.max(0, ...places.filter(place => place.side === side)
                .map(({crowd}) => crowd * (CLIENT.height + CLIENT.gap) + CLIENT.distance - CLIENT.gap));
            const y = top + (r === 0 ? MARGIN + 4 : gap / 2) + extra("above") + h / 2;
            const bottom = y + h / 2 + extra("below") + (isLast ? MARGIN + 4 : gap / 2);
            places.forEach((place, k) => this.places.push({...place, y, cell: {
                left: k === 0 ? 0 : (xs[k - 1] + xs[k]) / 2,
                right: k === row.length - 1 ? width : (xs[k] + xs[k + 1]) / 2,
                top,
                bottom,
            }}));
            top = bottom;
        });
        this.height = top;
        this.centre = {x: width / 2, y: (this.places[0].y + this.places.at(-1).y) / 2};
    }

    /** The centres of the cards in a row. Clients stand beside it if that leaves enough room for the messages. */
    #across(count, isRing, isFoot, clientWidth) {
        const {width, card: {w}} = this;
        const apart = room => (width - 2 * room - w) / Math.max(1, count - 1);
        const roomy = apart(MARGIN + CLIENT.distance + clientWidth);
        const widest = Math.min(w + (isRing ? 300 : 90), roomy >= w + (isRing ? 130 : 10) ? roomy : apart(MARGIN));
        const distance = isRing && isFoot ? Math.min(widest, w + 130) : widest;
        return Array.from({length: count}, (_, k) => width / 2 + (k - (count - 1) / 2) * distance);
    }

    placeOf(name) {
        return this.places.find(place => same(place.name, name));
    }

    /** The node in whose cell a point lies. */
    nodeAt({x, y}) {
        return this.places.find(({cell}) => x >= cell.left && x <= cell.right && y >= cell.top && y <= cell.bottom)?.name;
    }

    /** The line that the cells of two nodes share, as [x1, y1, x2, y2]; undefined if they are not neighbours. */
    border(one, other) {
        const [a, b] = [one, other].map(name => this.placeOf(name).cell);
        const line = [Math.max(a.left, b.left), Math.max(a.top, b.top), Math.min(a.right, b.right), Math.min(a.bottom, b.bottom)];
        const [dx, dy] = [line[2] - line[0], line[3] - line[1]];
        return dx >= 0 && dy >= 0 && dx + dy > 1 ? line : undefined;
    }

    /** Whether the cells of each group hang together. Otherwise, a wall would also seem to separate its members. */
    canWall(groups) {
        return groups.every(group => components(group, (one, other) => this.border(one, other)).length === 1);
    }

    /**
     * The way of a message: a function from a fraction of it to a point. It bends around other nodes.
     *
     * @param aside how far it keeps to the right, so that both directions can be seen
     * @return undefined if there is nothing to draw, as between a node and itself
     */
    wire(from, to, aside = 8) {
        const key = canonical([from, to, aside]);
        if (!this.#wires.has(key)) {
            this.#wires.set(key, this.#route(from, to, aside));
        }
        return this.#wires.get(key);
    }

    #route(from, to, aside) {
        const ends = [from, to].map(name => this.placeOf(name));
        if (!ends[0] || !ends[1] || ends[0] === ends[1]) {
            return undefined;
        }
        const curves = [0, 1, 2, 3].map(pull => this.#curve(ends, pull, aside)
            .filter(point => !ends.some(end => contains(end, point, 4))));
        const points = curves.find(curve => !curve.some(point => this.places.some(place => contains(place, point, 3)))) ?? curves[0];
        return t => {
            const exact = clamp(t, 0, 1) * (points.length - 1);
            return partWay(points[Math.floor(exact)], points[Math.ceil(exact)], exact % 1);
        };
    }

    /** Points from the side of one card that faces the centre to that of another, pulled towards the centre. */
    #curve(ends, pull, aside) {
        const [start, end] = ends.map(({x, y, w, h}) => ({
            x: clamp(this.centre.x, x - w / 2 + 30, x + w / 2 - 30),
            y: clamp(this.centre.y, y - h / 2 + 26, y + h / 2 - 26),
        }));
        const shift = aside / Math.hypot(end.x - start.x, end.y - start.y);
        const control = partWay(partWay(start, end, 0.5), this.centre, pull);
        return Array.from({length: 101}, (_, k) => {
            const {x, y} = partWay(partWay(start, control, k / 100), partWay(control, end, k / 100), k / 100);
            return {x: x - (end.y - start.y) * shift, y: y + (end.x - start.x) * shift};
        });
    }
}

const partWay = (one, other, t) => ({x: one.x + (other.x - one.x) * t, y: one.y + (other.y - one.y) * t});

/** Rows of about the same length. */
function split(names, most) {
    const length = Math.ceil(names.length / Math.ceil(names.length / most));
    return Array.from({length: Math.ceil(names.length / length)}, (_, r) => names.slice(r * length, (r + 1) * length));
}

/** The rows of a ring, which runs clockwise from the top. On a phone, two nodes stand above each other. */
function ring(names, isNarrow) {
    if (names.length === 2 && isNarrow) {
        return names.map(name => [name]);
    }
    const top = names.slice(0, 2 - names.length % 2);
    const rest = names.slice(top.length);
    return [top, ...rest.slice(0, rest.length / 2).map((right, k) => [rest.at(-1 - k), right])];
}
