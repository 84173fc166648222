// The spec's action and the Java method of the current step, side by side, with the reason why the action is safe.

const SPEC_WORDS = /(\\\*.*|\(\*[\s\S]*?\*\))|("[^"]*")|\b(LET|IN|IF|THEN|ELSE|CASE|OTHER|EXCEPT|UNCHANGED|DOMAIN|CHOOSE|SUBSET|UNION|TRUE|FALSE|ENABLED)\b/g;
const JAVA_WORDS = /(\/\/.*|\/\*[\s\S]*?\*\/)|("[^"]*")|\b(private|public|static|final|return|if|else|for|while|new|instanceof|switch|case|default|yield|when|boolean|int|long|void|true|false|var|continue|break)\b/g;

class CodePanel {
    constructor(section) {
        this.section = section;
    }

    /** @param actions by the type of the event, or of the message that a node receives */
    draw(trace, i, actions = {}) {
        const {type, message} = trace.event(i);
        const action = at(actions, type === "Receive" ? message?.type : type);
        const {fault} = trace.meta;
        this.section.hidden = !action && !fault;
        this.#show(".why", action?.why);
        this.#source(".spec", action?.texts.spec, SPEC_WORDS);
        this.#source(".java", action?.texts.java, JAVA_WORDS);
        this.section.querySelector("#fault").hidden = !fault;
        this.#show("#fault .why", fault?.why);
        this.#source(".right", fault?.right, SPEC_WORDS);
        this.#source(".wrong", fault?.wrong, SPEC_WORDS);
    }

    #show(place, words) {
        this.section.querySelector(place).textContent = words ?? "This step is not an action of the protocol.";
    }

    #source(place, source, words) {
        const figure = this.section.querySelector(place);
        figure.hidden = !source;
        if (source) {
            figure.querySelector("figcaption").textContent = source.file;
            figure.querySelector("code").replaceChildren(...linesOf(coloured(source.text, words)));
        }
    }
}

/** The lines of coloured code. A line that is too long continues below its own indentation. */
function linesOf(parts) {
    const lines = [[]];
    for (const {kind, words} of parts) {
        words.split("\n").forEach((piece, k) => {
            if (k > 0) {
                lines.push([]);
            }
            lines.at(-1).push(kind ? element("span", {class: kind}, piece) : piece);
        });
    }
    return lines.map(pieces => {
        const line = element("span", {class: "line"}, pieces);
        line.style.setProperty("--indent", `${Math.min(16, /^ */.exec(line.textContent)[0].length + 2)}ch`);
        return line;
    });
}

const withoutJavadocTags = comment => comment.replaceAll("* <p>", "* ").replace(/\{@\w+(?: |(\n *\* ))#?((?:[^{}]|\{[^{}]*})*)}/g, "$1`$2`");

/** Splits code into parts, each with its `words` and perhaps a `kind`. */
function coloured(source, words) {
    const parts = [];
    let end = 0;
    for (const found of source.matchAll(words)) {
        const kind = found[1] ? "comment" : found[2] ? "string" : "keyword";
        parts.push({words: source.slice(end, found.index)}, {kind, words: found[0].startsWith("/**") ? withoutJavadocTags(found[0]) : found[0]});
        end = found.index + found[0].length;
    }
    return [...parts, {words: source.slice(end)}];
}
