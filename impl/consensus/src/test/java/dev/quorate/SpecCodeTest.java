package dev.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.quorate.forwarding.Forwarding;
import dev.quorate.paxos.basic.BasicPaxos;
import dev.quorate.paxos.fast.FastPaxos;
import dev.quorate.paxos.multi.MultiPaxos;
import dev.quorate.paxos.multi.complete.MultiPaxosComplete;
import dev.quorate.raft.Raft;
import dev.quorate.raft.complete.RaftComplete;
import dev.quorate.replication.abd.Abd;
import dev.quorate.replication.dnscache.DnsCache;
import dev.quorate.replication.gossip.Gossip;
import dev.quorate.replication.majority.MajorityRegister;
import dev.quorate.replication.primarybackup.PrimaryBackup;
import dev.quorate.zab.Zab;
import dev.quorate.zab.complete.ZabComplete;
import dev.quorate.zab.election.FastLeaderElection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that a spec and its Java class have the same actions and helpers, with the same names in the same order. */
@ParameterizedClass(name = "{0}")
@MethodSource("protocols")
class SpecCodeTest {
    private static final List<String> RAFT_COMPLETE = List.of(
            "raft/RaftNodes.tla",
            "raft/RaftElections.tla",
            "raft/RaftReads.tla",
            "raft/RaftReplication.tla",
            "raft/RaftMembership.tla",
            "raft/RaftComplete.tla");

    private final List<Path> specs;
    private final Path code;
    private final Class<?> node;
    private final Class<?> message;
    private final Set<String> ownHelpers;

    /** An operator with parameters, and its definition, which ends before the next line that is not indented. */
    private static final Pattern OPERATOR =
            Pattern.compile("(?m)^(\\w+)\\(([^)]*)\\) ==((?:.*\\n)(?:[ \\t].*\\n|\\n)*)");

    private static final Pattern METHOD = Pattern.compile(
            "(?m)^    (?:private |(?=static ))(?:static )?(?:<[^>]*> )?([\\w<>, ]+?) (\\w+)\\(([^)]*)\\) \\{");

    private record Operator(String parameters, String body) {}

    /**
     * Compares a spec with its class.
     *
     * @param protocol the class. The types of nodes and messages are in the same package
     * @param specs the files of the spec, relative to the folder {@code specs}, in reading order
     * @param ownHelpers the helpers that have no name in the spec
     */
    SpecCodeTest(Class<?> protocol, List<String> specs, Set<String> ownHelpers) throws ClassNotFoundException {
        this.specs = specs.stream().map(Path.of("../../specs")::resolve).toList();
        this.code = Path.of("src/main/java", protocol.getName().replace('.', '/') + ".java");
        this.node = Class.forName(protocol.getPackageName() + ".Node");
        this.message = Class.forName(protocol.getPackageName() + ".Message");
        this.ownHelpers = ownHelpers;
    }

    static Stream<Arguments> protocols() {
        return Stream.of(
                arguments(BasicPaxos.class, List.of("paxos/BasicPaxos.tla"), Set.of()),
                arguments(FastPaxos.class, List.of("paxos/FastPaxos.tla"), Set.of()),
                arguments(MultiPaxos.class, List.of("paxos/MultiPaxos.tla"), Set.of()),
                arguments(MultiPaxosComplete.class, List.of("paxos/MultiPaxosComplete.tla"), Set.of()),
                arguments(Raft.class, List.of("raft/Raft.tla"), Set.of("holders")),
                arguments(RaftComplete.class, RAFT_COMPLETE, Set.of("withNext", "quorumHas", "forAll")),
                arguments(Zab.class, List.of("zab/Zab.tla"), Set.of("holders")),
                arguments(
                        ZabComplete.class,
                        List.of("zab/ZabComplete.tla"),
                        Set.of("lastDelivered", "leads", "quorumHas")),
                arguments(FastLeaderElection.class, List.of("zab/FastLeaderElection.tla"), Set.of()),
                arguments(Abd.class, List.of("replication/Abd.tla"), Set.of()),
                arguments(MajorityRegister.class, List.of("replication/MajorityRegister.tla"), Set.of()),
                arguments(PrimaryBackup.class, List.of("replication/PrimaryBackup.tla"), Set.of("initialNode")),
                arguments(Gossip.class, List.of("replication/Gossip.tla"), Set.of()),
                arguments(DnsCache.class, List.of("replication/DnsCache.tla"), Set.of()),
                // The first four are in ForwardingLog.tla.
                arguments(
                        Forwarding.class,
                        List.of("forwarding/Forwarding.tla"),
                        Set.of("isNextKeeper", "isOfKeeper", "hasStamp", "isAnySilent", "sorted", "union", "leading")));
    }

    @Test
    void everyActionIsAMethodOfTheSameNameInTheSameOrder() throws IOException {
        List<String> methods = methods(true);
        assertTrue(methods.contains("receive"), "no actions were found in " + code);
        assertEquals(actions(), methods, "the actions of " + specs + " and the methods of " + code);
    }

