package dev.quorate.judge.cores;

import dev.quorate.checker.Repository;
import dev.quorate.judge.Judge;
import dev.quorate.judge.Program;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * The judge's steps in a second, with the work of the nodes. A search also finishes its last run, and repeats a few to
 * check that they are deterministic. These steps take time but are not counted.
 */
@State(Scope.Benchmark)
@Warmup(iterations = 3, time = 5)
@Measurement(iterations = 3, time = 5)
@Fork(1)
public class JudgeBenchmark {
    private static final int STEPS = 200_000;

    private long seed;

    /** Our Raft with all features, in the judge's JVM. */
    @Benchmark
    @OperationsPerInvocation(STEPS)
    public void inTheJvm() {
        OwnCore.RAFT_COMPLETE.judge().seed(++seed).steps(STEPS).keepsTheRules();
    }

    /** The example in Python. */
    @Benchmark
    @OperationsPerInvocation(STEPS)
    public void overAPipe() {
        String example = Repository.ROOT.resolve("conformance/judge/raft.py").toString();
        try (Program nodes = new Program(List.of("python3", example), false)) {
            new Judge(nodes).seed(++seed).steps(STEPS).keepsTheRules();
        }
    }
}
