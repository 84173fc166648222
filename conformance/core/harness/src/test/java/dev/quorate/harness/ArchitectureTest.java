package dev.quorate.harness;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** The harness reaches TLC only through the checker. */
@ArchTag("long")
@AnalyzeClasses(packages = "dev.quorate.harness", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule NO_CYCLES =
            slices().matching("dev.quorate.harness.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule NOTHING_USES_TLC =
            noClasses().should().dependOnClassesThat().resideInAnyPackage("tlc2..", "tla2sany..", "util..");

    @ArchTest
    static final ArchRule NOTHING_USES_ISOLATED_CLASSES =
            noClasses().should().dependOnClassesThat().resideInAPackage("..isolated..");
}
