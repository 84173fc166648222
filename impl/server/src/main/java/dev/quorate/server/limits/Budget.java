package dev.quorate.server.limits;

/**
 * How a server divides its heap, in bytes. The state counts twice, because a snapshot or a backup keeps an old one.
 *
 * @param quota the keys or znodes, with their history. Beyond it, writes are refused
 * @param log the entries of the log. Beyond it, new entries wait for a snapshot
 * @param requests the requests that have been read, and have no answer yet. Beyond it, no request is read
 * @param writes the part of them that is on its way through the log. The quota sees a write only when it is applied
 * @param answers the answers and events that clients have not read yet. Beyond it, long ones are not built. One answer may
 *     take all of it
 * @param watches the watches of all clients. gRPC's open streams have as much. Beyond it, new ones are refused
 * @param messages the messages from other servers that wait. The queue to each other server has as much. Beyond it,
 *     messages are dropped, and the protocol repeats them
 */
public record Budget(long quota, long log, long requests, long writes, long answers, long watches, long messages) {
    /** For servers that share their heap with others, as in tests. */
    public static final Budget WITHOUT_QUOTA =
            of(1L << 30).withQuota(Long.MAX_VALUE).withLog(Long.MAX_VALUE);

    /** The budget for a heap. The parts fit into it only if they are not all full at once. */
    public static Budget of(long heap) {
        long part = heap / 32;
        return new Budget(8 * part, 5 * part, part, Math.min(part, 4 << 20), 4 * part, 2 * part, part);
    }

    public Budget withQuota(long bytes) {
        return new Budget(bytes, log, requests, writes, answers, watches, messages);
    }

    public Budget withLog(long bytes) {
        return new Budget(quota, bytes, requests, writes, answers, watches, messages);
    }
}
