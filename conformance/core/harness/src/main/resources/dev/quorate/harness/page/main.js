// Connects the player with the page.

const isCalm = matchMedia("(prefers-reduced-motion: reduce)");
const stage = new Stage(byId("stage"), byId("signs"), byId("quorum"));
const otherStage = new Stage(byId("other-stage"));
const lanes = new Lanes(byId("lanes"));
const valuesPanel = new ValuesPanel(byId("values-table"));
const codePanel = new CodePanel(byId("code"));
const narrator = new Narrator(draw);

/** All traces of the page, in ITF, and the texts of their specs and code. */
const {traces: recorded, sources, puzzle} = JSON.parse(byId("data").textContent);
const traces = recorded.flatMap(each => attempt(() => ownTrace(each)) ?? []);
let other = null;
let naming = 0;

// What is shown of a trace.

player.addEventListener("trace", () => {
    const {trace} = player;
    const {meta} = trace;
    document.title = `${meta.name ?? meta.spec} – Quorate`;
    const [title, about = ""] = titleOf(meta).split(/(?<=[\w)][.?]) (.*)/s);
    byId("title").textContent = title;
    byId("about").textContent = about;
    byId("slider").max = trace.last;
    byId("choose").hidden = traces.length < 2;
    showVerdict(trace);
    choices("choose", traces.map((each, i) => [i, each["#meta"].name]), traces.findIndex(each => each.states === trace.states));
    choices("beside", [["", "…"], ...meta.code ? [["code", "the Java code"]] : [],
        ...traces.map((each, i) => [i, each["#meta"].name]).filter(([i]) => traces[i].states !== trace.states)]);
    byId("beside-label").hidden = byId("beside").options.length === 1;
    const all = names => [["", "all"], ...names.map(name => [name, name])];
    choices("filter-node", all(trace.nodes.map(text)));
    choices("filter-variable", all(trace.shownVariables));
    choices("filter-action", all([...new Set(trace.states.map((_, i) => actionOf(trace.event(i))))].filter(Boolean).sort()));
    compare("");
});

/** The description without the kind of model at its start: whether something is wrong is said below it. */
const titleOf = ({description, violates, name}) => (description && description !== `violates ${violates}` ? description : name ?? "").replaceAll("`", "")
    .replace(/^(?:Witness: )?(.)/, (_, first) => first.toUpperCase());

/** The step in which the code does something else than the spec, although no fault was planted. */
const differsAt = meta => meta.differsAt ?? meta.code?.at;

/** Names the violated property, with a way to the steps that matter. */
function showVerdict(trace) {
    const {meta, last, loop} = trace;
    const step = (i, words) => element("button", {type: "button", class: "link", onclick: () => player.goTo(i)}, words);
    const parts = trace.states.flatMap((_, i) => (meta.damage || narrator.isOn ? [] : trace.problems(i))
        .map(({title}) => element("span", {}, element("strong", {}, title), " in ", step(i, `step ${i}`), ".")));
    if (/^Never/.test(meta.violates)) {
        // The model claims that something never happens, so that TLC finds out how it does.
        parts.push(element("span", {}, "It happens in ", step(last, `step ${last}`), "."));
    } else if (meta.violates) {
        parts.push(element("span", {}, loop === undefined
            ? ["Violates ", element("strong", {}, meta.violates), " in ", step(last, `step ${last}`), "."]
            : ["Violates ", element("strong", {}, meta.violates), loop === last ? ": nothing more happens after " : ": the steps after ",
                step(loop, `step ${loop}`), loop === last ? "." : " repeat for ever."]));
    }
    if (meta.refusedAt !== undefined) {
        parts.push(element("span", {}, "The fault first shows in ", step(meta.refusedAt, `step ${meta.refusedAt}`), "."));
    } else if (differsAt(meta) !== undefined) {
        parts.push(element("span", {}, "Spec and code differ in ",
            element("button", {type: "button", class: "link", onclick: () => {
                player.goTo(differsAt(meta));
                compare(meta.code ? "code" : "");
                draw();
            }}, `step ${differsAt(meta)}`), "."));
    }
    byId("verdict").replaceChildren(...parts);
    byId("verdict").hidden = parts.length === 0;
}

player.addEventListener("step", ({detail}) => {
    const {trace, step} = player;
    byId("position").textContent = `Step ${step} of ${trace.last}`;
    byId("slider").value = step;
    byId("slider").setAttribute("aria-valuetext", `${step}: ${sentence(trace, step)}`);
    // The solution of a puzzle must not replace the reader's own moves.
    if (!whatIf.isSolution) {
        remember();
    }
    // These controls then stay, because one of them may have the focus.
    document.body.classList.toggle("branched", whatIf.inLink !== "" || document.body.matches(".branched"));
    draw(step > detail.from && player.first <= detail.from + 1);
});

