package dev.quorate.conformance.server.etcd;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorate.conformance.server.processes.ChildProcess;
import dev.quorate.conformance.server.processes.EtcdProgram;
import dev.quorate.conformance.server.processes.Processes;
import dev.quorate.conformance.server.processes.QuorateProgram;
import dev.quorate.conformance.server.processes.ServerProgram;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Servers that answer etcd's clients, and a connection to the first of them. */
record Cluster(Processes servers, ManagedChannel channel) implements AutoCloseable {
    /** The system under test. What works with etcd must work with Quorate. */
    enum Product {
        ETCD,
        QUORATE
    }

    static ManagedChannel connect(String address) {
        return Grpc.newChannelBuilder(address, InsecureChannelCredentials.create())
                .build();
    }

    /** Starts a cluster, and waits until it serves clients. */
    static Cluster start(Product product, int size, Path folder) throws IOException {
        ServerProgram program = product == Product.ETCD
                ? new EtcdProgram(installed("etcd"))
                : QuorateProgram.of("raft", "--etcd").withJvm(server -> ChildProcess.SHORT_LIVED);
        Processes servers = Processes.start(program, size, Files.createDirectories(folder.resolve(product.name())));
        return new Cluster(servers, connect(servers.addresses().get(0)));
    }

    /** Finds a program that a test needs. Without it, the test is skipped, but not in CI. */
    static Path installed(String name) {
        Optional<Path> program = EtcdProgram.installed(name);
        assertTrue(
                program.isPresent() || System.getenv("CI") == null,
                "install " + name + "; see .ci/packages and .ci/full");
        assumeTrue(program.isPresent(), "needs the program " + name);
        return program.get();
    }

    /** Host and port of each server. */
    List<String> addresses() {
        return servers.addresses();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        servers.close();
    }
}
