package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.openqa.selenium.By;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/**
 * A headless Chromium, found on the path with its driver.
 *
 * <p>Its test must lock {@code Network.INTERFACES}. Other tests with that lock add and remove network interfaces,
 * and Chromium then cancels its requests, even those to the loopback address.
 */
final class Browser implements AutoCloseable {
    private final ChromeDriver driver;

    /** Skips the test where there is none. */
    Browser() {
        ChromeOptions options = new ChromeOptions()
                .setBinary(program("chromium"))
                .addArguments(
                        "--headless",
                        "--disable-gpu",
                        "--disable-quic",
                        "--disable-dev-shm-usage",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--no-proxy-server");
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox"); // else it refuses to start
        }
        driver = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(program("chromedriver"))
                        .build(),
                options);
    }

    private static File program(String name) {
        Optional<File> found = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(directory -> new File(directory, name))
                .filter(File::canExecute)
                .findFirst();
        assumeTrue(
                found.isPresent(), "skipped without " + name + " (Debian: apt-get install chromium chromium-driver)");
        return found.orElseThrow();
    }

    ChromeDriver driver() {
        return driver;
    }

    /**
     * Returns when the document is loaded. ChromeDriver sometimes returns while the browser still changes documents,
     * and Chromium may never finish a navigation that begins at that moment.
     */
    void open(String address) {
        boolean sameDocument = address.startsWith(driver.getCurrentUrl().split("#", 2)[0] + "#");
        if (sameDocument) {
            driver.get(address);
            return;
        }
        driver.executeScript("document.isPrevious = true");
        driver.get(address);
        Awaitility.await("the load of " + address)
                .atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(WebDriverException.class)
                .until(() -> Boolean.TRUE.equals(
                        driver.executeScript("return !document.isPrevious && document.readyState === 'complete'")));
    }

    void screen(int width, String scheme) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", 1000, "deviceScaleFactor", 1, "mobile", false));
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    /** Waits until the page has these texts, in this order. */
    void sees(String... texts) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .untilAsserted(
                        () -> assertThat(driver.findElement(By.tagName("main")).getText())
                                .containsSubsequence(texts));
    }

    /** Again when the page has just refreshed itself. */
    void at(By place, Consumer<WebElement> action) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .ignoreExceptionsMatching(
                        e -> e instanceof StaleElementReferenceException || e instanceof NoSuchElementException)
                .untilAsserted(() -> action.accept(driver.findElement(place)));
    }

    boolean scrollsSideways() {
        return (Boolean) driver.executeScript("return document.documentElement.scrollWidth > innerWidth");
    }

    /** Since the last call: errors of scripts, failed requests, and what the page's policy has blocked. */
    List<String> errors() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(LogEntry::getMessage)
                .toList();
    }

    void photograph(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
    }

    @Override
    public void close() {
        driver.quit();
    }
}
