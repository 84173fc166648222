package dev.quorate.server.members;

import dev.quorate.core.NodeId;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;

/**
 * A server's message to another one about the cluster. A server that has not joined yet also names the servers that it
 * has heard.
 *
 * @param from the sender
 * @param term the sender's current term, ballot or epoch; 0 before it takes part
 * @param impaired see {@link dev.quorate.server.replica.Turns#isImpaired}
 * @param asks whether the sender wants an answer
 */
record Notice(NodeId from, Roster roster, long term, boolean impaired, boolean asks) {
    /** Whether the sender takes part in the protocol. */
    boolean hasJoined() {
        return sender().hasJoined();
    }

    /** The sender's entry about itself. */
    Member sender() {
        return roster.entry(from);
    }

    /** Whether the sender has heard that a server has this data folder. */
    boolean knows(NodeId id, long folder) {
        return roster.member(id).filter(member -> member.folder() == folder).isPresent();
    }

    /** Whether the sender could learn nothing about the other servers from a roster. */
    boolean knowsAllOf(Roster other) {
        return roster.merge(other).with(from, sender()).equals(roster);
    }

    byte[] encode() {
        Encoder out = Service.Kind.MEMBERS.begin(new Encoder());
        Roster.FORMAT.write(out, roster);
        return out.number(term).bool(impaired).bool(asks).toBytes();
    }

    /** Decodes what follows the first byte. */
    static Notice decode(NodeId from, Decoder in) {
        Notice notice = new Notice(from, Roster.FORMAT.read(in), in.counter(), in.bool(), in.bool());
        in.end();
        in.check(notice.roster.members().containsKey(from), "the sender among the members");
        return notice;
    }
}
