package dev.quorate.prover.translation;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes random, well-typed TLA+. A type is Bool, Int, Str, Node, Msg (records of three kinds), or Set.T, Seq.T, Fun.T
 * (from Node), Arr.T (from some integers), Map.T (from pairs), Duo.T (a pair) or Rec.T for a type T.
 *
 * <p>A rule reads "type: text". In it, T and U stand for any types, `A` for an expression of type A, `A x=B` for one
 * that may use a name of type B, and %x for this name.
 *
 * <p>TLC evaluates all sets of a quantifier and the whole path of an EXCEPT, even where TLA+ needs only the first. So
 * the later ones are always defined.
 */
final class RandomTla {
    /** The definitions that the rules use. The module Inner has {@link #INNER}. */
    static final String DEFINITIONS = """
            EXTENDS Integers, Sequences, FiniteSets, TLC
            CONSTANTS Node, n1, n2, n3, Limit
            ASSUME IsFiniteSet(Node) /\\ Node = {n1, n2, n3} /\\ n1 # n2 /\\ n2 # n3 /\\ n1 # n3
            ASSUME Limit \\in Int /\\ Limit = 2
            Gap(i, n) == IF n = n1 THEN i - 1 ELSE 0
            Hidden == {"Gap"}
            ASSUME \\A i \\in 0..2, n \\in Node : Gap(i, n) \\in Int
            Msg == [type : {"a"}, i : Int] \\cup [type : {"b"}, i : Int, by : Node] \\cup [type : {"c"}, i : Int]
            Twice(F(_), a) == F(F(a))
            With(F(_, _), a, b) == F(a, b)
            Second(a, b) == b
            Only(S) == CHOOSE a \\in S : \\A b \\in S : a = b
            Max(S) == CHOOSE a \\in S : \\A b \\in S : a >= b
            Min(S) == CHOOSE a \\in S : \\A b \\in S : a <= b
            HasMax(S, Key(_)) == \\E a \\in S : \\A b \\in S : Key(b) <= Key(a)
            HasTop(S, F(_), G(_)) == \\E a \\in S : \\A b \\in S : F(a) <= G(b)
            I(a, b) == INSTANCE Inner WITH Limit <- a, Other <- b + Limit
            """;

    static final String CONSTANTS = "Node = {n1, n2, n3} n1 = n1 n2 = n2 n3 = n3 Limit = 2";
    static final String INNER = "EXTENDS Integers CONSTANTS Limit, Other Own == Limit  Less(a) == Own - Other < a";

    /** Enough to write any value. */
    private static final List<Rule> VALUES = rules("""
            Bool: TRUE | FALSE
            Int: -1 | 0 | 1 | 1 | 2 | 2 | 3
            Str: "a" | "b" | "c"
            Node: n1 | n2 | n3
            Msg: [type |-> "a", i |-> `Int`] | [type |-> "b", i |-> `Int`, by |-> `Node`] | [type |-> "c", i |-> `Int`]
            Set.T: {} | {`T`} | {`T`, `T`} | {`T`, `T`, `T`}
            Seq.T: <<>> | <<`T`>> | <<`T`, `T`>> | <<`T`, `T`, `T`>>
            Fun.T: [%x \\in Node |-> IF %x = `Node` THEN `T` ELSE `T`]
            Arr.T: [%x \\in 0..2 |-> IF %x = `Int` THEN `T` ELSE `T`]
            Rec.T: [a |-> `T`, b |-> `Int`]
            Duo.T: <<`Node`, `T`>>
            Map.T: [%x \\in Node, %y \\in BOOLEAN |-> IF %x = `Node` /\\ %y THEN `T` ELSE `T`]
            """);

