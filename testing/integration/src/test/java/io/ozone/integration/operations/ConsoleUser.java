package io.ozone.integration.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;

/** Uses the console as a person does: by the labels of its controls, and in the topmost dialog while one is open. */
final class ConsoleUser implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Path PICTURES = Path.of("target", "proof", "console");
    private static final String SCOPE =
            "const scope = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body;"
                    + " if (document.querySelector('[aria-busy]')) return null;";

    private final Browser browser = new Browser();
    private final ChromeDriver driver = browser.driver();
    private final String home;

    ConsoleUser(String home) {
        this.home = home;
        screen(1280, 800, "light");
    }

    private ConditionFactory await(Duration limit) {
        return Awaitility.await()
                .atMost(limit)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptionsInstanceOf(WebDriverException.class);
    }

    void signIn(AwsBasicCredentials key) {
        browser.open("about:blank");
        driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        browser.open(home);
        type("accessKey", key.accessKeyId());
        type("secretKey", key.secretAccessKey() + Keys.ENTER);
        sees("A bucket holds objects");
    }

    /** @param page such as {@code objects?bucket=photos} */
    void open(String page) {
        browser.open(home + "#/" + page);
    }

    /** Clicks the first link, button or label with this text or accessible name. */
    void click(String label) {
        clickIn("", label);
    }

    /** @param row a text in the row or list item that has the control; empty = anywhere */
    void clickIn(String row, String label) {
        act(
                """
                const rows = arguments[0] ? [...scope.querySelectorAll('tr, li')] : [scope];
                return rows.filter(one => one.textContent.includes(arguments[0]))
                    .flatMap(one => [...one.querySelectorAll('a, button, input, .tick > span > span')])
                    .find(one => one.checkVisibility() && (one.ariaLabel ?? one.textContent) === arguments[1]);
                """,
                clicked -> {
                    clicked.click();
                    return "";
                },
                row,
                label);
    }

    /** Submits the dialog's form, and waits until the dialog has closed. */
    void submit(String label) {
        WebElement dialog = (WebElement) driver.executeScript("return [...document.querySelectorAll('dialog')].at(-1)");
        String id = dialog.getDomAttribute("aria-labelledby");
        click(label);
        await(TIMEOUT)
                .untilAsserted(() -> assertThat(driver.executeScript(
                                "return document.getElementById(arguments[0])?.closest('dialog').innerText", id))
                        .isNull());
    }

    void type(String field, String text) {
        atField(field, found -> {
            found.sendKeys(text);
            return "";
        });
    }

    void replace(String field, String text) {
        type(field, Keys.chord(Keys.CONTROL, "a") + text);
    }

    String valueOf(String field) {
        return atField(field, found -> found.getDomProperty("value"));
    }

    private String atField(String name, Function<WebElement, String> action) {
        return act(
                "return [...scope.querySelectorAll('[name]')].find(one => one.name === arguments[0]);", action, name);
    }

    private String act(String script, Function<WebElement, String> action, Object... arguments) {
        String[] result = new String[1];
        await(TIMEOUT).untilAsserted(() -> {
            WebElement found = (WebElement) driver.executeScript(SCOPE + script, arguments);
            assertThat(found).as(() -> List.of(arguments) + " in: " + text()).isNotNull();
            result[0] = action.apply(found);
        });
        return result[0];
    }

    /** Reads the dialog that shows a new key. */
    AwsBasicCredentials newKey() {
        return AwsBasicCredentials.create(valueOf("Access key"), valueOf("Secret key"));
    }

    /** Drags files and folders from the desktop into the list of objects. */
    void drop(Path... files) {
        act("return scope.querySelector('.drop');", list -> {
            Map<String, Object> data = Map.of(
                    "items", List.of(),
                    "files", Stream.of(files).map(Path::toString).toList(),
                    "dragOperationsMask", 1);
            for (String type : List.of("dragEnter", "dragOver", "drop")) {
                driver.executeCdpCommand(
                        "Input.dispatchDragEvent",
                        Map.of("type", type, "x", list.getRect().x + 50, "y", list.getRect().y + 80, "data", data));
            }
            return "";
        });
    }

    void choose(Path... files) {
        type("files", Stream.of(files).map(Path::toString).collect(Collectors.joining("\n")));
    }

    /** Clicks a download link, and returns the file. */
    Path download(String label, Path directory) throws IOException {
        Files.createDirectories(directory);
        driver.executeCdpCommand(
                "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", directory.toString()));
        click(label);
        return await(TIMEOUT)
                .until(
                        () -> {
                            try (Stream<Path> files = Files.list(directory)) {
                                return files.toList();
                            }
                        },
                        files -> files.size() == 1 && !files.get(0).toString().matches(".*(crdownload|chromium.*)"))
                .get(0);
    }

    /** Requests to URLs with this text fail as if the network were down; empty = none does. */
    void cutOff(String text) {
        driver.executeCdpCommand("Network.enable", Map.of());
        driver.executeCdpCommand(
                "Network.setBlockedURLs", Map.of("urls", text.isEmpty() ? List.of() : List.of("*" + text + "*")));
    }

    String text() {
        return (String) driver.executeScript("return document.body.innerText");
    }

    /** Waits until the page has these texts, in this order. */
    void sees(String... texts) {
        seesWithin(TIMEOUT, texts);
    }

    void seesWithin(Duration limit, String... texts) {
        await(limit).untilAsserted(() -> assertThat(text()).containsSubsequence(texts));
    }

    Object run(String script) {
        return driver.executeScript(script);
    }

    /** Changes something behind the back of the page that is shown. */
    void callIam(String action, Map<String, String> parameters) {
        driver.executeScript(
                "return import(arguments[0]).then(({iam}) => iam(arguments[1], arguments[2])).then(() => true)",
                URI.create(home).resolve("/console/lib/iam.js").toString(),
                action,
                parameters);
    }

    void awaitTrue(String expression) {
        await(TIMEOUT).alias(expression).until(() -> Boolean.TRUE.equals(run("return " + expression)));
    }

    /** Takes pictures for a phone, a tablet in the dark and a desktop, and checks that nothing is cut off. */
    void photograph(String name) throws IOException {
        awaitTrue("!document.querySelector('[aria-busy]') && document.getAnimations().length === 0");
        run("document.querySelector('.toast')?.remove()");
        for (int width : List.of(375, 800, 1280)) {
            screen(width, width == 1280 ? 800 : 1000, width == 800 ? "dark" : "light");
            browser.photograph(PICTURES.resolve(name + "-" + width + ".png"));
            assertThat(browser.scrollsSideways()).as("%s at %d", name, width).isFalse();
            assertThat(run("return [...document.querySelectorAll('.card, table, dialog .content')]"
                            + ".find(one => one.scrollWidth > one.clientWidth + 1)?.innerText"))
                    .as("%s is cut off at %d", name, width)
                    .isNull();
        }
    }

    private void screen(int width, int height, String scheme) {
        browser.screen(width, scheme);
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    /** Errors of scripts, and what the page's policy has blocked. Refused requests are part of normal use. */
    List<String> errors() {
        return browser.errors().stream()
                .filter(message -> !message.matches(
                        "(?s).*/console/(s3\\?|api\\?|session|recon/api/).* Failed to load resource.*"))
                .toList();
    }

    @Override
    public void close() {
        browser.close();
    }
}
