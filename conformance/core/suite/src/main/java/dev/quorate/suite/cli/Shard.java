package dev.quorate.suite.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Model;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * One job's share of the work. Jobs that are given the same models divide them in the same way, so each model is checked
 * exactly once.
 *
 * @param number from 1 to the number of jobs
 */
record Shard(int number, int jobs) {
    static final Shard WHOLE = new Shard(1, 1);

    static Shard parse(String text) {
        if (text.matches("[1-9]\\d{0,3}/[1-9]\\d{0,3}")) {
            int slash = text.indexOf('/');
            Shard shard =
                    new Shard(Integer.parseInt(text.substring(0, slash)), Integer.parseInt(text.substring(slash + 1)));
            if (shard.number <= shard.jobs) {
                return shard;
            }
        }
        throw new BadInputException("--shard " + text + ": expected K/N, with K from 1 to N, such as 3/8");
    }

    /** The models of this job. The largest model that is left goes to the job with the least work so far. */
    List<Model> of(List<Model> models, Console console) {
        if (equals(WHOLE)) {
            return models;
        }
        long[] work = new long[jobs];
        Set<Model> own = new HashSet<>();
        Comparator<Model> order = Comparator.comparingLong(ModelTasks::workOf)
                .reversed()
                .thenComparing(Model::id)
                .thenComparing(Model::file);
        for (Model model : models.stream().sorted(order).toList()) {
            int least = IntStream.range(0, jobs)
                    .reduce((one, other) -> work[other] < work[one] ? other : one)
                    .orElseThrow();
            work[least] += ModelTasks.workOf(model);
            if (least == number - 1) {
                own.add(model);
            }
        }
        console.line("shard %d/%d: %d of %d models", number, jobs, own.size(), models.size());
        return models.stream().filter(own::contains).toList();
    }

    /** This job's share of things that are about equally large. */
    <T> List<T> inTurn(List<T> things) {
        return IntStream.range(0, things.size())
                .filter(i -> i % jobs == number - 1)
                .mapToObj(things::get)
                .toList();
    }
}