/** Keeps the step and the moves for a reload, and for a chapter's link to this page. */
function remember() {
    const hash = fragment();
    // Browsers refuse to change the address very often.
    clearTimeout(naming);
    naming = setTimeout(() => narrator.isPreview || history.replaceState(null, "", hash), 150);
    if (!isRestoring) {
        withStorage(storage => storage.setItem(location.pathname, whatIf.inLink && fragment(player.trace.last)));
    }
    if (isEmbedded) {
        parent.postMessage({quorateFragment: narrator.isPreview ? "" : hash}, "*");
    }
}

/** A paragraph may go on after a violation, which then stays in view. */
function showProblems(trace, since, step) {
    const steps = trace.states.map((_, i) => i).slice(Math.min(since + 1, step), step + 1);
    const problems = steps.flatMap(i => trace.problems(i));
    byId("problems").replaceChildren(...problems.map(({title, what, rule}) =>
        element("p", {}, element("strong", {}, what ? `${title}: ` : title), what, element("small", {}, rule))));
    byId("problems").hidden = problems.length === 0;
}

function draw(moves = false) {
    const {trace, step} = player;
    if (!trace) {
        return;
    }
    byId("sentence").textContent = narrator.isPreview ? "A preview. Press Start to see how it comes to this." : sentenceOfBeat(trace, player.first, step);
    showProblems(trace, narrator.since, step);
    const animated = moves && !isCalm.matches;
    stage.draw(trace, step, narrator.since, animated, player.first);
    if (other) {
        const shown = Math.min(step, other.last);
        otherStage.draw(other, shown, Math.max(0, shown - 1), animated && step <= other.last);
    }
    lanes.draw(trace, step);
    valuesPanel.draw(trace, step, filter, other, player.first);
    codePanel.draw(trace, step, at(sources, trace.meta.spec));
}

// Another trace beside it.

function compare(choice) {
    byId("beside").value = choice;
    other = choice === "" ? null : choice === "code" ? traceOfCode(player.trace) : new Trace(traces[choice]);
    byId("other").hidden = !other;
    document.querySelector(".scene").classList.toggle("two", Boolean(other));
    byId("difference").hidden = !other;
    [stage, otherStage].forEach(drawing => drawing.resize());
    if (other) {
        const first = firstDifference(player.trace, other);
        byId("this-name").textContent = player.trace.meta.name;
        byId("other-name").textContent = other.meta.name;
        byId("difference").textContent = first === undefined ? "They are equal" : `First difference: step ${first}`;
        byId("difference").disabled = first === undefined;
        byId("difference").onclick = () => player.goTo(first);
    }
}

byId("beside").addEventListener("change", () => {
    compare(byId("beside").value);
    draw();
});

// Filters. They also decide where the buttons and the arrow keys stop.

const actionOf = event => text(event.type === "Receive" && event.message ? nameOf(event.message) : event.type ?? "");
const chosen = id => byId(id).value;

const filter = {
    get onlyChanges() {
        return byId("only-changes").checked;
    },
    allowsVariable: name => !chosen("filter-variable") || chosen("filter-variable") === name,
    allowsNode: name => !chosen("filter-node") || chosen("filter-node") === text(name),
    allowsStep: i => {
        const {trace} = player;
        const variable = chosen("filter-variable");
        return !trace.isSilent(i) && filter.allowsNode(trace.event(i).node)
            && (!chosen("filter-action") || chosen("filter-action") === actionOf(trace.event(i)))
            && (!variable || i === 0 || !same(trace.states[i - 1][variable], trace.states[i][variable]));
    },
};

/** The next step that the filters allow, in one direction; or the end of the trace. A loop has no end. */
function next(direction) {
    if (direction > 0 && player.step === player.trace.last) {
        return player.trace.loop ?? player.step;
    }
    let i = player.step + direction;
    while (i > 0 && i < player.trace.last && !filter.allowsStep(i)) {
        i += direction;
    }
    return i;
}

["only-changes", "filter-node", "filter-variable", "filter-action"].forEach(id => byId(id).addEventListener("change", () => draw()));

/** Fills a select with pairs of a value and a name. */
function choices(id, options, value = "") {
    byId(id).replaceChildren(...options.map(([key, name]) => element("option", {value: key}, name)));
    byId(id).value = value;
}

// Steps.

let playing = 0;

/** @param pace the time for a beat, in milliseconds. Without it, the steps are played one by one */
function play(on = !playing, pace = 0) {
    if (on && narrator.isPreview) {
        player.goTo(0);
    }
    narrator.stop();
    clearInterval(playing);
    const advance = first => first === player.step ? play(false) : player.goTo(pace ? player.trace.endOfBeat(first) : first, first);
    playing = on ? setInterval(() => advance(next(1)), pace || 1100) : 0;
    const [sign, name] = byId("play").children;
    sign.textContent = playing ? "❚❚" : "▶";
    name.textContent = playing ? "Pause" : "Play";
}

byId("back").addEventListener("click", () => player.goTo(next(-1)));
byId("forward").addEventListener("click", () => player.goTo(next(1)));
byId("play").addEventListener("click", () => play());
byId("slider").addEventListener("input", () => player.goTo(byId("slider").valueAsNumber));
byId("help-button").addEventListener("click", () => byId("help").showModal());

