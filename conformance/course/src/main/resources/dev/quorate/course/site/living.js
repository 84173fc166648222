// The living cluster. LivingCluster.java runs the nodes; this script keeps the reader's moves, and draws. Times are in milliseconds.

/** How each protocol is drawn, what it calls a term, and what a node does when its timer expires. */
const PROTOCOLS = {
    "raft": {draw: drawRaft, term: "term", looks: "asks who would vote for it"},
    "multi-paxos": {draw: drawMultiPaxos, term: "ballot", looks: "asks who would support it"},
    "zab": {draw: drawZab, term: "epoch", looks: "looks for a new leader"},
};

/** The page opens on a cluster that has a leader and a short log. */
const OPENING = {time: 1190, moves: [{at: 900, line: "write"}, {at: 1030, line: "write"}, {at: 1180, line: "write"}]};

/** How many times slower than real time the cluster can run. */
const SLOWNESS = [100, 40, 20, 10, 4, 1];

/** The cluster in time. To go back, it plays all moves again. */
class Timeline {
    protocol = "raft";
    moves = [];
    time = 0;
    view = null;

    /** The number of moves that have been made. */
    made = 0;

    /** Goes forward. Returns whether anything has happened. */
    advance(time) {
        const before = this.made;
        for (; this.moves[this.made]?.at <= time; this.made++) {
            protocols.runLiving(this.moves[this.made].at);
            protocols.moveLiving(this.moves[this.made].line);
        }
        this.time = time;
        const hasChanged = protocols.runLiving(Math.floor(time)) || this.made > before || !this.view;
        this.view = hasChanged ? JSON.parse(protocols.viewLiving()) : this.view;
        return hasChanged;
    }

    replay(time) {
        protocols.startLiving(this.protocol);
        [this.made, this.view] = [0, null];
        this.advance(time);
    }

    /** Makes a move now, in place of all later ones. */
    move(line) {
        this.moves = [...this.moves.slice(0, this.made), {at: Math.floor(this.time), line: protocols.recordLiving(line)}];
        this.advance(this.time);
    }

    stepBack() {
        this.replay(this.view.changes.findLast(time => time < this.time) ?? 0);
    }

    stepForward() {
        // If all nodes are down, nothing ever happens.
        const limit = this.time + 5000;
        while (this.time < limit && !this.advance(Math.floor(this.time) + 1));
    }

    switchTo(protocol) {
        this.protocol = protocol;
        this.replay(this.time);
    }

    open({protocol = this.protocol, moves, time}) {
        Object.assign(this, {protocol, moves});
        this.replay(time);
    }

    /** The end of an address that leads to this moment. */
    get fragment() {
        return encodeURIComponent(JSON.stringify({protocol: this.protocol, moves: this.moves, time: Math.floor(this.time)}));
    }
}

const timeline = new Timeline();
try {
    timeline.open(JSON.parse(decodeURIComponent(location.hash.slice(1))));
} catch {
    // The address names no moment, or has been cut short.
    timeline.open({protocol: "raft", ...OPENING});
}

// The picture. Nodes and links keep their elements, because they can have the focus.

const RADIUS = 29;
const names = timeline.view.nodes.map(({name}) => name);
const places = new Map(names.map((name, k) => {
    const angle = 2 * Math.PI * (k + 1) / names.length;
    return [name, {x: 200 + 158 * Math.sin(angle), y: 188 - 132 * Math.cos(angle)}];
}));

/** @param line returns the move that a click makes */
function clickable(attributes, line, ...children) {
    const onclick = () => act(() => timeline.move(line()));
    const onkeydown = event => {
        if (event.key === "Enter" || event.key === " ") {
            event.preventDefault();
            onclick();
        }
    };
    return svg("g", {...attributes, role: "button", tabindex: 0, onclick, onkeydown}, children);
}

const isCut = ends => timeline.view.cut.some(link => same(link, ends));

const cables = names.flatMap((one, k) => names.slice(k + 1).map(other => {
    const ends = [one, other];
    const [from, to] = ends.map(name => places.get(name));
    const {x, y} = partWay(from, to, 0.5);
    return {ends, drawing: clickable({"data-link": ends.join(" ")}, () => `${isCut(ends) ? "heal" : "cut"} ${one} ${other}`,
        ["reach", "line"].map(kind => svg("path", {class: kind, d: `M${from.x} ${from.y}L${to.x} ${to.y}`})),
        svg("path", {class: "cross", d: `M${x - 6} ${y - 6}l12 12m0 -12l-12 12`}))};
}));

