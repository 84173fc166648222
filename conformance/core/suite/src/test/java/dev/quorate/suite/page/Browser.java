package dev.quorate.suite.page;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/** A Chromium without a window, for tests of pages. */
public final class Browser implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final ChromeDriver driver;

    private Browser(ChromeDriver driver) {
        this.driver = driver;
        driver.manage().timeouts().scriptTimeout(TIMEOUT);
    }

    /** Starts the browser. If it is not installed, the test is skipped; in CI, it fails. */
    public static Browser start() {
        return start(List.of("--hide-scrollbars"));
    }

    /** Starts a browser whose scroll bars take room, as on most desktops. */
    public static Browser withScrollBars() {
        return start(List.of());
    }

    private static Browser start(List<String> arguments) {
        Optional<File> driver = onPath("chromedriver");
        Optional<File> chromium = onPath("chromium").or(() -> onPath("google-chrome"));
        if (driver.isEmpty() || chromium.isEmpty()) {
            String missing = "tests of pages need Chromium; on Debian, install chromium and chromium-driver";
            if (System.getenv("CI") != null) {
                throw new IllegalStateException(missing);
            }
            abort(missing);
        }
        ChromeOptions options = new ChromeOptions();
        options.setBinary(chromium.orElseThrow());
        // Root, as which CI runs, cannot use Chromium's sandbox.
        options.addArguments("--headless=new", "--no-sandbox", "--disable-gpu");
        options.addArguments(arguments);
        options.addArguments(
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-quic",
                "--no-first-run");
        options.setCapability("goog:loggingPrefs", Map.of("browser", "ALL"));
        return new Browser(new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(driver.orElseThrow())
                        .build(),
                options));
    }

    private static Optional<File> onPath(String program) {
        return List.of(System.getenv("PATH").split(File.pathSeparator, -1)).stream()
                .map(folder -> new File(folder, program))
                .filter(File::canExecute)
                .findFirst();
    }

    public ChromeDriver driver() {
        return driver;
    }

    /** Sets the size of the page, as on a screen of this size. */
    public void resize(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 600));
    }

    /** Sets what the reader prefers, such as {@code prefers-color-scheme} and {@code dark}. */
    public void prefer(String feature, String value) {
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia", Map.of("features", List.of(Map.of("name", feature, "value", value))));
    }

    /** Evaluates an expression in the page. */
    public Object ask(String expression, Object... arguments) {
        return driver.executeScript("return " + expression, arguments);
    }

    /** The number of elements in the page. The time to draw it grows with this number. */
    public long elements() {
        return (Long) ask("document.querySelectorAll('*').length");
    }

    /** Waits until an expression in the page is true. */
    public void await(String expression) {
        await(() -> Boolean.TRUE.equals(ask(expression)), expression);
    }

    private static void await(Supplier<Boolean> condition, String name) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.get()) {
            if (System.nanoTime() > end) {
                throw new AssertionError("this did not become true: " + name);
            }
            try {
                Thread.sleep(20);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** What keeps some people from using the page, according to axe. */
    public List<?> barriers() {
        try (InputStream axe = Browser.class.getResourceAsStream("/axe.min.js")) {
            driver.executeScript(new String(axe.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return (List<?>) driver.executeAsyncScript("""
                const done = arguments[0];
                axe.run().then(result => done(result.violations.map(each =>
                    each.id + ": " + each.nodes.map(node => node.target + " " + node.failureSummary).join("; "))));""");
    }

    /** The errors that the page has caused since the last call. */
    public List<String> errors() {
        return driver.manage().logs().get("browser").getAll().stream()
                .map(Object::toString)
                .toList();
    }

    /** The address of a file. */
    public static String address(Path file) {
        return file.toAbsolutePath().toUri().toString();
    }

    @Override
    public void close() {
        driver.quit();
    }
}
