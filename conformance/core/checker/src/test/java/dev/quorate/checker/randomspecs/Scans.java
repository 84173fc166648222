package dev.quorate.checker.randomspecs;

import dev.quorate.checker.randomspecs.Terms.Name;
import java.util.List;

/**
 * Draws formulas that go through a set or the domain of a map, and first test each element against a name. The engine
 * leaves out the elements that fail such a test.
 *
 * @param states the terms that a new definition may use
 */
record Scans(Choices choices, Definitions module, Terms states) {
    /** A formula about one of the sets or maps among some names. */
    String condition(Terms terms) {
        Name variable = choices.any(terms.names().stream()
                .filter(name -> List.of(Type.SET, Type.MAP).contains(name.type()))
                .toList());
        boolean isMap = variable.type() == Type.MAP;
        String set = (isMap ? "DOMAIN " : "") + variable.text();
        Type element = isMap ? Type.KEY : Type.INT;
        String form = choices.oneOf(
                () -> scan(terms, set, element, "$a"),
                () -> "%s r \\in %s : %s"
                        .formatted(choices.any("\\A", "\\E"), isMap ? "Keys" : "0..2", scan(terms, set, element, "r")),
                () -> choices.any("$D($a)", "$D($a) /\\ ~$D($b)", "$D($a) \\/ $D($b)", "$D($a) = $D($b)")
                        .replace("$D", module.defineNew("(r)", scan(states, set, element, "r"))),
                () -> choices.any("$D($S, $a)", "$D($S, $a) => $D($S, $b)")
                        .replace("$D", module.defineNew("(R, r)", scan(states, "R", element, "r")))
                        .replace("$S", set));
        return "(%s)".formatted(form.replace("$a", argument(terms, isMap)).replace("$b", argument(terms, isMap)));
    }

    private String argument(Terms terms, boolean isKey) {
        return isKey ? terms.maps().key(terms.deep(0)) : terms.deep(0).of(Type.INT);
    }

    private String scan(Terms terms, String set, Type element, String name) {
        return choices.any(
                        "\\E s \\in $S : s = $r /\\ $P",
                        "\\E s \\in $S : s # $r /\\ $P",
                        "\\A s \\in $S : s # $r => $P",
                        "\\A s \\in $S : s # $r \\/ $P",
                        "\\A s \\in $S : s = $r \\/ (s # $r \\/ Flag)",
                        "\\A s \\in $S : IF s = $r THEN $P ELSE (s # $r \\/ N > 0)",
                        "{s \\in $S : s # $r /\\ $P} # {}",
                        "Cardinality({s \\in $S : s = $r \\/ $P}) < 2",
                        "(\\E s \\in $S : s # $r /\\ $P) => (CHOOSE s \\in $S : s # $r /\\ $P) # $c",
                        "$S \\subseteq {$r, $c}",
                        "$S \\in SUBSET {$r, $c}")
                .replace("$P", terms.deep(0).with("s", element).atom())
                .replace("$c", argument(terms, element == Type.KEY))
                .replace("$r", name)
                .replace("$S", set);
    }
}
