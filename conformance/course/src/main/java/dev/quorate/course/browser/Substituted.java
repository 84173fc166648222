package dev.quorate.course.browser;

import org.teavm.extension.spi.substitution.SimpleSubstitutionPolicy;
import org.teavm.extension.spi.substitution.SubstitutionSink;

/** Replaces classes that do not work in a browser by those of the package {@code substitutes}. */
public final class Substituted extends SimpleSubstitutionPolicy {
    private static final String HERE = "dev.quorate.course.browser.substitutes";

    @Override
    public void contribute(SubstitutionSink sink) {
        sink.selectClasses(name -> name.startsWith("dev.quorate.checker.value.Jdk"))
                .replacePackage("dev.quorate.checker.value", HERE);
        sink.selectClasses(named("dev.quorate.checker.trace.Json")).replacePackage("dev.quorate.checker.trace", HERE);
        sink.selectClasses(named("com.fasterxml.jackson.databind.JsonNode"))
                .replacePackage("com.fasterxml.jackson.databind", HERE);
        sink.selectClasses(named("com.fasterxml.jackson.core.io.JsonStringEncoder"))
                .replacePackage("com.fasterxml.jackson.core.io", HERE);
        sink.selectClasses(named("java.util.SplittableRandom")).replacePackage("java.util", HERE);
    }
}
