package dev.quorate.server.service;

import dev.quorate.core.Command;
import dev.quorate.core.NodeId;
import dev.quorate.forwarding.Message;
import dev.quorate.forwarding.Message.Confirmation;
import dev.quorate.forwarding.Message.Forward;
import dev.quorate.forwarding.Message.Question;
import dev.quorate.server.turns.Network;
import dev.quorate.server.turns.Service;
import dev.quorate.server.wire.Decoder;
import dev.quorate.server.wire.Encoder;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sends and reads the messages that servers exchange for their clients. The connection names sender and receiver. */
final class ForwardingCodec {
    // The kinds of messages.
    private static final int FORWARD = 0;
    private static final int QUESTION = 1;
    private static final int CONFIRMATION = 2;

    /** A message contains commands of about this many bytes. */
    private static final int MESSAGE_BYTES = 1 << 20;

    private final Network network;
    private final Encoder encoder = new Encoder();

    ForwardingCodec(Network network) {
        this.network = network;
    }

    void send(Forward m) {
        List<Command> all = m.commands();
        for (int from = 0, to = 0; from < all.size(); from = to) {
            for (long bytes = 0; to < all.size() && bytes < MESSAGE_BYTES; to++) {
                bytes += all.get(to).name().length();
            }
            begin(FORWARD).all(all.subList(from, to), (out, command) -> out.bytes(command.name()));
            network.send(m.to(), encoder.toBytes());
        }
    }

    void send(Question m) {
        begin(QUESTION).number(m.life()).number(m.number());
        encoder.all(m.signs(), Encoder::number).all(m.wanted(), Encoder::number);
        network.send(m.to(), encoder.toBytes());
    }

    void send(Confirmation m) {
        begin(CONFIRMATION).number(m.life()).number(m.number()).number(m.index());
        encoder.all(m.remaining().entrySet(), (out, x) -> out.number(x.getKey()).number(x.getValue()));
        network.send(m.to(), encoder.toBytes());
    }

    private Encoder begin(int kind) {
        return Service.Kind.CLIENTS.begin(encoder).number(kind);
    }

    static Message read(NodeId from, NodeId to, Decoder in) {
        Message message = switch (in.natural()) {
            case FORWARD -> new Forward(from, to, in.all(each -> new Command(each.bytes())));
            case QUESTION -> new Question(from, to, in.number(), in.number(), sessions(in), sessions(in));
            case CONFIRMATION -> new Confirmation(from, to, in.number(), in.number(), in.number(), remaining(in));
            default -> throw in.malformed("a kind of message");
        };
        in.end();
        return message;
    }

    private static Set<Long> sessions(Decoder in) {
        return new LinkedHashSet<>(in.all(Decoder::number));
    }

    private static Map<Long, Long> remaining(Decoder in) {
        Map<Long, Long> remaining = new HashMap<>();
        in.all(each -> Map.entry(each.number(), each.number())).forEach(x -> remaining.put(x.getKey(), x.getValue()));
        return remaining;
    }
}
