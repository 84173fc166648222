/**
 * The player owns the trace and the current step. Every other part of the page reads them here, and listens for changes:
 *
 *   player.trace                  the Trace (see trace.js); player.states are its states, as ITF has them:
 *                                 {"#meta": {index, event}, nodes, network, ...}
 *   player.step                   the index of the current state; 0 is the initial one
 *   player.first                  the first of the steps that are shown together; see Trace.endOfBeat
 *   player.goTo(i, first)         shows another state
 *   player.open(itf)              shows another trace
 *   player.replaceFrom(i, states) replaces state i and all later ones, and goes to state i
 *
 * Events: "trace" when the trace or its states are others, then "step", and "step" alone when only the current step is.
 * `event.detail.from` is the step before. Listen with player.addEventListener("step", ...).
 */
class Player extends EventTarget {
    trace = null;
    step = 0;
    first = 0;

    get states() {
        return this.trace.states;
    }

    open(itf, step = 0) {
        this.trace = new Trace(itf);
        this.#show("trace", step);
    }

    goTo(step, first) {
        const wanted = Math.max(0, Math.min(this.trace.last, step));
        if (wanted !== this.step) {
            this.#show("step", wanted, first);
        }
    }

    replaceFrom(i, states) {
        const {meta, variables} = this.trace;
        this.trace = new Trace({"#meta": meta, vars: variables, states: [...this.states.slice(0, i), ...states]});
        this.#show("trace", i);
    }

    #show(what, step, first = step) {
        const from = this.step;
        [this.step, this.first] = [step, first];
        for (const type of what === "trace" ? ["trace", "step"] : ["step"]) {
            this.dispatchEvent(new CustomEvent(type, {detail: {from}}));
        }
    }
}

const player = new Player();
