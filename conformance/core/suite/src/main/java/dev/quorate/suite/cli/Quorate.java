package dev.quorate.suite.cli;

import dev.quorate.checker.model.BadInputException;
import dev.quorate.checker.verdict.Status;
import dev.quorate.histories.InvalidHistoryException;
import java.io.File;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model;
import picocli.CommandLine.Model.OptionSpec;

/** The {@code quorate} command line. Each command has its own class. */
@Command(
        name = "quorate",
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "",
        footer = {
            "",
            "Run `quorate COMMAND --help` for the options of a command.",
            "Exit status: 0 as expected; 1 a check failed; 2 bad usage or bad input;",
            "3 undecided: something that was asked for has not been checked."
        })
public final class Quorate {
    private static final List<Class<?>> COMMANDS = List.of(
            DemoCommand.class,
            ShowCommand.class,
            ClaimsCommand.class,
            BugsCommand.class,
            VerifyCommand.class,
            CheckCommand.class,
            TlcCommand.class,
            ConformCommand.class,
            SimulateCommand.class,
            HistoryCommand.class,
            SpreadCommand.class);

    private Quorate() {}

    /** Runs a command and ends the JVM with its exit status. */
    public static void main(String[] arguments) {
        // The output is in English, and so are its numbers.
        Locale.setDefault(Locale.ROOT);
        System.exit(run(arguments));
    }

    /** Runs a command and returns its exit status. */
    public static int run(String... arguments) {
        for (String argument :
                Stream.of(arguments).takeWhile(each -> !each.equals("--")).toList()) {
            // picocli would print a stack trace.
            if (argument.startsWith("@") && new File(argument.substring(1)).isDirectory()) {
                Console.error(argument + ": expected a file with arguments, found a folder");
                return Status.BAD_INPUT.exitStatus();
            }
        }
        try {
            return commandLine(List.of(arguments)).execute(arguments.length == 0 ? new String[] {"--help"} : arguments);
        } catch (OutOfMemoryError e) {
            // The JVM would exit with the status of a failed check.
            System.err.println("quorate: out of memory; try again with JAVA_TOOL_OPTIONS=-Xmx8g, or more");
            return Status.UNDECIDED.exitStatus();
        } catch (StackOverflowError | AssertionError | LinkageError e) {
            System.err.println("quorate: internal error; please report it with this stack trace:");
            e.printStackTrace(System.err);
            return Status.UNDECIDED.exitStatus();
        }
    }

    /**
     * Creates the command line with the commands of the core and of its {@link Part parts}. Commands take long to create,
     * so the others are left out if the arguments begin with one.
     */
    public static CommandLine commandLine(List<String> arguments) {
        CommandLine all = new CommandLine(new Quorate());
        List<Class<?>> named =
                commands().filter(type -> arguments.indexOf(nameOf(type)) == 0).toList();
        (named.isEmpty() ? commands().toList() : named).forEach(all::addSubcommand);
        all.getSubcommands()
                .forEach((name, command) -> command.getHelpSectionMap()
                        .put(
                                Model.UsageMessageSpec.SECTION_KEY_FOOTER,
                                help -> help.footer() + Help.notes(Inputs.home(), name)));
        if (named.isEmpty()) {
            addHelp(all);
        }
        all.setCaseInsensitiveEnumValuesAllowed(true).setExecutionExceptionHandler(Quorate::explain);
        // Options that show the help and the version, without a line each in the help.
        all.getCommandSpec()
                .addOption(OptionSpec.builder("-h", "--help")
                        .usageHelp(true)
                        .hidden(true)
                        .build())
                .addOption(OptionSpec.builder("-V", "--version")
                        .versionHelp(true)
                        .hidden(true)
                        .build());
        setVersion(all, "Quorate " + version());
        return all;
    }

    /** Whether a command is on the class path. */
    public static boolean has(String command) {
        return commands().map(Quorate::nameOf).anyMatch(command::equals);
    }

    private static Stream<Class<?>> commands() {
        return Stream.concat(COMMANDS.stream(), Part.all().stream().flatMap(part -> part.commands().stream()));
    }

    private static String nameOf(Class<?> command) {
        return command.getAnnotation(Command.class).name();
    }

    /** Lists all commands. Those that are not on the class path get a place, too, so that a typing error finds them. */
    private static void addHelp(CommandLine all) {
        List<Help.Entry> entries = Help.below(Inputs.home()).toList();
        for (Help.Entry entry : entries) {
            Runnable absent = () -> {
                throw new BadInputException(entry.name() + ": its module is not on the class path; use ./quorate");
            };
            if (!all.getSubcommands().containsKey(entry.name())) {
                Model.CommandSpec command = Model.CommandSpec.wrapWithoutInspection(absent);
                command.parser().unmatchedArgumentsAllowed(true);
                all.addSubcommand(entry.name(), command);
            }
        }
        if (!entries.isEmpty()) {
            all.getHelpSectionMap().put(Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> Help.text(entries));
        }
    }

    static String version() {
        String version = Quorate.class.getPackage().getImplementationVersion();
        return version == null ? "(not packaged)" : version;
    }

    private static void setVersion(CommandLine command, String version) {
        command.getCommandSpec().version(version);
        command.getSubcommands().values().forEach(each -> setVersion(each, version));
    }

    /** Prints one message if the user can fix the problem, and a stack trace only for bugs in Quorate. */
    private static int explain(Exception e, CommandLine command, CommandLine.ParseResult parsed) throws Exception {
        if (e instanceof BadInputException || e instanceof InvalidHistoryException) {
            Console.error(e.getMessage());
            return Status.BAD_INPUT.exitStatus();
        } else if (e instanceof UncheckedIOException) {
            Console.error(e.getMessage());
            return Status.UNDECIDED.exitStatus();
        }
        if (!isShuttingDown()) {
            Console.error("quorate: internal error; please report it with this stack trace:");
            e.printStackTrace(System.err);
        }
        return Status.UNDECIDED.exitStatus();
    }

    /** After Ctrl-C, temporary files vanish while they are in use. */
    private static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(new Thread());
            return false;
        } catch (IllegalStateException e) {
            return true;
        }
    }
}
