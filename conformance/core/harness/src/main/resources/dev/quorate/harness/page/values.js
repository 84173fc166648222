// Values of TLA+ as ITF writes them: records are objects, sequences are arrays, a set is {"#set": [...]} and a
// function is {"#map": [[argument, result], ...]}. The page keeps them as they are, so that a large trace costs nothing.

const isObject = value => typeof value === "object" && value !== null;
const isSet = value => isObject(value) && "#set" in value;
const isMap = value => isObject(value) && "#map" in value;
const isRecord = value => isObject(value) && !Array.isArray(value) && !Object.keys(value).some(name => name[0] === "#");
const isEmpty = value => Array.isArray(value) ? value.length === 0 : isSet(value) && value["#set"].length === 0;
const elements = value => isSet(value) ? value["#set"] : Array.isArray(value) ? value : [value];

/** The pairs of a function, a record or a sequence. ITF writes a function without arguments as []. */
function mappings(value) {
    if (isMap(value)) {
        return value["#map"];
    }
    return Array.isArray(value) ? value.map((element, i) => [i + 1, element])
        : isRecord(value) ? Object.entries(value) : [];
}

/** The result of a function for an argument, or the field of a record. */
function at(value, argument) {
    if (!isMap(value)) {
        return isRecord(value) && Object.hasOwn(value, argument) ? value[argument] : undefined;
    }
    const wanted = canonical(argument);
    return value["#map"].find(([key]) => canonical(key) === wanted)?.[1];
}

/** The same text for equal values, in whatever order a tool has written their parts. */
function canonical(value) {
    if (!isObject(value)) {
        return JSON.stringify(value) ?? "?";
    } else if (Array.isArray(value)) {
        return "[" + value.map(canonical).join() + "]";
    } else if (isSet(value)) {
        return "{" + value["#set"].map(canonical).sort().join() + "}";
    } else if (isMap(value)) {
        return "(" + value["#map"].map(([key, result]) => canonical(key) + ":" + canonical(result)).sort().join() + ")";
    }
    return "<" + Object.keys(value).sort().map(name => name + ":" + canonical(value[name])).join() + ">";
}

const same = (one, other) => one === other || canonical(one) === canonical(other);

/** Formats a value for people: like TLA+, but without quotes. */
function text(value) {
    if (value === undefined) {
        return "nothing";
    } else if (!isObject(value)) {
        return value === true ? "TRUE" : value === false ? "FALSE" : String(value);
    } else if (Array.isArray(value)) {
        return "⟨" + value.map(text).join(", ") + "⟩";
    } else if (isSet(value)) {
        return "{" + value["#set"].map(text).join(", ") + "}";
    } else if (isMap(value)) {
        return "[" + value["#map"].map(([key, result]) => text(key) + " ↦ " + text(result)).join(", ") + "]";
    } else if ("#bigint" in value) {
        return String(value["#bigint"]);
    } else if ("#unserializable" in value) {
        return String(value["#unserializable"]);
    }
    return "[" + Object.entries(value).map(([name, field]) => name + " " + text(field)).join(", ") + "]";
}

/**
 * What differs between two values, down to the field inside a record inside a function. Each difference has the path to
 * it, such as ["nodes", "n1", "log"], and what was and is there. Members that came to a set or to the end of a sequence
 * are `added`, and those that left are `removed`.
 */
function differences(before, after, path = []) {
    if (same(before, after)) {
        return [];
    } else if (isSet(before) && isSet(after)) {
        const old = new Set(before["#set"].map(canonical));
        const now = new Set(after["#set"].map(canonical));
        return [{
            path, before, after,
            added: after["#set"].filter(element => !old.has(canonical(element))),
            removed: before["#set"].filter(element => !now.has(canonical(element))),
        }];
    } else if (Array.isArray(before) && Array.isArray(after)) {
        let kept = 0;
        while (kept < before.length && kept < after.length && same(before[kept], after[kept])) {
            kept++;
        }
        if (kept === before.length || kept === after.length || before.length !== after.length) {
            return [{path, before, after, added: after.slice(kept), removed: before.slice(kept)}];
        }
    } else if (!(isRecord(before) && isRecord(after)) && !(isMap(before) && isMap(after))) {
        return [{path, before, after}];
    }
    const old = new Map(mappings(before).map(([key, value]) => [canonical(key), value]));
    const now = mappings(after);
    const found = now.flatMap(([key, value]) => differences(old.get(canonical(key)), value, [...path, key]));
    const kept = new Set(now.map(([key]) => canonical(key)));
    mappings(before).filter(([key]) => !kept.has(canonical(key)))
        .forEach(([key, value]) => found.push({path: [...path, key], before: value, after: undefined}));
    return found;
}
