package dev.quorate.etcd;

/**
 * A change of a key, which clients may watch. It is a deletion if {@code now} does not exist.
 *
 * @param now the key after the change; its {@link KeyValue#modRevision} is the revision of the change
 * @param before the key before the change; does not exist if the change created it
 */
public record Event(KeyValue now, KeyValue before) {
    public long revision() {
        return now.modRevision();
    }

    public String key() {
        return now.key();
    }
}
