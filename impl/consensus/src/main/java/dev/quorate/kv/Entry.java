package dev.quorate.kv;

import dev.quorate.core.Command;
import dev.quorate.kv.Operation.CompareAndSet;
import dev.quorate.kv.Operation.Delete;
import dev.quorate.kv.Operation.Get;
import dev.quorate.kv.Operation.Put;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * A log entry of the key-value store. A protocol sees it only as a {@link Command}, whose name can be read back into the
 * entry. It consists of words:
 *
 * <pre>
 *     register c3.1          client 3 opens a session, its first attempt
 *     5.7 put x 1            request 7 of session 5
 *     5.8 get x
 *     5.9 cas x 1 2          if x is 1, set it to 2
 *     5.10 create x 1        if x has no value, set it to 1
 *     5.11 delete x
 *     restore 17 5 ...       a whole state, in place of the 17 commands that led to it
 * </pre>
 */
public sealed interface Entry {
    /**
     * A client opens a session.
     *
     * @param name a name by which the client recognizes the answer; clients that register at the same time need
     *     different names
     */
    record Register(String name) implements Entry {}

    /**
     * A client's request. Two requests with the same session and sequence number are the same request, sent twice.
     *
     * @param session the client's session
     * @param sequence the number of the request within the session, from 1
     */
    record Request(long session, long sequence, Operation operation) implements Entry {
        public Request {
            State.check(session > 0 && sequence > 0, "sessions and requests are counted from 1");
        }
    }

    /** A whole state, in place of the commands that led to it. A condensed log starts with it. */
    record Restore(State state) implements Entry {}

    /**
     * This entry as a command for the log.
     *
     * @throws IllegalArgumentException if a name, a key or a value is not a word
     */
    default Command command() {
        List<String> words = words();
        State.check(
                words.stream().noneMatch(word -> word.isEmpty() || word.indexOf(' ') >= 0),
                "names, keys and values are words");
        return new Command(String.join(" ", words));
    }

    private List<String> words() {
        if (this instanceof Register register) {
            return List.of("register", register.name());
        } else if (this instanceof Restore restore) {
            return Snapshot.write(restore.state());
        }
        Request request = (Request) this;
        String number = request.session() + "." + request.sequence();
        Operation operation = request.operation();
        if (operation instanceof Put put) {
            return List.of(number, "put", put.key(), put.value());
        } else if (operation instanceof CompareAndSet cas) {
            return cas.expected().isPresent()
                    ? List.of(number, "cas", cas.key(), cas.expected().get(), cas.value())
                    : List.of(number, "create", cas.key(), cas.value());
        }
        return List.of(number, operation instanceof Get ? "get" : "delete", operation.key());
    }

    /**
     * Reads a command. The result is empty if its first word starts no entry, for example in a protocol's no-op. A
     * malformed entry causes an exception.
     */
    static Optional<Entry> read(Command command) {
        Iterator<String> words = List.of(command.name().split(" ", -1)).iterator();
        String first = words.next();
        int dot = first.indexOf('.');
        if (first.equals("register")) {
            return Optional.of(new Register(words.next()));
        } else if (first.equals("restore")) {
            return Optional.of(new Restore(Snapshot.read(words)));
        } else if (dot < 0) {
            return Optional.empty();
        }
        return Optional.of(new Request(
                Long.parseLong(first.substring(0, dot)), Long.parseLong(first.substring(dot + 1)), operation(words)));
    }

    private static Operation operation(Iterator<String> words) {
        String name = words.next();
        return switch (name) {
            case "get" -> new Get(words.next());
            case "put" -> new Put(words.next(), words.next());
            case "cas" -> new CompareAndSet(words.next(), Optional.of(words.next()), words.next());
            case "create" -> new CompareAndSet(words.next(), Optional.empty(), words.next());
            case "delete" -> new Delete(words.next());
            default -> throw new IllegalArgumentException("unknown operation: " + name);
        };
    }
}