const moveAt = ({name, isUp}) => `${isUp ? "crash" : "restart"} ${name}`;

const servers = names.map((name, k) => {
    const {x, y} = places.get(name);
    return clickable({"data-node": name, transform: `translate(${x} ${y})`}, () => moveAt(timeline.view.nodes[k]),
        svg("circle", {class: "ring", r: RADIUS + 5, pathLength: 1, transform: "rotate(-90)"}),
        svg("circle", {class: "body", r: RADIUS}),
        svg("text", {class: "name"}, name),
        svg("text", {class: "number", y: 14}),
        svg("text", {class: "role", y: y < 188 ? -42 : 52}));
});

const packets = svg("g", {"aria-hidden": "true"});
byId("cluster").append(...cables.map(({drawing}) => drawing), ...servers, packets);

function drawView() {
    const {draw, term} = PROTOCOLS[timeline.protocol];
    const rows = timeline.view.nodes.map(node => ({...draw(node.state, node.name, {Node: names}), ...node}));
    rows.forEach((row, k) => {
        // A leader of Zab takes no writes until its followers have its history.
        const role = !row.isUp ? "down" : row.role === "Leader" && !row.leads ? "elected" : row.role.replace("Pre", "Pre-").toLowerCase();
        fill(servers[k], {
            "class": `server ${hueOf(row.term)} ${!row.isUp ? "down" : row.leads ? "leads" : row.active ? "active" : ""}`,
            "aria-description": `${row.isUp ? "Kill" : "Restart"} it`,
        }, []);
        servers[k].querySelector(".number").textContent = `${term} ${row.term}`;
        servers[k].querySelector(".role").textContent = role;
    });
    cables.forEach(({ends, drawing}) => fill(drawing,
        {"class": isCut(ends) ? "cable cut" : "cable", "aria-label": `${isCut(ends) ? "Heal" : "Cut"} the link between ${listOf(ends)}`}, []));
    byId("logs").replaceChildren(drawGrid(rows, gridSize(rows, 400, Infinity), confirmations(rows)));
    byId("logs").setAttribute("aria-label", rows.map(({name, log}) => `${name}: ${logInWords(log)}`).join(". "));
    // Zab's messages travel inside those of a connection.
    const messages = timeline.view.flights.map(({message}) => message.message ?? message);
    packets.replaceChildren(...messages.map(message => drawPacket(message, rows.find(({name}) => name === message.from))));
    byId("flights").textContent = flightsInWords(messages);
    drawNews();
    parent.postMessage({quorateFragment: timeline.fragment}, "*");
}

/** There is room for about three lines. If the messages need more, only their names are given. */
function flightsInWords(messages) {
    const coming = timeline.moves.length - timeline.made;
    const replay = coming > 0 ? `Replay: ${coming} more move${coming > 1 ? "s" : ""} to come. ` : "";
    const inWords = describe => `${replay}On the way: ${[...new Set(messages.map(describe))].join(", ") || "nothing"}`;
    const detailed = inWords(message => `${nameOf(message)} ${gistOf(message)}`.trim());
    return detailed.length <= 130 ? detailed : inWords(nameOf);
}

function drawPacket(message, sender) {
    const term = termOfMessage(message);
    // A new leader of Zab also speaks of the transactions of older epochs.
    const isZxid = term?.long.startsWith("zxid");
    const carries = !isEmpty(message.entries ?? message.transactions ?? []) || message.transaction || message.command;
    const isAnswer = /Reply$|^(Ack|Promise|Accepted|Refusal)/.test(message.type);
    const words = message.vote ? message.vote.leader : `${isZxid ? term.short : term?.number ?? ""}${markOfVerdict(message)}`;
    const [w, h] = words ? [Math.max(18, widthOf(words, 11, 650) + 7), 18] : [10, 10];
    return svg("g", {class: `packet ${term ? hueOf(isZxid ? sender.term : term.number) : "plain"}${isAnswer ? " answer" : ""}`},
        svg("rect", {x: -w / 2, y: -h / 2, width: w, height: h, rx: carries ? 1 : h / 2}), svg("text", {y: 4}, words));
}

const seconds = time => `${(time / 1000).toFixed(2)} s`;

