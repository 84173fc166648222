// The logs of all nodes in a grid, index above index. A row is the drawing of a node (see drawings.js) with its `name`,
// whether it `isUp`, and perhaps the `old` drawing with which it is compared.

const GRID = {top: 20, row: 38, foot: 26, match: 66};

const hueOf = term => `hue${Math.abs(term) % 6}`;
const lengthOf = ({log = [], compacted = 0}) => compacted + log.length;
const entryAt = ({log = [], compacted = 0}, index) => log[index - 1 - compacted];
const logInWords = log => log.map(entry => (entry.text || "gap") + (entry.committed ? " (committed)" : "")).join(", ") || "empty";

/** The size of a grid that has room for any of these rows, as far as the width allows. */
function gridSize(rows, width, leastColumns = 3) {
    const largest = measure => rows.reduce((most, row) => Math.max(most, measure(row)), 0);
    const left = clamp(largest(({name}) => widthOf(text(name), 13, 700)) + 22, 50, 90);
    const right = rows.some(({matchIndex}) => matchIndex) ? GRID.match : 4;
    const cell = clamp(largest(({log = []}) => Math.max(0, ...log.slice(-6).map(entry => widthOf(entry.text, 12, 600)))) + 8, 46, 70);
    const columns = clamp(Math.floor((width - left - right) / cell), 1, Math.max(leastColumns, largest(lengthOf)));
    return {left, cell, columns, w: left + columns * cell + right};
}

/** Of the leaders of Raft that run, the one with the highest term. */
const leaderOf = rows => rows.filter(({leads, isUp, matchIndex}) => leads && isUp && matchIndex).sort((one, other) => other.term - one.term)[0];

/** The nodes that have confirmed an index to a leader of Raft, with the leader itself. */
const holdersOf = (rows, leader, index) => rows.filter(row => row === leader || at(leader.matchIndex, row.name) >= index).map(({name}) => name);

/** The foot of Raft's grid: how many copies of each entry the leader knows of. All nodes must be voters. */
function confirmations(rows) {
    const leader = leaderOf(rows);
    return leader && {name: "acks", of: index => {
        const count = holdersOf(rows, leader, index).length;
        return index <= lengthOf(leader) && {words: `${count} of ${rows.length}`, isQuorum: 2 * count > rows.length};
    }};
}

/** @param foot a last line, if any: its `name`, and `of` each index some `words`, and whether that `isQuorum` or `isWrong` */
function drawGrid(rows, {left, cell, columns, w}, foot) {
    const leader = leaderOf(rows);
    // A deposed leader may have a long log that nobody cares about.
    const ends = rows.filter(({leads, isUp}) => leads && isUp).sort((one, other) => other.term - one.term).slice(0, 1).map(row => lengthOf(row) + columns - 1);
    const first = Math.max(1, Math.min(Math.max(...rows.map(lengthOf)), ...ends) - columns + 1);
    const indexes = Array.from({length: columns}, (_, k) => first + k);
    const x = index => left + (index - first) * cell;
    const centre = index => x(index) + cell / 2 - 2;
    const bottom = GRID.top + rows.length * GRID.row;
    const drawRow = (row, k) => {
        const y = GRID.top + k * GRID.row;
        const match = leader && row !== leader ? at(leader.matchIndex, row.name) : undefined;
        return svg("g", {class: `log ${!row.isUp ? "down" : row.leads ? "leads" : ""}`, "data-log": text(row.name)},
            svg("text", {class: "name", x: 2, y: y + 21}, fit(text(row.name), left - 20, 13, 700), row.leads && row.isUp && (rows.some(other => other.leads && other.isUp && other.term > row.term) ? " ☆" : " ★")),
            indexes.map(index => drawCell(row, index, x(index), y, cell - 4)),
            lengthOf(row) > 0 && lengthOf(row) < first && svg("text", {class: "empty", x: left + 4, y: y + 21}, `‹ ends at ${lengthOf(row)}`),
            lengthOf(row) > indexes.at(-1) && svg("text", {class: "empty", x: x(first + columns) - 2, y: y + 21}, "›"),
            match >= first - 1 && match < first + columns && svg("path", {class: "match", d: `M${x(match + 1) - 7} ${y - 1}h5v34h-5`}),
            match !== undefined && svg("text", {class: "matched", x: w - GRID.match / 2, y: y + 21}, match));
    };
    const drawFoot = index => {
        const {words, isQuorum, isWrong} = foot.of(index) || {};
        return words && drawTag(isWrong ? "quorum wrong" : isQuorum ? "quorum" : "few", centre(index), bottom + 9, fit(words, cell - 6, 10, 600), cell - 4);
    };
    return svg("g", {class: "grid"},
        svg("text", {class: "heading", x: 2, y: 12}, rows[0].indexName ?? "index"),
        indexes.map(index => svg("text", {class: "index", x: centre(index), y: 12}, index)),
        leader && svg("text", {class: "index", x: w - GRID.match / 2, y: 12}, "matchIndex", svg("title", {}, `As ${text(leader.name)} knows it`)),
        rows.map(drawRow),
        foot && [svg("text", {class: "heading", x: 2, y: bottom + 13}, foot.name), indexes.map(drawFoot)]);
}

function drawCell(row, index, x, y, w) {
    const entry = entryAt(row, index);
    return entry ? drawEntry(entry, x, y, w, Boolean(row.old) && !same(entry, entryAt(row.old, index))) : [
        svg("rect", {class: row.old && entryAt(row.old, index) ? "marker" : "vacant", x, y, width: w, height: 32, rx: 4}),
        index <= row.compacted && svg("text", {class: "index", x: x + w / 2, y: y + 20}, "snap", svg("title", {}, "in the snapshot")),
    ];
}

const drawTag = (kind, x, y, words, w = widthOf(words, 10, 600) + 12) => svg("g", {class: `tag ${kind}`},
    svg("rect", {x: x - w / 2, y: y - 7, width: w, height: 14, rx: 7}), svg("text", {x, y: y + 3.5}, words));

const tagOf = ({long, short}, width) => widthOf(long, 9) <= width - 3 ? long : short;

/** An entry has the colour of its term, and names it in words, so that nobody takes the term for the index. */
function drawEntry({text: command, term, committed}, x, y, w, changed = false) {
    const tag = term ? tagOf(term, w) : "";
    return svg("g", {class: `entry ${term ? hueOf(term.number) : "plain"}${committed ? " committed" : ""}${command ? (changed ? " changed" : "") : " hole"}`},
        svg("title", {}, !command ? "a gap" : [command, term?.long, committed ? "committed" : "not known to be committed"].filter(Boolean).join(", ")),
        changed && command && svg("rect", {class: "marker", x: x - 3, y: y - 3, width: w + 6, height: 38, rx: 7}),
        svg("rect", {class: "slot", x, y, width: w, height: 32, rx: 4}),
        svg("text", {class: "command", x: x + w / 2, y: y + (tag ? 15 : 20)}, fit(command, w - 2, 12, 600)),
        svg("text", {class: "term", x: x + w / 2, y: y + 27}, fit(tag, w, 9)));
}
