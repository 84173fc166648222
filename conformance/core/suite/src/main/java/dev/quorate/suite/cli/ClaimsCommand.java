package dev.quorate.suite.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Result;
import dev.quorate.checker.verdict.Status;
import dev.quorate.suite.claim.Claim;
import dev.quorate.suite.claim.ClaimVerdict;
import dev.quorate.suite.claim.Claims;
import dev.quorate.suite.cli.ClaimDecider.Finding;
import dev.quorate.suite.report.ResultOf;
import dev.quorate.suite.report.Results;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** Checks claims from textbooks and papers. */
@Command(
        name = "claims",
        mixinStandardHelpOptions = true,
        description = "Check what textbooks and papers claim about these protocols.",
        footer = {
            "",
            "Each claim is printed as a sentence. The next line says whether it is true,",
            "and how we know:",
            "  proved    It holds for any number of nodes.",
            "  checked   It holds in every state of a bounded model.",
            "  tested    It holds in sample runs.",
            "One example shows that something can happen. One counterexample shows that",
            "a claim is false. `ok` means that all results are the expected ones."
        })
final class ClaimsCommand implements Callable<Integer> {
    @Parameters(paramLabel = "CLAIM", description = "A claim, or a topic such as raft. Default: all claims.")
    private List<String> names = List.of();

    @Option(names = "--list", description = "Print each claim with its source and its command, without running it.")
    private boolean list;

    @Spec
    private CommandSpec command;

    @Mixin
    private Home home;

    @Mixin
    private JsonReport json;

    private final Console console = new Console();

    @Override
    public Integer call() {
        json.check();
        UnusedOptions.note(command, "on claims; name the library in quorate.yaml", "--library");
        List<Claim> claims = Claims.read(home.claims()).select(names);
        // Reports bad input before the long work starts.
        claims.forEach(this::decider);
        if (list) {
            UnusedOptions.note(command, "with --list", "--json");
            claims.forEach(this::describe);
            console.line("claims: %d", claims.size());
            return 0;
        }
        Results results = new Results();
        for (Claim claim : claims) {
            Result result = decide(claim);
            results.add(result);
            console.print(result, 0);
        }
        json.write("claims", results);
        console.line(
                "claims: %d of %d as expected, %.1f s: %s",
                results.count(Status.OK),
                results.size(),
                results.seconds(),
                results.status().word());
        return results.status().exitStatus();
    }

    private void describe(Claim claim) {
        console.text(claim.sentence());
        console.line("    %s", claim.verdict().inWords());
        console.line("    source: %s", claim.source());
        console.line("    decided by: quorate %s (%s)", claim.command(), claim.finds());
        claim.trace().ifPresent(trace -> console.line("    shown by: traces/%s.itf.json", trace));
        console.line("    repeat: quorate claims %s", claim.id());
    }

    private Result decide(Claim claim) {
        long start = System.nanoTime();
        console.progress(claim.id());
        List<String> problems = new ArrayList<>();
        Finding found = decider(claim).find(line -> console.progress(claim.id() + ": " + line));
        Status status = Status.OK;
        if (!found.words().equals(claim.finds())) {
            problems.add("expected: %s; found: %s".formatted(claim.finds(), found.words()));
            status = found.isUndecided() ? Status.UNDECIDED : Status.FAILED;
        }
        Optional<Path> unfollowed = claim.trace()
                .map(home.traces()::named)
                .filter(trace -> !ResultOf.replay(trace).passed());
        if (unfollowed.isPresent()) {
            problems.add("the Java code does not follow the trace; see `quorate conform " + unfollowed.get() + "`");
            status = Status.FAILED;
        }
        Map<String, Object> facts = Map.of(
                "description",
                claim.sentence(),
                "source",
                claim.source(),
                "command",
                claim.command(),
                "isTrue",
                problems.isEmpty() ? Optional.of(claim.verdict().isTrue()) : Optional.empty(),
                "verdict",
                problems.isEmpty() ? claim.verdict().inWords() : "unknown: the result is not the expected one",
                "expected",
                claim.finds(),
                "found",
                found.words(),
                "extent",
                found.extent(),
                "trace",
                claim.trace());
        return new Result(
                Result.Kind.CLAIM,
                "",
                claim.id(),
                status,
                (System.nanoTime() - start) / 1e9,
                Map.of(),
                facts,
                problems);
    }

    /** Parses the command that decides a claim. */
    private ClaimDecider decider(Claim claim) {
        if (claim.verdict() == ClaimVerdict.PROVED
                && !Quorate.has(claim.arguments().get(0))) {
            return new AbsentCommand(claim.arguments().get(0));
        }
        try {
            ParseResult parsed = Quorate.commandLine(claim.arguments())
                    .parseArgs(claim.arguments().toArray(String[]::new));
            while (parsed.hasSubcommand()) {
                parsed = parsed.subcommand();
            }
            if (parsed.commandSpec().userObject() instanceof ClaimDecider decider) {
                OptionSpec itsHome = parsed.commandSpec().findOption("--home");
                if (itsHome != null) {
                    itsHome.setValue(home.folder());
                }
                return decider;
            }
        } catch (CommandLine.ParameterException e) {
            throw new BadInputException(
                    "claim " + claim.id() + ": invalid command \"" + claim.command() + "\": " + e.getMessage(), e);
        }
        throw new BadInputException("claim " + claim.id() + ": \"" + claim.command() + "\" cannot decide a claim");
    }

    private record AbsentCommand(String name) implements ClaimDecider {
        @Override
        public Finding find(Consumer<String> progress) {
            return new Finding("not run, because the module of `quorate " + name + "` is not on the class path", true);
        }
    }
}
