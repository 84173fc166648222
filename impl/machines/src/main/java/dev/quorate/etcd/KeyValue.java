package dev.quorate.etcd;

/**
 * A key at some revision. Keys and values are bytes, one character for each (ISO-8859-1), like the name of a {@link
 * dev.quorate.core.Command}. So they are sorted like bytes.
 *
 * @param createRevision the revision that created the key
 * @param modRevision the revision that changed it last
 * @param version the number of changes since it was created; 0 if the key does not exist
 * @param lease the lease that it is attached to, or 0
 */
public record KeyValue(String key, String value, long createRevision, long modRevision, long version, long lease) {
    /** A key that does not exist, and never did as far as the store knows. */
    public static KeyValue absent(String key) {
        return deleted(key, 0);
    }

    /** A key that this revision has deleted. */
    public static KeyValue deleted(String key, long revision) {
        return new KeyValue(key, "", 0, revision, 0, 0);
    }

    public boolean exists() {
        return version > 0;
    }

    public KeyValue withoutValue() {
        return new KeyValue(key, "", createRevision, modRevision, version, lease);
    }
}
