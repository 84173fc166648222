package dev.quorate.server;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Checks which packages depend on which: the disk, the network and the client library can be used alone. */
@ArchTag("long")
@AnalyzeClasses(packages = "dev.quorate.server", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    private static final String CORE = "dev.quorate.core..";
    private static final String NULLNESS = "org.jspecify.annotations";
    private static final String DISK = "dev.quorate.server.storage..";

    @ArchTest
    static final ArchRule THE_DISK_DEPENDS_ON_NOTHING = classes()
            .that()
            .resideInAPackage(DISK)
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(DISK, NULLNESS, "java..");

    /** Any package may encode values, so the encoder only depends on the core's names. */
    @ArchTest
    static final ArchRule ENCODING_DEPENDS_ON_THE_CORE_ONLY = classes()
            .that()
            .resideInAPackage("dev.quorate.server.wire..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("dev.quorate.server.wire..", CORE, NULLNESS, "java..");

    /** The network carries payloads without knowing what they mean. */
    @ArchTest
    static final ArchRule THE_NETWORK_DEPENDS_ON_THE_CORE_ONLY = classes()
            .that()
            .resideInAPackage("dev.quorate.server.peers..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "dev.quorate.server.peers..",
                    "dev.quorate.server.net..",
                    CORE,
                    NULLNESS,
                    "java..",
                    "javax..",
                    "com.sun.management",
                    "io.netty..",
                    "org.slf4j..");

    @ArchTest
    static final ArchRule DEPENDENCIES_POINT_ONE_WAY =
            slices().matching("dev.quorate.(**)").should().beFreeOfCycles();

    /** A client needs the messages and the network, but nothing of the server. */
    @ArchTest
    static final ArchRule CLIENTS_DO_NOT_DEPEND_ON_THE_SERVER = noClasses()
            .that()
            .haveNameMatching(".*\\.(admin\\..*|grpc\\..*|etcd\\.(EtcdClient|EtcdMethod).*)")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("dev.quorate.server", "dev.quorate.server.storage..", "dev.quorate.raft..");

    @ArchTest
    static void eachClassWithALockMeetsLincheck(JavaClasses all) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            List<String> tests =
                    files.map(file -> file.getFileName().toString()).toList();
            assertEquals(
                    List.of(),
                    all.stream()
                            .filter(type -> type.getMethods().stream()
                                    .anyMatch(method -> method.getModifiers().contains(JavaModifier.SYNCHRONIZED)))
                            .filter(type -> !tests.contains(type.getSimpleName() + "RaceTest.java"))
                            .toList());
        }
    }
}
