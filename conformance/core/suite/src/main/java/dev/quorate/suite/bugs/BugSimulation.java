package dev.quorate.suite.bugs;

import dev.quorate.bugs.Planted;
import dev.quorate.harness.simulation.Profile;
import dev.quorate.harness.simulation.ReadMode;
import dev.quorate.harness.simulation.Simulator.Options;
import java.util.List;
import java.util.Optional;

/**
 * A simulation in one line, as in {@link Planted#simulate}.
 *
 * @param words the number of nodes, {@code reads} if clients read without log entries, the fault profile and its changes
 * @param runSteps the number of steps under faults in each run
 * @param run the only run to simulate; empty for as many as it takes
 */
record BugSimulation(String words, int runSteps, Optional<Long> run) {
    private static final String RUN = ", run ";

    /** The simulations that look for a bug. */
    static List<BugSimulation> of(KnownBug bug) {
        String own = bug.about().simulate();
        List<String> usual = List.of(bug.family().simulate());
        // In a family without simulations of cores, a bug names one of whole servers.
        return (own.isEmpty() || usual.isEmpty() ? usual : List.of(own))
                .stream().map(words -> parse(words, bug.family().runSteps())).toList();
    }

    static BugSimulation parse(String text, int runSteps) {
        String[] parts = text.split(RUN, -1);
        return new BugSimulation(
                parts[0], runSteps, parts.length == 1 ? Optional.empty() : Optional.of(Long.valueOf(parts[1])));
    }

    /** The same simulation, but only this run of it. */
    BugSimulation run(long number) {
        return new BugSimulation(words, runSteps, Optional.of(number));
    }

    Options options(long steps) {
        List<String> all = List.of(words.split(" ", -1));
        boolean reads = all.get(1).equals("reads");
        Profile profile = Profile.of(all.get(reads ? 2 : 1));
        for (String setting : all.subList(reads ? 3 : 2, all.size())) {
            profile = profile.with(setting);
        }
        int nodes = Integer.parseInt(all.get(0));
        return new Options(nodes, 42, steps, runSteps, run, profile, reads ? ReadMode.QUORUM : ReadMode.LOG);
    }

    @Override
    public String toString() {
        return words + run.map(number -> RUN + number).orElse("");
    }
}
