package dev.quorate.histories;

import java.util.ArrayList;
import java.util.List;
import us.bpsm.edn.Keyword;
import us.bpsm.edn.TaggedValue;
import us.bpsm.edn.parser.Parseable;
import us.bpsm.edn.parser.Parser;
import us.bpsm.edn.parser.Parsers;

/** Reads EDN, the data notation of Clojure and Jepsen. */
final class Edn {
    private Edn() {}

    static Parser parser() {
        return Parsers.newParser(Parsers.defaultConfiguration());
    }

    static Parseable parseable(String text) {
        return Parsers.newParseable(text);
    }

    /**
     * Converts a value that the EDN parser returned.
     *
     * @throws IllegalArgumentException if the value has a type that histories do not use
     */
    static Datum datum(Object value) {
        if (value instanceof Keyword keyword) {
            return new Datum.Text(keyword.toString());
        } else if (value instanceof List<?> list) {
            List<Datum> items = new ArrayList<>();
            list.forEach(item -> items.add(datum(item)));
            return new Datum.Items(items);
        }
        return Datum.of(value);
    }

    /** Removes the tag of a value. Newer versions of Jepsen tag each event with the name of its record class. */
    static Object untagged(Object value) {
        return value instanceof TaggedValue tagged ? tagged.getValue() : value;
    }
}
