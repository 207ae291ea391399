package dev.wirecord.explorer.browser;

import dev.wirecord.support.TagGuard;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.logging.Level;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.support.ui.Select;
import org.openqa.selenium.support.ui.WebDriverWait;

/** A Chromium without a window, one for all tests. It reaches this machine alone. */
final class Browser {

    private static final int WIDTH = 1280;
    private static final int HEIGHT = 900;
    private static final int WIDEST_PHONE = 600;

    private static Browser shared;

    private final ChromeDriver driver;

    private Browser(ChromeDriver driver) {
        this.driver = driver;
    }

    /** The browser, as a person opens it: a wide window, light, with scripts. */
    static synchronized Browser shared() {
        TagGuard.requireSlow("a browser");
        if (shared == null) {
            shared = open();
            shared.resize(WIDTH, HEIGHT);
            Runtime.getRuntime().addShutdownHook(new Thread(shared.driver::quit));
        }
        return shared;
    }

    private static Browser open() {
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        logs.enable(LogType.PERFORMANCE, Level.ALL);
        ChromeOptions options = new ChromeOptions();
        options.setBinary(InstalledBrowser.binary());
        options.addArguments(
                "--headless=new",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1");
        if (System.getProperty("user.name").equals("root")) {
            // Chromium does not start otherwise.
            options.addArguments("--no-sandbox");
        }
        // The default of 30 seconds is too short for a script that lays out a long page on a loaded machine.
        options.setScriptTimeout(Duration.ofMinutes(2));
        options.setCapability("goog:loggingPrefs", logs);
        ChromeDriverService service = new ChromeDriverService.Builder()
                .usingDriverExecutable(InstalledBrowser.driver())
                .usingAnyFreePort()
                .build();
        return new Browser(new ChromeDriver(service, options));
    }

    /** Opens a page of a folder. */
    void open(Path folder, String page) {
        open(folder.resolve("index.html").toUri().resolve(page).toString());
    }

    void open(String address) {
        if (address.contains("#")) {
            // On the same page the fragment alone would change.
            driver.get("about:blank");
        }
        // The driver may be back before the page is there, which would leave a test with the page before.
        script("window.before = true");
        driver.get(address);
        await(() -> Boolean.TRUE.equals(script("return !window.before && document.readyState === 'complete'"
                + " && document.querySelector('main') !== null")));
    }

    void back() {
        driver.navigate().back();
    }

    /** Reloads the page, and waits until the new one is there. */
    void reload() {
        script("window.before = true");
        driver.navigate().refresh();
        await(() -> Boolean.TRUE.equals(script("return !window.before && document.readyState === 'complete'")));
    }

    String address() {
        return driver.getCurrentUrl();
    }

    String title() {
        return driver.getTitle();
    }

    WebElement element(String selector) {
        return driver.findElement(By.cssSelector(selector));
    }

    List<WebElement> elements(String selector) {
        return driver.findElements(By.cssSelector(selector));
    }

    /** The texts of the elements that a person can see, without spaces around them. */
    @SuppressWarnings("unchecked") // a script's list of strings is one
    List<String> visibleTexts(String selector) {
        return (List<String>) script(
                "return [...document.querySelectorAll(arguments[0])].filter(e => e.checkVisibility())"
                        + ".map(e => e.innerText.trim())",
                selector);
    }

    /** What an element says, shown or not. */
    String text(String selector) {
        return element(selector).getDomProperty("textContent");
    }

    void hover(WebElement element) {
        driver.executeScript("arguments[0].scrollIntoView({block: 'center'})", element);
        new Actions(driver).moveToElement(element).perform();
    }

    /** Taps the middle of an element with a finger, and waits for the click that follows. */
    void tap(WebElement element) {
        Object point = script("""
                arguments[0].scrollIntoView({ block: "center" });
                window.tapped = false;
                addEventListener("click", () => (window.tapped = true), { once: true });
                const box = arguments[0].getBoundingClientRect();
                return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
                """, element);
        cdp("Input.dispatchTouchEvent", Map.of("type", "touchStart", "touchPoints", List.of(point)));
        cdp("Input.dispatchTouchEvent", Map.of("type", "touchEnd", "touchPoints", List.of()));
        await(() -> Boolean.TRUE.equals(script("return window.tapped")));
    }

    /** Drags the mouse from the middle of one element to the middle of another, and returns what Copy and Paste then insert. */
    String dragAndCopy(WebElement from, WebElement to) {
        script("getSelection().removeAllRanges(); arguments[0].scrollIntoView({block: 'center'})", from);
        new Actions(driver, Duration.ZERO)
                .clickAndHold(from)
                .moveByOffset(1, 0)
                .moveToElement(to)
                .release()
                .perform();
        edit("copy");
        script("window.pasted = document.body.appendChild(document.createElement('textarea')); pasted.focus()");
        edit("paste");
        return (String) script("pasted.remove(); return pasted.value");
    }

    private void edit(String command) {
        cdp("Input.dispatchKeyEvent", Map.of("type", "keyDown", "commands", List.of(command)));
    }

    void press(Keys... keys) {
        for (Keys key : keys) {
            new Actions(driver).sendKeys(key).perform();
        }
    }

    void type(String text) {
        new Actions(driver).sendKeys(text).perform();
    }

    /** Inserts a text into a field in one step. That is much quicker than typing if the page reacts to each key. */
    void paste(String selector, String text) {
        focus(element(selector));
        cdp("Input.insertText", Map.of("text", text));
    }

    void focus(WebElement element) {
        driver.executeScript("arguments[0].focus()", element);
    }

    void choose(String selector, String option) {
        new Select(element(selector)).selectByVisibleText(option);
    }

    WebElement focused() {
        return driver.switchTo().activeElement();
    }

    Object script(String script, Object... arguments) {
        return driver.executeScript(script, arguments);
    }

    /** Dark or light as the system would say. */
    void preferColours(String scheme) {
        cdp(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    /** Shows pages as they are printed. */
    void print(boolean isPrinted) {
        cdp("Emulation.setEmulatedMedia", Map.of("media", isPrinted ? "print" : ""));
    }

    /** A window of that size, which is a phone's when it is narrow. */
    void resize(int width, int height) {
        cdp(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < WIDEST_PHONE));
    }

    /** The window as it was at first. */
    void resize() {
        resize(WIDTH, HEIGHT);
    }

    void allowScripts(boolean allowed) {
        cdp("Emulation.setScriptExecutionDisabled", Map.of("value", !allowed));
    }

    private void cdp(String command, Map<String, Object> parameters) {
        driver.executeCdpCommand(command, parameters);
    }

    /** Waits for what happens in a moment. */
    void await(BooleanSupplier condition) {
        new WebDriverWait(driver, Duration.ofSeconds(60), Duration.ofMillis(10))
                .until(unused -> condition.getAsBoolean());
    }

    /** What the console has said since the last time. */
    List<String> consoleMessages() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(LogEntry::getMessage)
                .toList();
    }

    /** The addresses that were asked for since the last time. */
    List<String> requestedAddresses() {
        return driver.manage().logs().get(LogType.PERFORMANCE).getAll().stream()
                .map(LogEntry::getMessage)
                .filter(message -> message.contains("\"Network.requestWillBeSent\""))
                .map(message -> message.replaceFirst("(?s).*\"request\":\\{.*?\"url\":\"([^\"]*)\".*", "$1"))
                .toList();
    }
}
