package dev.quorate.prover.cli;

import dev.quorate.checker.check.ResultCache;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Result.Kind;
import dev.quorate.checker.verdict.Status;
import dev.quorate.prover.Prover;
import dev.quorate.suite.cli.Part;
import dev.quorate.suite.report.Results;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Adds {@code quorate prove}, and the proofs of {@code quorate verify}. */
public final class ProverPart implements Part {
    @Override
    public List<Class<?>> commands() {
        return List.of(ProveCommand.class);
    }

    @Override
    public Optional<Verification> verification(Catalog catalog, List<Model> models, ResultCache cache) {
        List<Model> proofs = Prover.proofsAmong(models);
        return proofs.isEmpty() ? Optional.empty() : Optional.of(new Proofs(catalog, proofs, cache));
    }

    private record Proofs(Catalog catalog, List<Model> proofs, ResultCache cache) implements Verification {
        /** One proof after the other. Each uses all cores, and a second one would spin while it waits for them. */
        @Override
        public List<Result> run() {
            Prover prover = new Prover(catalog, 0);
            return proofs.stream()
                    .flatMap(model -> Prover.solver()
                            .map(solver -> cache.proof(model, Prover.class, solver))
                            .map(stored -> stored.orElse(() -> List.of(prover.prove(model, any -> {}))))
                            .orElse(List.of(ProveCommand.notRun(model)))
                            .stream())
                    .toList();
        }

        @Override
        public String summary(Results all) {
            Results results = all.of(Kind.PROOF);
            if (Prover.solver().isEmpty()) {
                return "proofs           " + ProveCommand.NO_SOLVER;
            }
            return "proofs           %d of %d proved for any size (%s)%s"
                    .formatted(
                            results.count(Status.OK),
                            proofs.size(),
                            proofs.stream().map(Model::spec).collect(Collectors.joining(", ")),
                            results.unchanged());
        }
    }
}
