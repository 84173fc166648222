package dev.quorate.toolkit.cli;

import dev.quorate.suite.cli.HelpTest;

class ToolkitHelpTest extends HelpTest {}
