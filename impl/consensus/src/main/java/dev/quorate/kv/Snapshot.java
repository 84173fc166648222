package dev.quorate.kv;

import dev.quorate.kv.Answer.Done;
import dev.quorate.kv.Answer.Registered;
import dev.quorate.kv.Operation.Outcome;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * Writes a state as words, and reads it again:
 *
 * <pre>
 *     restore APPLIED REGISTERED SESSIONS {ID USED SEQUENCE [INDEX OUTCOME]} {KEY VALUE}
 * </pre>
 *
 * SESSIONS is the number of sessions. INDEX and OUTCOME are left out if SEQUENCE is 0. OUTCOME is {@code ok} or
 * {@code no}, or {@code ok=} or {@code no=} and the value if there is one. Equal states have equal words.
 */
final class Snapshot {
    private Snapshot() {}

    static List<String> write(State s) {
        List<String> words = new ArrayList<>();
        add(words, "restore", s.applied(), s.registered(), s.sessions().size());
        s.sessions().forEach((id, session) -> {
            add(words, id, session.used(), session.sequence());
            if (session.answer() instanceof Done done) {
                String ok = done.outcome().done() ? "ok" : "no";
                add(words, done.index(), done.outcome().value().isPresent() ? ok + "=" : ok);
                done.outcome().value().ifPresent(words::add);
            }
        });
        s.store().values().forEach((key, value) -> add(words, key, value));
        return words;
    }

    private static void add(List<String> words, Object... more) {
        for (Object word : more) {
            words.add(word.toString());
        }
    }

    /** Reads the words after the first one. */
    static State read(Iterator<String> words) {
        long applied = number(words);
        long registered = number(words);
        long count = number(words);
        PSortedMap<Long, Session> sessions = TreePMap.empty();
        for (long i = 0; i < count; i++) {
            long id = number(words);
            sessions = sessions.plus(id, session(id, words));
        }
        PSortedMap<String, String> values = TreePMap.empty();
        while (words.hasNext()) {
            values = values.plus(words.next(), words.next());
        }
        return new State(applied, registered, sessions, new Store(values));
    }

    private static Session session(long id, Iterator<String> words) {
        long used = number(words);
        long sequence = number(words);
        if (sequence == 0) {
            return new Session(used, sequence, new Registered(id));
        }
        long index = number(words);
        String ok = words.next();
        Optional<String> value = ok.endsWith("=") ? Optional.of(words.next()) : Optional.empty();
        return new Session(used, sequence, new Done(index, new Outcome(ok.startsWith("ok"), value)));
    }

    private static long number(Iterator<String> words) {
        return Long.parseLong(words.next());
    }
}
