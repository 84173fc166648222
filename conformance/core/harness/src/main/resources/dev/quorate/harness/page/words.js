// What happens in a step, in words.

/** The name of a message: its type, or else the whole message. */
const nameOf = message => text(message?.type ?? message);

/** The rest of a record, as "term 2, granted TRUE". A message of a judged run has this text as its `summary`. */
const detailsOf = (record, ...without) => typeof record.summary === "string" ? record.summary : Object.entries(record)
    .filter(([name]) => !without.includes(name))
    .map(([name, value]) => `${name} ${text(value)}`).join(", ");

/** The term, ballot, epoch or zxid that a message carries: its `number`, and a `long` and a `short` way to write it. */
function termOfMessage(message) {
    const {epoch, counter} = message.zxid ?? message.transaction?.zxid ?? {};
    const name = ["term", "ballot", "epoch", "acceptedEpoch", "currentEpoch"].find(field => Number.isInteger(message[field]));
    // "b2" would read like the value b. A refusal carries the higher ballot that its sender has promised.
    const [word, sign] = name === "ballot" ? [message.type === "Refusal" ? "promised" : name, "#"] : [name, name === "term" ? "t" : "e"];
    return name ? {number: message[name], long: `${word} ${message[name]}`, short: sign + message[name]}
        : epoch === undefined ? undefined : {number: epoch, long: `zxid ${epoch}:${counter}`, short: `${epoch}:${counter}`};
}

const markOfVerdict = ({type, granted, success}) => granted === true ? "✓" : (granted ?? success) === false || type === "Refusal" ? "✗" : "";

/** The shortest label of a message that has a term or the like: "t2✓", or "#3 a". */
function stampOfMessage(message) {
    const term = termOfMessage(message);
    return !term ? "" : message.type === "Refusal" ? "no" : term.short + markOfVerdict(message) + (/^\w$/.test(message.value) ? ` ${message.value}` : "");
}

/** The votes that a promise reports. */
function reportOf({type, ballot, acceptedValue, acceptedBallot, accepted, firstOpenSlot = 1}) {
    const proposals = isMap(accepted) || Array.isArray(accepted) ? mappings(accepted) : undefined;
    if (type !== "Promise" || ballot === undefined) {
        return undefined;
    } else if (acceptedValue !== undefined && acceptedBallot !== undefined) {
        return isNone(acceptedValue) ? "no vote" : `voted ${text(acceptedValue)} in ${text(acceptedBallot)}`;
    }
    // The promises of other people's specs may have any shape.
    return !proposals?.every(([, proposal]) => proposal?.command) ? undefined
        : proposals.filter(([, {command}]) => !isNone(command)).map(([k, {command}]) => `slot ${firstOpenSlot + k - 1}: ${text(command)}`).join(", ")
            || (firstOpenSlot > 1 ? `no vote from slot ${firstOpenSlot}` : "no vote");
}

/** What matters most in a message, for its label: "(ballot 3, a)", or "(term 2, yes)". */
function gistOf(message, form = "long") {
    const {slot, value, command, transaction, transactions, history, version, entries, versions, granted, success, round, vote} = message;
    const verdict = granted ?? success;
    const carried = [...[entries, versions, transactions, history].flatMap(some => elements(some ?? [])), transaction, version];
    const parts = [
        termOfMessage(message)?.[form],
        slot === undefined ? undefined : `slot ${text(slot)}`,
        typeof verdict === "boolean" ? (verdict ? "yes" : "no") : value ?? command,
        reportOf(message),
        vote?.leader && `for ${text(vote.leader)}`,
        ...carried.map(each => each?.command ?? each?.value),
        round > 0 ? `round ${round}` : undefined,
    ].filter(part => !isNone(part) && !isObject(part));
    return parts.length > 0 ? `(${parts.join(", ").replaceAll("NoOp", "no-op")})` : "";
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

/** What happens in the steps from `first` to i, which travel together. */
function sentenceOfBeat(trace, first, i) {
    if (first === i) {
        return sentence(trace, i);
    }
    const steps = trace.steps.slice(first, i + 1);
    const received = steps.flatMap(step => step.received ?? []);
    const letters = received.length > 0 ? received : steps.flatMap(({sent}) => sent);
    const [from, to, kinds] = [({from}) => from, ({to}) => to, ({message}) => nameOf(message)].map(part => [...new Set(letters.map(part))].sort());
    if (received.length > 0) {
        return kinds.length > 1 || (from.length > 1 && to.length > 1) ? `${received.length} messages arrive: ${listOf(kinds)}`
            : `${listOf(to)} receive${to.length > 1 ? "" : "s"} ${kinds[0]} from ${listOf(from)}`;
    }
    const copy = trace.requests.find(({asked, isCopy}) => asked === i && isCopy);
    if (trace.event(i).type === "Lose") {
        return `${steps.length} messages are lost`;
    } else if (copy) {
        return `${copy.client} sends ${copy.command} to ${listOf(steps.map((_, k) => trace.event(first + k).node).sort())}`;
    }
    return /^(Send|Push)/.test(trace.event(i).type) && from.length === 1 ? `${from[0]} sends ${listOf(kinds)} to ${listOf(to)}`
        : `${sentence(trace, i)} (the last of ${i - first + 1} steps)`;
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
        case "LocalRead":
            return `${text(server)} answers a read from its own copy`;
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
    const {type, node, leader, backup, index, member, as, peer} = trace.event(i);
    const request = trace.requests.find(({asked}) => asked === i);
    const {sent} = trace.steps[i];
    const name = text(node);
    if (request) {
        return `${request.client}${request.isCopy ? " also" : ""} asks ${name} ${request.command === undefined ? "to read" : `${request.isDecision ? "for" : "to write"} ${request.command}`}`;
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
        LeaseExpires: `The lease of ${name} expires`,
        TransferLeadership: `${name} begins to hand over to ${text(peer)}`,
        AbortTransfer: `${name} gives up handing over`,
        LoseTail: `${name} restarts, without its entries after ${text(index)}`,
        LookForLeader: `${name} looks for a leader`,
        Decide: `${name} ends its election`,
        Join: `${name} joins a leader`,
        Tick: `The clock of ${name} ticks`,
        AnswerFromCache: `${name} answers from its cache`,
        Elect: `${name} is told that ${same(leader, node) ? "it" : text(leader)} is elected`,
    }[type];
}
