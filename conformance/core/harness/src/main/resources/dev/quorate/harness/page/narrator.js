// The narration of a scenario. A paragraph plays its steps, and then the picture marks all that they have changed.

/** The time for a beat, in milliseconds. The beats of a long paragraph are faster. */
const PACE = {first: 600, slowest: 1000, fastest: 550, whole: 7000};

/** A text in which the parts in backticks are set as code. */
const withCode = words => words.split("`").map((part, n) => n % 2 ? element("code", {}, part) : part);

class Narrator {
    /** The index of the current paragraph. */
    #current = 0;
    #paragraphs = [];
    #timer = 0;
    #isMoving = false;

    /** Whether the reader goes by paragraphs, and not by single steps. */
    #isWhole = true;

    /** Whether the page has just opened: it shows the introduction, and the picture that makes the scenario's point. */
    isPreview = false;

    /** @param redraw draws the picture again */
    constructor(redraw) {
        this.redraw = redraw;
        player.addEventListener("trace", () => this.#begin());
        player.addEventListener("step", ({detail}) => this.#isMoving || this.#follow(detail.from));
        byId("next").addEventListener("click", () => this.next());
        byId("previous").addEventListener("click", () => this.previous());
    }

    get isOn() {
        return this.#paragraphs.length > 0;
    }

    /** The state with which the picture compares the current one. */
    get since() {
        const paragraph = this.#paragraphs[this.#current];
        return paragraph && this.#isWhole && !paragraph.isOwn ? paragraph.from : Math.max(0, player.first - 1);
    }

    /** Shows the state that the scenario has marked as its poster, or else the last one. */
    preview() {
        const marked = player.states.findIndex(({story}) => story?.poster);
        const step = marked < 0 ? player.trace.last : marked;
        if (this.#paragraphs.length > 1) {
            this.#move(this.#paragraphs.findIndex(({to}) => step <= to), step, true);
        }
    }

    /** Plays the next paragraph. If the current one is not over, goes to its end instead. */
    next() {
        this.#stopRun();
        const {to, isOwn} = this.#paragraphs[this.#current];
        if (this.isPreview) {
            this.#play(1, this.#paragraphs[1].from, PACE.slowest);
        } else if (isOwn) {
            player.goTo(player.step + 1);
        } else if (this.#timer) {
            this.#move(this.#current, to);
        } else if (player.step < to) {
            this.#play(this.#current, player.step, 0);
        } else if (this.#current + 1 < this.#paragraphs.length) {
            this.#play(this.#current + 1, to, PACE.first);
        }
    }

    /** Goes to the end of the paragraph before. */
    previous() {
        if (this.isPreview) {
            return;
        }
        this.#stopRun();
        const before = Math.max(0, this.#current - 1);
        if (this.#paragraphs[this.#current].isOwn && player.step > this.#paragraphs[before].to) {
            player.goTo(player.step - 1);
        } else {
            this.#move(before, this.#paragraphs[before].to);
        }
    }

    #play(paragraph, step, delay) {
        const {from, to, isOwn} = this.#paragraphs[paragraph];
        this.#move(paragraph, isOwn ? from + 1 : isCalm.matches ? to : step);
        if (player.step < to && !isOwn) {
            const beats = this.#beats(paragraph);
            const pace = clamp(PACE.whole / beats.length, PACE.fastest, PACE.slowest);
            this.#timer = setTimeout(() => this.#play(paragraph, beats.find(({last}) => last > player.step).last, pace), delay);
        }
    }

    /** The steps of a reader's move may still be playing. */
    #stopRun() {
        if (playing) {
            play(false);
        }
    }

    #beats(paragraph) {
        const {from, to} = this.#paragraphs[paragraph];
        const beats = [];
        for (let first = from + 1; first <= to; first = beats.at(-1).last + 1) {
            beats.push({first, last: player.trace.endOfBeat(first, to)});
        }
        return beats;
    }

    #move(paragraph, step, isPreview = false) {
        this.stop();
        [this.#current, this.#isWhole, this.isPreview] = [paragraph, true, isPreview];
        this.#isMoving = true;
        const stays = step === player.step;
        player.goTo(step, this.#beats(paragraph).findLast(({first}) => first <= step)?.first);
        this.#isMoving = false;
        this.#show();
        if (stays) {
            this.redraw();
        }
    }

    stop() {
        clearTimeout(this.#timer);
        this.#timer = 0;
    }

    /** All paragraphs lie on top of each other, so that the picture below them never moves. */
    #begin() {
        this.#paragraphs = player.trace.paragraphs;
        document.body.classList.toggle("narrated", this.isOn);
        byId("narration").replaceChildren(...this.#paragraphs.map(({words, isOwn}, k) => element("p", {},
            k === 0 && element("strong", {class: "title"}, `${player.trace.meta.description} `),
            isOwn ? "From here on, the steps are your own." : withCode(words))));
    }

    /** Somebody else has chosen the step. */
    #follow(before) {
        this.stop();
        this.#current = Math.max(0, this.#paragraphs.findIndex(({to}) => player.step <= to));
        this.#isWhole = Math.abs(player.step - before) !== 1;
        this.isPreview = false;
        this.#show();
    }

    #show() {
        const last = this.#paragraphs.length - 1;
        const shown = this.isPreview ? 0 : this.#current;
        [...byId("narration").children].forEach((paragraph, k) => paragraph.classList.toggle("current", k === shown));
        byId("paragraph").textContent = shown === 0 ? "" : `${shown} / ${last}`;
        byId("next").textContent = this.isPreview ? "Start" : "Next";
        byId("previous").setAttribute("aria-disabled", shown === 0);
        byId("next").setAttribute("aria-disabled", shown === last && player.step === player.trace.last);
    }
}
