package dev.quorate.conformance;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;

/** Checks the dependencies between the packages of the checker. */
@AnalyzeClasses(packages = "dev.quorate.conformance", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    private static final String CHECKER = "dev.quorate.conformance.";

    /** Each package may only use those before it. */
    private static final List<String> PACKAGES = List.of(
            "value",
            "model",
            "binding",
            "time",
            "tlc",
            "log",
            "transition",
            "trace",
            "page",
            "engine",
            "simulation",
            "validation",
            "scenario",
            "check",
            "walk");

    @ArchTest
    static void packagesDependOnlyOnEarlierOnes(JavaClasses seen) {
        for (int i = 0; i < PACKAGES.size(); i++) {
            String[] later = PACKAGES.subList(i + 1, PACKAGES.size()).stream()
                    .map(name -> CHECKER + name + "..")
                    .toArray(String[]::new);
            if (later.length > 0) {
                noClasses()
                        .that()
                        .resideInAPackage(CHECKER + PACKAGES.get(i) + "..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAnyPackage(later)
                        .check(seen);
            }
        }
    }

    @ArchTest
    static final ArchRule EVERY_PACKAGE_IS_LISTED = classes()
            .should()
            .resideInAnyPackage(
                    PACKAGES.stream().map(name -> CHECKER + name + "..").toArray(String[]::new));

    @ArchTest
    static final ArchRule NO_CYCLES =
            slices().matching(CHECKER + "(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule THE_ENGINE_KNOWS_NO_CODE = noClasses()
            .that()
            .resideInAPackage(CHECKER + "engine..")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(".*\\.(binding\\..*|StepChecker|ConformanceReport)");

    @ArchTest
    static final ArchRule ONLY_TWO_PACKAGES_USE_TLC = noClasses()
            .that()
            .resideOutsideOfPackages(CHECKER + "tlc", CHECKER + "engine.search")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("tlc2..", "tla2sany..", "util..");
}
