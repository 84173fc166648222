package dev.quorate.checker.randomspecs;

import dev.quorate.checker.randomspecs.Terms.Name;
import java.util.List;

/**
 * Draws expressions about functions whose domain changes, such as a bag of messages. All such maps of a spec have the
 * same kind of keys and entries. An entry holds the amount 1 or 2.
 */
record Maps(Keys keys, Entries entries, Bags bags) {
    /** For specs without a map. */
    static final Maps UNUSED = new Maps(Keys.POSITIONS, Entries.COUNTS, Bags.ABSENT);

    /**
     * The set {@code Keys}, and {@code Key(i)} for i in 0..2. The two often write the same key differently.
     *
     * <p>No set is a union with {@code [to : Node]} or the like. TLC sorts such a constant only when some expression
     * needs that, so the order of its steps depends on what it has evaluated before. The engine does not follow that.
     */
    enum Keys {
        /** The map is a sequence in some states. */
        POSITIONS("1..3", "i + 1"),
        NUMBERS("{2, 0, 1}", "i"),
        /** The map is a record. */
        STRINGS("{\"c\", \"a\", \"b\"}", "<<\"a\", \"b\", \"c\">>[i + 1]"),
        RECORDS(
                "{[b |-> j, a |-> 0] : j \\in 1..2} \\cup {[a |-> 0]}",
                "IF i = 0 THEN [a |-> 0] ELSE [a |-> 0, b |-> i]"),
        NODES("Node \\cup {Nil}", "Nil"),
        MESSAGES("{[to |-> n] : n \\in Node} \\cup {[to |-> Nil, v |-> 0]}", "[v |-> 0, to |-> Nil]"),
        SETS("{1..j : j \\in 0..2}", "{j \\in {2, 1} : j <= i}"),
        /** TLC cannot compare the last key with the first. */
        MIXED("{1, Nil}", "<<1, Nil, \"a\">>[i + 1]");

        private final String all;
        private final String one;

        Keys(String all, String one) {
            this.all = all;
            this.one = one;
        }
    }

    /** How to make an entry from an amount, how to read the amount, and the path to it in an EXCEPT. */
    enum Entries {
        COUNTS("%s", "%s", ""),
        RECORDS("[a |-> %s, b |-> Nil]", "%s.a", ".a"),
        SEQUENCES("<<%s>>", "%s[1]", "[1]"),
        SETS("{%s, 0}", "Largest(%s)", "");

        private final String entry;
        private final String amount;
        private final String path;

        Entries(String entry, String amount, String path) {
            this.entry = entry;
            this.amount = amount;
            this.path = path;
        }
    }

    /** What the spec does with the standard module. */
    enum Bags {
        ABSENT,
        IMPORTED,
        USED
    }

    static Maps draw(Choices choices) {
        Bags bags = choices.any(List.of(Bags.ABSENT, Bags.ABSENT, Bags.ABSENT, Bags.IMPORTED, Bags.USED, Bags.USED));
        Entries entries =
                bags != Bags.USED && choices.chance(70) ? choices.any(List.of(Entries.values())) : Entries.COUNTS;
        return new Maps(choices.chance(90) ? choices.any(List.of(Keys.values())) : Keys.POSITIONS, entries, bags);
    }

    void define(Definitions module) {
        module.define("Keys", keys.all);
        module.define("Key(i)", keys.one);
        module.define("Held(f, k)", "IF k \\in DOMAIN f THEN %s ELSE 0".formatted(amount("f[k]")));
        module.define("Drop(f, k)", "[i \\in DOMAIN f \\ {k} |-> f[i]]");
        module.define(
                "With(f, k)",
                "IF k \\in DOMAIN f THEN [f EXCEPT !%s] ELSE f @@ (k :> %s)".formatted(flip("k"), entry("1")));
        module.define("Without(f, k)", "IF Held(f, k) = 2 THEN [f EXCEPT !%s] ELSE Drop(f, k)".formatted(flip("k")));
        module.define("IsSequence(f)", "DOMAIN f = 1..Cardinality(DOMAIN f)");
        if (bags != Bags.ABSENT) {
            module.extend("Bags");
        }
    }

    private String entry(String amount) {
        return entries.entry.formatted(amount);
    }

    private String entry(Terms terms) {
        return entry(terms.choices().any("1", "2"));
    }

    private String amount(String entry) {
        return entries.amount.formatted(entry);
    }

    /** A clause of an EXCEPT that changes the amount of a key, which may be absent. */
    private String flip(String key) {
        return "[%s]%s = %s"
                .formatted(key, entries.path, entries.path.isEmpty() ? entry("3 - " + amount("@")) : "3 - @");
    }

    String literal(Terms terms) {
        return terms.choices()
                .oneOf(
                        () -> "<<>>",
                        () -> "[m \\in {} |-> 0]",
                        () -> bags == Bags.USED ? "EmptyBag" : "[m \\in {} |-> 0]",
                        () -> terms.choices()
                                .any("(Key(0) :> %s)", "[m \\in Keys |-> %s]")
                                .formatted(entry("1")));
    }

