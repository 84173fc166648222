// What if something else happens? The page runs the protocol's own Java code, compiled to JavaScript. The reader makes a
// move after any step, and the rest of the trace is replaced by what the code does. A move is a line such as "crash n1".

/** The milliseconds for which a beat is shown while the cluster runs by itself. */
const RUNNING_PACE = 600;

/** Fires "change" when the reader's moves have changed. */
class WhatIf extends EventTarget {
    /** A puzzle allows only some moves: {from: the first step, moves: how many}. It also has a `bug` and a `goal`. */
    limit = null;

    #compressed;
    #loading = null;
    #code = null;

    /** The trace without the reader's moves, in ITF; null if the page has no code for it. */
    #recorded = null;

    /** The trace that the code has begun with: the recorded one, or a new cluster. */
    #begun = null;

    /** What is shown: the `size` of a new cluster or 0, the `link` with the moves, the `itf`, the `reason` of a run, and `isSolution`. */
    #now = null;

    #past = [];
    #problem = "";

    /** @param compressed the code; empty if the page has none */
    constructor(section, compressed) {
        super();
        this.section = section;
        this.#compressed = compressed.trim();
        section.append(element("p", {class: "what-if-tools"}), element("p", {role: "status"}), element("p", {id: "what-if-moves", class: "lines"}));
        player.addEventListener("trace", () => this.#traceChanged());
        player.addEventListener("step", () => {
            this.#problem = "";
            this.#draw();
        });
    }

    get isPossible() {
        return this.#recorded !== null;
    }

    /** The lines of the reader's moves. */
    get moves() {
        return this.#now?.link.split(";").slice(1).map(move => move.split("@")[0]) ?? [];
    }

    /** The property that is violated after the reader's moves; empty if none is. */
    get violated() {
        return this.#now?.link ? this.#code.violated() : "";
    }

    /** Whether the moves are the given solution of a puzzle, and not the reader's own. */
    get isSolution() {
        return this.#now?.isSolution === true;
    }

    /** Whether a puzzle is solved, or its moves are used up. */
    get #isOver() {
        return this.limit !== null && (this.violated !== "" || this.moves.length >= this.limit.moves);
    }

    /** What the address of the page says about the moves. */
    get inLink() {
        const {size, link} = this.#now ?? {};
        return (size ? `&nodes=${size}` : "") + (link ? `&if=${link.split(";").map(encodeURIComponent).join(";").replaceAll("%20", "+")}` : "");
    }

    /** Makes the moves in the address of the page. */
    async followLink() {
        const address = new URLSearchParams(location.hash.slice(1));
        const size = SIZES.find(each => String(each) === address.get("nodes")) ?? 0;
        const link = address.get("if") ?? "";
        if (this.limit && (size || parseInt(link) <= this.limit.from || link.split(";").length - 1 > this.limit.moves)) {
            this.#say("The link does not fit this puzzle.");
        } else if (this.isPossible && (size !== this.#now.size || link !== this.#now.link)) {
            await this.#restart(size, link, Number(address.get("step")) || 0);
            this.#recallMoves();
        }
    }

    /** After a link or a reload, Undo still takes back one move at a time. */
    #recallMoves() {
        const {size, link} = this.#now;
        const parts = link.split(";");
        parts.slice(2).forEach((_, k) => this.#past.push({size, link: parts.slice(0, k + 2).join(";"), step: Infinity}));
    }

    clear() {
        return this.#restart(0, "", Infinity);
    }

    /** Makes these moves after the last recorded step, instead of the reader's. */
    showSolution(lines) {
        return this.#restart(0, [this.#recorded.states.length, ...lines].join(";"), this.limit.from, true);
    }

    /** The `offers` after a step, each with a `line` and perhaps a `message`; or the `problem` why there are none. */
    async offers(step, command) {
        const problem = await this.#goTo(step);
        return problem ? {problem: sentenceOf(problem), offers: []} : {offers: JSON.parse(this.#code.offers(command))};
    }

    /** Makes a move after a step, and plays what follows from it. */
    async take(line, after) {
        if (playing && this.limit) {
            // A quick reader would cut the last move short, and still pay for it.
            player.goTo(player.trace.last);
        }
        play(false);
        const step = after ?? player.step;
        const problem = await this.#goTo(step) || this.#code.take(line);
        if (problem) {
            this.#say(sentenceOf(problem));
        } else if (this.#code.current() === step) {
            this.#say(this.#code.reason() || "No message is on its way.");
        } else {
            this.#past.push({...this.#now, step: player.step});
            const {size} = this.#now;
            const itf = this.#continued(this.#now.itf, step);
            this.#show({size, link: this.#code.link(), itf, reason: this.#code.reason()}, step + 1);
            player.goTo(player.trace.endOfBeat(step + 1), step + 1);
            // A puzzle that has ended shows its result instead.
            if (!this.#isOver || player.step < player.trace.last) {
                keepInView();
            }
            play(player.step < player.trace.last, RUNNING_PACE);
        }
    }

    #traceChanged() {
        const {meta, variables, states, loop} = player.trace;
        if (states === this.#now?.itf.states) {
            return;
        }
        // Another trace: the moves belong to the one before.
        const itf = {"#meta": meta, vars: variables, states, loop};
        this.#recorded = this.#compressed && meta.constants && states[0].nodes && states[0].network ? itf : null;
        this.#now = {size: 0, link: "", itf};
        this.#begun = null;
        this.#past = [];
        this.section.hidden = !this.isPossible;
    }

    /** The Java code, which is unpacked when it is first needed. */
    async code() {
        if (!this.#compressed) {
            throw new Error("This page has no Java code to read a trace. Write a page for it with quorate show --html.");
        }
        return this.#loading ??= load(this.#compressed);
    }

    /** Loads the code, and lets it begin with the recorded trace or a new cluster. Returns what is wrong. */
    async #begin(size) {
        this.#code = await this.code();
        if (this.#begun?.size !== size) {
            const meta = this.#recorded["#meta"];
            if (this.limit) {
                this.#code.plant(this.limit.bug, this.limit.goal);
            }
            const problem = size ? this.#code.afresh(meta.spec, size) : this.#code.begin(JSON.stringify(plain(this.#recorded)));
            if (problem) {
                return problem;
            }
            const fresh = size && JSON.parse(this.#code.trace(0));
            this.#begun = {size, itf: fresh ? {...fresh, "#meta": {...fresh["#meta"], name: meta.name}} : this.#recorded};
        }
        return "";
    }

    async #goTo(step) {
        if (this.limit && step < this.limit.from) {
            return `your moves begin after step ${this.limit.from}`;
        } else if (this.#isOver) {
            return "no move is left. You can undo some";
        }
        return await this.#begin(this.#now.size) || this.#code.goTo(step);
    }

    /** Replaces all moves by those of a link, as far as they are possible. */
    async #restart(size, link, step, isSolution = false) {
        play(false);
        const refused = await this.#begin(size);
        if (refused) {
            this.#say(sentenceOf(refused));
            return;
        }
        const problem = this.#code.follow(link);
        const made = this.#code.link();
        const {itf} = this.#begun;
        this.#past.push({...this.#now, step: player.step});
        this.#show({size, link: made, itf: made ? this.#continued(itf, parseInt(made) - 1) : itf, isSolution}, step);
        this.#say(problem && sentenceOf(problem));
    }

