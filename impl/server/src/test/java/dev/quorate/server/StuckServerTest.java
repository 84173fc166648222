package dev.quorate.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.core.NodeId;
import dev.quorate.server.admin.Request;
import dev.quorate.server.admin.Response;
import dev.quorate.server.admin.Wire;
import dev.quorate.server.peers.Transport;
import dev.quorate.server.protocols.SupportedProtocols;
import dev.quorate.server.replica.Pace;
import dev.quorate.server.replica.ReplicaStatus;
import dev.quorate.server.storage.FileDisk;
import dev.quorate.server.storage.Options;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader whose disk hangs takes no turns, so it never learns of its successor. Its other threads go on. */
class StuckServerTest {
    private static final NodeId ONE = new NodeId("1");

    private long millis;

    @Test
    void itSaysSoAndSendsOperatorsToAnotherServer(@TempDir Path folder) {
        InetSocketAddress address = Transport.Config.local(9);
        ServerParts parts = new ServerParts(
                ServerConfig.of(ONE, Map.of(ONE, address), folder, "raft", address),
                new Host(
                        new FileDisk(),
                        Options.DEFAULT,
                        SupportedProtocols.PAXOS_WINDOW,
                        Runnable::run,
                        () -> Pace.UNLIMITED,
                        new Random(1),
                        () -> millis,
                        records -> {},
                        () -> new Response.Load(0, 0, 0)));
        parts.found();
        for (; millis < 5000; millis += 100) {
            parts.replica().turn(1000 * millis);
        }
        assertTrue(status(parts).leads());

        millis += 5000;

        assertFalse(status(parts).leads());
        assertEquals(List.of("it is stuck; its disk may hang"), status(parts).alarms());
        assertEquals(
                Response.Cause.NOT_NOW,
                assertInstanceOf(Response.Refused.class, ask(parts, new Request.Members()))
                        .cause());

        parts.replica().turn(1000 * millis);

        assertTrue(status(parts).leads());
        assertInstanceOf(Response.Members.class, ask(parts, new Request.Members()));
    }

    private static ReplicaStatus status(ServerParts parts) {
        return ((Response.ServerStatus) ask(parts, new Request.Status())).status();
    }

    private static Response ask(ServerParts parts, Request request) {
        List<Response> answers = new ArrayList<>();
        parts.asked(Wire.write(request), answer -> answers.add(Wire.response(answer)));
        return answers.get(0);
    }
}
