package dev.quorate.server.cli;

import dev.quorate.server.UsageException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Stack;
import picocli.CommandLine;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** The commands that run, use and manage a cluster. They need neither specs nor TLC. */
public final class ServerCommands {
    static final int FAILED = ExitCode.SOFTWARE;

    /** Exit status if no server answered in time, or the outcome is unknown. */
    static final int UNDECIDED = 3;

    private ServerCommands() {}

    /** Runs a command and ends the JVM with its exit status. */
    public static void main(String[] arguments) {
        System.exit(run(arguments));
    }

    /** Runs a command and returns its exit status. */
    public static int run(String... arguments) {
        CommandLine command = command(arguments[0]).setCommandName("quorate " + arguments[0]);
        setVersion(command);
        return command.execute(Arrays.copyOfRange(arguments, 1, arguments.length));
    }

    private static void setVersion(CommandLine command) {
        command.getCommandSpec()
                .version("Quorate " + ServerCommands.class.getPackage().getImplementationVersion());
        command.getSubcommands().values().forEach(ServerCommands::setVersion);
    }

    /** All commands, to be added to a larger command line. */
    public static List<CommandLine> all() {
        return List.of(command("serve"), command("client"), command("admin"));
    }

    /**
     * Creates only the command that is needed. A client that reads a key should not wait for a server's classes to
     * load.
     */
    private static CommandLine command(String name) {
        Object command = switch (name) {
            case "serve" -> new ServeCommand();
            case "client" -> new ClientCommand();
            case "admin" -> new AdminCommand();
            default -> throw new IllegalArgumentException("unknown command: " + name);
        };
        CommandSpec spec = CommandSpec.forAnnotatedObject(command);
        return new CommandLine(name.equals("client") ? spec : spec.preprocessor(ServerCommands::dropByteOrderMark))
                .setExpandAtFiles(!name.equals("client"))
                .registerConverter(String.class, ServerCommands::decoded)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler(ServerCommands::explain);
    }

    /** Some editors begin an {@code @file} with this mark. Returns false, so that the arguments are parsed as usual. */
    @SuppressWarnings("JdkObsolete") // The type is picocli's.
    private static boolean dropByteOrderMark(
            Stack<String> arguments, CommandSpec command, ArgSpec none, Map<String, Object> info) {
        arguments.remove("\uFEFF");
        arguments.replaceAll(argument -> argument.replaceFirst("^\uFEFF", ""));
        return false;
    }

    /** The JVM turns all bytes that its locale does not know into one character. Different keys would be the same. */
    private static String decoded(String argument) {
        if (argument.contains("\uFFFD")) {
            throw new CommandLine.TypeConversionException("it is no text in this locale; try LC_ALL=C.UTF-8");
        }
        return argument;
    }

    /** Prints one line for errors that the user can fix, and a stack trace only for bugs in Quorate. */
    private static int explain(Exception e, CommandLine command, CommandLine.ParseResult parsed) {
        PrintWriter err = command.getErr();
        if (e instanceof UsageException) {
            err.println(e.getMessage());
            return ExitCode.USAGE;
        } else if (e instanceof UncheckedIOException) {
            err.println(e.getMessage());
            return UNDECIDED;
        }
        err.println("quorate failed because of a bug in Quorate:");
        e.printStackTrace(err);
        return UNDECIDED;
    }

    @SuppressWarnings("AnnotateFormatMethod")
    static void say(String format, Object... arguments) {
        System.out.println(String.format(Locale.ROOT, format, arguments));
    }
}
