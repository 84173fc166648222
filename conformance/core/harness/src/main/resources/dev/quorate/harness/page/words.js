// What happens in a step, in words.

/** The name of a message: its type, or else the whole message. */
const nameOf = message => text(message?.type ?? message);

/** The rest of a record, as "term 2, granted TRUE". A message of a judged run has this text as its `summary`. */
const detailsOf = (record, ...without) => typeof record.summary === "string" ? record.summary : Object.entries(record)
    .filter(([name]) => !without.includes(name))
    .map(([name, value]) => `${name} ${text(value)}`).join(", ");

/** What matters most in a message, for its label: "(3, a)" for a ballot and a value, or "(yes)". */
function gistOf({ballot, epoch, slot, value, command, acceptedValue, transaction, version, entries, versions, granted, success, round}) {
    const verdict = granted ?? success;
    const carried = [...elements(entries ?? []), ...elements(versions ?? []), transaction, version];
    const parts = [
        ballot ?? epoch,
        slot === undefined ? undefined : `slot ${text(slot)}`,
        typeof verdict === "boolean" ? (verdict ? "yes" : "no") : value ?? command,
        isNone(acceptedValue) ? undefined : `voted ${text(acceptedValue)}`,
        ...carried.map(each => each?.command ?? each?.value),
        round > 0 ? `round ${round}` : undefined,
    ].filter(part => !isNone(part) && !isObject(part));
    return parts.length > 0 ? `(${parts.join(", ")})` : "";
}

/** "a", "a and b", "a, b and c". */
const listOf = names => names.map(text).join(", ").replace(/, ([^,]*)$/, " and $1");

function sentence(trace, i) {
    const event = trace.event(i);
    const {type, node, message} = event;
    if (i === 0) {
        return "The initial state";
    } else if (type === undefined) {
        return "Another step";
    } else if (trace.isSilent(i)) {
        return "Nothing happens at the nodes";
    } else if (event.rewrites) {
        return /^(Shift|Recount)/.test(type) ? "The model renumbers, so that it can repeat the same steps" : "The model skips ahead to this situation";
    } else if (message && node !== undefined && trace.node(i, node)?.up === false) {
        return `${nameOf(message)} from ${text(message.from)} finds ${text(node)} down`;
    } else if (message && node !== undefined) {
        const again = trace.steps[i].received?.again ? " again" : "";
        return `${text(node)} receives ${nameOf(message)} from ${same(message.from, node) ? "itself" : text(message.from)}${again}`;
    } else if (message) {
        // Some of its receivers may have the message already.
        const receivers = event.to ?? (type === "Lose" ? trace.missed(i).map(letter => letter.to) : message.to);
        const way = `${nameOf(message)} from ${text(message.from)} to ${listOf(elements(receivers))}`;
        return {Lose: `${way} is lost`, Delay: `${way} is late`, Duplicate: `${way} is duplicated`}[type] ?? `${type}: ${way}`;
    }
    return event.label ?? (trace.meta.spec in DRAWINGS && (ofEnvironment(trace, i) ?? ofNode(trace, i)) || plainly(event));
}

function plainly(event) {
    const details = detailsOf(event, "type", "node");
    return (event.node === undefined ? event.type : `${text(event.node)}: ${event.type}`) + (details && ` (${details})`);
}

/** A fault, or something that a client does. */
function ofEnvironment(trace, i) {
    const {type, server, between, event, command} = trace.event(i);
    switch (type) {
        case "Disconnect":
            return between && `The connection between ${listOf(elements(between))} breaks`;
        case "Crash":
            return `${server === undefined ? "A node" : text(server)} crashes`;
        case "Partition":
            return cutInWords(trace, i);
        case "GiveUp":
            return `The client of ${text(server)} stops waiting`;
        case "ClientTimeout":
            return `The client stops waiting for ${text(command)}`;
        case "Refuse":
            return `${text(event.node)} refuses ${trace.requests.some(({asked}) => asked === i) ? "a client’s request" : `the step “${event.type.replace(/\B(?=[A-Z])/g, " ").toLowerCase()}”`}`;
        default:
            return undefined;
    }
}

function cutInWords(trace, i) {
    const groups = trace.groups(i);
    const links = trace.cut(i).filter(link => groups.some(group => link.every(name => group.includes(name))));
    return [
        ...groups.length > 1 ? [`The network is split: ${groups.map(group => group.map(text).join(", ")).join(" | ")}`] : [],
        ...links.map(link => `The link between ${listOf(link)} is cut`),
    ].join(". ") || "The network heals";
}

/** An event that a node, its timer or its client begins. */
function ofNode(trace, i) {
    const {type, node, leader, backup, index, member, as} = trace.event(i);
    const request = trace.requests.find(({asked}) => asked === i);
    const {sent} = trace.steps[i];
    const name = text(node);
    if (request) {
        return `${request.isCopy ? "The client also" : "A client"} asks ${name} ${request.command === undefined ? "to read" : `${request.isDecision ? "for" : "to write"} ${request.command}`}`;
    } else if (/^(Send|Push|Pull|Start|Retry)/.test(type) && sent.length > 0) {
        return `${name} sends ${nameOf(sent[0].message)} to ${listOf(sent.map(({to}) => text(to)).sort().map(to => to === name ? "itself" : to))}`;
    }
    return {
        Timeout: `${name} times out`,
        Suspect: `${name} times out`,
        Restart: `${name} restarts`,
        Replace: `${name} restarts with an empty disk`,
        Stop: `${name} stops for good`,
        TakeOver: `${name} takes over`,
        Exclude: `${name} goes on without ${text(backup)}`,
        Compact: `${name} replaces its log up to ${text(index)} by a snapshot`,
        ChangeMembership: `${name} changes the membership of ${text(member)} to ${text(as)}`,
        CheckQuorum: `${name} checks whether it has heard from a quorum`,
        LookForLeader: `${name} looks for a leader`,
        Decide: `${name} ends its election`,
        Join: `${name} joins a leader`,
        Tick: `The clock of ${name} ticks`,
        AnswerFromCache: `${name} answers from its cache`,
        Elect: `${name} is told that ${same(leader, node) ? "it" : text(leader)} is elected`,
    }[type];
}
