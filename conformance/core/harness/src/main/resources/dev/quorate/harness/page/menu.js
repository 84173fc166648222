// The menu of a node, a message or a cut link in the picture. It offers the moves of what-if.js.

/** What a reader can click in the picture. */
const THINGS = "[data-node], [data-from], [data-cut]";

/** A finger that misses a small thing by this many pixels still hits it. */
const REACH = 22;

/** The words for moves whose lines do not read well. Other events are shown by their names. */
const MOVE_WORDS = {
    "timeout": "Time out", "client-read": "Read", "read-index": "Read", "stop": "Stop for good", "elect": "Take as leader",
    "send-append-entries": "Send entries to", "send-commit": "Send commit to", "disconnect": "Break the connection", "repeat": "Deliver a copy",
};

class Menu {
    #whatIf;
    #picture;
    #box = element("div", {id: "menu", popover: "auto", role: "dialog", "aria-labelledby": "menu-title"});

    /** Selects the thing that has the focus or the menu. The picture replaces its elements in every step. */
    #chosen = null;

    /** Whether the press that opens the menu has stopped the playing of steps. */
    #hasPaused = false;

    constructor(whatIf, picture) {
        this.#whatIf = whatIf;
        this.#picture = picture;
        picture.after(this.#box);
        new MutationObserver(() => this.#redrawn()).observe(picture, {childList: true});
        picture.addEventListener("mousedown", ({target}) => {
            // The next step would replace the thing before the button is released, and the click would be lost.
            if (target.closest(THINGS)) {
                this.#hasPaused = Boolean(playing);
                play(false);
            }
        });
        picture.addEventListener("click", event => this.#open(event.target.closest(THINGS) ?? this.#near(event)));
        picture.addEventListener("keydown", event => {
            if (event.key === "Enter" || event.key === " ") {
                event.preventDefault();
                event.stopPropagation();
                this.#open(event.target.closest(THINGS));
            }
        });
        document.addEventListener("focusin", ({target}) => {
            if (!this.#box.contains(target)) {
                this.#chosen = picture.contains(target) && target.matches(THINGS) ? selectorOf(target) : null;
            }
        });
        player.addEventListener("step", () => {
            this.#hasPaused = false;
            this.#box.togglePopover(false);
        });
        this.#box.addEventListener("toggle", () => this.#mark());
    }

    get #thing() {
        return this.#chosen && this.#picture.querySelector(this.#chosen);
    }

    #redrawn() {
        const {isPossible} = this.#whatIf;
        this.#picture.setAttribute("role", isPossible ? "group" : "img");
        for (const thing of isPossible ? this.#picture.querySelectorAll(THINGS) : []) {
            // A label must not hide the visible text of a button (WCAG 2.5.3).
            const title = thing.querySelector("text") ? "aria-description" : "aria-label";
            fill(thing, {tabindex: 0, role: "button", "aria-haspopup": "dialog", [title]: titleOfThing(thing)}, []);
        }
        this.#mark();
    }

    #mark() {
        const isOpen = this.#box.matches(":popover-open");
        this.#picture.querySelectorAll(".chosen").forEach(thing => thing.classList.remove("chosen"));
        this.#thing?.classList.toggle("chosen", isOpen);
        if (this.#chosen && !isOpen && (document.activeElement === document.body || this.#box.contains(document.activeElement))) {
            // A message may be gone. The keyboard then stays in the picture.
            (this.#thing ?? this.#picture.querySelector(THINGS))?.focus({preventScroll: true});
        }
    }

    #near({clientX, clientY}) {
        const distance = thing => gap(thing.getBoundingClientRect(), {left: clientX, right: clientX, top: clientY, bottom: clientY});
        return [...this.#picture.querySelectorAll("[data-node], [data-from]")].filter(thing => distance(thing) < REACH)
            .sort((one, other) => distance(one) - distance(other))[0];
    }

    async #open(thing) {
        if (!thing || !this.#whatIf.isPossible) {
            return;
        }
        if ((playing || this.#hasPaused) && this.#whatIf.limit && thing.dataset.node) {
            // A quick reader would cut the last move short, and still pay for it.
            player.goTo(player.trace.last);
        }
        play(false);
        const {trace, step} = player;
        // A message that has just arrived: what if it had not?
        const after = thing.matches(".received") ? thing.letters[0].step - 1 : step;
        const {offers, problem} = await this.#whatIf.offers(after, "_");
        if (trace !== player.trace || step !== player.step) {
            return;
        }
        const moves = new Moves(offers, line => this.#whatIf.take(line, after));
        const {node, from, to} = thing.dataset;
        const rows = problem ? [note(problem)] : node ? moves.ofNode(node)
            : from ? moves.ofLink(from, to, after < step ? trace.event(after + 1).message : undefined) : moves.ofCut();
        this.#chosen = selectorOf(thing);
        this.#box.replaceChildren(element("h3", {id: "menu-title", tabindex: -1}, titleOfThing(thing)), ...rows.filter(Boolean));
        this.#box.togglePopover(true);
        this.#mark();
        this.#box.querySelector("details")?.addEventListener("toggle", () => this.#place());
        this.#place();
        this.#box.firstChild.focus({preventScroll: true});
    }

    /** Moves the menu as near to its thing as it can be without covering a node. If there is no room, it scrolls inside. */
    #place() {
        const {style} = this.#box;
        Object.assign(style, {left: 0, top: 0, maxHeight: ""});
        const {offsetWidth: width, offsetHeight: whole} = this.#box;
        const {clientWidth, clientHeight} = document.documentElement;
        const {top, bottom} = this.#picture.getBoundingClientRect();
        // A narrow screen has no room beside the picture. Scroll until there is some below it, but keep the picture in view.
        const below = clientWidth < 900 ? whole + 16 : 0;
        scrollBy({top: Math.min(top, Math.max(0, bottom + below - clientHeight)), behavior: "instant"});
        const thing = (this.#thing ?? this.#picture).getBoundingClientRect();
        const taken = [thing, ...[...this.#picture.querySelectorAll("[data-node]")].map(card => card.getBoundingClientRect())];
        let best = {cost: Infinity, left: 0, top: 0, height: clientHeight};
        for (const height of [whole, 280, 200, 140].filter(each => each <= whole)) {
            for (let top = 4; top + height <= clientHeight - 4; top += 6) {
                for (let left = Math.min(8, (clientWidth - width) / 2); left + width <= clientWidth; left += 12) {
                    const place = {left, top, right: left + width, bottom: top + height};
                    const aside = Math.abs(top + height / 2 - (thing.top + thing.bottom) / 2) + Math.abs(left + width / 2 - (thing.left + thing.right) / 2);
                    const cost = 10_000 * taken.filter(card => gap(card, place) < 4).length + 8 * (whole - height) + gap(thing, place) + aside / 10;
                    best = cost < best.cost ? {cost, left, top, height} : best;
                }
            }
        }
        Object.assign(style, {left: `${best.left + scrollX}px`, top: `${best.top + scrollY}px`, maxHeight: `${best.height + 1}px`});
        // Inside a chapter, a part of this page may be off the screen.
        this.#box.scrollIntoView({block: "nearest", behavior: "instant"});
    }
}

/** Turns offers into the rows of a menu. */
class Moves {
    #offers;
    #take;

    constructor(offers, take) {
        this.#offers = offers.map(offer => ({...offer, words: offer.line.split(" ")}));
        this.#take = take;
    }

    ofNode(node) {
        const peers = player.trace.nodes.map(text).filter(peer => peer !== node);
        const withEach = verb => peers.map(peer => this.#button(peer, `${verb} ${node} ${peer}`, `${verb} ${peer} ${node}`));
        const events = this.#offers.filter(({words: [verb, at]}) => at === node && !/^(crash|restart|propose|partition|cut|heal)$/.test(verb));
        const [reads, own] = [true, false].map(isRead => events.filter(({words}) => /read/.test(words[0]) === isRead));
        const plainly = offers => offers.filter(({words}) => words.length === 2).map(({line, words}) => this.#button(wordsFor(words[0]), line));
        const withArguments = groups(own.filter(({words}) => words.length > 2), ({words}) => words[0]);
        const letters = this.#letters(({words}) => words[1].endsWith(`->${node}`));
        return [
            row("", [this.#button("Crash", `crash ${node}`), this.#button("Restart", `restart ${node}`),
                this.#button("Cut off", `partition ${node}`, `cut ${node} *`), this.#button("Reconnect", `heal ${node} *`),
                this.#button("Heal all", "heal"), ...plainly(own)]),
            row("Client", [...this.#request(node), ...plainly(reads)]),
            ...withArguments.map(offers => row(wordsFor(offers[0].words[0]), offers.map(({line, words}) => this.#button(words.slice(2).join(" "), line)))),
            row("Cut the link to", withEach("cut")),
            row("Heal the link to", withEach("heal")),
            row("Cut off together with", withEach("partition")),
            letters.length > 0 && element("details", {}, element("summary", {}, `Messages to ${node}`), letters),
        ];
    }

    /** @param arrived the message that has just arrived, if the reader has clicked on that one */
    ofLink(from, to, arrived) {
        const letters = this.#letters(({words, message}) => words[1] === `${from}->${to}` && words[0] !== "repeat"
            && (!arrived || words[0] !== "deliver" && same(message, arrived)));
        const link = verb => [`${verb} ${from} ${to}`, `${verb} ${to} ${from}`];
        return [
            arrived ? note("It has just arrived. Instead:") : letters.length === 0 && note("No message is on its way here."),
            ...letters,
            row("", [this.#button("Cut this link", ...link("cut")), this.#button("Heal this link", ...link("heal"))]),
        ];
    }

    ofCut() {
        const links = this.#offers.filter(({words}) => words[0] === "heal" && words.length === 3 && words[2] !== "*");
        return [row("", [this.#button("Heal all", "heal")]),
            links.length > 1 && row("Heal only", links.map(({line, words}) => this.#button(`${words[1]}–${words[2]}`, line)))];
    }

    #letters(isWanted) {
        return groups(this.#offers.filter(offer => offer.message && isWanted(offer)), ({words}) => [words[0] === "repeat", words.slice(1)].join())
            .map(offers => element("div", {class: "letter"},
                element("strong", {}, nameOf(offers[0].message)), ` from ${text(offers[0].message.from)}`,
                element("small", {}, detailsOf(offers[0].message, "type", "from", "to")),
                row("", offers.map(({line, words}) => this.#button(wordsFor(words[0]), line)))));
    }

    #request(node) {
        if (!this.#offers.some(({line}) => line === `propose ${node} _`)) {
            return [];
        }
        const line = () => `propose ${node} ${input.value}`;
        const send = () => input.reportValidity() && this.#take(line());
        const input = element("input", {
            value: unusedCommand(), size: 4, maxlength: 12, pattern: "(?!None$|NoOp$)[A-Za-z][A-Za-z0-9]*", required: true,
            "aria-label": "The client’s command", title: "Letters and digits, beginning with a letter. None and NoOp are reserved",
            oninput: () => button.setAttribute("data-line", line()),
            onkeydown: event => {
                if (event.key === "Enter") {
                    event.preventDefault();
                    send();
                }
            },
        });
        const button = element("button", {type: "button", "data-line": line(), onclick: send}, "Send request");
        return [input, button];
    }

    /** The button of the first of these lines that is offered, if any is. */
    #button(words, ...lines) {
        const line = lines.find(each => this.#offers.some(offer => offer.line === each));
        return line && element("button", {type: "button", "data-line": line, onclick: () => this.#take(line)}, words);
    }
}

const wordsFor = verb => MOVE_WORDS[verb] ?? capitalized(verb.replaceAll("-", " "));
const note = words => element("p", {class: "quiet"}, words);
const row = (label, buttons) => buttons.some(Boolean)
    && element("p", {class: "moves", ...label && {role: "group", "aria-label": label}}, label && element("span", {}, label), buttons);

const titleOfThing = ({dataset: {node, from, to}}) => node ?? (from ? `Messages from ${from} to ${to}` : "Cut links");

const selectorOf = thing => ["node", "from", "to", "cut"].filter(name => name in thing.dataset)
    .map(name => `[data-${name}="${CSS.escape(thing.dataset[name])}"]`).join("");

/** The distance between two rectangles; 0 if they overlap. */
const gap = (one, other) => Math.hypot(
    Math.max(0, one.left - other.right, other.left - one.right), Math.max(0, one.top - other.bottom, other.top - one.bottom));

function groups(items, keyOf) {
    const all = new Map();
    items.forEach(item => all.set(keyOf(item), [...all.get(keyOf(item)) ?? [], item]));
    return [...all.values()];
}

/** A command that no client has sent so far, so that the reader can follow it through the logs. */
function unusedCommand() {
    const {trace, step} = player;
    const used = new Set(trace.states.slice(0, step + 1).map((_, i) => trace.event(i)).map(({command, value}) => text(command ?? value ?? "")));
    return [..."xyzabcdefghijk"].find(name => !used.has(name)) ?? `x${step}`;
}
