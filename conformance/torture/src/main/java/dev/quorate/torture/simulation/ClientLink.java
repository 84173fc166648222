package dev.quorate.torture.simulation;

import dev.quorate.conformance.simulation.Profile.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The connection between a client and one life of a server. Each direction keeps its order. */
final class ClientLink {
    final SimulatedServer server;
    final SimulatedServer.Life life;

    private final World world;
    private final SplittableRandom random;
    private final Runnable lost;
    private final List<Runnable> onClose = new ArrayList<>();
    private long lastToServer;
    private long lastToClient;
    private boolean isOpen = true;

    /** @param lost called when the client learns that the connection is of no more use */
    ClientLink(SimulatedServer server, World world, SplittableRandom random, Runnable lost) {
        this.server = server;
        this.world = world;
        this.random = random;
        this.lost = lost;
        life = server.life().orElseThrow();
    }

    long now() {
        return world.now();
    }

    /** Something arrives at the server's front end. */
    void toServer(Runnable arrives) {
        lastToServer = Math.max(lastToServer, world.now() + world.about(Setting.DELAY, random));
        world.agenda.in(lastToServer - world.now(), () -> {
            if (life.process.isAlive()) {
                life.frontEnd.execute(arrives);
            } else {
                lose();
            }
        });
    }

    /** Something arrives at the client, unless it has left. */
    void toClient(Runnable arrives) {
        lastToClient = Math.max(lastToClient, world.now() + world.about(Setting.DELAY, random));
        world.agenda.in(lastToClient - world.now(), () -> {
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
