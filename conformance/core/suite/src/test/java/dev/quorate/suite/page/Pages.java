package dev.quorate.suite.page;

import dev.quorate.checker.Repository;
import dev.quorate.checker.trace.Itf;
import dev.quorate.checker.trace.Trace;
import dev.quorate.checker.trace.Traces;
import dev.quorate.harness.page.Sources;
import dev.quorate.harness.page.TracePage;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Pages of committed traces, for tests. */
final class Pages {
    private Pages() {}

    /** A page with these traces, such as {@code raft/figure-8}. */
    static String of(String... names) {
        return of(List.of(names).stream()
                .map(name -> Repository.TRACES.root().resolve(name + Traces.SUFFIX))
                .toList());
    }

    /** A page with the traces in these files. */
    static String of(List<Path> files) {
        Map<String, Trace> traces = new LinkedHashMap<>();
        files.forEach(
                file -> traces.put(Repository.TRACES.root().relativize(file).toString(), Itf.read(file)));
        return page().of(traces);
    }

    static TracePage page() {
        return new TracePage(
                new Sources(Optional.of(Repository.CATALOG), Repository.ROOT.resolve("impl/consensus/src/main/java")));
    }
}
