package dev.quorate.checker;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Checks the dependencies between the packages of the checker. */
@ArchTag("long")
@AnalyzeClasses(packages = "dev.quorate.checker", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    private static final String CHECKER = "dev.quorate.checker.";

    @ArchTest
    static final ArchRule NO_CYCLES =
            slices().matching(CHECKER + "(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule ONLY_A_COPY_OR_A_PROCESS_USES_TLC = noClasses()
            .that()
            .resideOutsideOfPackages(CHECKER + "isolated..", CHECKER + "process", CHECKER + "output")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("tlc2..", "tla2sany..", "util..");

    /** Any other class would get the JVM's own TLC, whose static fields all threads would share. */
    @ArchTest
    static final ArchRule ONLY_THEY_USE_ISOLATED_CLASSES = noClasses()
            .that()
            .resideOutsideOfPackages("..isolated..", CHECKER + "process")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..isolated..");
}
