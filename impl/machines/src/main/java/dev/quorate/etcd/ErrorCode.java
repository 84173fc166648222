package dev.quorate.etcd;

/** Why a request has failed. */
public enum ErrorCode {
    EMPTY_KEY("key is not provided"),
    KEY_NOT_FOUND("key not found"),
    VALUE_PROVIDED("value is provided"),
    LEASE_PROVIDED("lease is provided"),
    DUPLICATE_KEY("duplicate key given in txn request"),
    COMPACTED("mvcc: required revision has been compacted"),
    FUTURE_REVISION("mvcc: required revision is a future revision"),
    LEASE_NOT_FOUND("requested lease not found"),
    LEASE_EXISTS("lease already exists"),
    LEASE_TTL_TOO_LARGE("too large lease TTL"),
    /** The server must open a new connection. The request had no effect, and its client may repeat it. */
    CONNECTION_CLOSED("connection closed"),
    /** The request costs more than its server has expected. It had no effect, and may be repeated. */
    TOO_EXPENSIVE("too many requests");

    private final String text;

    ErrorCode(String text) {
        this.text = text;
    }

    /** etcd's message after {@code etcdserver: }. */
    public String text() {
        return text;
    }
}