document.addEventListener("keydown", event => {
    const byParagraph = narrator.isOn && !event.shiftKey && event.target !== byId("slider");
    const keys = {
        ArrowLeft: () => byParagraph ? narrator.previous() : player.goTo(next(-1)),
        ArrowRight: () => byParagraph ? narrator.next() : player.goTo(next(1)),
        Home: () => player.goTo(0),
        End: () => player.goTo(player.trace.last),
        " ": () => byParagraph && !playing ? narrator.next() : play(),
        "?": () => byId("help").showModal(),
    };
    const isTaken = event.ctrlKey || event.metaKey || event.altKey || event.target.closest("select, dialog, textarea, input:not([type=range])")
        || (event.key === " " && event.target.closest("button, summary"));
    if (keys[event.key] && !isTaken) {
        event.preventDefault();
        keys[event.key]();
    }
});

const stepInLink = last => Math.min(Number(/^#step=(\d+)/.exec(location.hash)?.[1] ?? 0), last);
addEventListener("hashchange", async () => {
    await whatIf.followLink();
    player.goTo(stepInLink(player.trace.last));
});

// The size. Inside another page, the viewer is compact, and tells that page how high it is.

const isEmbedded = new URLSearchParams(location.search).has("embed");
document.body.classList.toggle("embed", isEmbedded);
if (isEmbedded && !puzzle) {
    // On a phone, the picture would come between the narration and its buttons.
    byId("narration").after(document.querySelector("nav"));
}
document.body.classList.remove("loading");
byId("more").addEventListener("click", () => {
    byId("more").setAttribute("aria-expanded", document.body.classList.toggle("more"));
    fitDrawings();
});

function fitDrawings() {
    const drawings = [stage, otherStage, lanes];
    const before = drawings.map(({width}) => width);
    drawings.forEach(drawing => drawing.resize());
    if (drawings.some(({width}, k) => width !== before[k])) {
        draw();
    }
}

addEventListener("resize", fitDrawings);
new ResizeObserver(() => {
    // A scroll bar may have appeared. To draw at once would change the size that is being observed.
    requestAnimationFrame(fitDrawings);
    if (isEmbedded) {
        parent.postMessage({quorateHeight: Math.ceil(document.body.getBoundingClientRect().height)}, "*");
    }
}).observe(document.body);

// Files.

byId("choose").addEventListener("change", () => player.open(traces[chosen("choose")]));
byId("save").addEventListener("click", () => {
    const {trace, step} = player;
    const name = `${trace.meta.name ?? "trace"}-${step}`.replace(/[^\w-]+/g, "-");
    save(pictureOf(byId("stage"), `${trace.meta.description} Step ${step}: ${sentence(trace, step)}`), `${name}.svg`, "image/svg+xml");
});

async function openFile(file) {
    byId("problem").hidden = true;
    try {
        const content = await file.text().catch(() => {
            throw new Error(`${file.name}: the browser could not read this file. Has it been moved or deleted?`);
        });
        const trace = await readTrace(content, file.name, () => whatIf.code());
        traces.push(trace);
        player.open(trace);
    } catch (e) {
        showProblem(e);
    }
}

function showProblem({message}) {
    byId("problem").textContent = message;
    byId("problem").hidden = false;
}

/** Does something with a file, and shows the problem if the file is broken. */
function attempt(action) {
    try {
        return action();
    } catch (e) {
        showProblem(e);
        return undefined;
    }
}

byId("open").addEventListener("click", () => byId("file").click());
byId("file").addEventListener("change", () => byId("file").files[0] && openFile(byId("file").files[0]));
document.addEventListener("dragover", event => event.preventDefault());
document.addEventListener("drop", event => {
    event.preventDefault();
    if (event.dataTransfer.files[0]) {
        openFile(event.dataTransfer.files[0]);
    }
});

/** A chapter gives its players their first addresses again when it is reloaded. So these keep the reader's moves here, too. */
function withStorage(action) {
    try {
        return isEmbedded && action(sessionStorage);
    } catch {
        // The reader's browser allows no storage.
        return undefined;
    }
}

const linked = location.hash || withStorage(storage => storage.getItem(location.pathname)) || "";
let isRestoring = /&(if|nodes)=/.test(linked);
if (linked !== location.hash) {
    history.replaceState(null, "", linked);
}
const whatIf = new WhatIf(byId("what-if"), byId("cores").textContent);
new Menu(whatIf, byId("stage"));
if (puzzle) {
    new Puzzle(puzzle, traces[0], whatIf);
}
if (traces.length > 0) {
    const last = traces[0].states.length - 1;
    player.open(traces[0], puzzle && !linked ? last : stepInLink(last));
    if (!puzzle && !linked) {
        narrator.preview();
    }
}
if (isRestoring) {
    // The code may take long to load. Until it has, a new address would lack the moves.
    clearTimeout(naming);
    whatIf.followLink().then(() => isRestoring = false);
}
