// A reader for tests, inside the page. It clicks only what a pointer can hit, and says what is wrong afterwards.

window.reader = {
    /** What can be clicked now, by kind, so that the few tools are chosen as often as the many messages. */
    kinds() {
        const all = selector => [...document.querySelectorAll(selector)].filter(each => each.checkVisibility() && !each.disabled);
        const [nodes, messages] = [all("#stage [data-node]"), all("#stage [data-from], #stage [data-cut]")];
        const moves = all("#menu button, #menu summary");
        const [run, tools] = [all("#what-if [data-line]"), all("#what-if button:not(.extra)")];
        const kinds = moves.length > 0 ? [moves] : [nodes, nodes, nodes, messages, messages, messages, run, run, tools, all("#back, #forward")];
        return kinds.filter(kind => kind.length > 0);
    },

    /** Chooses the next click by two random numbers, and describes it. */
    choose(one, other) {
        const kinds = this.kinds();
        const kind = kinds[one % kinds.length];
        this.target = kind[other % kind.length];
        return this.target.dataset.line ?? this.target.getAttribute("aria-label") ?? this.target.textContent;
    },

    /** Clicks, and returns what is wrong; empty if nothing is. */
    async click(target = this.target) {
        const isInMenu = target.closest("#menu") !== null;
        if (!isInMenu) {
            document.getElementById("menu").togglePopover(false);
        }
        const isThing = target.closest("#stage") !== null;
        (isThing ? document.getElementById("stage") : target).scrollIntoView({block: "nearest", behavior: "instant"});
        const {left, top, width, height} = target.getBoundingClientRect();
        const at = {clientX: left + width / 2, clientY: top + height / 2, bubbles: true};
        const hit = document.elementFromPoint(at.clientX, at.clientY);
        // Things in the picture may overlap each other.
        if (!(isThing ? document.getElementById("stage") : target).contains(hit)) {
            return `it is covered by ${hit?.outerHTML.slice(0, 80)}`;
        }
        const before = player.trace;
        (isThing ? target : hit).dispatchEvent(new MouseEvent("click", at));
        await new Promise(resolve => setTimeout(resolve));
        // How far a run has been played must not depend on the speed of the machine.
        play(false);
        if (player.trace !== before && target.dataset.line) {
            player.goTo(player.trace.last);
        }
        if (isThing && !document.getElementById("menu").matches(":popover-open")) {
            return "no menu opens";
        } else if (isInMenu && target.dataset.line && player.trace === before) {
            return `nothing happens: ${document.querySelector("#what-if [role=status]").textContent}`;
        }
        return this.frozen() || this.hidden();
    },

    /** The steps in which a message covers another one, or a node. */
    crowdedSteps() {
        fitDrawings();
        const boxes = selector => [...stage.svg.querySelectorAll(selector)].map(part => part.getBoundingClientRect());
        return [...player.states.keys()].filter(i => {
            stage.draw(player.trace, i, Math.max(0, i - 1), false);
            const all = boxes(".message, .card .box");
            return boxes(".message").some(message => all.filter(box => gap(message, box) === 0).length > 1);
        });
    },

    frozen() {
        const picture = document.getElementById("stage").getAttribute("aria-label");
        const status = document.querySelector("#what-if [role=status]").textContent;
        return !picture.startsWith(`After step ${player.step}.`) ? `step ${player.step} is not drawn` : /Java code/.test(status) ? status : "";
    },

    hidden() {
        const {clientWidth, clientHeight, scrollWidth} = document.documentElement;
        const isOutside = box => box.left < -1 || box.top < -1 || box.right > clientWidth + 1 || box.bottom > clientHeight + 1;
        const menu = document.querySelector("#menu:popover-open")?.getBoundingClientRect();
        const covers = [menu, document.querySelector("nav").getBoundingClientRect()].filter(Boolean);
        const node = [...document.querySelectorAll("#stage [data-node] .box")].find(card => {
            const box = card.getBoundingClientRect();
            return isOutside(box) || covers.some(cover => gap(box, cover) === 0);
        });
        return node ? `${node.closest("[data-node]").dataset.node} is out of view`
            : menu && isOutside(menu) ? "the menu is out of view" : scrollWidth > clientWidth ? "the page is too wide" : "";
    },
};
