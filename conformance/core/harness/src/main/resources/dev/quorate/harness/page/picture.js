// Saves a drawing as an SVG file that looks the same without the page's style.

const DRAWN = ["fill", "stroke", "stroke-width", "stroke-dasharray", "stroke-linecap", "opacity", "font-family", "font-size", "font-weight", "text-anchor"];

function pictureOf(drawing, title) {
    const copy = drawing.cloneNode(true);
    const originals = drawing.querySelectorAll("*");
    copy.querySelectorAll("*").forEach((part, i) => {
        const style = getComputedStyle(originals[i]);
        DRAWN.forEach(name => part.setAttribute(name, style.getPropertyValue(name)));
        part.removeAttribute("class");
    });
    const [, y, width, height] = copy.getAttribute("viewBox").split(" ");
    copy.setAttribute("xmlns", "http://www.w3.org/2000/svg");
    copy.setAttribute("width", width);
    copy.prepend(svg("title", {}, title),
        svg("rect", {y, width, height, fill: getComputedStyle(document.body).backgroundColor}));
    return new XMLSerializer().serializeToString(copy);
}

function save(content, name, type) {
    const link = element("a", {href: URL.createObjectURL(new Blob([content], {type})), download: name});
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), 1000);
}
