package dev.quorate.checker.randomspecs;

import java.util.List;

/** Draws expressions about values that the engine may split into cells: rows, channels and recorders. */
record Tables(Terms terms, Choices choices) {
    static void define(Definitions module) {
        module.define("Queue(c, i, j)", "IF j \\in DOMAIN c[i] THEN c[i][j] ELSE <<>>");
        module.define("Cycled(s)", "IF Len(s) < 2 THEN Append(s, 1) ELSE <<>>");
    }

    String literal(Type type) {
        return switch (type) {
            case CHANNELS ->
                choices.any(
                        type.zero,
                        type.zero,
                        "[n \\in Node |-> [m \\in Node \\ {n} |-> <<>>]]",
                        "[n \\in Node |-> [m \\in {n} |-> <<1>>]]");
            case RECORDER ->
                choices.any(
                        type.zero,
                        "[m \\in {\"b\", \"a\"} |-> 0]",
                        "(\"b\" :> 1 @@ \"a\" :> 0)",
                        "[a |-> 0, b |-> 0, c |-> 0]");
            default -> type.zero;
        };
    }

    String changed(Type type, String x) {
        String form = switch (type) {
            case ROW ->
                choices.any(
                        "[$x EXCEPT ![$p] = 1 - @]",
                        "[$x EXCEPT ![$p] = $n % 2]",
                        "[$k \\in DOMAIN $x |-> IF $k = $p THEN 1 - $x[12] ELSE $x[$k]]");
            case RECORDER ->
                choices.any(
                        "[$x EXCEPT !.a = (@ + 1) % 3]",
                        "[$x EXCEPT ![\"b\"] = $n, !.c = 1]",
                        "[$k \\in DOMAIN $x |-> IF $k = \"b\" THEN $n ELSE $x[$k]]",
                        "[$k \\in DOMAIN $x |-> ($x[$k] + $x.a + 1) % 3]",
                        "[b |-> $x.a, a |-> $x.b]",
                        "$x @@ [c |-> 0]");
            default -> terms.nodes().isEmpty() ? "[$k \\in Node |-> [j$k \\in Node |-> Queue($x, j$k, $k)]]" : sent();
        };
        return fill(form, x);
    }

    private String sent() {
        return choices.any(
                "[$x EXCEPT ![$i][$j] = Cycled(@)]",
                "[$x EXCEPT ![$i] = [@ EXCEPT ![$j] = Cycled(@)]]",
                "[$x EXCEPT ![$i][$j] = IF @ = <<>> THEN @ ELSE Tail(@), ![$j][$i] = Cycled(@)]",
                "[$x EXCEPT ![$i][$j] = Queue($x, $j, $i)]",
                "[$x EXCEPT ![$i] = [$k \\in DOMAIN @ |-> <<>>]]",
                "[$x EXCEPT ![$i] = $x[$j]]",
                "[$k \\in Node |-> [$x[$k] EXCEPT ![$i] = <<>>]]",
                choices.any("[$x EXCEPT ![$i] = Take(@, $j)]", "[$x EXCEPT ![$i] = ($j :> <<>>) @@ @]"));
    }

    /** A number from 0 to 2 that depends on a value. */
    String numberIn(Type type, String x) {
        String form = switch (type) {
            case ROW -> choices.any("$x[$p]", "($x[1] + $x[12])");
            case RECORDER -> choices.any("$x.a", "$x[\"b\"]", "(Cardinality(DOMAIN $x) - 1)");
            default ->
                terms.nodes().isEmpty()
                        ? "Largest({Len(Queue($x, $k, j$k)) : $k, j$k \\in Node})"
                        : choices.any(
                                "Len(Queue($x, $i, $j))",
                                "(Cardinality({$k \\in DOMAIN $x[$i] : $x[$i][$k] # <<>>}) % 3)");
        };
        return fill(form, x);
    }

    /** Fills a form: i and j are nodes, n is a number, p a position in a row, and k a name to bind. */
    private String fill(String form, String x) {
        List<String> nodes = terms.nodes().isEmpty() ? List.of("") : terms.nodes();
        return form.replace("$k", "c" + (9 - terms.depth()))
                .replace("$i", choices.any(nodes))
                .replace("$j", choices.any(nodes))
                .replace("$p", choices.any("1", "12", "5", "2", "<<1, 5, 12>>[$n + 1]"))
                .replace("$n", terms.inner().of(Type.INT))
                .replace("$x", x);
    }
}
