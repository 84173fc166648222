package dev.quorate.server.replica;

import dev.quorate.server.storage.ClusterIdentity;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;

/**
 * What each server tells the others about itself, every few seconds.
 *
 * @param index how far it has applied the log
 * @param digest the digest of its state there
 * @param version the newest version of a cluster that its release knows
 */
record Report(long index, long digest, long quota, int version) {
    /** Later releases may append fields. The release of the first version has none for it. */
    static Report read(Decoder in) {
        return new Report(
                in.counter(), in.number(), in.number(), in.hasMore() ? in.natural() : ClusterIdentity.FIRST_VERSION);
    }

    byte[] toBytes() {
        return Service.Kind.DIGESTS
                .begin(new Encoder())
                .number(index)
                .number(digest)
                .number(quota)
                .number(version)
                .toBytes();
    }
}
