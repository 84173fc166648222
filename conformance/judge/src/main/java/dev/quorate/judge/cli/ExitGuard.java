package dev.quorate.judge.cli;

import dev.quorate.checker.verdict.Status;
import dev.quorate.harness.search.Watchdog;
import java.io.PrintStream;
import java.util.Arrays;

/** Keeps judged code that calls {@code System.exit(0)} from ending the command with the status of a pass. */
final class ExitGuard {
    private static final String OWN_MAIN = "dev.quorate.suite.cli.Quorate.main";

    private ExitGuard() {}

    /** Guards the rest of this JVM's life, if that is the JVM of the command line and not of a test. */
    static void install() {
        StackTraceElement[] stack = Thread.currentThread().getStackTrace();
        if (nameOf(stack[stack.length - 1]).equals(OWN_MAIN)) {
            // The exercise redirects this stream while the student's code runs.
            PrintStream errors = System.err;
            Runtime.getRuntime().addShutdownHook(new Thread(() -> check(errors), "exit guard"));
        }
    }

    private static void check(PrintStream errors) {
        for (StackTraceElement[] stack : Thread.getAllStackTraces().values()) {
            // A signal, such as that of Ctrl-C, does not pass through this method.
            boolean exits = Arrays.stream(stack).map(ExitGuard::nameOf).anyMatch("java.lang.Runtime.exit"::equals);
            if (exits && !Watchdog.placeOf(stack).startsWith(" at Quorate.java:")) {
                errors.println("The judged code has called System.exit" + Watchdog.placeOf(stack) + ".");
                Runtime.getRuntime().halt(Status.BAD_INPUT.exitStatus());
            }
        }
    }

    private static String nameOf(StackTraceElement frame) {
        return frame.getClassName() + "." + frame.getMethodName();
    }
}