    @Test
    void everyHelperIsAnOperatorOfTheSpecInTheSameOrder() throws IOException {
        List<String> helpers = methods(false);
        assertTrue(helpers.containsAll(ownHelpers), () -> code + " has no more all of " + ownHelpers);
        helpers.removeAll(ownHelpers);
        assertTrue(!helpers.isEmpty(), () -> "expected helpers in " + code);
        List<String> inSpec =
                operators().keySet().stream().map(SpecCodeTest::lower).toList();
        for (String helper : helpers) {
            assertTrue(inSpec.contains(helper), code + " has a helper that " + specs + " does not have: " + helper);
        }
        assertEquals(
                inSpec.stream().filter(helpers::contains).toList(),
                helpers,
                "the helpers in the order of " + specs + " and in that of " + code);
    }

    @Test
    void everyMessageHasTheFieldsOfItsOperatorInTheSameOrder() throws IOException {
        Map<String, Operator> operators = operators();
        for (Class<?> each : message.getPermittedSubclasses()) {
            assertTrue(operators.containsKey(each.getSimpleName()), () -> "the spec has no " + each.getSimpleName());
            assertEquals(
                    List.of(operators.get(each.getSimpleName()).parameters.split(", ", -1)),
                    components(each),
                    "the parameters of the spec's " + each.getSimpleName() + " and the record's components");
        }
    }

    @Test
    void everyMessageOfTheSpecIsARecord() throws IOException {
        List<String> records = Arrays.stream(message.getPermittedSubclasses())
                .map(Class::getSimpleName)
                .toList();
        List<String> inSpec = operators().entrySet().stream()
                .filter(operator -> operator.getValue().body.contains("[type |-> \"" + operator.getKey() + '"'))
                .map(Map.Entry::getKey)
                .toList();
        assertEquals(inSpec, records, "the messages of " + specs + " and the records of Message");
    }

    @Test
    void aNodeHasTheFieldsOfTheSpecsInTheSameOrder() throws IOException {
        String text = text();
        List<String> fields = new ArrayList<>();
        fields(text, "InitialNode", fields);
        assertEquals(fields, components(node), "the fields of the spec's InitialNode and the record's components");
    }

    /** Collects the fields of a record in the spec. The fields of a nested record follow the field that contains it. */
    private void fields(String text, String name, List<String> fields) {
        String definition = text.substring(text.indexOf("\n" + name + " =="));
        Matcher field = Pattern.compile("(\\w+)\\s*\\|->\\s*(\\w*)")
                .matcher(definition.substring(0, definition.indexOf("\n\n")));
        while (field.find()) {
            fields.add(field.group(1));
            if (Arrays.stream(node.getRecordComponents())
                    .filter(component -> component.getName().equals(field.group(1)))
                    .anyMatch(component -> component.getType().getEnclosingClass() == node
                            && text.contains("\n" + field.group(2) + " =="))) {
                fields(text, field.group(2), fields);
            }
        }
    }

    /** The actions of the spec: the operators that call {@code Step}, directly or through others. */
    private List<String> actions() throws IOException {
        Map<String, Operator> operators = operators();
        operators.remove("Step");
        Set<String> actions = new LinkedHashSet<>(Set.of("Step"));
        boolean grown = true;
        while (grown) {
            grown = false;
            for (Map.Entry<String, Operator> operator : operators.entrySet()) {
                boolean calls = actions.stream()
                        .anyMatch(action -> operator.getValue().body.matches("(?s).*\\b" + action + "\\(.*"));
                grown |= calls && actions.add(operator.getKey());
            }
        }
        return operators.keySet().stream()
                .filter(actions::contains)
                .map(SpecCodeTest::lower)
                .toList();
    }

    private String text() throws IOException {
        StringBuilder text = new StringBuilder();
        for (Path spec : specs) {
            text.append(Files.readString(spec));
        }
        return text.toString();
    }

    private Map<String, Operator> operators() throws IOException {
        Map<String, Operator> operators = new LinkedHashMap<>();
        Matcher operator = OPERATOR.matcher(text().replaceAll("\\\\\\*.*", ""));
        while (operator.find()) {
            operators.put(operator.group(1), new Operator(operator.group(2), operator.group(3)));
        }
        return operators;
    }

    private List<String> methods(boolean actions) throws IOException {
        List<String> methods = new ArrayList<>();
        Matcher method = METHOD.matcher(Files.readString(code));
        while (method.find()) {
            if (method.group(1).equals("Step<Node, Message>") == actions) {
                methods.add(method.group(2));
            }
        }
        return methods;
    }

    /** The names of a record's components. The components of a nested record follow the one that contains it. */
    private static List<String> components(Class<?> type) {
        return Arrays.stream(type.getRecordComponents())
                .flatMap(component -> Stream.concat(
                        Stream.of(component.getName()),
                        component.getType().getEnclosingClass() == type
                                ? components(component.getType()).stream()
                                : Stream.of()))
                .toList();
    }

    private static String lower(String name) {
        return Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }
}
