package dev.quorate.server.service;

import io.netty.util.concurrent.EventExecutor;
import java.security.SecureRandom;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * What a front end takes from the machine that it runs on. A simulation replaces all of it.
 *
 * @param thread runs the front end and all its connections
 * @param random numbers that nobody can guess
 * @param millis the time of day, in milliseconds since 1970
 */
public record FrontEndHost(EventExecutor thread, RandomGenerator random, LongSupplier millis) {
    /** This machine, with one of its threads. */
    public static FrontEndHost of(EventExecutor thread) {
        return new FrontEndHost(thread, new SecureRandom(), System::currentTimeMillis);
    }

    /** A monotonic time, in nanoseconds. */
    public long nanos() {
        return thread.ticker().nanoTime();
    }
}
