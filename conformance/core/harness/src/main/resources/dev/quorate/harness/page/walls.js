// What separates nodes: a wall between the groups of a partition, and a piece of wall across a single link that is cut.

/** Draws the walls of step i. Returns the drawings, and the boxes that labels must keep clear of. */
function drawWalls(trace, i, layout) {
    const groups = trace.groups(i);
    const isWalled = groups.length > 1 && layout.canWall(groups);
    const groupOf = name => groups.findIndex(group => group.some(member => same(member, name)));
    const isAcross = ([one, other]) => isWalled && groupOf(one) !== groupOf(other);
    const links = trace.cut(i);
    const borders = links.filter(isAcross).map(link => layout.border(...link)).filter(Boolean);
    // Nodes with the same role send each other nothing.
    const matters = link => trace.roles.length === 1 || !trace.roles.some(role => link.every(name => role.includes(name)));
    const single = links.filter(link => !isAcross(link) && matters(link)).map(link => ({link, line: layout.wire(...link, 0)}));
    return {
        drawings: [
            borders.length > 0 && svg("g", {class: "partition", "data-cut": ""}, svg("title", {}, "A partition: no message gets through"),
                drawWall(borders.map(([x1, y1, x2, y2]) => [[x1, y1], [x2, y2]]
                    .map(([x, y], k) => `${k ? "L" : "M"}${clamp(x, 4, layout.width - 4)} ${clamp(y, 4, layout.height - 4)}`).join("")).join(""))),
            ...single.map(({link, line}) => drawCutLink(link, line)),
        ],
        boxes: [
            ...borders.map(([x1, y1, x2, y2]) => ({x: (x1 + x2) / 2, y: (y1 + y2) / 2, w: x2 - x1 + 4, h: y2 - y1 + 4})),
            ...single.map(({line}) => ({...line(0.5), w: 20, h: 20})),
        ],
        /** How far a message gets on its wire before it hits a wall, from 0 to 1; undefined if there is none. */
        hit: (from, to, line) => {
            if (!isAcross([from, to])) {
                return trace.isCut(i, from, to) ? 0.36 : undefined;
            }
            return Array.from({length: 51}, (_, k) => k / 50).find(t => groupOf(layout.nodeAt(line(t))) !== groupOf(from));
        },
    };
}

const drawWall = d => [svg("path", {class: "wall", d}), svg("path", {class: "joints", d})];

function drawCutLink(link, line) {
    const [before, {x, y}, after] = [0.45, 0.5, 0.55].map(line);
    const scale = 20 / Math.hypot(after.x - before.x, after.y - before.y);
    const [dx, dy] = [(before.y - after.y) * scale, (after.x - before.x) * scale];
    return svg("g", {class: "cut", "data-cut": link.map(text).join(" ")},
        svg("title", {}, `The link between ${link.map(text).join(" and ")} is cut`),
        svg("path", {class: "wire waits", d: pathOf(line, 1)}),
        drawWall(`M${x - dx} ${y - dy}L${x + dx} ${y + dy}`));
}
