package dev.quorate.conformance.server.replicas;

import dev.quorate.harness.simulation.Environment;
import dev.quorate.harness.simulation.Profile.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The connection between a client and one life of a server. Each direction keeps its order. */
final class ClientLink {
    final SimulatedServer server;
    final SimulatedServer.Life life;

    private final Environment environment;
    private final SplittableRandom random;
    private final Runnable lost;
    private final List<Runnable> onClose = new ArrayList<>();
    private long lastToServer;
    private long lastToClient;
    private boolean isOpen = true;

    /** @param lost called when the client learns that the connection is of no more use */
    ClientLink(SimulatedServer server, Environment environment, SplittableRandom random, Runnable lost) {
        this.server = server;
        this.environment = environment;
        this.random = random;
        this.lost = lost;
        life = server.life().orElseThrow();
    }

    long now() {
        return environment.now();
    }

    /** Something arrives at the server's front end. */
    void toServer(Runnable arrives) {
        lastToServer = Math.max(lastToServer, environment.now() + environment.about(Setting.DELAY, random));
        environment.agenda.in(lastToServer - environment.now(), () -> {
            if (life.process.isAlive()) {
                life.frontEnd.execute(arrives);
            } else {
                lose();
            }
        });
    }

    /** Something arrives at the client, unless it has left. */
    void toClient(Runnable arrives) {
        lastToClient = Math.max(lastToClient, environment.now() + environment.about(Setting.DELAY, random));
        environment.agenda.in(lastToClient - environment.now(), () -> {
            if (isOpen) {
                arrives.run();
            }
        });
    }

    /** The server ends the connection, or the client cannot use it. */
    void lose() {
        toClient(lost);
    }

    /** Adds what the server does when the client leaves. */
    void onClose(Runnable action) {
        onClose.add(action);
    }

    /** The client leaves. */
    void close() {
        isOpen = false;
        onClose.forEach(this::toServer);
    }
}
