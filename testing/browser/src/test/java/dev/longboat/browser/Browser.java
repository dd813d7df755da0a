package dev.longboat.browser;

import static org.awaitility.Awaitility.await;

import dev.longboat.rig.Scratch;
import dev.longboat.rig.Tool;
import dev.longboat.testkit.Installed;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;

/// A Chromium without a window, which chromedriver controls. Both are programs of this machine:
/// nothing is downloaded, and no other host can be reached. Confined to one thread.
final class Browser implements AutoCloseable {
    private static final String PICTURES = "longboat.pictures";
    private static final Logger SELENIUM = Logger.getLogger("org.openqa.selenium");

    static {
        SELENIUM.setLevel(Level.SEVERE); // It would warn that classes are missing which we do not use.
    }

    private final Path profile;
    private final ChromeDriver driver;

    /// Starts a browser that has never been used, with the page as wide as on a desk.
    Browser() throws IOException {
        this.profile = Files.createTempDirectory("chromium-");
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(Tool.find("chromedriver").orElseThrow().toFile())
                .usingAnyFreePort()
                .withLogOutput(OutputStream.nullOutputStream())
                .build();
        this.driver = new ChromeDriver(service, options(profile));
        look(1280, 800, false);
    }

    /// Ends the test as not run, if this machine has no browser.
    static void requireInstalled() {
        var _ = Installed.program("chromium", "chromium chromium-driver");
        var _ = Installed.program("chromedriver", "chromium-driver");
    }

    private static ChromeOptions options(Path profile) {
        ChromeOptions options = new ChromeOptions();
        options.setBinary(Tool.find("chromium").orElseThrow().toString());
        options.addArguments(
                "--headless=new",
                "--disable-gpu",
                "--disable-quic",
                "--disable-dev-shm-usage",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--explicitly-allowed-ports=10080", // Ports.reserve may give it out, and Chromium bars it.
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost",
                "--user-data-dir=" + profile);
        if ("root".equals(System.getProperty("user.name"))) {
            options.addArguments("--no-sandbox"); // Chromium has no sandbox for root.
        }
        options.setCapability("goog:loggingPrefs", Map.of(LogType.BROWSER, "ALL"));
        return options;
    }

    ChromeDriver driver() {
        return driver;
    }

    /// Shows the page as on a screen of this size, in light or dark colours.
    void look(int width, int height, boolean isDark) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        Map<String, String> colours = Map.of("name", "prefers-color-scheme", "value", isDark ? "dark" : "light");
        driver.executeCdpCommand("Emulation.setEmulatedMedia", Map.of("features", List.of(colours)));
    }

    /// Leaves the page, and forgets every file that was fetched.
    void forget() {
        driver.get("about:blank");
        driver.executeCdpCommand("Network.clearBrowserCache", Map.of());
    }

    /// Does something while another tab is in front, and then comes back.
    void inAnotherTab(Runnable meanwhile) {
        String own = driver.getWindowHandle();
        driver.executeScript(
                "document.addEventListener('visibilitychange', () => window.wasHidden ||= document.hidden)");
        driver.switchTo().newWindow(WindowType.TAB);
        meanwhile.run();
        driver.close();
        driver.switchTo().window(own);
        if (!Boolean.TRUE.equals(driver.executeScript("return window.wasHidden"))) {
            throw new IllegalStateException("the other tab did not hide the page");
        }
    }

    /// Delays each answer, as on a slow line.
    void delayAnswers(Duration delay) {
        setLine(delay, false);
    }

    /// Cuts the line to every server, or repairs it.
    void cutOff(boolean isCut) {
        setLine(Duration.ZERO, isCut);
    }

    private void setLine(Duration delay, boolean isCut) {
        driver.executeCdpCommand("Network.enable", Map.of());
        driver.executeCdpCommand(
                "Network.emulateNetworkConditions",
                Map.of(
                        "offline",
                        isCut,
                        "latency",
                        delay.toMillis(),
                        "downloadThroughput",
                        -1,
                        "uploadThroughput",
                        -1));
    }

    /// Runs a script in the page, and returns the texts of the list that it answers.
    List<String> texts(String script, Object... arguments) {
        return driver.executeScript(script, arguments) instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of();
    }

    /// Returns what was written to the console of the browser since this was last called.
    List<String> messages() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(entry -> String.valueOf(entry.getMessage()))
                .toList();
    }

    /// Keeps a picture of what is seen now, if the system property `longboat.pictures` names a
    /// directory for it.
    ///
    /// @param name the name of the file, without its ending
    void picture(String name) throws IOException {
        String directory = System.getProperty(PICTURES, "");
        if (!directory.isEmpty()) {
            Path file = Files.createDirectories(Path.of(directory)).resolve(name + ".png");
            Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
        }
    }

    @Override
    public void close() {
        driver.quit();
        await().pollInSameThread().ignoreExceptions().until(() -> {
            Scratch.remove(profile); // Its last processes may still write there.
            return true;
        });
    }
}