function newsInWords({what, details: [one, other]}) {
    const {term, looks} = PROTOCOLS[timeline.protocol];
    return {
        timeout: `${one} times out, and ${looks}.`,
        leads: `${one} leads in ${term} ${other}.`,
        abandons: `${one} no longer follows ${other}.`,
        resigns: `${one} steps down.`,
        write: `Alice sends the write ${other} to ${one}.`,
        refused: `${one} refuses a write: too many are open.`,
        committed: `A quorum has ${other}. ${one} tells Alice: ok.`,
        unanswered: `No answer for ${other}. Alice cannot know its outcome.`,
        leaderless: one === "write" ? "No node leads, so Alice waits with her write." : "No node leads just now, so nothing happens.",
        crash: `${one} is killed. It keeps its disk.`,
        restart: `${one} restarts.`,
        isolate: `${one} is cut off from all others.`,
        cut: `The link between ${one} and ${other} is cut.`,
        heal: `The link between ${one} and ${other} works again.`,
        repair: "All nodes run, and all links work.",
    }[what];
}

/** Known lines stay, so that a screen reader reads only the new ones. */
function drawNews() {
    const list = byId("news");
    const wanted = timeline.view.news.map(item => element("li", {}, element("time", {}, seconds(item.at)), newsInWords(item))).reverse();
    wanted.forEach((line, k) => line.isEqualNode(list.children[k] ?? null) || list.insertBefore(line, list.children[k] ?? null));
    [...list.children].slice(wanted.length).forEach(line => line.remove());
}

const isCalm = matchMedia("(prefers-reduced-motion: reduce)");
const slowness = () => SLOWNESS[byId("speed").valueAsNumber];

/** Moves the timers and the messages. Each keeps to the right of its link. */
function drawMotion() {
    const {view, time} = timeline;
    const fraction = ([start, end]) => (time - start) / (end - start);
    view.nodes.forEach(({timer}, k) => servers[k].firstChild.setAttribute("stroke-dasharray", `${timer.length > 0 ? 1 - fraction(timer) : 0} 2`));
    view.flights.forEach(({ends, span}, k) => {
        const [from, to] = ends.map(name => places.get(name));
        const length = Math.hypot(to.x - from.x, to.y - from.y);
        const margin = (RADIUS + 14) / length;
        const {x, y} = partWay(from, to, isCalm.matches ? 0.36 : margin + (1 - 2 * margin) * fraction(span));
        packets.children[k].setAttribute("transform", `translate(${x - 6 * (to.y - from.y) / length} ${y + 6 * (to.x - from.x) / length})`);
    });
    byId("clock").textContent = `${seconds(time)}\n${slowness() > 1 ? `1/${slowness()} speed` : "real time"}`;
}

// The controls.

let isPaused = isCalm.matches;

function act(change) {
    change();
    byId("pause").textContent = isPaused ? "Play" : "Pause";
    byId("term-name").textContent = PROTOCOLS[timeline.protocol].term;
    [...byId("switch").children].forEach(button => button.setAttribute("aria-pressed", button.value === timeline.protocol));
    drawView();
    drawMotion();
}

const onClick = (selector, change) => document.querySelectorAll(selector)
    .forEach(button => button.addEventListener("click", () => act(() => change(button.value))));

onClick("#switch button", protocol => timeline.switchTo(protocol));
onClick("#moves button", line => timeline.move(line));
onClick("#reset", () => timeline.open(OPENING));
onClick("#pause", () => isPaused = !isPaused);
onClick("#earlier, #later", () => isPaused = true);
onClick("#earlier", () => timeline.stepBack());
onClick("#later", () => timeline.stepForward());
byId("speed").addEventListener("input", drawMotion);
isCalm.addEventListener("change", () => act(() => isPaused ||= isCalm.matches));

let isInView = true;
new IntersectionObserver(entries => isInView = entries.at(-1).isIntersecting).observe(document.body);

function animate(now, before = now) {
    if (!isPaused && isInView) {
        // No time passes while the page is hidden.
        if (timeline.advance(timeline.time + Math.min(100, now - before) / slowness())) {
            drawView();
        }
        drawMotion();
    }
    requestAnimationFrame(next => animate(next, now));
}

document.body.classList.toggle("embed", parent !== window);
new ResizeObserver(() => parent.postMessage({quorateHeight: document.body.getBoundingClientRect().height}, "*")).observe(document.body);
act(() => document.body.classList.remove("loading"));
requestAnimationFrame(animate);
