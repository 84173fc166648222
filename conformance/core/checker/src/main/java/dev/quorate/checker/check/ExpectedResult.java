package dev.quorate.checker.check;

import dev.quorate.checker.graph.Search;
import dev.quorate.checker.model.Catalog;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.verdict.Escaped;
import dev.quorate.checker.verdict.Status;
import java.nio.file.Path;
import java.util.OptionalInt;

/** Demands the verdict and the numbers of states that a model of a catalog expects. */
public class ExpectedResult implements Criteria {
    private final Checks checks;

    public ExpectedResult(Checks checks) {
        this.checks = checks;
    }

    /** At a violation, the number of states depends on the order of the search, so another TLC may count differently. */
    @Override
    public ModelOutcome judge(ModelOutcome found, Search search) {
        return found.status() == Status.OK ? found.compared(checks.usesBundledTlc(), true) : found;
    }

    @Override
    public Trace traceOf(Model model, TlcResult result) {
        return Trace.of(model, model.description(), result, OptionalInt.empty());
    }

    @Override
    public String repeatCommand(Model model) {
        return command("check", model);
    }

    /** A command for a model of a catalog. It names the catalog's home, unless that is Quorate's own. */
    public static String command(String verb, Model model) {
        Path home = Catalog.folderOf(model.module()).resolve("../..").normalize();
        return "quorate " + verb + " " + Escaped.shell(model.id())
                + (Folders.isOwn(home) ? "" : " --home " + Escaped.shell(home));
    }

    @Override
    public String showCommand() {
        return "quorate show";
    }
}
