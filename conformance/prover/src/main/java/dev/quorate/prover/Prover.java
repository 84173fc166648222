package dev.quorate.prover;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.ModelFile;
import dev.quorate.checker.model.ModuleFiles;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import dev.quorate.prover.logic.Solver;
import dev.quorate.prover.spec.Spec;
import dev.quorate.prover.spec.Theorem;
import dev.quorate.prover.translation.Translator;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Proves that the invariants of a spec hold for any size. {@code docs/proofs.md} explains how to write a proof.
 */
public final class Prover {
    /** The name of the model that a spec with a proof has. */
    public static final String MODEL = "proof";

    /** What every proof trusts, besides the solver. */
    public static final String TRUSTED = "TLC's parser, and Quorate's translation of TLA+ into first-order logic";

    private static final Pattern REPLACEMENT = Pattern.compile("([\\w!]+)\\s*<-\\s*([\\w!]+)");

    private final Catalog catalog;
    private final int seed;

    /** Each layer needs the result of its base. */
    private final Map<String, Result> results = new HashMap<>();

    private final Set<String> begun = new HashSet<>();

    /**
     * A prover for the specs of a catalog. Not thread-safe; each proof uses all cores.
     *
     * @param seed for the solver's random choices. It can change whether a proof is found, but not what is true.
     */
    public Prover(Catalog catalog, int seed) {
        this.catalog = catalog;
        this.seed = seed;
    }

    /** The name and version of the solver; empty if its native library does not load on this machine. */
    public static Optional<String> solver() {
        return Solver.version();
    }

    /** Those of some models that belong to a proof, one for each. */
    public static List<Model> proofsAmong(List<Model> models) {
        return models.stream().filter(model -> model.name().equals(MODEL)).toList();
    }

    /**
     * Tries the proof that belongs to a model. The model's constants serve only to find concrete states. But if it has a
     * planted fault, the proof is tried with this fault.
     *
     * @param progress receives what the solver is working on, from several threads
     * @return ok if all is proved; failed if there is a concrete counterexample to a step of the proof; else undecided.
     *     The fact {@code found} says it in words, {@code trusted} lists what this proof assumes, {@code ignored}
     *     what it leaves out of the model, and {@code notes} the actions without an example.
     * @throws BadInputException if the model has no proof module, or that is outside the part of TLA+ that is known
     */
    public Result prove(Model model, Consumer<String> progress) {
        Map<String, String> faults = faults(model);
        if (faults.isEmpty() && !model.name().equals(MODEL)) {
            throw new BadInputException(model + " has no fault of the form Name <- Other, and the prover sees no other"
                    + " kind. For the proof itself, name only " + model.spec());
        }
        if (!results.containsKey(model.id())) {
            if (!begun.add(model.id())) {
                throw new BadInputException(model + " builds on itself");
            }
            try {
                Result result = Spec.with(model, catalog.library(), faults, spec -> {
                    Theorem theorem = Theorem.ofProofModule(spec, model);
                    List<String> proved = List.copyOf(
                            new Claims(spec).of(theorem.consequences()).keySet());
                    Optional<String> flaw = spec.base().flatMap(base -> flawOf(model, base.module(), progress));
                    return run(
                            model,
                            spec,
                            theorem,
                            proved,
                            proof -> flaw.map(List::of)
                                    .map(Verdict::undecided)
                                    .orElseGet(() -> Verdict.of(proof, new Solver(seed), 1, progress)));
                });
                results.put(model.id(), result);
            } finally {
                begun.remove(model.id());
            }
        }
        return results.get(model.id());
    }

    /**
     * Tries to prove a theorem about the root module of any model. The result is like that of {@link #prove(Model, Consumer)}.
     *
     * @param library the folders and jars with more modules
     * @param effort multiplies the limit on the work for each obligation; usually 1
     */
    public static Result prove(
            Model model,
            List<Path> library,
            Function<Spec, Theorem> wanted,
            int seed,
            int effort,
            Consumer<String> progress) {
        return Spec.withPlain(model, library, spec -> {
            Theorem theorem = wanted.apply(spec);
            List<String> proved = Stream.concat(theorem.invariants().stream(), theorem.consequences().stream())
                    .distinct()
                    .toList();
            return run(model, spec, theorem, proved, proof -> Verdict.of(proof, new Solver(seed), effort, progress));
        });
    }

