package dev.quorate.suite.cli;

import picocli.CommandLine.Command;

/** Groups the benchmarks. The module torture adds those that need a cluster. */
@Command(
        name = "bench",
        mixinStandardHelpOptions = true,
        subcommands = SpreadCommand.class,
        synopsisSubcommandLabel = "WHAT",
        description = "Measure the speed of clusters and gossip.")
final class BenchCommand {}
