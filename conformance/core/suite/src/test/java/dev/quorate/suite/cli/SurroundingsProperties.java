package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.checker.isolated.PlainTlc;
import dev.quorate.checker.model.Folders;
import dev.quorate.checker.model.Model;
import dev.quorate.checker.randomspecs.RandomSpec;
import dev.quorate.checker.tlc.TlcResult;
import dev.quorate.checker.tlc.TlcResult.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.spi.ToolProvider;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeTry;

/**
 * The surroundings of a random spec must not change what TLC finds for it. The spec is wrapped in a module that assumes
 * {@code Holds(1)}. That is true only if the right one of several modules and classes is read, and in the right way.
 */
class SurroundingsProperties {
    private static final String RIGHT = "Holds(i) == \"é\" # \"è\"";
    private static final String WRONG = "Holds(i) == FALSE";

    private SpecSandbox box;
    private Random random;
    private final List<String> arguments = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();

    @BeforeTry
    void createFolder() throws IOException {
        box = new SpecSandbox(Files.createTempDirectory("quorate-surroundings-"));
        arguments.clear();
        environment.clear();
    }

    @AfterTry
    void deleteFolder() throws IOException {
        Folders.delete(box.folder());
    }

    @Provide
    Arbitrary<RandomSpec> specs() {
        return RandomSpec.all();
    }

    @Tag("full")
    @Property(tries = 3, seed = "1", shrinking = ShrinkingMode.OFF)
    void noSurroundingsChangeAVerdict(@ForAll("specs") RandomSpec spec, @ForAll Random choices) throws IOException {
        random = choices;
        Path plain = Files.createDirectory(box.folder().resolve("plain"));
        Assume.that(spec.isDecided(plain));
        TlcResult expected = PlainTlc.check(spec.write(plain));

        String project = any("specs", "my specs", "a:b", "100%20#?", "it's $HOME", "x.tla", "[*]");
        String home = project + any("", "/models");
        String root = any("Bounds", "Route", "Alias", "Coverage", "_1x", "2PC", "model", "ITEM");
        Model inner = spec.write(Files.createDirectories(box.folder().resolve(project)));
        box.module(home + "/" + root, "EXTENDS Random, (* , *) Extra  ASSUME Holds(1)");
        Path configuration =
                Files.move(inner.file(), box.folder().resolve(home + "/" + root + any("", "-2", " (old)") + ".cfg"));
        // Which state stands for the others depends on the order in which TLC's workers find them.
        List<String> one = List.of("--workers", "1");
        List<String> many = inner.configuration().mergesStates() ? one : any(List.of(), List.of("--workers", "3"));
        Path here = any(box.folder(), configuration.getParent(), plain);
        arguments.addAll(List.of(
                "--recursive",
                "./" + here.relativize(any(configuration, box.folder().resolve(project)))));
        arguments.addAll(any(one, many, many, List.of("--engine", "tlc", "--workers", "1")));
        environment.put("LC_ALL", any("C", "C.UTF-8"));
        environment.put("JAVA_TOOL_OPTIONS", "-Duser.language=" + any("en", "de", "tr", "ar -Duser.country=EG"));
        Runnable spoil = addExtra(home);

        Run first = box.checkIn(here, environment, arguments);
        String story = configuration + " " + arguments + environment + "\n" + first.text();
        assertEquals(expected.verdict() == Verdict.VERIFIED ? 0 : 1, first.status(), story);
        assertTrue(
                first.text()
                        .contains(
                                first.status() == 0
                                        ? String.format(Locale.ROOT, " %,d states", expected.distinct())
                                        : "initial state"),
                story);
        if (first.status() == 0) {
            // Now the cache is warm.
            spoil.run();
            box.checkIn(here, environment, arguments).assertEnds(1, "violates assumption");
        }
    }

    @Tag("soak")
    @Property(tries = 150, shrinking = ShrinkingMode.OFF)
    void norDoManyOthers(@ForAll("specs") RandomSpec spec, @ForAll Random choices) throws IOException {
        noSurroundingsChangeAVerdict(spec, choices);
    }

    /** Puts the module {@code Extra} somewhere, and returns a change after which its operator is false. */
    private Runnable addExtra(String home) {
        String type = any("Extra", "tlc2.module.Extra");
        boolean isOverridden = random.nextInt(4) == 0;
        box.module("lib/Extra", isOverridden ? WRONG : RIGHT);
        box.module("hidden/Extra", WRONG);
        if (isOverridden) {
            box.override("lib", type, true);
        }
        pack();
        String entry = any("lib", "lib.jar");
        switch (random.nextInt(3)) {
            case 0 ->
                arguments.addAll(
                        List.of("--library", box.folder() + "/" + entry, "--library", box.folder() + "/hidden"));
            case 1 -> box.write("quorate.yaml", "library: [" + entry + ", hidden]");
            default -> environment.put("QUORATE_CLASSPATH", box.folder() + "/" + entry);
        }
        return () -> {
            if (isOverridden || random.nextInt(3) == 0) {
                box.override("lib", type, false);
            } else {
                box.module(any("lib", home) + "/Extra", WRONG);
            }
            pack();
        };
    }

    private void pack() {
        assertEquals(
                0,
                ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(
                                System.out,
                                System.err,
                                "cf",
                                box.folder() + "/lib.jar",
                                "-C",
                                box.folder() + "/lib",
                                "."));
    }

    @SafeVarargs
    private <T> T any(T... options) {
        return options[random.nextInt(options.length)];
    }
}