    async #undo() {
        play(false);
        const {step, ...earlier} = this.#past.pop();
        await this.#begin(earlier.size);
        this.#code.follow(earlier.link);
        this.#show({...earlier, itf: earlier.itf ?? this.#continued(this.#begun.itf, parseInt(earlier.link) - 1)}, step);
        keepInView();
    }

    /** A trace up to a step, and then the states that the code has computed. */
    #continued(itf, step) {
        // A trace of TLC does not say which nodes are down and how far the timers have run. The code adds this.
        const from = itf.states[step].scene ? step : 0;
        const computed = JSON.parse(this.#code.trace(from)).states
            .map((state, k) => from + k <= step ? {...itf.states[from + k], ...state, "#meta": itf.states[from + k]["#meta"]} : state);
        const states = [...itf.states.slice(0, from), ...computed];
        const vars = ["network", "nodes"];
        const base = parseInt(this.#code.link());
        const {violates, refusedAt, loop, fault, code, ...meta} = this.#begun.itf["#meta"];
        if (base < states.length && !this.limit && !this.#begun.size) {
            const move = sentence(new Trace({"#meta": meta, vars, states: states.slice(0, base + 1)}), base);
            meta.description = `What if, in step ${base}, ${move.replace(/^(The|A) /, article => article.toLowerCase())}?`;
        }
        return {"#meta": {...meta, refusedAt: refusedAt < base ? refusedAt : undefined, wrongAt: this.#code.violatedAt()}, vars, states};
    }

    #show(now, step) {
        this.#now = now;
        player.open(now.itf, Math.min(step, now.itf.states.length - 1));
        byId("choose").value = traces.findIndex(each => each.states === this.#recorded.states);
        this.dispatchEvent(new Event("change"));
    }

    #say(problem) {
        this.#problem = problem;
        this.#draw();
    }

    #draw() {
        if (!this.isPossible) {
            return;
        }
        const [tools, status, moves] = this.section.children;
        // A puzzle lists the moves itself.
        moves.replaceChildren(...this.limit ? [] : this.moves.map(chipOfMove));
        const focused = tools.contains(document.activeElement) && document.activeElement.textContent;
        const wanted = element("p", {class: tools.className}, this.#tools().filter(Boolean));
        // While steps are played, a button that is replaced between press and release would lose its click.
        if (!wanted.isEqualNode(tools)) {
            tools.replaceChildren(...wanted.childNodes);
            if (focused) {
                // That button may be gone, or disabled. On another one, the next key would make a move.
                status.tabIndex = -1;
                ([...tools.querySelectorAll("button:enabled")].find(({textContent}) => textContent === focused) ?? status).focus({preventScroll: true});
            }
        }
        const words = element("span", {}, this.#status());
        // A screen reader would read the same words again.
        if (words.textContent !== status.textContent) {
            status.replaceChildren(words);
        }
    }

    #status() {
        const {step, trace} = player;
        const jump = (i, words) => element("button", {type: "button", class: "link", onclick: () => {
            play(false);
            player.goTo(i);
        }}, words);
        const at = this.violated && !this.limit ? this.#code.violatedAt() : Infinity;
        if (this.#problem) {
            return this.#problem;
        } else if (at <= step) {
            return [element("strong", {class: "violated"}, this.violated), " is violated in ", jump(at, `step ${at}`), "."];
        } else if (this.#now.reason) {
            return step === trace.last ? this.#now.reason : jump(Infinity, "Skip to the end of the run");
        }
        return this.#isOver ? "" : [!this.limit && element("strong", {}, "What if? "), "Click a node or a message in the picture."];
    }

    #tools() {
        const {size, link} = this.#now;
        const tool = (words, onclick, more) => element("button", {type: "button", onclick, ...more}, words);
        const move = (words, line, title) => tool(words, () => this.take(line), {"data-line": line, title});
        const restart = (nodes, step) => this.#restart(nodes, "", step).then(keepInView);
        const original = () => restart(0, this.#now.size ? 0 : parseInt(this.#now.link) - 1);
        const minor = {class: "link"};
        return [
            !this.limit && move("Let it run", "run", "Messages arrive and timers expire, until nothing changes any more"),
            move("Deliver all", "stabilize", "All messages arrive, and their answers too. No timer expires"),
            tool("Undo", () => this.#undo(), {disabled: this.#past.length === 0}),
            link && !this.isSolution && tool("Copy the link", event => copy(sharedLink(), event.target), {...minor, id: "copy"}),
            !this.limit && element("span", {}, "Start afresh with ",
                SIZES.flatMap((each, k) => [k > 0 && " or ", tool(`${each} nodes`, () => restart(each, 0), minor)])),
            !this.limit && (size || link) && tool("Back to the original", original, minor),
            link && tool("Save the trace", () => save(this.#code.trace(0), "what-if.itf.json", "application/json"), {class: "link extra"}),
        ];
    }
}

// A double click makes one move. Its second click would make another, or hit whatever was below the menu.
let hasClickedMove = false;
document.addEventListener("click", event => {
    if (event.detail > 1 && hasClickedMove) {
        event.stopPropagation();
    } else {
        hasClickedMove = event.target.closest("[data-line]") !== null;
    }
}, {capture: true});

/** The end of the address for what is shown. */
const fragment = (step = player.step) => `#step=${step}${whatIf.inLink}`;

/** The address of what is shown, as a page of its own. */
const sharedLink = () => Object.assign(new URL(location), {search: "", hash: fragment()}).href;

/** The sizes of a new cluster. */
const SIZES = [3, 5];

/** A move changes the height of the text above the picture. On a phone, that can push the picture off the screen. */
const keepInView = () => byId("stage").scrollIntoView({block: "nearest", behavior: "instant"});

const capitalized = words => words.replace(/^./, first => first.toUpperCase());
const sentenceOf = problem => `${capitalized(problem)}.`;

const chipOfMove = line => element("span", {}, moveInWords(line));

/** A move in the words of the buttons that make it. */
function moveInWords(line) {
    const [verb, at, ...rest] = line.split(" ");
    if (!at) {
        return {heal: "Heal all", stabilize: "Deliver all", run: "Let it run"}[verb];
    }
    const words = rest[0] === "*" ? [verb === "heal" ? "Reconnect" : "Cut off"] : [{
        propose: "Send request",
        partition: rest.length > 0 ? "Cut off together with" : "Cut off",
        cut: "Cut the link to",
        heal: "Heal the link to",
    }[verb] ?? wordsFor(verb), ...rest];
    return `${at.replace("->", " to ")}: ${words.join(" ")}`;
}

/** A trace as the Java code reads it, without what the page has added. */
function plain({"#meta": meta, vars, states}) {
    const {format, spec, model, description, constants, modelValues, refusedAt} = meta;
    return {"#meta": {format, spec, model, description, constants, modelValues, refusedAt}, vars, states};
}

/** Unpacks the code and runs it. Its functions become those of an object. */
async function load(compressed) {
    const bytes = Uint8Array.from(atob(compressed), character => character.charCodeAt(0));
    const script = await new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).text();
    document.head.append(element("script", {}, `var protocols = {};\n(function (exports) {\n${script}\n})(protocols);`));
    return protocols;
}

/** Browsers give no clipboard to pages without encryption, and to some pages inside others. */
async function copy(words, button) {
    try {
        await navigator.clipboard.writeText(words);
        button.textContent = "Copied";
    } catch {
        prompt("The link", words);
    }
}
