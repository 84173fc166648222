package dev.quorate.conformance.mapping;

import static dev.quorate.conformance.value.Status.FAILED;
import static dev.quorate.conformance.value.Status.UNDECIDED;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The arguments of an action come from the log, and the bounds and guards of the spec still count. */
class LoggedArgumentsTest {
    private static final String OUTSIDE = "is outside the model";

    @TempDir
    private Path folder;

    @Test
    void anArgumentMayComeFromAnyKindOfSet() throws IOException {
        String spec = """
                VARIABLE last
                Init == last = <<>>
                Do(kind, x) == last' = <<x>>
                Request == [op : {"get"}, id : Nat] \\cup [op : {"put"}, id : Nat, keys : SUBSET STRING]
                Pair(c, t) == Do("pair", <<c, t>>)
                Next == \\/ \\E x \\in Nat : Do("nat", x)
                        \\/ \\E x \\in Int \\ {0} : Do("int", x)
                        \\/ \\E x \\in STRING : Do("string", x)
                        \\/ \\E x \\in Seq(Client \\X Nat) : Do("seq", x)
                        \\/ \\E x \\in Request : Do("request", x)
                        \\/ \\E x \\in [Client -> Nat] : Do("function", x)
                        \\/ \\E x \\in {y \\in 1..2000000000 : y % 2 = 0} : Do("even", x)
                        \\/ \\E x \\in UNION {[1..n -> Nat] : n \\in 0..2} : Do("short", x)
                        \\/ \\E c \\in Client : \\E t \\in Nat : Pair(c, t)
                        \\/ \\E <<c, t>> \\in Client \\X Nat : Do("built", [by |-> c, at |-> t])
                        \\/ \\E r \\in [id : Nat, by : Client] : LET id == r.id IN Do("field", id)
                        \\/ \\E x \\in 1..9 : Do("computed", 2 * x)
                """;
        new Example(folder, spec, "events:\n  (?<kind>\\w+) (?<x>.*): Do($kind, $x)\nstate:\n  last[1]: $x\n")
                .accepts("nat 0; nat 2147483647; int -7; string x; string 12; string 99999999999; even 1999999998")
                .accepts("seq []; seq [['a',1],['b',70000]]; short [5,6]; function {'a':1,'b':70000}")
                .accepts("request {'op':'get','id':5}; request {'op':'put','id':6,'keys':['y','x']}")
                .accepts("pair ['b',44]; built {'by':'a','at':9}; field 123456; computed 18")
                .rejects("nat -1", "nat x", "nat [1]", "int 0", "string [1]", "seq [['a',-1]]", "seq [['a']]")
                .rejects("request {'op':'get'}", "request {'op':'get','id':-5}", "function {'a':1,'b':-1}")
                .expect(
                        UNDECIDED,
                        "\"c\" is not in {a, b}; enlarge the constant Client",
                        "seq [['c',1]]",
                        "pair ['c',1]")
                .expect(UNDECIDED, OUTSIDE, "even 2000000002", "function {'a':1,'c':1}", "short [1,2,3]", "computed 20")
                .expect(UNDECIDED, "beyond TLC's integers", "nat 2147483648", "int -99999999999")
                .verify();
    }

    @Test
    void guardsAndBoundsOfTheProtocolStillCount() throws IOException {
        String spec = """
                VARIABLES sent, up, top
                Init == sent = {} /\\ up = TRUE /\\ top = 0
                Send(id) == sent' = sent \\cup {id} /\\ UNCHANGED <<up, top>>
                Receive(id) == sent' = sent \\ {id} /\\ UNCHANGED <<up, top>>
                Among(ids) == \\E id \\in ids : Receive(id)
                Raise(t) == top' = t /\\ UNCHANGED <<sent, up>>
                Stop(who) == up /\\ up' = FALSE /\\ UNCHANGED <<sent, top>>
                Tell(c, d) == UNCHANGED <<sent, up, top>>
                Others(c) == Client \\ {c}
                Never == UNCHANGED <<sent, up, top>>
                Next == \\/ up /\\ \\E id \\in (1..1000000000) \\ sent : Send(id) /\\ id # 13
                        \\/ Among(sent)
                        \\/ \\E t \\in (top + 1)..10 : Raise(t)
                        \\/ \\E c \\in Client, unused \\in Nat : Stop(c)
                        \\/ \\E admin \\in {"root"} : Stop(admin)
                        \\/ \\E c \\in Client : \\E d \\in Others(c) : Tell(c, d)
                        \\/ \\E unused \\in sent : Never
                """;
        String rules = """
                events:
                  send (?<id>.*): Send($id)
                  receive (?<id>.*): {action: Receive, where: {id: $id}}
                  raise (?<t>.*): Raise($t)
                  stop (?<who>.*): Stop($who)
                  tell (?<c>.) (?<d>.): Tell($c, $d)
                  never: Never
                  maybe (?<t>.*): optional Raise($t)
                """;
        new Example(folder, spec, rules)
                .accepts("send 999999999; never; receive 999999999; raise 10; tell a b; stop root", "stop b")
                .rejects("send 5; send 5", "stop a; send 5", "send 13", "receive 5", "raise 4; raise 4")
                .rejects("tell a a", "never", "stop a; stop root", "stop root; stop a", "receive 99999999999")
                .expect(FAILED, "differs   id: the spec 5, the log 6", "send 5; receive 6")
                .expect(UNDECIDED, "Raise(11) is outside the model: 11 is not in 5..10", "raise 4; raise 11")
                .expect(UNDECIDED, OUTSIDE, "send 1000000001", "stop c", "tell a c")
                .expect(UNDECIDED, "this may be wrong, because of an earlier line", "maybe 11; never")
                .verify();
    }

