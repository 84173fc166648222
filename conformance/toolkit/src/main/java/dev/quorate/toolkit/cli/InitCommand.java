package dev.quorate.toolkit.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.suite.cli.Inputs;
import dev.quorate.toolkit.start.StarterProject;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Writes a small project that checks Java code against a spec. */
@Command(
        name = "init",
        mixinStandardHelpOptions = true,
        description = {
            "Write a small project that compares your Java code with your spec.",
            "It has a spec, a class that follows it, a JUnit test, a pom.xml, and a workflow for GitHub.",
            "Existing files are never overwritten."
        })
final class InitCommand implements Callable<Integer> {
    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            defaultValue = ".",
            description = "Folder of the project. Default: the current one")
    private Path folder;

    @Override
    public Integer call() {
        try {
            StarterProject.create(folder, Optional.of(Inputs.home().toAbsolutePath()), System.out);
        } catch (IllegalArgumentException e) {
            throw new BadInputException(e.getMessage(), e);
        }
        return 0;
    }
}
