package dev.quorate.prover.cli;

import dev.quorate.suite.cli.HelpTest;

class ProverHelpTest extends HelpTest {}
