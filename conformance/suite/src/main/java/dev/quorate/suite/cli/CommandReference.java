package dev.quorate.suite.cli;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** Prints the help of all commands as one page. A release contains it as {@code conformance/COMMANDS.md}. */
public final class CommandReference {
    private CommandReference() {}

    public static void main(String[] arguments) {
        System.out.print(text());
    }

    /** The page, in Markdown. */
    public static String text() {
        StringBuilder text = new StringBuilder("# Commands\n\nWhat each command says with `--help`.\n");
        add(text, "##", Quorate.commandLine(List.of()));
        return text.toString();
    }

    private static void add(StringBuilder text, String heading, CommandLine parent) {
        for (CommandLine command : parent.getSubcommands().values()) {
            text.append("\n%s %s\n\n```\n%s```\n"
                    .formatted(heading, command.getCommandSpec().qualifiedName(), command.getUsageMessage(Ansi.OFF)));
            add(text, "###", command);
        }
    }
}
