package dev.quorate;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.quorate.core.Protocol;
import dev.quorate.core.Step;
import dev.quorate.kv.StateMachine;
import dev.quorate.raft.Raft;
import java.util.Calendar;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.UUID;

/** Protocol cores are pure, and independent of each other. */
@AnalyzeClasses(
        packages = "dev.quorate",
        importOptions = {ImportOption.DoNotIncludeTests.class, ArchitectureTest.WithoutTestSupport.class})
class ArchitectureTest {
    /** Leaves out the module that gives the tests their seeds, and the tests of other modules. */
    static final class WithoutTestSupport implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return !location.contains("dev/quorate/testing/") && !location.contains("-tests.jar");
        }
    }

    private static final String CORE = "dev.quorate.core..";

    /** ArchUnit fails a rule that matches no class. This test also checks that the rules see the right classes. */
    @ArchTest
    static void theRulesSeeTheRightClasses(JavaClasses seen) {
        assertTrue(seen.contain(Protocol.class), "the core is not among the classes the rules are held against");
        assertTrue(seen.contain(Raft.class), "Raft is not among the classes the rules are held against");
        assertTrue(seen.contain(StateMachine.class), "kv is not among the classes the rules are held against");
        assertTrue(
                seen.get(Raft.class).getDirectDependenciesFromSelf().stream()
                        .anyMatch(dependency -> dependency.getTargetClass().isEquivalentTo(Step.class)),
                "Raft uses Step, but the rules do not see it");
    }

    @ArchTest
    static final ArchRule CORE_DEPENDS_ON_NOTHING = classes()
            .that()
            .resideInAPackage(CORE)
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    CORE,
                    "java.lang",
                    "java.util",
                    "java.util.function",
                    "java.util.stream",
                    "org.jspecify.annotations",
                    "org.pcollections");

    /** Clocks, threads, randomness, I/O, logging and reflection live in packages that are not listed here. */
    @ArchTest
    static final ArchRule PROTOCOLS_AND_KV_ARE_PURE = classes()
            .that()
            .resideOutsideOfPackage(CORE)
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.quorate..",
                    "java.lang",
                    "java.lang.runtime",
                    "java.nio.charset",
                    "java.util",
                    "java.util.function",
                    "java.util.stream",
                    "org.jspecify.annotations",
                    "org.pcollections");

    /** Impure classes in the packages that are allowed. */
    @ArchTest
    static final ArchRule NOBODY_ROLLS_DICE = noClasses()
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(
                    Calendar.class,
                    Date.class,
                    ProcessBuilder.class,
                    Random.class,
                    Runtime.class,
                    SplittableRandom.class,
                    System.class,
                    Thread.class,
                    ThreadLocal.class,
                    Timer.class,
                    UUID.class)
            .orShould()
            .callMethod(Collections.class, "shuffle", List.class)
            .orShould()
            .callMethod(Math.class, "random")
            .orShould()
            .callMethod(StrictMath.class, "random")
            .orShould()
            .callMethodWhere(targetOwner(type(Class.class)));

    /** Protocols and state machines use the core and the summaries, but not each other. */
    @ArchTest
    static final ArchRule PACKAGES_LOOK_DOWN = slices().matching("dev.quorate.(*)..")
            .should()
            .notDependOnEachOther()
            .ignoreDependency(alwaysTrue(), resideInAPackage(CORE))
            .ignoreDependency(alwaysTrue(), resideInAPackage("dev.quorate.summary"))
            .ignoreDependency(alwaysTrue(), resideInAPackage("dev.quorate.silence"));

    /** Protocols of a family share only the code in the family's package. A ZooKeeper server combines two protocols. */
    @ArchTest
    static final ArchRule MEMBERS_OF_A_FAMILY_DO_NOT_KNOW_EACH_OTHER = slices().matching(
                    "dev.quorate.[paxos|replication|zab].(*)..")
            .should()
            .notDependOnEachOther()
            .ignoreDependency(resideInAPackage("dev.quorate.zab.zookeeper.."), alwaysTrue());

    @ArchTest
    static final ArchRule TEXTBOOK_VERSIONS_STAND_ALONE = noClasses()
            .that()
            .resideInAnyPackage("dev.quorate.raft", "dev.quorate.paxos.multi", "dev.quorate.zab")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..complete");

    @ArchTest
    static final ArchRule NOTHING_CHANGES = fields().that()
            .areDeclaredInClassesThat()
            .doNotHaveSimpleName("ServerTransition") // Exists only during one step.
            .and()
            .areDeclaredInClassesThat()
            .doNotHaveSimpleName("SnapshotReader") // Exists only while a snapshot is read.
            .and()
            .areDeclaredInClassesThat()
            .doNotHaveSimpleName("Hash") // Exists only while a hash is computed.
            .and()
            .areDeclaredInClassesThat()
            .doNotHaveSimpleName("MultiPaxosTiming") // No core: it remembers what to send again, and when.
            .and()
            .areDeclaredInClassesThat()
            .doNotHaveSimpleName("ZabTiming") // No core: it remembers who is heard, and how often elections fail.
            .and()
            .areDeclaredInClassesThat()
            .haveNameNotMatching(".*MultiPaxosFlowControl.*") // No core: it remembers what is in flight.
            .and()
            .areDeclaredInClassesThat()
            .haveSimpleNameNotEndingWith("Builder") // Generated with the withX methods, which do not use it.
            .should()
            .beFinal();
}
