package hearsay.simulations.helpers;

import hearsay.node.host.FreePorts;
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
import java.util.function.IntFunction;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.chromium.HasCdp;
import org.openqa.selenium.firefox.FirefoxDriver;
import org.openqa.selenium.firefox.FirefoxOptions;
import org.openqa.selenium.firefox.GeckoDriverService;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.remote.RemoteWebDriver;

/// Drives Chromium for tests of the web pages. Needs Debian's packages `chromium` and
/// `chromium-driver` on the PATH; without them the test is skipped with a message, or fails in CI.
public final class Browser implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Map<String, Object> AWAIT_FRAME_PARAMS =
            Map.of(
                    "expression",
                    "new Promise(done => requestAnimationFrame(() => setTimeout(done)))",
                    "awaitPromise",
                    true);

    /// Selenium would choose any port without a listener, even one that is reserved for a node.
    private final int driverPort = FreePorts.reserve();

    private final RemoteWebDriver driver;

    private Browser(IntFunction<RemoteWebDriver> driverOnPort) {
        driver = driverOnPort.apply(driverPort);
        driver.manage().timeouts().implicitlyWait(TIMEOUT);
    }

    public static Browser start() {
        var options = new ChromeOptions();
        options.setBinary(ExternalTools.require("chromium").toFile());
        options.addArguments("--headless=new", "--no-sandbox", "--window-size=1440,1000");
        options.addArguments("--disable-dev-shm-usage", "--disable-gpu");
        var service =
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(ExternalTools.require("chromedriver").toFile());
        return new Browser(port -> new ChromeDriver(service.usingPort(port).build(), options));
    }

    /// Needs `firefox-esr` and `geckodriver` on the PATH. It cannot emulate a screen, drag, or film
    /// an element.
    public static Browser startFirefox() {
        var options = new FirefoxOptions();
        options.setBinary(ExternalTools.require("firefox-esr"));
        options.addArguments("-headless", "--width=1440", "--height=1000");
        var service =
                new GeckoDriverService.Builder()
                        .usingDriverExecutable(ExternalTools.require("geckodriver").toFile());
        return new Browser(port -> new FirefoxDriver(service.usingPort(port).build(), options));
    }

    private Map<String, Object> executeCdpCommand(String command, Map<String, Object> parameters) {
        return ((HasCdp) driver).executeCdpCommand(command, parameters);
    }

    public void reload() {
        driver.navigate().refresh();
    }

    /// Loads the page from scratch, even if only the fragment differs from the current URL.
    public void open(URI address) {
        driver.get("about:blank");
        driver.get(address.toString());
    }

    /// Switches to the most recently opened window.
    public void switchToNewWindow() {
        driver.switchTo().window(List.copyOf(driver.getWindowHandles()).getLast());
    }

    /// Resizes the browser window.
    public void resize(int width, int height) {
        driver.manage().window().setSize(new Dimension(width, height));
    }

    /// Emulates a screen of this size with the device pixel ratio `pixelRatio`.
    public void emulateScreen(int width, int height, double pixelRatio) {
        Map<String, Object> screen =
                Map.of(
                        "width",
                        width,
                        "height",
                        height,
                        "deviceScaleFactor",
                        pixelRatio,
                        "mobile",
                        false);
        executeCdpCommand("Emulation.setDeviceMetricsOverride", screen);
    }

    public String currentUrl() {
        return String.valueOf(driver.getCurrentUrl());
    }

    /// Returns the visible text of the first matching element.
    public String text(String css) {
        var _ = findElement(css);
        return texts(css).getFirst();
    }

    /// Returns the texts of all currently matching elements. Uses a single script call, because a
    /// changing page could remove elements between finding and reading them.
    public List<String> texts(String css) {
        var results =
                (List<?>)
                        driver.executeScript(
                                "return [...document.querySelectorAll(arguments[0])]"
                                        + ".map(each => (each.innerText ?? each.textContent).trim())",
                                css);
        return results == null ? List.of() : results.stream().map(String::valueOf).toList();
    }

    public void click(String css) {
        withElement(By.cssSelector(css), WebElement::click);
    }

    /// Clicks a point in the first matching element, given as fractions of its width and height.
    public void clickWithin(String css, double xFraction, double yFraction) {
        WebElement box = findElement(css);
        var size = box.getSize();
        new Actions(driver)
                .moveToElement(
                        box,
                        (int) Math.round((xFraction - 0.5) * size.width),
                        (int) Math.round((yFraction - 0.5) * size.height))
                .click()
                .perform();
    }

    /// Drags the pointer across the first matching element, between two fractions of its width,
    /// rendering a frame after each step.
    ///
    /// @return the CPU cost of each frame
    public List<FrameCpuTime> drag(String css, double fromFraction, double toFraction, int steps) {
        String location =
                executeScript(
                        "const box = document.querySelector('%s'); box.scrollIntoView({block: 'center'});"
                                        .formatted(css)
                                + "const {left, top, width, height} = box.getBoundingClientRect();"
                                + "return [left, top + Math.min(height, innerHeight / 2) / 2, width].join()");
        double[] box =
                Arrays.stream(location.split(",", -1)).mapToDouble(Double::parseDouble).toArray();
        executeCdpCommand("Performance.setTimeDomain", Map.of("timeDomain", "threadTicks"));
        executeCdpCommand("Performance.enable", Map.of());
        dispatchMouseEvent("mousePressed", box[0] + box[2] * fromFraction, box[1]);
        List<FrameCpuTime> frames = new ArrayList<>();
        FrameCpuTime before = readCpuTime();
        for (int i = 1; i <= steps; i++) {
            dispatchMouseEvent(
                    "mouseMoved",
                    box[0] + box[2] * (fromFraction + (toFraction - fromFraction) * i / steps),
                    box[1]);
            executeCdpCommand("Runtime.evaluate", AWAIT_FRAME_PARAMS);
            FrameCpuTime now = readCpuTime();
            frames.add(now.minus(before));
            before = now;
        }
        dispatchMouseEvent("mouseReleased", box[0] + box[2] * toFraction, box[1]);
        executeCdpCommand("Performance.disable", Map.of());
        return frames;
    }

    /// Returns the cumulative CPU time of the page.
    private FrameCpuTime readCpuTime() {
        Map<String, Object> response = executeCdpCommand("Performance.getMetrics", Map.of());
        Map<String, Double> millis = new HashMap<>();
        if (response.get("metrics") instanceof List<?> metrics)
            for (Object item : metrics)
                if (item instanceof Map<?, ?> metric && metric.get("value") instanceof Number value)
                    millis.put(String.valueOf(metric.get("name")), 1000 * value.doubleValue());
        return new FrameCpuTime(
                millis.getOrDefault("ScriptDuration", 0.0),
                millis.getOrDefault("RecalcStyleDuration", 0.0),
                millis.getOrDefault("LayoutDuration", 0.0));
    }

    private void dispatchMouseEvent(String eventType, double x, double y) {
        executeCdpCommand(
                "Input.dispatchMouseEvent",
                Map.of(
                        "type",
                        eventType,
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

    /// Clicks the button, link or diagram node with this text. Buttons in a closed section do not
    /// count, because one would be found before the page has drawn the intended one.
    public void clickText(String text) {
        withElement(
                By.xpath(
                        "//button[contains(.,'%1$s')][not(ancestor::details[not(@open)])] | //a[contains(.,'%1$s')] | //*[name()='g'][*[name()='text']='%1$s']/descendant-or-self::*[@class='disc' or (name()='g' and not(*[@class='disc']))]"
                                .formatted(text)),
                WebElement::click);
    }

    public void type(String css, String text) {
        withElement(By.cssSelector(css), element -> element.sendKeys(text));
    }

    /// Waits for the option of a select element that starts with the text, and selects it. Typing
    /// would not wait, and the browser forgets what was typed after a pause of a second.
    public void select(String css, String text) {
        var option = By.xpath("option[starts-with(.,'%s')]".formatted(text));
        withElement(By.cssSelector(css), element -> element.findElement(option).click());
    }

    /// Performs the action, retrying if the page replaced the element after it was found.
    private void withElement(By location, Consumer<WebElement> action) {
        while (true) {
            try {
                action.accept(driver.findElement(location));
                return;
            } catch (StaleElementReferenceException _) {
                // The next lookup waits for the new element.
            }
        }
    }

    /// Presses a key on the focused element.
    public void press(Keys key) {
        new Actions(driver).sendKeys(key).perform();
    }

    /// Waits until the text of a matching element contains `expected`.
    public void awaitText(String css, String expected) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        String lastText = "";
        while (System.nanoTime() < deadline) {
            lastText = String.join("\n", texts(css));
            if (lastText.contains(expected)) return;
            executeScript("return new Promise(done => requestAnimationFrame(done))");
        }
        Path file = Path.of("target", "page-that-failed.png").toAbsolutePath();
        saveScreenshot(file);
        throw new AssertionError(
                "%s never showed '%s', but: %s%nHow it looked: %s"
                        .formatted(css, expected, lastText, file));
    }

    /// Saves a screenshot.
    public void saveScreenshot(Path file) {
        try {
            Files.write(file, driver.getScreenshotAs(OutputType.BYTES));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Saves a screenshot as WebP, which takes about a third of the space.
    public void saveWebpScreenshot(Path file) throws IOException {
        Map<String, Object> screenshot =
                executeCdpCommand(
                        "Page.captureScreenshot", Map.of("format", "webp", "quality", 80));
        Files.write(file, Base64.getDecoder().decode(String.valueOf(screenshot.get("data"))));
    }

    /// Saves a screenshot of the first matching element.
    public void saveScreenshot(String css, Path file) throws IOException {
        var box = findElement(css).getRect();
        Map<String, Object> clip =
                Map.of(
                        "x",
                        box.x,
                        "y",
                        box.y,
                        "width",
                        box.width,
                        "height",
                        box.height,
                        "scale",
                        1);
        Map<String, Object> screenshot =
                executeCdpCommand(
                        "Page.captureScreenshot", Map.of("clip", clip, "optimizeForSpeed", true));
        Files.write(file, Base64.getDecoder().decode(String.valueOf(screenshot.get("data"))));
    }

    /// Runs a script in the page and returns its result as text.
    public String executeScript(String text) {
        return String.valueOf(driver.executeScript(text));
    }

    private WebElement findElement(String css) {
        return driver.findElement(By.cssSelector(css));
    }

    @Override
    public void close() {
        driver.quit();
        FreePorts.release(driverPort);
    }
}
