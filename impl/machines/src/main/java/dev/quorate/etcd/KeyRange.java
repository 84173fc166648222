package dev.quorate.etcd;

/**
 * A key or a range of keys, in etcd's encoding.
 *
 * @param key the key, or the first key of the range
 * @param end empty for a single key; a zero byte for all keys from {@code key} on; otherwise the key after the range
 */
public record KeyRange(String key, String end) {
    static final String NO_END = "\0";

    public static KeyRange of(String key) {
        return new KeyRange(key, "");
    }

    public boolean isSingleKey() {
        return end.isEmpty();
    }

    public boolean contains(String other) {
        return isSingleKey()
                ? other.equals(key)
                : other.compareTo(key) >= 0 && (end.equals(NO_END) || other.compareTo(end) < 0);
    }

    /** A text with which all keys of this range begin. */
    String prefix() {
        return isSingleKey() ? key : end.equals(NO_END) ? "" : commonPrefix(key, end);
    }

    static String commonPrefix(String one, String other) {
        int length = 0;
        while (length < Math.min(one.length(), other.length()) && one.charAt(length) == other.charAt(length)) {
            length++;
        }
        return one.substring(0, length);
    }
}