    /** Why no layer can build on a proof module. That of the spec {@code raft-rules} is called {@code RaftRulesProof}. */
    private Optional<String> flawOf(Model layer, String module, Consumer<String> progress) {
        boolean isProved = proofsAmong(catalog.models()).stream()
                .filter(each -> module.equalsIgnoreCase(each.spec().replace("-", "") + Spec.SUFFIX))
                .filter(each -> textsOf(module, each).equals(textsOf(module, layer)))
                .map(each -> prove(each, progress))
                .anyMatch(result -> result.passed()
                        && result.fact("module").equals(module)
                        && result.facts().get("behaviour").equals(List.of("Spec", "Spec"))
                        && result.facts().get("replaced").equals(Map.of()));
        return isProved
                ? Optional.empty()
                : Optional.of("It builds on " + module + ", which is not proved for its Spec.");
    }

    /** A module and those that it uses, as a model finds them. */
    private List<String> textsOf(String module, Model reader) {
        return new ModuleFiles(reader.module().resolveSibling(module + ".tla"), catalog.library())
                .all().stream().map(TextFile::readLeniently).toList();
    }

    private static Result run(
            Model model, Spec spec, Theorem theorem, List<String> proved, Function<Proof, Verdict> decide) {
        long start = System.nanoTime();
        if (spec.variables().isEmpty()) {
            throw new BadInputException(spec.name() + " has no variables");
        }
        Proof proof = new Proof(spec, theorem, new Translator(spec));
        Verdict verdict = decide.apply(proof);
        String with = spec.replacements().entrySet().stream()
                .map(each -> each.getKey() + " <- " + each.getValue())
                .reduce((one, other) -> one + ", " + other)
                .map(" with "::concat)
                .orElse("");
        String found = verdict.status() == Status.OK
                ? "proved " + String.join(", ", proved)
                : verdict.status() == Status.FAILED ? "the proof fails" : "the proof is incomplete";
        return new Result(
                Result.Kind.PROOF,
                model.spec(),
                model.name(),
                verdict.status(),
                (System.nanoTime() - start) / 1e9,
                Map.of(
                        "obligations",
                        (long) proof.obligations().size(),
                        "actions",
                        proof.actions().size() - 1L),
                Map.of(
                        "module",
                        spec.name(),
                        "behaviour",
                        List.of(theorem.init(), theorem.next()),
                        "replaced",
                        spec.replacements(),
                        "found",
                        found + with,
                        "trusted",
                        proof.trusted(),
                        "ignored",
                        ignored(model, proof),
                        "notes",
                        verdict.notes()),
                verdict.problems());
    }

    /** All that a model says and the proof does not, but for the values of constants and the ways to shorten a search. */
    private static List<String> ignored(Model model, Proof proof) {
        Theorem theorem = proof.theorem();
        Set<String> proved = new HashSet<>(proof.claims());
        Stream.of(theorem.invariants(), theorem.lemmas(), theorem.consequences())
                .forEach(proved::addAll);
        List<String> parts = new ArrayList<>(proof.spec().overrides());
        ModelFile.sections(model).forEach((section, text) -> {
            List<String> names = new ArrayList<>(List.of(text.strip().split("[\\s,]+")));
            switch (section) {
                case "CONSTANT", "SYMMETRY", "VIEW", "ALIAS" -> names.clear();
                case "CHECK_DEADLOCK" -> names.remove("FALSE");
                case "INVARIANT", "PROPERTY" -> names.removeAll(proved);
                case "INIT" -> names.removeIf(name -> name.equals(theorem.init()) || Theorem.isGenerated(model));
                case "NEXT" -> names.removeIf(name -> name.equals(theorem.next()) || Theorem.isGenerated(model));
                case "SPECIFICATION" ->
                    names.removeIf(name -> name.equals(theorem.init()) && name.equals(theorem.next()));
                default -> {}
            }
            if (!names.isEmpty() && !text.isBlank()) {
                parts.add(section + " " + String.join(" ", names));
            }
        });
        return Stream.concat(
                        parts.isEmpty() ? Stream.empty() : Stream.of("the model's " + String.join(", ", parts)),
                        proof.unused().stream())
                .toList();
    }

    /** What a model replaces, beyond the bounds that the model of the proof sets in the same way. */
    Map<String, String> faults(Model model) {
        Model plain = proofsAmong(catalog.models()).stream()
                .filter(each -> each.spec().equals(model.spec()))
                .findFirst()
                .orElseThrow(() -> new BadInputException(
                        model.spec() + " has no proof; a spec with a proof has a model called " + MODEL));
        Map<String, String> faults = replacements(model);
        faults.entrySet().removeAll(replacements(plain).entrySet());
        return faults;
    }

    private static Map<String, String> replacements(Model model) {
        Map<String, String> all = new TreeMap<>();
        REPLACEMENT
                .matcher(ModelFile.code(model.text()))
                .results()
                .forEach(found -> all.put(found.group(1), found.group(2)));
        return all;
    }
}
