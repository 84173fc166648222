package dev.quorate.prover.logic;

/** TEMPORARY. */
public final class Debug {
    public static final ThreadLocal<String> CURRENT = ThreadLocal.withInitial(() -> "");
    private static final java.util.concurrent.atomic.AtomicInteger COUNT =
            new java.util.concurrent.atomic.AtomicInteger();

    static void log(String script, int setting, int steps, Object status, long start) {
        int n = COUNT.incrementAndGet();
        System.err.printf(
                "#%d %s setting %d limit %d size %d: %s %d ms%n",
                n, CURRENT.get(), setting, steps, script.length(), status, (System.nanoTime() - start) / 1000000);
        try {
            if (!System.getProperty("smt").isEmpty())
                java.nio.file.Files.writeString(
                        java.nio.file.Path.of(System.getProperty("smt"), n + ".smt2"), script + "(check-sat)\n");
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
