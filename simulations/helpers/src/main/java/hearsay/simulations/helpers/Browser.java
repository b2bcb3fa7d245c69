package hearsay.simulations.helpers;

import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;

/// Chromium, as a reader of the page uses it: Debian's packages `chromium` and `chromium-driver`,
/// found on the PATH. Without them the test is skipped, and says so.
public final class Browser implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Map<String, Object> AFTER_A_FRAME =
            Map.of(
                    "expression",
                    "new Promise(done => requestAnimationFrame(() => setTimeout(done)))",
                    "awaitPromise",
                    true);

    private final ChromeDriver driver;

    private Browser(Path browser, Path helper) {
        var options = new ChromeOptions();
        options.setBinary(browser.toFile());
        options.addArguments("--headless=new", "--no-sandbox", "--window-size=1440,1000");
        options.addArguments("--disable-dev-shm-usage", "--disable-gpu");
        var service =
                new ChromeDriverService.Builder().usingDriverExecutable(helper.toFile()).build();
        driver = new ChromeDriver(service, options);
        driver.manage().timeouts().implicitlyWait(PATIENCE);
    }

    public static Browser start() {
        return new Browser(
                ExternalTools.require("chromium"), ExternalTools.require("chromedriver"));
    }

    /// Loads it anew, also if only the fragment differs from what is shown.
    public void open(URI address) {
        driver.get("about:blank");
        driver.get(address.toString());
    }

    /// Goes on with the page that was opened last, in a window of its own.
    public void followToNewWindow() {
        driver.switchTo().window(List.copyOf(driver.getWindowHandles()).getLast());
    }

    /// As if the reader had a screen of that size.
    public void resize(int width, int height) {
        driver.manage().window().setSize(new Dimension(width, height));
    }

    /// Likewise, with so many dots for each point of it.
    public void showAs(int width, int height, double dots) {
        Map<String, Object> screen =
                Map.of(
                        "width",
                        width,
                        "height",
                        height,
                        "deviceScaleFactor",
                        dots,
                        "mobile",
                        false);
        driver.executeCdpCommand("Emulation.setDeviceMetricsOverride", screen);
    }

    public String address() {
        return String.valueOf(driver.getCurrentUrl());
    }

    /// The text of the first element that fits, as a reader sees it.
    public String text(String css) {
        var unused = element(css);
        return texts(css).getFirst();
    }

    /// Of all elements that fit now. The page is asked once: one that changes while it is read
    /// would take away elements that were found and not yet read.
    public List<String> texts(String css) {
        var all =
                (List<?>)
                        driver.executeScript(
                                "return [...document.querySelectorAll(arguments[0])]"
                                        + ".map(each => (each.innerText ?? each.textContent).trim())",
                                css);
        return all == null ? List.of() : all.stream().map(String::valueOf).toList();
    }

    public void click(String css) {
        at(By.cssSelector(css), WebElement::click);
    }

    /// Clicks a point of the first element that fits, by its share of the width and the height.
    public void clickWithin(String css, double along, double down) {
        WebElement box = element(css);
        var size = box.getSize();
        new Actions(driver)
                .moveToElement(
                        box,
                        (int) Math.round((along - 0.5) * size.width),
                        (int) Math.round((down - 0.5) * size.height))
                .click()
                .perform();
    }

    /// Drags the pointer over the first element that fits, between two shares of its width, and
    /// lets the page draw each step.
    ///
    /// @return what each of these frames cost
    public List<Frame> drag(String css, double from, double to, int steps) {
        String place =
                script(
                        "const box = document.querySelector('%s'); box.scrollIntoView({block: 'center'});"
                                        .formatted(css)
                                + "const {left, top, width, height} = box.getBoundingClientRect();"
                                + "return [left, top + Math.min(height, innerHeight / 2) / 2, width].join()");
        double[] box =
                Arrays.stream(place.split(",", -1)).mapToDouble(Double::parseDouble).toArray();
        driver.executeCdpCommand("Performance.setTimeDomain", Map.of("timeDomain", "threadTicks"));
        driver.executeCdpCommand("Performance.enable", Map.of());
        pointer("mousePressed", box[0] + box[2] * from, box[1]);
        List<Frame> frames = new ArrayList<>();
        Frame before = worked();
        for (int i = 1; i <= steps; i++) {
            pointer("mouseMoved", box[0] + box[2] * (from + (to - from) * i / steps), box[1]);
            driver.executeCdpCommand("Runtime.evaluate", AFTER_A_FRAME);
            Frame now = worked();
            frames.add(now.minus(before));
            before = now;
        }
        pointer("mouseReleased", box[0] + box[2] * to, box[1]);
        driver.executeCdpCommand("Performance.disable", Map.of());
        return frames;
    }

    /// Since the page began.
    private Frame worked() {
        Map<String, Object> answer = driver.executeCdpCommand("Performance.getMetrics", Map.of());
        Map<String, Double> millis = new HashMap<>();
        if (answer.get("metrics") instanceof List<?> metrics)
            for (Object each : metrics)
                if (each instanceof Map<?, ?> metric && metric.get("value") instanceof Number value)
                    millis.put(String.valueOf(metric.get("name")), 1000 * value.doubleValue());
        return new Frame(
                millis.getOrDefault("ScriptDuration", 0.0),
                millis.getOrDefault("RecalcStyleDuration", 0.0),
                millis.getOrDefault("LayoutDuration", 0.0));
    }

    private void pointer(String what, double x, double y) {
        driver.executeCdpCommand(
                "Input.dispatchMouseEvent",
                Map.of(
                        "type",
                        what,
                        "x",
                        x,
                        "y",
                        y,
                        "button",
                        "left",
                        "buttons",
                        1,
                        "clickCount",
                        1));
    }

    /// Clicks the button, or the node of the picture, that bears this text.
    public void clickText(String text) {
        at(
                By.xpath(
                        "//button[contains(.,'%1$s')] | //a[contains(.,'%1$s')] | //*[name()='g'][*[name()='text']='%1$s']"
                                .formatted(text)),
                WebElement::click);
    }

    public void type(String css, String text) {
        at(By.cssSelector(css), element -> element.sendKeys(text));
    }

    /// Once more if the page has replaced the element since it was found.
    private void at(By place, Consumer<WebElement> action) {
        while (true) {
            try {
                action.accept(driver.findElement(place));
                return;
            } catch (StaleElementReferenceException replaced) {
                // The next search waits for the new one.
            }
        }
    }

    /// Presses a key, wherever the reader is.
    public void press(Keys key) {
        new Actions(driver).sendKeys(key).perform();
    }

    /// Waits until the element has that text in it.
    public void awaitText(String css, String part) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        String last = "";
        while (System.nanoTime() < end) {
            last = String.join("\n", texts(css));
            if (last.contains(part)) return;
            script("return new Promise(done => requestAnimationFrame(done))");
        }
        Path picture = Path.of("target", "page-that-failed.png").toAbsolutePath();
        save(picture);
        throw new AssertionError(
                "%s never said '%s', but: %s%nHow it looked: %s"
                        .formatted(css, part, last, picture));
    }

    /// Writes down how the page looks now.
    public void save(Path picture) {
        try {
            Files.write(picture, driver.getScreenshotAs(OutputType.BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Likewise, in a third of the room, as WebP.
    public void saveSmall(Path picture) throws IOException {
        Map<String, Object> taken =
                driver.executeCdpCommand(
                        "Page.captureScreenshot", Map.of("format", "webp", "quality", 80));
        Files.write(picture, Base64.getDecoder().decode(String.valueOf(taken.get("data"))));
    }

    /// The value that a script in the page returns, as text.
    public String script(String text) {
        return String.valueOf(driver.executeScript(text));
    }

    private WebElement element(String css) {
        return driver.findElement(By.cssSelector(css));
    }

    @Override
    public void close() {
        driver.quit();
    }
}