    /** TLC binds {@code <<x, y>>} only to what it keeps as a tuple, so one rule first appends an empty sequence. */
    private static final List<Rule> OPERATORS = rules("""
            Bool: ~`Bool` | `Bool` /\\ `Bool` | `Bool` \\/ `Bool` | `Bool` => `Bool` | `Bool` <=> `Bool`
            Bool: `U` = `U` | `U` # `U` | `Int` < `Int` | `Int` <= `Int` | `Int` > `Int` | `Int` >= `Int`
            Bool: `U` \\in `Set.U` | `U` \\notin `Set.U` | `Set.U` \\subseteq `Set.U` | `Int` \\in Nat | `Int` \\in Int
            Bool: IsFiniteSet(Node) | IsFiniteSet(`Set.Node`) | Assert(`Bool`, "why")
            Bool: \\A <<%x, %y>> \\in `Set.Duo.U` : `Bool x=Node y=U` | `Seq.Int` \\in `Set.Int` \\X Nat
            Bool: \\E <<%x, %y>> \\in {%z \\o <<>> : %z \\in `Set.Seq.Int`} : %x < %y | `Map.U` \\in [`Set.Node` \\X BOOLEAN -> `Set.U`]
            Bool: \\E %x \\in SUBSET vSetNode : 2 * Cardinality(%x) > Cardinality(vSetNode) /\\ `Bool x=Set.Node`
            Bool: Cardinality(`Set.Node`) <= Cardinality(`Set.Node`)
            Int: Cardinality(`Set.Node`) | Cardinality(`Set.Int`) | 2 * `Int` | `Int` \\div 2 | `Int` % 2 | `Int` % `Int`
            Set.Duo.T: `Set.Node` \\X `Set.T` | {<<%x, %y>> \\in `Set.Duo.T` : `Bool x=Node y=T`}
            Duo.T: [`Duo.T` EXCEPT ![2] = `T @=T`]
            Map.T: [`Map.T` EXCEPT ![vNode, vBool] = `T @=T`] | [<<%x, %y>> \\in `Set.Duo.Bool` |-> `T x=Node y=Bool`]
            Fun.T: (`Node` :> `T`) @@ `Fun.T`
            Bool: `Set.U` \\in SUBSET `Set.U` | `Seq.U` \\in Seq(`Set.U`) | `Fun.U` \\in [`Set.Node` -> `Set.U`]
            Bool: `Arr.U` \\in [`Set.Int` -> `Set.U`] | `Rec.U` \\in [a : `Set.U`, b : Nat] | `Msg` \\in Msg
            Bool: \\A %x \\in `Set.U` : `Bool x=U` | \\E %x \\in `Set.U` : `Bool x=U`
            Bool: \\A %x, %y \\in `Set.U` : `Bool x=U y=U` | \\E %x \\in `Set.U`, %y \\in Node : `Bool x=U y=Node`
            Bool: \\A %x \\in `Set.Msg` : %x.type = "b" => %x.by = `Node` | \\E %x \\in BOOLEAN : `Bool x=Bool`
            Bool: 2 * Cardinality(`Set.Node`) > Cardinality(Node) | Cardinality(Node) < Cardinality(`Set.Node`) * 2
            Bool: Cardinality(`Set.U`) <= 1 | 1 >= Cardinality(`Set.U`) | I(`Int`, `Int`)!Less(`Int`)
            Bool: HasMax(`Set.U`, LAMBDA %x : `Int x=U`) | HasTop(`Set.Int`, LAMBDA %x : %x, LAMBDA %y : `Int y=Int`)
            Bool: Only(`Set.U`) = `U` | Max(`Set.Int`) = `Int` | Min(`Set.Int`) < `Int`
            Int: `Int` + `Int` | `Int` - `Int` | -`Int` | With(-, `Int`, `Int`) | Len(`Seq.U`) | Limit
            Int: Gap(`Int`, `Node`) | `Rec.U`.b | `Msg`.i | Len(SubSeq(`Seq.U`, `Int`, `Int`))
            Str: `Msg`.type
            Node: `Msg`.by
            Msg: [`Msg` EXCEPT !.i = `Int @=Int`] | [`Msg` EXCEPT !.by = `Node`]
            Set.Int: `Int`..`Int` | 0..`Int` | 1..`Int` | DOMAIN `Seq.U` | DOMAIN `Arr.U`
            Set.Str: DOMAIN `Msg`
            Set.Node: Node | DOMAIN `Fun.U`
            Set.Set.Node: SUBSET `Set.Node` | {%x \\in SUBSET Node : `Bool x=Set.Node`}
            Set.Rec.T: [a : `Set.T`, b : `Set.Int`]
            Set.T: `Set.T` \\cup `Set.T` | `Set.T` \\cap `Set.T` | `Set.T` \\ `Set.T` | UNION `Set.Set.T`
            Set.T: {%x \\in `Set.T` : `Bool x=T`} | {`T x=U` : %x \\in `Set.U`}
            Set.T: {`T x=U y=Node` : %x \\in `Set.U`, %y \\in Node}
            Seq.T: `Seq.T` \\o `Seq.T` | Append(`Seq.T`, `T`) | Tail(`Seq.T`) | SubSeq(`Seq.T`, `Int`, `Int`)
            Seq.T: [%x \\in 1..`Int` |-> `T x=Int`] | [`Seq.T` EXCEPT ![`Int`] = `T @=T`]
            Seq.Rec.T: [`Seq.Rec.T` EXCEPT ![`Int`].a = `T @=T`]
            Fun.T: [%x \\in `Set.Node` |-> `T x=Node`] | [`Fun.T` EXCEPT ![`Node`] = `T @=T`, ![`Node`] = `T @=T`]
            Fun.Seq.T: [`Fun.Seq.T` EXCEPT ![`Node`][vInt] = `T @=T`]
            Arr.T: [%x \\in `Set.Int` |-> `T x=Int`] | [`Arr.T` EXCEPT ![`Int`] = `T @=T`]
            Rec.T: [`Rec.T` EXCEPT !.a = `T @=T`, !["b"] = `Int @=Int`]
            """);