    /** A key, which is usually a bound one if there is any. */
    String key(Terms terms) {
        List<String> bound = terms.named(Type.KEY);
        return bound.isEmpty() || terms.choices().chance(25)
                ? "Key(%s)".formatted(terms.inner().of(Type.INT))
                : terms.choices().any(bound);
    }

    /** A set of keys, for a quantifier. */
    String keysOf(Terms terms, String f) {
        return terms.choices()
                .oneOf(
                        () -> "Keys",
                        () -> "Keys \\ DOMAIN " + f,
                        () -> "DOMAIN " + f,
                        () -> (bags == Bags.USED ? "BagToSet(%s)" : "DOMAIN %s").formatted(f),
                        () -> "{h \\in DOMAIN %s : %s = 1}".formatted(f, amount(f + "[h]")));
    }

    private String someKeys(Terms terms) {
        return terms.choices()
                .oneOf(
                        () -> "{%s}".formatted(key(terms)),
                        () -> "{%s}".formatted(key(terms)),
                        () -> "{%s, %s}".formatted(key(terms), key(terms)),
                        () -> "(%s)".formatted(keysOf(terms, terms.choices().any(terms.named(Type.MAP)))));
    }

    /** A map that is computed from another one, perhaps in several steps. */
    String changed(Terms terms, String map) {
        Choices choices = terms.choices();
        String f = terms.depth() > 0 && choices.chance(25) ? "(%s)".formatted(changed(terms.inner(), map)) : map;
        if (bags == Bags.USED && choices.chance(60)) {
            return byBags(terms, f);
        } else if (keys == Keys.POSITIONS && choices.chance(30)) {
            return asSequence(terms, f);
        }
        String k = key(terms);
        return choices.oneOf(
                () -> "%s @@ (%s :> %s)".formatted(f, k, entry(terms)),
                () -> "(%s :> %s) @@ %s".formatted(k, entry(terms), f),
                () -> choices.any("%1$s @@ [u \\in %2$s |-> %3$s]", "[u \\in %2$s |-> %3$s] @@ %1$s")
                        .formatted(f, someKeys(terms), entry(terms)),
                () -> choices.any("%1$s @@ %2$s", "%2$s @@ %1$s")
                        .formatted(f, terms.inner().of(Type.MAP)),
                () -> "%s(%s, %s)".formatted(choices.any("With", "Without", "Drop"), f, k),
                () -> choices.any("With(Without(%s, %s), %s)", "Without(With(%s, %s), %s)")
                        .formatted(f, k, key(terms)),
                () -> except(terms, f, k),
                () -> except(terms, f, k),
                () -> rebuilt(terms, f, k),
                () -> rebuilt(terms, f, k),
                () -> rebuilt(terms, f, k));
    }

    private String except(Terms terms, String f, String k) {
        Choices choices = terms.choices();
        String clauses = choices.oneOf(
                () -> flip(k),
                () -> "[%s] = %s".formatted(k, entry(terms)),
                () -> flip(k) + ", !" + flip(key(terms)),
                () -> "[%s] = %s, !%s".formatted(k, entry(terms), flip(key(terms))));
        // TLC cannot apply <<>> to a key that is no number, but it can apply other empty functions.
        return (choices.chance(60) ? "IF %1$s = <<>> THEN %1$s ELSE [%1$s EXCEPT !%2$s]" : "[%s EXCEPT !%s]")
                .formatted(f, clauses);
    }

    /** A function constructor that removes or adds a key, or only looks as if it did nothing else. */
    private String rebuilt(Terms terms, String f, String k) {
        Choices choices = terms.choices();
        String form = choices.any(
                "[$i \\in DOMAIN $f \\ {$k} |-> $f[$i]]",
                "[$i \\in (DOMAIN $f) \\ $S |-> $f[$i]]",
                "[$i \\in DOMAIN $f \\cap $S |-> $f[$i]]",
                "[$i \\in {j$i \\in DOMAIN $f : j$i # $k} |-> $f[$i]]",
                "[$i \\in DOMAIN $f \\ {$k} |-> $e]",
                "[$i \\in DOMAIN $f \\ {$k} |-> $f[IF $k \\in DOMAIN $f THEN $k ELSE $i]]",
                "[$i \\in DOMAIN $f \\ {$k} |-> ($g @@ $f)[$i]]",
                "[$i \\in DOMAIN $f \\ {$k} |-> With($f, $l)[$i]]",
                "[$i \\in DOMAIN Drop($f, $l) \\ {$k} |-> $f[$i]]",
                "[$i \\in DOMAIN $f |-> IF $i = $k THEN $e ELSE $f[$i]]",
                "[$i \\in DOMAIN $f \\cup {$k} |-> IF $i = $k THEN $e ELSE $f[$i]]",
                "[$i \\in DOMAIN $f \\cup {$k} |-> IF $i \\in {$k, $l} THEN $e ELSE $f[$i]]",
                "[$i \\in DOMAIN $f \\cup $S |-> IF $i \\in DOMAIN $f THEN $f[$i] ELSE $e]");
        return fill(terms, form, f, k);
    }

