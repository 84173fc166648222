package dev.quorate.prover.logic;

import java.util.concurrent.atomic.AtomicLong;

/** TEMPORARY. */
public final class Debug {
    public static final ThreadLocal<String> CURRENT = ThreadLocal.withInitial(() -> "");
    static final AtomicLong Z = new AtomicLong(),
            M = new AtomicLong(),
            S = new AtomicLong(),
            A = new AtomicLong(),
            I = new AtomicLong();

    static {
        if (System.getProperty("smt") != null)
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(() -> System.err.printf(
                            "init %d z3 %d model %d search %d add %d%n",
                            I.get() / 1000000,
                            Z.get() / 1000000,
                            M.get() / 1000000,
                            S.get() / 1000000,
                            A.get() / 1000000)));
    }

    static final java.util.Map<Object, Integer> N = new java.util.HashMap<>();

    static synchronized String show(Term t) {
        if (t.isLiteral()) return t.value().toString();
        String h = t.kind() == Term.Kind.APPLICATION
                ? "f" + N.computeIfAbsent(t.symbol(), k -> N.size())
                : t.kind().toString().substring(0, 2);
        return t.operands().isEmpty()
                ? h
                : h + t.operands().stream().map(Debug::show).toList().toString().replace(", ", " ");
    }

    static void log(String what, long start) {
        System.err.printf("# %s: %s %d ms%n", CURRENT.get(), what, (System.nanoTime() - start) / 1000000);
    }
}
