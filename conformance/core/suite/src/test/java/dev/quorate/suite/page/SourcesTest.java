package dev.quorate.suite.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.Repository;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.model.TextFile;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.harness.page.Sources;
import dev.quorate.replication.gossip.Gossip;
import dev.quorate.suite.bugs.BugStory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the texts that the page of a trace shows for each step. */
class SourcesTest {
    private static final Pattern SAFE = Pattern.compile("\\b([Ss]afe because|(only|only as|not) safe)\\b");

    /** The sentence that ends a reason: "See Agreement and CommitsStay in ZabRulesProof." */
    private static final Pattern SEE = Pattern.compile("\\. See ([\\w, ]+)\\.( Replaceable\\.)?$");

    /** What a proof shows: the names in these definitions, each of which ends at an empty line. */
    private static final Pattern PROVED = Pattern.compile("(?ms)^(?:Inductive|Lemmas|Safety) ==(.*?)^$");

    private final Sources sources =
            new Sources(Optional.of(Repository.CATALOG), Repository.ROOT.resolve("impl/consensus/src/main/java"));

    @Test
    void eachActionHasItsJavaMethodAndSaysWhyItIsSafe() {
        List<String> missing = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (Path file : Repository.TRACES.files()) {
            if (seen.add(Repository.TRACES.specOf(file))) {
                Trace trace = Itf.read(file);
                sources.actions(trace).forEach((event, action) -> {
                    boolean isOfNetwork = event.equals("Lose");
                    if (!action.texts().containsKey("spec")
                            || (!isOfNetwork && !action.texts().containsKey("java"))) {
                        missing.add(trace.header().spec() + " " + event + ": "
                                + action.texts().keySet());
                    }
                    if (!SAFE.matcher(action.why()).find()) {
                        missing.add(trace.header().spec() + " " + event + " does not say why it is safe");
                    }
                });
            }
        }
        assertEquals(List.of(), missing);
    }

    @Test
    void aMethodIsNotMistakenForAnEarlierCall() {
        String text = BugStory.source(Gossip.class, "write", Repository.ROOT).orElseThrow();
        assertTrue(text.startsWith("private Step<Node, Message> write("), text);
    }

    @Test
    void eachReasonNamesPropertiesThatAreCheckedOrProved() {
        Map<Reason, Set<String>> reasons = new HashMap<>();
        for (Model model : Repository.CATALOG.models()) {
            if (model.expectation().violates().isEmpty()) {
                Set<String> known = checkedOrProved(model);
                sources.operators(model.module()).forEach((name, operator) -> {
                    if (isInSpec(operator) && SAFE.matcher(operator.comment()).find()) {
                        Reason reason = new Reason(operator.source().file(), name, operator.comment());
                        reasons.computeIfAbsent(reason, any -> new HashSet<>()).addAll(known);
                    }
                });
            }
        }
        List<String> wrong = new ArrayList<>();
        reasons.forEach((reason, known) -> {
            Matcher see = SEE.matcher(reason.comment());
            if (!see.find()) {
                wrong.add(reason + " does not end with \"See\" and the properties that it rests on");
                return;
            }
            Stream.of(see.group(1).split(", | and ", -1))
                    .filter(name -> !known.contains(name))
                    .forEach(name -> wrong.add(reason + " names " + name + ", which is neither checked nor proved"));
        });
        assertEquals(List.of(), wrong);
        assertTrue(reasons.size() > 200, () -> "found only " + reasons.keySet());
    }

    private record Reason(String file, String action, String comment) {
        @Override
        public String toString() {
            return action + " in " + file;
        }
    }

    /** The modules of models describe planted faults, and give no reasons. */
    private static boolean isInSpec(Sources.Operator operator) {
        return !operator.source().file().startsWith("MC");
    }

    /** The properties of a verified model, and what is proved about its spec or about the rules of its spec. */
    private static Set<String> checkedOrProved(Model model) {
        Set<String> names = new HashSet<>(model.configuration().invariants());
        names.addAll(model.configuration().properties());
        String protocol = model.spec().replace("-complete", "");
        Set<String> proofs = Set.of(protocol + "/proof", protocol + "-rules/proof");
        Repository.CATALOG.models().stream()
                .filter(other -> proofs.contains(other.id()))
                .forEach(proof -> names.addAll(proved(proof)));
        return names;
    }

    /** What the proof of this model shows, as "CommitsStay in ZabRulesProof". */
    private static List<String> proved(Model model) {
        String proof = model.module().getFileName().toString().replaceAll("^MC|(Proof)?\\.tla$", "") + "Proof";
        String text = TextFile.readLeniently(Catalog.folderOf(model.module()).resolve(proof + ".tla"));
        return PROVED.matcher(text)
                .results()
                .flatMap(names -> Stream.of(names.group(1).split("\\W+", -1)))
                .map(name -> name + " in " + proof)
                .toList();
    }
}
