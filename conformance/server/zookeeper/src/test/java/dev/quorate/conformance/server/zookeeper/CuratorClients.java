package dev.quorate.conformance.server.zookeeper;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryForever;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Starts Curator's clients, and fails the test if one has an error in the background. Curator only logs these. */
final class CuratorClients implements AfterEachCallback {
    private static final int RETRY_MILLIS = 100;

    private final List<AssertionError> errors = new CopyOnWriteArrayList<>();

    CuratorFramework start(String servers) {
        CuratorFramework client = CuratorFrameworkFactory.newClient(servers, new RetryForever(RETRY_MILLIS));
        client.getUnhandledErrorListenable().addListener((what, why) -> errors.add(new AssertionError(what, why)));
        client.start();
        return client;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        if (!errors.isEmpty()) {
            throw errors.get(0);
        }
    }
}
