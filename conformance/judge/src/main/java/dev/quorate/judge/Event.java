package dev.quorate.judge;

/**
 * Something that happens in a run.
 *
 * @param node where it happens, or {@link #ALL}
 * @param argument see {@link Verb.Argument}; for a partition or a view, a set of nodes as bits
 * @param letter the message that arrives; null for any other verb
 */
record Event(Verb verb, int node, int argument, Letter letter) {
    /** In place of a node: the event concerns the whole cluster. */
    static final int ALL = 0;

    Event(Verb verb, int node, int argument) {
        this(verb, node, argument, null);
    }

    static Event arrival(Letter letter) {
        return new Event(Verb.DELIVER, letter.receiver, letter.sender, letter);
    }

    /** The event without its values: its verb, or the type of its message. */
    String kind() {
        return letter != null ? Letter.kindOf(letter.text()) : (verb == Verb.TIMEOUT ? Verb.TICK : verb).word();
    }
}
