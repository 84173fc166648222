package dev.quorate.checker.compiler.search;

import dev.quorate.checker.compiler.front.Translation;
import dev.quorate.checker.compiler.values.Trees;
import dev.quorate.checker.model.AtomicFile;
import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.trace.Counterexample;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the states of a search while they are found: as TLC's {@code -dump} does, or with their steps for Graphviz. */
public final class GraphFile implements AutoCloseable {
    private final Plan plan;
    private final Translation model;
    private final PrintWriter out;

    /** Where and how to write. */
    public record Plan(Path file, boolean isDot, boolean namesActions) {}

    GraphFile(Plan plan, Translation model) {
        this.plan = plan;
        this.model = model;
        try {
            Files.createDirectories(plan.file.toAbsolutePath().getParent());
            out = new PrintWriter(plan.file.toFile(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new BadInputException(AtomicFile.unwritable(plan.file, e).getMessage(), e);
        }
        out.print(plan.isDot ? "digraph DiskGraph {\nnode [shape=box,style=rounded]\n" : "");
    }

    void state(long number, int[] state, boolean isInitial) {
        String text = Counterexample.asInTlc(
                new Trees(model.spec().values()).state(model.spec().variables().names(), state));
        if (plan.isDot) {
            String label = text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
            out.print(number + " [label=\"" + label + (isInitial ? "\",style = filled]\n" : "\"];\n"));
        } else {
            out.print("State " + (number + 1) + ":\n" + text + "\n\n");
        }
    }

    void step(long from, long to, int action) {
        if (plan.isDot) {
            String name = plan.namesActions ? model.actions().get(action).name() : "";
            out.print(from + " -> " + to + " [label=\"" + name + "\"];\n");
        }
    }

    @Override
    public void close() {
        out.print(plan.isDot ? "}\n" : "");
        out.close();
        if (out.checkError()) {
            throw new BadInputException(plan.file + ": cannot write the file; is the disk full?");
        }
    }
}
