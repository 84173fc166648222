package dev.quorate.server.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.admin.Request.MemberStep;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.turns.Configuration.Role;
import dev.quorate.server.wire.Decoder.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;

/** Requests and responses survive encoding. All other bytes are refused with the expected exception. */
class WireProperties {
    @Property(tries = 500)
    void aRequestIsReadAsItWasWritten(@ForAll("requests") Request request) {
        assertEquals(request, Wire.request(Wire.write(request)));
    }

    @Property(tries = 500)
    void aResponseIsReadAsItWasWritten(@ForAll("responses") Response response) {
        assertEquals(
                response,
                Wire.answer(Wire.write(new Wire.Answer(response, OptionalLong.empty())))
                        .response());
    }

    @Property(tries = 2_000)
    void arbitraryBytesAreReadOrRefused(@ForAll @Size(max = 60) byte[] bytes) {
        readsOrRefuses(bytes);
    }

    @Property(tries = 500)
    void damagedAndIncompleteBytesAreReadOrRefused(
            @ForAll("requests") Request request,
            @ForAll("responses") Response response,
            @ForAll byte other,
            @ForAll int place) {
        for (byte[] bytes : List.of(Wire.write(request), Wire.write(new Wire.Answer(response, OptionalLong.empty())))) {
            int at = Math.floorMod(place, bytes.length);
            readsOrRefuses(Arrays.copyOf(bytes, at));
            bytes[at] = other;
            readsOrRefuses(bytes);
        }
    }

    private static void readsOrRefuses(byte[] bytes) {
        try {
            Wire.request(bytes);
        } catch (MalformedException e) {
            assertTrue(e.getMessage().length() < 500, e.getMessage());
        }
        try {
            Wire.answer(bytes).response();
        } catch (MalformedException e) {
            assertTrue(e.getMessage().length() < 500, e.getMessage());
        }
    }

    /** Fails if somebody adds a kind of message without adding it to the generators here. */
    @Property(tries = 1)
    void allKindsOfMessagesAreTried() {
        Set<Class<?>> seen = new HashSet<>();
        requests().sampleStream().limit(500).forEach(one -> seen.add(one.getClass()));
        responses().sampleStream().limit(500).forEach(one -> seen.add(one.getClass()));
        Set<Class<?>> all = new HashSet<>(List.of(Request.class.getPermittedSubclasses()));
        all.addAll(List.of(Response.class.getPermittedSubclasses()));
        assertEquals(all, seen);
    }

    private static Arbitrary<String> texts() {
        return Arbitraries.strings().ofMaxLength(20).filter(WireProperties::isWhole);
    }

    private static boolean isWhole(String text) {
        return StandardCharsets.UTF_8.newEncoder().canEncode(text);
    }

    private static Arbitrary<NodeId> nodes() {
        return texts().filter(text -> !text.isEmpty()).map(NodeId::new);
    }

    @Provide
    Arbitrary<Request> requests() {
        return Arbitraries.oneOf(
                Arbitraries.just(new Request.Status()),
                nodes().map(Request.Transfer::new),
                Arbitraries.just(new Request.Members()),
                Arbitraries.just(new Request.BeginBackup()),
                Arbitraries.strings().ascii().map(Request.Found::new),
                Arbitraries.longs().map(Request.ContinueBackup::new),
                Combinators.combine(nodes(), Arbitraries.of(MemberStep.values()))
                        .as(Request.ChangeMember::new));
    }

    @Provide
    Arbitrary<Response> responses() {
        return Arbitraries.oneOf(
                standings(),
                members(),
                Arbitraries.just(new Response.Begun()),
                Arbitraries.strings().ascii().map(Response.OtherCode::new),
                Arbitraries.longs().map(Response.BackupBegun::new),
                Arbitraries.strings().withCharRange('\0', '\u00ff').map(Response.BackupPiece::new),
                Combinators.combine(nodes(), texts())
                        .as(Response.Member::new)
                        .optional()
                        .map(Response.NotLeader::new),
                Combinators.combine(Arbitraries.of(Response.Cause.values()), texts())
                        .as(Response.Refused::new));
    }

    private static Arbitrary<Response> members() {
        Arbitrary<Response.MemberStatus> one = Combinators.combine(
                        nodes(), texts(), Arbitraries.of(Role.values()), Arbitraries.of(Response.Condition.values()))
                .as(Response.MemberStatus::new);
        return Combinators.combine(
                        Arbitraries.of(true, false),
                        Arbitraries.of(true, false),
                        one.list().ofMaxSize(3))
                .as(Response.Members::new);
    }

    private static Arbitrary<Response> standings() {
        Arbitrary<Integer> ints = Arbitraries.integers().greaterOrEqual(0);
        return Combinators.combine(
                        nodes(),
                        texts(),
                        nodes().optional(),
                        ints.list().ofSize(5),
                        nodes().list().ofMaxSize(3))
                .as((node, protocol, leader, numbers, connected) -> new Response.ServerStatus(
                        new ReplicaStatus(
                                node,
                                protocol,
                                leader,
                                numbers.get(0),
                                numbers.get(1),
                                numbers.get(2),
                                numbers.get(3),
                                numbers.get(4),
                                7L * numbers.get(4),
                                List.of(protocol)),
                        connected,
                        protocol,
                        protocol,
                        numbers.get(0) % 2 == 0,
                        new Response.Load(numbers.get(1), numbers.get(2), numbers.get(3))));
    }
}