    @Test
    void handlersUnderCaseAndIfCanBeNamed() throws IOException {
        String spec = """
                VARIABLES bag, n
                Init == bag = {[type |-> t, k |-> k] : t \\in {"add", "reset", "other"}, k \\in 1..2} /\\ n = 0
                Drop(m) == bag' = bag \\ {m}
                Add(k) == n' = n + k
                Skip(m) == Drop(m) /\\ UNCHANGED n
                Reset(m) == Drop(m) /\\ n' = 0
                Receive(m) == CASE m.type = "add" -> Drop(m) /\\ Add(m.k)
                                [] m.type = "reset" -> IF n > 0 THEN Reset(m) ELSE Skip(m)
                                [] OTHER -> Skip(m)
                Next == \\E m \\in bag : Receive(m)
                """;
        String rules = """
                events:
                  add (?<k>.): Add($k)
                  reset: Reset
                  skip (?<type>.*): {action: Skip, where: {m.type: $type}}
                """;
        LogCheck found = new Example(folder, spec, rules)
                .accepts("skip reset; add 2; skip other; reset")
                .rejects("reset", "add 1; skip reset", "skip add", "add 1; add 1", "add 3")
                .verify();

        assertEquals(1, found.actions().get("Reset"));
    }

    @Test
    void aStepMayBeOptional() throws IOException {
        String spec = """
                VARIABLES term, votes
                Init == term = 0 /\\ votes = 0
                Adopt(t) == t > term /\\ term' = t /\\ votes' = 0
                Vote(t) == t = term /\\ votes < 2 /\\ votes' = votes + 1 /\\ UNCHANGED term
                Forget == votes > 0 /\\ votes' = votes - 1 /\\ UNCHANGED term
                Idle == UNCHANGED <<term, votes>>
                Next == Forget \\/ Idle \\/ \\E t \\in Nat : Adopt(t) \\/ Vote(t)
                """;
        String rules = """
                events:
                  vote (?<t>.*): [optional Adopt($t), Vote($t)]
                  tick (?<t>.*): optional (Forget \\/ Adopt($t))
                  wait: [%s]
                  has (?<votes>.*):
                state: {votes: $votes}
                """.formatted("optional Idle, ".repeat(40));
        LogCheck found = new Example(folder, spec, rules)
                .accepts("vote 5; vote 5; has 2; vote 9; has 1; wait", "vote 1; tick 1; has 0", "vote 1; tick 2; has 1")
                .rejects("vote 5; vote 4", "vote 5; vote 5; vote 5", "vote 1; vote 1; tick 1; has 0")
                .verify();

        assertEquals(0, found.actions().get("Idle"), "only what is certain counts");
    }

    @Test
    @Tag("long")
    void anArgumentThatCannotBeListedMustBeInTheLog() throws IOException {
        String spec = """
                VARIABLE n
                Init == n = 0
                Set(c, t) == n' = t
                Jump(t) == n' = t
                Pick == \\E t \\in Nat : n' = t
                Break(t) == n' = <<1, 2>>[t]
                Next == \\/ \\E c \\in Client, t \\in Nat : Set(c, t) \\/ Break(t)
                        \\/ \\E t \\in 1..2000000000 : Jump(t)
                        \\/ Pick
                """;
        Example example = new Example(
                folder, spec, "event: $op\nevents: {set: 'Set($c, $t)', jump: Jump, pick: Pick, break: Break($t)}\n");

        example.refuses(
                "{'op':'set','t':1}; {'op':'set','c':'a'}",
                "1.log:2: Set(a, _): the log does not give t \\in Nat at Example.tla:10");
        example.refuses("{'op':'jump'}", "the log does not give t \\in 1..2000000000");
        example.refuses("{'op':'pick'}", "Move this quantifier out of the action");
        example.refuses(
                "{'op':'break','t':3}",
                "4.log:1: Break(3): TLC cannot evaluate the spec",
                "<<1, 2>>",
                "in Break at Example.tla:9");
    }

    /** If a line took time in proportion to its bound, this would take hours. */
    @Test
    @Tag("long")
    void aLineDoesNotListItsBound() throws IOException {
        String spec = """
                VARIABLE n
                Init == n = 0
                Use(r, t) == n' = t
                Next == \\E r \\in {[id |-> i] : i \\in 1..20000}, t \\in (1..900000) \\ {n} : Use(r, t)
                """;
        String lines = IntStream.rangeClosed(1, 20_000)
                .mapToObj(i -> "{'event':'use','r':{'id':%d},'t':%d}".formatted(i, 40 * i))
                .collect(Collectors.joining(";"));

        new Example(folder, spec, "events: {use: 'Use($r, $t)'}\n")
                .accepts(lines)
                .expect(UNDECIDED, OUTSIDE, "{'event':'use','r':{'id':20001},'t':1}")
                .verify();
    }
}
