package dev.quorate.course.cli;

import dev.quorate.checker.verdict.Status;
import dev.quorate.course.site.Course;
import dev.quorate.suite.cli.Console;
import dev.quorate.suite.cli.Inputs;
import dev.quorate.suite.cli.ShowCommand;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the course as a static site, and opens it. */
@Command(
        name = "course",
        mixinStandardHelpOptions = true,
        description = "Learn consensus in ten chapters that run in your browser.",
        footer = {
            "",
            "The site needs no network, and works on any static host.",
            "The variable BROWSER names the program that opens it.",
            "Exit status 1 means that a link or a scenario of the course is broken."
        })
final class CourseCommand implements Callable<Integer> {

    @Parameters(
            arity = "0..1",
            paramLabel = "FOLDER",
            description = "Where to write the site: a new or empty folder, or one that this command has written."
                    + " Default: target/course of a clone; ~/.cache/quorate/course of a release.")
    private Path folder = Inputs.ownOutput().resolve("course");

    @Option(names = "--no-open", description = "Only print the address of the first page.")
    private boolean staysClosed;

    @Override
    public Integer call() {
        SiteFolder.at(folder); // A wrong folder is refused before the slow part.

        Console console = new Console();
        console.progress("playing the scenarios");
        List<String> problems = new ArrayList<>();
        Map<String, byte[]> files = new Course().files(Inputs.home(), ShowCommand.pages(), problems::add);
        SiteFolder.at(folder).write(files);
        URI address = folder.toAbsolutePath().normalize().resolve("index.html").toUri();
        console.line(!staysClosed && open(address) ? "Opening %s" : "Open this address in a browser: %s", address);
        problems.forEach(System.err::println);
        return (problems.isEmpty() ? Status.OK : Status.FAILED).exitStatus();
    }

    /** Returns false if there is no browser, as on a server. */
    private static boolean open(URI address) {
        Optional<String> browser = variable("BROWSER")
                .or(() -> Optional.of("open")
                        .filter(any -> System.getProperty("os.name").startsWith("Mac")))
                .or(() -> variable("DISPLAY")
                        .or(() -> variable("WAYLAND_DISPLAY"))
                        .map(any -> "xdg-open"));
        if (browser.isEmpty()) {
            return false;
        }
        try {
            new ProcessBuilder(browser.get(), address.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(Redirect.DISCARD)
                    .start();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
    }
}
