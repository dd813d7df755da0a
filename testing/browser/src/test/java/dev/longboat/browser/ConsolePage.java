package dev.longboat.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.longboat.testkit.HangTimeout;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;

/// The console in a browser, as somebody at the screen uses it. What he looks for may take a moment
/// to appear, so everything here waits for it. Confined to one thread.
final class ConsolePage {
    /// `-Dlongboat.patience=SECONDS` lets a test fail sooner while one works on it.
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("longboat.patience", HangTimeout.SECONDS));

    private final Browser browser;
    private final ChromeDriver driver;
    private final String home;

    /// @param home the address of the page, with a slash at the end
    ConsolePage(Browser browser, String home) {
        this.browser = browser;
        this.driver = browser.driver();
        this.home = home;
    }

    /// Waits until an assertion about the page holds.
    static void soon(ThrowingRunnable assertion) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(PATIENCE)
                .ignoreExceptions()
                .untilAsserted(assertion);
    }

    /// Opens a place of the console, such as `browse?prefix=config/`.
    void open(String place) {
        driver.get(home + "#/" + place);
    }

    /// Returns where one is, as [#open] takes it.
    String place() {
        String address = String.valueOf(driver.getCurrentUrl());
        return address.substring(address.indexOf("#/") + 2);
    }

    void reload() {
        driver.navigate().refresh();
    }

    void back() {
        driver.navigate().back();
    }

    void forward() {
        driver.navigate().forward();
    }

    /// Returns the text of everything that a CSS selector finds, with single spaces.
    List<String> texts(String selector) {
        return browser.texts("""
                return [...document.querySelectorAll(arguments[0])]
                    .map((element) => element.innerText.replace(/\\s+/g, ' ').trim())
                """, selector);
    }

    /// Waits until something that a CSS selector finds has this text in it.
    void sees(String selector, String text) {
        soon(() -> assertThat(texts(selector)).describedAs(selector).anyMatch(shown -> shown.contains(text)));
    }

    /// Clicks the button or the link that has this name. If several have it, the last one is meant,
    /// because dialogs stand at the end.
    void click(String name) {
        By named =
                By.xpath("//*[self::button or self::a][@aria-label='%1$s' or normalize-space()='%1$s'".formatted(name)
                        + " or starts-with(normalize-space(), '%s ')]".formatted(name));
        soon(() -> driver.findElements(named).stream()
                .filter(WebElement::isDisplayed)
                .reduce((_, last) -> last)
                .orElseThrow()
                .click());
    }

    void tick(String selector) {
        soon(() -> driver.findElement(By.cssSelector(selector)).click());
    }

    /// Puts a text into a field, in the place of what is there.
    void type(String selector, CharSequence text) {
        soon(() -> driver.findElement(By.cssSelector(selector)).sendKeys(Keys.chord(Keys.CONTROL, "a"), text));
    }

    /// Chooses a file in the field for that.
    void choose(Path file) {
        soon(() -> driver.findElement(By.cssSelector("input[type=file]")).sendKeys(file.toString()));
    }

    /// Presses keys, wherever the focus is.
    void press(CharSequence... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    /// Drags the needle of the slider from now to an earlier time.
    void dragTo(Instant time) {
        WebElement slider = driver.findElement(By.className("track"));
        double from = limit(slider, "aria-valuemin");
        double to = limit(slider, "aria-valuemax");
        Rectangle place = slider.getRect();
        long offset = Math.round((time.toEpochMilli() - from) / (to - from) * place.width);
        int middle = place.y + place.height / 2;
        new Actions(driver)
                .moveToLocation(place.x + place.width - 4, middle)
                .clickAndHold()
                .moveToLocation(place.x + (int) offset, middle)
                .release()
                .perform();
    }

    /// Returns how much time the slider spans.
    Duration span() {
        WebElement slider = driver.findElement(By.className("track"));
        return Duration.ofMillis(Math.round(limit(slider, "aria-valuemax") - limit(slider, "aria-valuemin")));
    }

    private static double limit(WebElement slider, String attribute) {
        return Double.parseDouble(String.valueOf(slider.getDomAttribute(attribute)));
    }

    /// Signs in, once the page asks who is there.
    void signIn(String name, String password) {
        type("input[name=name]", name);
        type("input[name=password]", password);
        click("Sign in");
        soon(() -> assertThat(texts("dialog.login")).isEmpty());
    }
}
