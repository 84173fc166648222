// What happens in a step, in words.

/** The name of a message: its type, or else the whole message. */
const nameOf = message => text(message?.type ?? message);

/** The rest of a record, as "term 2, granted TRUE". A message of a judged run has this text as its `summary`. */
const detailsOf = (record, ...without) => typeof record.summary === "string" ? record.summary : Object.entries(record)
    .filter(([name]) => !without.includes(name))
    .map(([name, value]) => `${name} ${text(value)}`).join(", ");

function sentence(trace, i) {
    const event = trace.event(i);
    const {type, node, message} = event;
    if (i === 0) {
        return "The initial state";
    } else if (type === undefined) {
        return "Another step";
    } else if (message && node !== undefined) {
        const again = trace.steps[i].received?.again ? " again" : "";
        return `${text(node)} receives ${nameOf(message)} from ${text(message.from)}${again}`;
    } else if (message) {
        // Some of its receivers may have the message already.
        const missed = trace.steps[i].lost.filter(letter => letter.arrivedAt > i).map(letter => letter.to);
        const receivers = missed.length > 0 ? missed : elements(message.to);
        const way = `${nameOf(message)} from ${text(message.from)} to ${receivers.map(text).join(", ")}`;
        return type === "Delay" ? `${way} is late` : type !== "Lose" ? `${type}: ${way}`
            : missed.length === 0 ? `No other copy of ${way} will arrive` : `${way} is lost`;
    } else if (type === "Disconnect" && isSet(event.between)) {
        return `The connection between ${event.between["#set"].map(text).join(" and ")} breaks`;
    }
    if (type === "Crash" && event.server !== undefined) {
        return `${text(event.server)} crashes`;
    }
    if (event.label) {
        return event.label;
    }
    const details = detailsOf(event, "type", "node", "rewrites");
    return (node === undefined ? type : `${text(node)}: ${type}`) + (details && ` (${details})`);
}
