// Elements, with their text always as text: nothing that comes from a trace is ever parsed as HTML.

const byId = id => document.getElementById(id);

function element(name, attributes = {}, ...children) {
    return fill(document.createElement(name), attributes, children);
}

function svg(name, attributes = {}, ...children) {
    return fill(document.createElementNS("http://www.w3.org/2000/svg", name), attributes, children);
}

function fill(node, attributes, children) {
    for (const [name, value] of Object.entries(attributes)) {
        if (name.startsWith("on")) {
            node.addEventListener(name.slice(2), value);
        } else if (value !== undefined && value !== false) {
            node.setAttribute(name, value === true ? "" : value);
        }
    }
    node.append(...children.flat(Infinity).filter(child => child !== null && child !== undefined && child !== false));
    return node;
}

const ruler = document.createElement("canvas").getContext("2d");
const widths = new Map();

/** The width of a text in pixels. */
function widthOf(words, size = 12, weight = 400) {
    const font = `${weight} ${size}px system-ui, sans-serif`;
    const key = font + words;
    if (!widths.has(key)) {
        ruler.font = font;
        widths.set(key, ruler.measureText(words).width);
    }
    return widths.get(key);
}

/** The longest beginning of a text that fits into a width. */
function fit(words, width, size = 12, weight = 400) {
    if (widthOf(words, size, weight) <= width) {
        return words;
    }
    let length = Math.min(words.length, Math.ceil(width / size * 3));
    while (length > 1 && widthOf(words.slice(0, length) + "…", size, weight) > width) {
        length--;
    }
    return words.slice(0, length) + "…";
}

/** The path of an arrow with an open head. */
function arrow(from, to, size = 6) {
    const angle = Math.atan2(to.y - from.y, to.x - from.x);
    const side = turn => `${to.x - size * Math.cos(angle + turn)} ${to.y - size * Math.sin(angle + turn)}`;
    return `M${from.x} ${from.y}L${to.x} ${to.y}M${side(0.5)}L${to.x} ${to.y}L${side(-0.5)}`;
}
