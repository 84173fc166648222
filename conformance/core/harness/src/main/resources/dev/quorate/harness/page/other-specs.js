// Traces of other people's specs. Their messages have other names, such as `msource` for the sender, and their events do not
// say which node acts. Both are brought into the form of our own traces, so that the drawings show messages and actors, too.

const MESSAGE_FIELDS = {
    type: ["type", "mtype", "kind"],
    from: ["from", "src", "source", "msource", "sender"],
    to: ["to", "dst", "dest", "mdest", "destination", "receiver"],
};

/** @param trace ITF; a trace of ours stays as it is */
function inOurTerms(trace) {
    const isNamedOnly = ({"#meta": meta}) => Object.keys(meta?.event ?? {}).length <= 1;
    if (!trace.states.every(isNamedOnly) || (trace["#meta"].spec in DRAWINGS && isMap(trace.states[0].nodes))) {
        return trace;
    }
    // A space after its name keeps a variable from being taken for one that the drawings know.
    const renamed = name => /^(nodes|network|scene|story|up|down|alive)$/.test(name) ? `${name} ` : name;
    const vars = trace.vars.map(renamed);
    const states = trace.states.map(state => Object.fromEntries(Object.entries(state).map(([name, value]) => [renamed(name), value])));
    const variable = vars.find(name => states.some(state => messagesIn(state[name]).length > 0));
    const adapted = states.map((state, i) => ({
        ...state,
        "#meta": {...state["#meta"], event: i === 0 ? undefined : eventBetween(states[i - 1], state, vars, variable)},
        ...variable && {network: {"#map": [["in flight", messagesIn(state[variable])]]}},
    }));
    return {...trace, vars: vars.map(name => name === variable ? "network" : name), states: adapted};
}

/** The messages in a set, in a sequence, in a function to such, or in a bag, which is a function to the number of copies. */
function messagesIn(value) {
    const all = isMap(value)
        ? value["#map"].flatMap(([key, result]) => Number.isInteger(result) ? Array(Math.max(0, result)).fill(key) : elements(result))
        : elements(value);
    return all.map(asMessage).filter(Boolean);
}

/** A message with our names for its fields; null if it does not say who sends it to whom. */
function asMessage(value) {
    if (!isRecord(value)) {
        return null;
    }
    const rest = {...value};
    const message = {};
    for (const [ours, names] of Object.entries(MESSAGE_FIELDS)) {
        const name = names.find(each => each in value);
        if (name) {
            message[ours] = value[name];
            delete rest[name];
        }
    }
    return "from" in message && "to" in message ? {...message, ...rest} : null;
}

/** What happens between two states: a message that is gone has arrived, unless the action says that it is lost. */
function eventBetween(before, after, vars, variable) {
    const event = after["#meta"]?.event;
    const [name, values] = text(isRecord(event) ? event.type : event).split(/(?=\()(.*)/s);
    const named = {...isRecord(event) && event, ...event && {type: name}, ...values && {label: name + values}};
    const old = messagesIn(before[variable]);
    const now = messagesIn(after[variable]);
    const message = without(old, now)[0];
    if (message) {
        return /^(lose|drop)/i.test(named.type) ? {...named, type: "Lose", message} : {...named, node: message.to, message};
    }
    const changed = new Set(vars.filter(name => name !== variable && (isMap(after[name]) || isRecord(after[name])))
        .flatMap(name => differences(before[name], after[name])).map(({path}) => path[0]));
    const node = changed.size === 1 ? [...changed][0] : without(now, old)[0]?.from;
    return node === undefined ? named : {...named, node};
}

/** What a list has more than another one. */
function without(all, others) {
    const left = others.map(canonical);
    return all.filter(one => {
        const place = left.indexOf(canonical(one));
        left.splice(place, place < 0 ? 0 : 1);
        return place < 0;
    });
}
