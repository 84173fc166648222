// Another trace beside the one that is shown: the step that the Java code takes instead, or any other trace of the page.

/** The trace that the Java code leaves at the first state that it does not reach. */
function traceOfCode({meta, states, variables}) {
    const {at: index, state} = meta.code;
    return new Trace({
        "#meta": {...meta, name: "the Java code"},
        vars: variables.filter(name => name in state),
        states: [...states.slice(0, index), {...state, "#meta": states[index]["#meta"]}],
    });
}

/** The first state in which two traces differ, judged by the variables that both have; undefined if there is none. */
function firstDifference(one, other) {
    const shared = one.shownVariables.filter(name => other.shownVariables.includes(name));
    for (let i = 0; i <= Math.min(one.last, other.last); i++) {
        if (shared.some(name => !same(one.states[i][name], other.states[i][name]))) {
            return i;
        }
    }
    return one.last === other.last ? undefined : Math.min(one.last, other.last) + 1;
}
