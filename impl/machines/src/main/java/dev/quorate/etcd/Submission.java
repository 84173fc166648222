package dev.quorate.etcd;

/**
 * A command in the log: a request, and the server that has submitted it. A server may submit a request again, for example
 * because the leader has failed. The state machine recognizes the second one by its number, and ignores it.
 *
 * @param connection the server's connection, from {@link Answer.Opened}; or 0 for a request that may take effect again
 * @param number counts the requests of this connection from 1. A request takes effect only directly after the one before
 *     it. Without a connection, any number that distinguishes this submission from others
 */
public record Submission(long connection, long number, Request request) {}
