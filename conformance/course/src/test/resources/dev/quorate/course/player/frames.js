// Draws each step and each beat of the page's traces, and compares the picture with the raw states of the run.
// Returns what is false, and the harm that the pictures show: stale reads, and two chosen values.
traces.flatMap(itf => {
    if (!puzzle) {
        player.open(itf);
    }
    const {trace} = player;
    const {states} = trace;
    const found = new Set();
    const all = selector => [...stage.svg.querySelectorAll(selector)];
    const copies = (letters, {message, to}) => letters.filter(other => same([other.message, other.to], [message, to])).length;
    const arrival = i => trace.event(i).message && trace.event(i).node ? [{message: trace.event(i).message, to: trace.event(i).node}] : [];

    // Only a message on its way arrives, and a step sends a message at most once. So one that has left the network never arrives.
    function checkMessages(first, i, check) {
        const steps = states.map((_, k) => k).slice(first, i + 1);
        const arrivals = steps.flatMap(arrival);
        const lost = all(".loss").flatMap(({letters}) => letters);
        const [before, after] = [first - 1, i].map(k => states[k].scene.transit);
        arrivals.forEach(letter => check(copies(before, letter) > 0, "a message arrives that was not on its way"));
        lost.forEach(letter => {
            const sent = steps.filter(k => trace.event(k).node === letter.from).length;
            check(copies([...lost, ...arrivals, ...after], letter) <= copies(before, letter) + sent, `${letter.message.type} is drawn as lost, but is not`);
        });
        const drawn = selector => all(selector).flatMap(({letters}) => letters);
        const isSame = (letters, real) => letters.length === real.filter(({message, to}) => message.from !== to).length
            && letters.every(letter => copies(letters, letter) === copies(real, letter));
        check(isSame(drawn(".message.received"), arrivals), "other messages arrive");
        check(isSame(drawn(".message:is(.sent, .waiting)"), after), "other messages are on their way");
        const gone = steps.filter(k => trace.event(k).type === "Lose").map(k => states[k].scene.lost.filter(({message, to}) => message.from !== to));
        gone.flat().forEach(letter => check(copies(lost, letter) > 0, `${letter.message.type} is lost without a cross`));
        all(".message:is(.received, .sent, .waiting)").filter(mark => mark.querySelector("text")).forEach(mark => checkLabel(mark, check));
    }

    function checkLabel(mark, check) {
        const label = [...mark.querySelectorAll("text")].map(({textContent}) => textContent).join(" ");
        const {type, term, ballot, epoch, granted, success} = mark.letters[0].message;
        const number = term ?? ballot ?? epoch;
        // The shortest label of a Refusal is only "no".
        check(number === undefined || label === "no" || /\d+/.exec(label)?.[0] === String(number), `${type} has the label "${label}"`);
        const wrong = {true: /\bno\)|✗/, false: /yes|✓/}[granted ?? success];
        check(!wrong?.test(label), `${type} has the verdict "${label}"`);
    }

    function checkClients(i, check) {
        const records = states.slice(0, i + 1).flatMap(state => state[REQUESTS]);
        const newest = Math.max(...records.map(({asked}) => asked));
        check(records.length === 0 || trace.meta.spec === "fast-paxos" || all(`[data-asked="${newest}"]`).length === 1, "the latest request is missing");
        for (const client of all(".client:not(.idle)")) {
            const {status, command, answer} = records.findLast(({asked}) => asked === Number(client.dataset.asked));
            const [asks, knows] = [".asks", ".knows"].map(part => client.querySelector(part).textContent);
            const told = {WAITS: "waiting…", REFUSED: "refused", UNANSWERED: "no answer"}[status]
                ?? (command && !/^(basic|fast)-paxos$/.test(trace.meta.spec) ? "ok" : answer ?? "no value");
            check(knows.replace(/^(gets|got) |: stale!$/, "") === told && asks.endsWith(command ?? "read"), `"${asks}, ${knows}" in place of "${told}"`);
            check(!client.matches(".stale"), `${asks} ${knows}`, "");
        }
    }

    /** The titles of a node's entries, for Raft and Zab. */
    function logIn({log, commitIndex, history, lastCommitted}) {
        const title = (command, term, isCommitted) => `${command}, ${term}, ${isCommitted ? "" : "not known to be "}committed`;
        return trace.meta.spec === "raft" ? log.map(({command, term}, k) => title(command, `term ${term}`, k < commitIndex))
            : (history?.transactions ?? history)?.map(({command, zxid}, k) => title(command, `zxid ${zxid.epoch}:${zxid.counter}`, k < lastCommitted));
    }

    function checkLogs(i, check) {
        const leader = all("[data-log]").find(row => row.querySelector(".name").textContent.endsWith("★"));
        for (const row of all("[data-log]")) {
            const name = row.dataset.log;
            const drawn = [...row.querySelectorAll(".entry")].map(entry => entry.querySelector("title").textContent);
            const real = logIn(at(states[i].nodes, name));
            check(!real || same(drawn, real), `${name} has another log`);
            const {matchIndex, leading} = leader ? at(states[i].nodes, leader.dataset.log) : {};
            check(row.querySelector(".matched")?.textContent === at(matchIndex ?? leading?.matchIndex, name)?.toString(), `${name} has another matchIndex`);
            check(trace.meta.spec !== "multi-paxos" || row.querySelectorAll(".committed").length <= all(".grid .tag").length,
                `${name} has committed more slots than are chosen`);
        }
        all(".grid .tag").forEach(({textContent}) => check(!textContent.includes(","), `Chosen in one slot: ${textContent}`, ""));
    }

    // A paragraph keeps the crosses of its earlier steps.
    for (const {from, to} of trace.paragraphs) {
        stage.draw(trace, to, from, false);
        const lost = states.slice(from, to + 1).flatMap(({scene}) => scene.lost);
        all(".loss").flatMap(({letters}) => letters).filter(letter => copies(lost, letter) === 0).forEach(() => found.add(`a false cross in step ${to}`));
    }
    for (let first = 1; first <= trace.last; first++) {
        for (const i of new Set([first, trace.endOfBeat(first)])) {
            const check = (holds, what, where = ` in steps ${first} to ${i}`) => holds || found.add(what + where);
            stage.draw(trace, i, first - 1, false, first);
            checkMessages(first, i, check);
            checkClients(i, check);
            checkLogs(i, check);
            const chosen = document.querySelector("#quorum strong")?.textContent;
            const learned = mappings(states[i].nodes).map(([, node]) => node.learner?.learned).filter(value => !isNone(value));
            check(learned.every(value => chosen?.includes(value)), "a value is learned, but not marked as chosen");
            check(!chosen?.includes(" and "), chosen, "");
            const members = all(".tag").filter(tag => !tag.closest(".grid")).length;
            const acceptors = trace.nodes.filter(name => /^a\d/.test(name)).length;
            check(members === 0 || 2 * members > (acceptors || trace.nodes.length), "a minority is marked as a quorum");
        }
    }
    return [...found].map(what => `${trace.meta.name.replace(/.*\/|\.txt/g, "")}: ${what}`);
})
