package dev.quorate.course.cli;

import dev.quorate.suite.cli.HelpTest;

class CourseHelpTest extends HelpTest {}
