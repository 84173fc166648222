package dev.quorate.conformance.server.cli;

import dev.quorate.server.cli.ServerCommands;
import dev.quorate.suite.cli.Quorate;
import java.util.Collection;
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
        add(
                text,
                "##",
                Quorate.commandLine(List.of()).getSubcommands().values().stream()
                        .filter(command -> Quorate.has(command.getCommandName()))
                        .toList());
        CommandLine server =
                new CommandLine(CommandLine.Model.CommandSpec.create().name("quorate"));
        ServerCommands.all().forEach(command -> server.addSubcommand(command.getCommandName(), command));
        add(text, "##", server.getSubcommands().values());
        return text.toString();
    }

    private static void add(StringBuilder text, String heading, Collection<CommandLine> commands) {
        for (CommandLine command : commands) {
            text.append("\n%s %s\n\n```\n%s```\n"
                    .formatted(heading, command.getCommandSpec().qualifiedName(), command.getUsageMessage(Ansi.OFF)));
            add(text, "###", command.getSubcommands().values());
        }
    }
}
