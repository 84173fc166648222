package dev.quorate.conformance.server.watches.zookeeper;

import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.Answer.Answers;
import dev.quorate.zookeeper.Answer.Changed;
import dev.quorate.zookeeper.Answer.Children;
import dev.quorate.zookeeper.Answer.Created;
import dev.quorate.zookeeper.Answer.Data;
import dev.quorate.zookeeper.Answer.Exists;
import dev.quorate.zookeeper.Stat;
import java.util.function.UnaryOperator;

/** Changes the numbers in answers. */
final class Stats {
    /** A client gets no numbers if it creates a znode together with other operations. */
    static final Stat NONE = new Stat(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    private Stats() {}

    /** Clients do not know when a transaction took place, so times cannot be checked. */
    static Answer withoutTimes(Answer answer) {
        return map(
                answer,
                stat -> new Stat(
                        stat.czxid(),
                        stat.mzxid(),
                        0,
                        0,
                        stat.version(),
                        stat.cversion(),
                        stat.aversion(),
                        stat.ephemeralOwner(),
                        stat.dataLength(),
                        stat.numChildren(),
                        stat.pzxid()));
    }

    static Answer map(Answer answer, UnaryOperator<Stat> change) {
        return switch (answer) {
            case Created created -> new Created(created.path(), change.apply(created.stat()));
            case Changed changed -> new Changed(change.apply(changed.stat()));
            case Data data -> new Data(data.data(), change.apply(data.stat()));
            case Exists exists -> new Exists(change.apply(exists.stat()));
            case Children children -> new Children(children.names(), change.apply(children.stat()));
            case Answers several ->
                new Answers(several.answers().stream()
                        .map(one -> one instanceof Created ? map(one, stat -> NONE) : map(one, change))
                        .toList());
            default -> answer;
        };
    }
}
