package dev.quorate.kv;

/**
 * The information that a replica keeps about a client's session.
 *
 * @param used the log index of the session's last command
 * @param sequence the number of the last request that took effect; 0 if there was none
 * @param answer the answer to that request or, if there was none, to the command that opened the session
 */
public record Session(long used, long sequence, Answer answer) {
    public Session {
        State.check(used > 0, "a session is used from its first command on");
        State.check(sequence >= 0, "a sequence number is not negative");
        State.check(
                sequence == 0 ? answer instanceof Answer.Registered : answer instanceof Answer.Done,
                "a session keeps the answer to its last request");
    }
}
