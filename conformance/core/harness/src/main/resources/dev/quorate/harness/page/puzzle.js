// A puzzle: the code has a planted bug, and the reader has a few moves to violate a property. The trace of the page is
// the set-up, and what-if.js makes the moves.

class Puzzle {
    #puzzle;
    #whatIf;

    #isInView = false;

    #hints = element("ol", {class: "hints", "aria-label": "Hints", "aria-live": "polite"});
    #count = element("p", {id: "puzzle-count"});
    #result = element("div", {id: "puzzle-result", role: "status"});
    #solution = element("div", {id: "puzzle-solution"});

    /** @param puzzle see Puzzle.java; `setUp` is its trace, in ITF */
    constructor(puzzle, setUp, whatIf) {
        [this.#puzzle, this.#whatIf] = [puzzle, whatIf];
        whatIf.limit = {from: setUp.states.length - 1, moves: puzzle.moves, bug: puzzle.bug, goal: puzzle.goal};
        document.body.classList.add("puzzle");
        // The introduction stays in view, so the narration need not begin with it.
        const {story} = setUp.states[0];
        document.querySelector("main").prepend(this.#task(story.introduction));
        story.introduction = "This is how the cluster begins.";
        byId("values").before(element("div", {id: "puzzle-side"}, whatIf.section, this.#progress()));
        player.addEventListener("step", () => this.#draw());
        whatIf.addEventListener("change", () => this.#draw());
        new IntersectionObserver(entries => this.#isInView = entries.at(-1).isIntersecting).observe(document.body);
        // Another trace would run with the bug, too.
        document.addEventListener("drop", event => {
            event.preventDefault();
            event.stopPropagation();
        }, {capture: true});
    }

    #task(introduction) {
        const {task, moves, mistake, right, wrong} = this.#puzzle;
        const source = (caption, text) => element("figure", {}, element("figcaption", {}, caption),
            element("pre", {}, element("code", {}, linesOf(coloured(text, JAVA_WORDS)))));
        return element("section", {id: "puzzle-task", "aria-label": "The puzzle"},
            element("p", {}, withCode(introduction)),
            element("details", {},
                element("summary", {}, "The bug, and its code"),
                element("p", {}, mistake),
                right && wrong && element("div", {class: "sources"}, source("The correct method", right), source("What runs in its place", wrong))),
            element("p", {class: "goal"}, element("strong", {}, `Your goal, in at most ${moves} moves: `), withCode(task)));
    }

    #progress() {
        const button = (id, words, onclick) => element("button", {type: "button", id, onclick}, words);
        return element("section", {id: "puzzle-progress", "aria-label": "Your moves"},
            this.#count,
            this.#result,
            element("p", {class: "buttons"},
                button("puzzle-again", "Try again", () => this.#again()),
                this.#puzzle.hints.length > 0 && button("puzzle-hint", "Show a hint", ({target}) => this.#hint(target)),
                button("puzzle-give-up", "Show the solution", () => this.#showSolution())),
            this.#hints,
            this.#solution);
    }

    async #again() {
        await this.#whatIf.clear();
        this.#solution.replaceChildren();
    }

    #hint(button) {
        const {hints} = this.#puzzle;
        const shown = this.#hints.children.length;
        if (shown < hints.length) {
            this.#hints.append(element("li", {}, withCode(hints[shown])));
        }
        // A disabled button would lose the focus.
        button.setAttribute("aria-disabled", shown + 1 >= hints.length);
        button.textContent = shown + 1 < hints.length ? "Show another hint" : "No more hints";
    }

    async #showSolution() {
        const {solution, reason} = this.#puzzle;
        const parts = [];
        for (const {line, comment} of solution) {
            if (comment || parts.length === 0) {
                parts.push({comment, lines: []});
            }
            parts.at(-1).lines.push(line);
        }
        this.#solution.replaceChildren(
            element("h2", {}, `A solution in ${solution.length} moves`),
            element("ol", {}, parts.map(({comment, lines}) => element("li", {}, withCode(comment), element("span", {class: "lines"}, lines.map(chipOfMove))))),
            whyTheRuleExists(reason));
        await this.#whatIf.showSolution(solution.map(({line}) => line));
        play(true, RUNNING_PACE);
    }

    #draw() {
        const {moves: made, violated, isSolution} = this.#whatIf;
        const {moves, reason} = this.#puzzle;
        const left = moves - made.length;
        this.#count.replaceChildren(element("strong", {}, `${made.length} of ${moves} moves used, ${left} left `),
            made.length > 0 ? element("span", {class: "lines"}, made.map(chipOfMove))
                : element("span", {class: "quiet"}, "Back and Next show how the cluster got here."));
        // The steps of the last move may still be playing.
        const isOver = player.step === player.trace.last;
        const state = isOver && violated ? (isSolution ? "shown" : "solved") : isOver && left <= 0 ? "failed" : "";
        if (state !== this.#result.className) {
            this.#result.className = state;
            this.#result.replaceChildren(...{
                "solved": [element("p", {}, element("strong", {}, "Solved. "), "The correct rule would have prevented this run."), whyTheRuleExists(reason)],
                "shown": [element("p", {}, "These moves reach the goal.")],
                "failed": [element("p", {}, element("strong", {}, "No move is left. "), "Undo some moves, or try again.")],
                "": [],
            }[state]);
            // This also scrolls the chapter, where the reader may be busy with something else.
            if ((state === "solved" || state === "failed") && this.#isInView && !isRestoring) {
                this.#result.firstChild.scrollIntoView({block: "nearest"});
            }
        }
    }
}

const whyTheRuleExists = reason => element("p", {}, element("strong", {}, "Why the rule exists. "), withCode(reason));
