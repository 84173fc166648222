package dev.quorate;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;

/** State machines are as pure as the protocols. */
@ArchTag("long")
@AnalyzeClasses(
        packages = "dev.quorate",
        importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.WithoutTestSupport.class})
class MachinesArchitectureTest {
    @ArchTest
    static final ArchTests RULES = ArchTests.in(ArchitectureTest.class);
}
