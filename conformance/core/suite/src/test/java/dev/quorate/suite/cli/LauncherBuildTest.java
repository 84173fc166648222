package dev.quorate.suite.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.quorate.checker.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A check of stale classes would be a wrong "ok". Like Maven, the stand-in keeps a newer class, and an equal jar. */
@Tag("long")
class LauncherBuildTest {
    private static final String CLONE = """
            set -euo pipefail
            shopt -s nullglob
            home=$PWD
            mkdir -p impl/m/src/{main,test}/java conformance/core specs/abstract
            echo '<version>1</version>' > pom.xml
            touch quorate {impl,impl/m,conformance,conformance/core}/pom.xml specs/abstract/TraceLog.tla
            src=impl/m/src code=impl/m/src/main/java/Code target=impl/m/target
            echo first > $code && echo older > backup && touch -t 200001010000 backup
            cp -R impl/m/src other && echo other > other/main/java/Code
            touch far && ln -s $home/far impl/m/src/main/java/Link
            source "$1"
            # The clock of a file system may tick only every few milliseconds.
            tick() { touch mark; until touch now && [[ $(find now -newer mark) ]]; do :; done; }
            mvn() {
                [[ $* != *-v ]] || return 0
                tick
                mkdir -p $target/classes
                if [[ ! $(find $target/classes -type f -newer $code) ]]; then
                    mkdir -p $target/generated-sources && touch $target/generated-sources && cp $code read
                    tick && eval "$meanwhile" && tick
                    cp read $target/classes/Code.class
                fi
                cmp -s $target/classes/Code.class $target/quorate-m-1.jar || cp $target/classes/Code.class $target/quorate-m-1.jar
                printf %s "$home/$target/quorate-m-1.jar" > $target/classpath
                echo -n 'built, ' >> log
                [[ ! -f stop ]] || { rm stop && echo half > $target/quorate-m-1.jar && false; }
            }
            fail() { exit 2; }
            interrupted() { touch stop && if build "$1"; then exit 1; fi; }
            meanwhile=$2 && tick && $4 impl/m 2> /dev/null
            meanwhile=: && eval "$3" && tick && build impl/m 2> /dev/null
            tick && build impl/m 2> /dev/null
            cat log $target/quorate-m-1.jar
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            build | :                  | :                                 | built, first
            build | :                  | echo newer > $code                | built, built, newer
            build | echo newer > $code | :                                 | built, built, newer
            build | :                  | mv backup $code                   | built, built, older
            build | :                  | cp -p backup $code                | built, built, older
            build | :                  | touch specs/abstract/TraceLog.tla | built, built, first
            build | :                  | touch $code                       | built, built, first
            build | :                  | touch impl/m/src/test/java/Test   | built, first
            build | :                  | touch far                         | built, built, first
            build | :                  | mv $src old && mv other $src      | built, built, other
            interrupted | :            | :                                 | built, built, first
            mvn   | :                  | :                                 | built, first
            mvn   | echo newer > $code | :                                 | built, built, newer
            mvn   | echo newer > $code | cp $code $target/classes/*.class  | built, built, newer
            """)
    void theJarHasThePresentSource(
            String firstBuild, String duringBuild, String afterBuild, String expected, @TempDir Path home)
            throws IOException {
        Path script =
                Repository.ROOT.resolve("conformance/core/launcher/modules").toAbsolutePath();
        Process bash = new ProcessBuilder(
                        "bash", "-c", CLONE, "bash", script.toString(), duringBuild, afterBuild, firstBuild)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .start();
        assertEquals(expected, new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());
    }
}