    private String byBags(Terms terms, String f) {
        String form = terms.choices()
                .any(
                        "$f (-) SetToBag($S)",
                        "$f (-) $g",
                        "$g (-) $f",
                        "IF CopiesIn($k, $f) < 2 THEN $f (+) SetToBag({$k}) ELSE $f",
                        "IF BagIn($k, $f) THEN $f ELSE ($k :> $e) (+) $f",
                        "($f (-) SetToBag($S)) (+) SetToBag($S)",
                        "($f (+) ($k :> $e)) (-) ($k :> 2)",
                        // With a count of 0, it is no bag any more.
                        "IF BagIn($k, $f) THEN [$f EXCEPT ![$k] = @ - 1] ELSE $f (+) SetToBag({$k})",
                        "($k :> 0) @@ ($f (-) SetToBag($S))",
                        "SetToBag(BagToSet($f) \\cup {$k})");
        return fill(terms, form, f, key(terms));
    }

    private String asSequence(Terms terms, String f) {
        String form = terms.choices()
                .any(
                        "IF IsSequence($f) /\\ Len($f) < 3 THEN Append($f, $e) ELSE $f",
                        "IF IsSequence($f) /\\ Len($f) < 3 THEN <<$e>> \\o $f ELSE $f",
                        "IF IsSequence($f) /\\ $f # <<>> THEN Tail($f) ELSE $f",
                        "IF IsSequence($f) THEN SubSeq($f, 1, Len($f) - 1) ELSE $f",
                        "IF IsSequence($f) /\\ 1 \\in DOMAIN $f THEN Append(Tail($f), Head($f)) ELSE $f",
                        "IF Len($f) < 3 THEN Append($f, $e) ELSE $f");
        return fill(terms, form, f, "");
    }

    /** A formula about a map. */
    String about(Terms terms, String map) {
        Choices choices = terms.choices();
        String f = terms.depth() > 0 && choices.chance(15) ? "(%s)".formatted(changed(terms.inner(), map)) : map;
        String form = bags == Bags.USED && choices.chance(40)
                ? choices.any("BagIn($k, $f)", "$f # EmptyBag", "BagCardinality($f) < 4", "$g \\sqsubseteq $f")
                : choices.any(
                        "$k \\in DOMAIN $f",
                        "$k \\notin DOMAIN $f",
                        "$k \\in DOMAIN $f => $f[$k] = $e",
                        "$k \\in DOMAIN $f /\\ $f[$k] = $e",
                        "$f = <<>>",
                        "<<>> # $f",
                        "DOMAIN $f # {}",
                        "$f # $g",
                        "DOMAIN $f # DOMAIN $g",
                        "$S \\subseteq DOMAIN $f",
                        "Cardinality(DOMAIN $f) < 3",
                        "$f \\notin [Keys -> {$e}]",
                        "\\A $i \\in DOMAIN $f : $f[$i] = $e",
                        "\\E $i \\in DOMAIN $f : $i # $k /\\ $f[$i] = $e",
                        "$f # <<>> => $f[CHOOSE $i \\in DOMAIN $f : TRUE] = $e",
                        // Fails if the map has other keys only.
                        "$f # <<>> => $f[$k] = $e");
        return fill(terms, form, f, key(terms));
    }

    /** A number from 0 to 2 that depends on a map. */
    String numberIn(Terms terms, String f) {
        String form = terms.choices()
                .any(
                        "Held($f, $k)",
                        bags == Bags.USED ? "CopiesIn($k, $f)" : "Held($f, $k)",
                        bags == Bags.USED ? "(BagCardinality($f) % 3)" : "(Cardinality(DOMAIN $f) % 3)",
                        "(Cardinality({$i \\in DOMAIN $f : $f[$i] = $e}) % 3)");
        return fill(terms, form, f, key(terms));
    }

    /** Fills a form: f and g are maps, k and l keys, S is a set of keys, e an entry, and i a name to bind. */
    private String fill(Terms terms, String form, String f, String k) {
        return form.replace("$i", "d" + (9 - terms.depth()))
                .replace("$e", entry(terms))
                .replace("$g", terms.deep(0).of(Type.MAP))
                .replace("$S", someKeys(terms.deep(0)))
                .replace("$l", key(terms.deep(0)))
                .replace("$k", k)
                .replace("$f", f);
    }

    /** A formula about a bound key. */
    String aboutKey(Terms terms, Name key) {
        String f = terms.choices().any(terms.named(Type.MAP));
        String form = terms.choices().any("$k \\in DOMAIN $f", "Held($f, $k) # 1", "Held($f, $k) < 2", "$k # $l");
        return fill(terms, form, f, key.text());
    }
}
