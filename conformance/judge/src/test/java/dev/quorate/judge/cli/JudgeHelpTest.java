package dev.quorate.judge.cli;

import dev.quorate.suite.cli.HelpTest;

class JudgeHelpTest extends HelpTest {}
