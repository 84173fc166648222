package dev.quorate.conformance.server.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.quorate.conformance.server.processes.Processes;
import dev.quorate.conformance.server.processes.QuorateProgram;
import dev.quorate.suite.page.Browser;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** Watches a live cluster in a browser, while its leader is killed. */
@Tag("full")
class ClusterPageTest {
    private static final int SERVERS = 3;

    @TempDir
    private Path folder;

    private Processes servers;
    private Browser browser;

    @BeforeEach
    void start() throws IOException {
        browser = Browser.start();
        servers = Processes.start(QuorateProgram.of("raft", "--etcd").withHttp(), SERVERS, folder);
    }

    @AfterEach
    void stop() {
        if (servers != null) {
            servers.close();
        }
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void aPersonSeesTheLeaderDie() {
        int page = 1;
        open(page);
        int leader = summary().charAt("Server ".length()) - '0';
        if (leader == page) {
            page = 2;
            open(page);
        }
        assertEquals(List.of(), browser.errors());

        servers.process(leader - 1).kill();
        browser.await("/^Server [^" + leader + "] leads. 2 of 3/.test(document.getElementById('summary').textContent)");
        String dead = browser.driver().findElement(By.className("away")).getText();
        assertTrue(dead.startsWith("server " + leader) && dead.contains("does not answer"), dead);
        String events = browser.driver().findElement(By.id("events")).getText();
        assertTrue(events.contains("server " + leader + " does not answer any more"), events);
        assertEquals(List.of(), browser.barriers());

        browser.resize(360, 800);
        assertEquals(360L, browser.ask("document.documentElement.scrollWidth"));
        assertEquals(List.of(), browser.errors());

        servers.process(page - 1).kill();
        browser.await("document.getElementById('summary').textContent.endsWith('Open the page of another server.')");
    }

    /** Opens the page of a server, as soon as the cluster has a leader. */
    private void open(int server) {
        String address = "http://127.0.0.1:" + servers.server(server - 1).httpPort() + "/";
        servers.await(
                "the page shows all servers",
                Duration.ofMinutes(1),
                () -> read(address + "cluster").matches("(?s).*(\"role\":\"(leader|follower)\".*){3}"));
        browser.driver().get(address);
        browser.await("/^Server . leads. 3 of 3/.test(document.getElementById('summary').textContent)");
    }

    private static String read(String address) {
        try (InputStream in = URI.create(address).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }

    private String summary() {
        return browser.driver().findElement(By.id("summary")).getText();
    }
}
