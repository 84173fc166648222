package dev.quorate.mutants;

import dev.quorate.suite.cli.HelpTest;

class MutantsHelpTest extends HelpTest {}