    /** For every type. They are drawn less often. */
    private static final List<Rule> GENERAL = rules("""
            T: IF `Bool` THEN `T` ELSE `T` | CASE `Bool` -> `T` [] `Bool` -> `T`
            T: CASE `Bool` -> `T` [] `Bool` -> `T` [] OTHER -> `T`
            T: LET %x == `U` IN `T x=U` | LET %f(%x) == `T x=U` IN %f(`U`)
            T: LET %f[%x \\in Node] == `T x=Node` IN %f[`Node`]
            T: Twice(LAMBDA %x : `T x=T`, `T`) | With(Second, `U`, `T`)
            T: `Seq.T`[`Int`] | Head(`Seq.T`) | `Fun.T`[`Node`] | `Arr.T`[`Int`] | `Rec.T`.a | <<`U`, `T`>>[2]
            T: `Duo.T`[2] | `Map.T`[`Node`, `Bool`]
            """);

    /** There is a variable of each of these types. */
    static final List<String> TYPES = List.of(
            ("Bool Int Str Node Rec.Node Seq.Int Fun.Int Arr.Bool Set.Int Set.Str Set.Node Set.Set.Node Set.Msg Set.Seq.Int"
                            + " Set.Rec.Set.Node Seq.Rec.Int Fun.Seq.Int Fun.Set.Rec.Int Duo.Int Map.Int Set.Duo.Int Set.Duo.Seq.Int")
                    .split(" "));

    private static final Pattern HOLE = Pattern.compile("`([^`]*)`");

    private record Rule(String type, String text) {
        boolean gives(String wanted) {
            return type.endsWith("T") ? wanted.startsWith(type.replace("T", "")) : wanted.equals(type);
        }
    }

    private final Random random;
    private int names;

    RandomTla(long seed) {
        random = new Random(seed);
    }

    private static List<Rule> rules(String table) {
        return table.lines()
                .map(line -> line.split(": ", 2))
                .flatMap(line -> Pattern.compile(" \\| ").splitAsStream(line[1]).map(text -> new Rule(line[0], text)))
                .toList();
    }

    static String variable(String type) {
        return "v" + type.replace(".", "");
    }

    /** The set of all values of a type. */
    static String all(String type) {
        String rest = type.contains(".") ? all(type.substring(4)) : "";
        return switch (type.substring(0, 3)) {
            case "Boo" -> "BOOLEAN";
            case "Str" -> "{\"a\", \"b\", \"c\"}";
            case "Set" -> "SUBSET " + rest;
            case "Seq" -> "Seq(" + rest + ")";
            case "Fun" -> "[Node -> " + rest + "]";
            case "Arr" -> "[0..2 -> " + rest + "]";
            case "Duo" -> "(Node \\X " + rest + ")";
            case "Map" -> "[Node \\X BOOLEAN -> " + rest + "]";
            case "Rec" -> "[a : " + rest + ", b : Int]";
            default -> type;
        };
    }

    /** An expression without variables. */
    String value(String type) {
        return fill(draw(VALUES, type), type, -1, Map.of());
    }

    /** An expression with an operator on top. Every other one is a formula. */
    String expression(int depth) {
        String type = random.nextBoolean() ? "Bool" : any(TYPES);
        String text = fill(draw(OPERATORS, type), type, depth, Map.of());
        // The translation has the length of a sequence, and the test for an element, apart from the elements.
        return switch (type.substring(0, 3)) {
            case "Seq" -> "LET s == %s IN <<s, Len(s)>>".formatted(text);
            case "Set" -> "LET s == %s IN <<s, %s \\cap s>>".formatted(text, variable(type));
            default -> text;
        };
    }

    private String expression(String type, int depth, Map<String, String> bound) {
        List<String> known = bound.keySet().stream()
                .filter(name -> bound.get(name).equals(type))
                .toList();
        int roll = random.nextInt(10);
        if (!known.isEmpty() && random.nextInt(3) > 0) {
            return any(known);
        } else if (depth >= 0 && TYPES.contains(type) && roll < (depth > 0 ? 2 : 7)) {
            return variable(type);
        }
        List<Rule> rules = depth <= 0 || roll < 3 ? VALUES : roll < 5 ? GENERAL : OPERATORS;
        return fill(draw(rules, type), type, depth, bound);
    }

    private String fill(Rule rule, String type, int depth, Map<String, String> bound) {
        String t = rule.type().endsWith("T") ? type.substring(rule.type().length() - 1) : "";
        String u = random.nextBoolean() ? any(List.of("Int", "Node", "Msg")) : any(TYPES);
        String suffix = Integer.toString(names++);
        String text = HOLE.matcher(rule.text().replaceAll("%(\\w)", "$1" + suffix))
                .replaceAll(hole -> {
                    List<String> words = List.of(
                            hole.group(1).replace("T", t).replace("U", u).split("[ =]"));
                    Map<String, String> inner = new TreeMap<>(bound);
                    for (int i = 1; i < words.size(); i += 2) {
                        inner.put(words.get(i).equals("@") ? "@" : words.get(i) + suffix, words.get(i + 1));
                    }
                    return Matcher.quoteReplacement(expression(words.get(0), depth > 0 ? depth - 1 : depth, inner));
                });
        return text.matches("[\\w\"]+") ? text : "(" + text + ")";
    }

    private Rule draw(List<Rule> rules, String type) {
        return any(rules.stream().filter(rule -> rule.gives(type)).toList());
    }

    private <T> T any(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }
}
