// The values: what has changed in this step, down to a field inside a record inside a function, or everything. If there is
// another trace beside this one, the panel shows where the two differ.

class ValuesPanel {
    constructor(table) {
        this.table = table;
    }

    /** @param first the first of the steps that are shown together */
    draw(trace, i, filter, other, first) {
        const rows = other ? between(trace, other, i, filter)
            : filter.onlyChanges && i > 0 ? trace.steps.slice(first, i + 1).flatMap((_, k) => changes(trace, first + k, filter))
            : allValues(trace, i, filter);
        byId("values-title").textContent = other ? "What differs" : filter.onlyChanges && i > 0 ? "What changes" : "All values";
        this.table.replaceChildren(...rows.map(({place, content, changed}) => element("tr", {class: changed && "changed"},
            element("th", {scope: "row"}, element("span", {class: "who"}, place[0]), place.slice(1).map(name => ` ${name}`), changed && " (changed)"),
            element("td", {}, content))));
        if (rows.length === 0) {
            this.table.append(element("tr", {}, element("td", {class: "quiet"}, other ? "No difference in this step." : "Nothing changes.")));
        }
    }
}

/** What differs between a state and the one before. In the network, that is the messages that are sent or lost. */
function changes(trace, i, filter) {
    const {received, sent} = trace.steps[i];
    const arrival = !received?.message.summary ? []
        : [{place: [text(received.to), "receives"], content: `${nameOf(received.message)}: ${received.message.summary}`}];
    const messages = [["sends", sent], ["loses", trace.missed(i)]]
        .flatMap(([verb, letters]) => letters.map(letter => ({verb, letter})))
        .filter(({letter}) => filter.allowsVariable("network") && filter.allowsNode(letter.from))
        .map(({verb, letter: {message, from, to}}) => ({
            place: [text(from), verb],
            content: [`${nameOf(message)} to ${text(to)}`, detailsOf(message, "type", "from", "to")].filter(Boolean).join(": "),
        }));
    return [...arrival, ...rowsOf(trace.states[i - 1], trace.states[i], trace.shownVariables.filter(name => !hasMessages(trace, i, name)), filter), ...messages];
}

const hasMessages = (trace, i, variable) =>
    variable === "network" && [i - 1, i].some(k => letters(trace.states[k]?.network).length > 0);

function between(trace, other, i, filter) {
    const shared = trace.shownVariables.filter(name => other.shownVariables.includes(name));
    return i > other.last ? [] : rowsOf(other.states[i], trace.states[i], shared, filter,
        ({before, after}) => [element("ins", {}, text(after)), `\n${other.meta.name}: ${text(before)}`]);
}

function rowsOf(before, after, variables, filter, describe = change) {
    return variables.filter(filter.allowsVariable)
        .flatMap(name => differences(before[name], after[name], [name]))
        .filter(({path}) => path[0] !== "nodes" || filter.allowsNode(path[1]))
        .map(difference => ({place: placeOf(difference.path), content: describe(difference)}));
}

function allValues(trace, i, filter) {
    const isChanged = (name, path) => i > 0 && !same(...[i - 1, i].map(k => path.reduce(at, trace.states[k][name])));
    return trace.shownVariables.filter(filter.allowsVariable).flatMap(name => {
        const parts = name === "nodes" && trace.nodes.length > 0
            ? trace.nodes.filter(filter.allowsNode).flatMap(node => {
                const state = trace.node(i, node);
                return isRecord(state) ? Object.keys(state).map(field => [node, field]) : [[node]];
            }) : [[]];
        return parts.map(path => ({
            place: placeOf([name, ...path]),
            content: text(path.reduce(at, trace.states[i][name])),
            changed: isChanged(name, path),
        }));
    });
}

/** A path for people: ["nodes", "n1", "log", 2] becomes n1 log[2]. */
function placeOf([variable, ...path]) {
    const [first, second, ...rest] = variable === "nodes" && path.length > 0 ? path : [variable, ...path];
    const inner = rest.map(name => /^[A-Za-z]\w*$/.test(name) ? `.${name}` : `[${text(name)}]`).join("");
    return second === undefined ? [text(first)] : [text(first), text(second) + inner];
}

function change({before, after, added, removed}) {
    if (added === undefined) {
        return before === undefined ? [element("ins", {}, text(after)), " is new"]
            : after === undefined ? [element("del", {}, text(before)), " is gone"]
            : [element("del", {}, text(before)), " → ", element("ins", {}, text(after))];
    }
    const lines = [...removed.map(one => element("del", {}, "− " + text(one))), ...added.map(one => element("ins", {}, "+ " + text(one)))];
    return lines.flatMap((line, i) => i === 0 ? [line] : ["\n", line]);
}
