package dev.quorate.server;

import dev.quorate.server.admin.Response;
import dev.quorate.server.protocols.SupportedProtocols;
import dev.quorate.server.snapshots.Pace;
import dev.quorate.server.storage.Disk;
import dev.quorate.server.storage.Options;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * What the {@link ServerParts} take from the machine that they run on. A simulation replaces all of it.
 *
 * @param storage the sizes of the files in the data folder
 * @param paxosWindow {@link SupportedProtocols#PAXOS_WINDOW}, unless a simulation scales it down with the log
 * @param diskThread writes the log, one task at a time
 * @param background writes, reads and sends snapshots; there are only a few tasks at a time
 * @param pace creates a speed limit, for writing snapshots or for sending them
 * @param random numbers that nobody can guess; any thread may draw them
 * @param millis the time of day, in milliseconds since 1970
 * @param batch receives the number of records that a task of the disk thread has made durable, if there were any
 * @param load how much the server has done so far
 */
public record Host(
        Disk disk,
        Options storage,
        int paxosWindow,
        Executor diskThread,
        Executor background,
        Supplier<Pace> pace,
        RandomGenerator random,
        LongSupplier millis,
        LongConsumer batch,
        Supplier<Response.Load> load) {}
