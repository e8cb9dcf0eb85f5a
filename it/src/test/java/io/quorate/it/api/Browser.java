package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.TypeScript;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.parallel.Isolated;
import org.openqa.selenium.By;
import org.openqa.selenium.JavascriptExecutor;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.interactions.PointerInput;
import org.openqa.selenium.interactions.Sequence;
import org.opentest4j.TestAbortedException;

/**
 * A headless Chromium. Tests that use it are skipped if Chromium is not installed, unless {@code
 * -Dit.browser=required}.
 */
final class Browser implements BeforeEachCallback, AfterEachCallback {

  /**
   * Why a test with a browser runs alone. When an address of the machine changes, as it does with
   * each container, Chromium fails the requests that wait for a connection, even on loopback. A
   * page then stays without some of its scripts.
   */
  static final String NEEDS_STABLE_NETWORK = "Chromium aborts requests when the network changes";

  private static final List<String> PROGRAMS =
      List.of("chromium", "chromium-browser", "google-chrome");

  private static final Path AXE = TypeScript.PROJECT.resolve("node_modules/axe-core/axe.min.js");

  private static final int READ_ATTEMPTS = 100;

  private @Nullable ChromeDriver driver;

  @Override
  public void beforeEach(ExtensionContext context) {
    assertThat(context.getRequiredTestClass())
        .as(NEEDS_STABLE_NETWORK)
        .hasAnnotation(Isolated.class);
    Optional<File> browser = findBrowser();
    Optional<File> chromedriver = onPath("chromedriver");
    if (browser.isEmpty() || chromedriver.isEmpty()) {
      String missing = "no chromium and chromedriver on PATH";
      if (System.getProperty("it.browser", "").equals("required")) {
        throw new AssertionError("-Dit.browser=required, but " + missing);
      }
      throw new TestAbortedException(missing);
    }
    ChromeOptions options = new ChromeOptions();
    options.setBinary(browser.get());
    options.addArguments(
        "--headless=new",
        "--disable-gpu",
        "--no-first-run",
        // Keeps the browser from contacting its vendor's servers.
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync");
    if (System.getProperty("user.name", "").equals("root")) {
      options.addArguments("--no-sandbox"); // required when running as root
    }
    options.setAcceptInsecureCerts(true); // issued by the test CA
    options.setCapability("goog:loggingPrefs", Map.of("browser", "SEVERE"));
    driver =
        new ChromeDriver(
            new ChromeDriverService.Builder()
                .usingDriverExecutable(chromedriver.get())
                .usingAnyFreePort()
                .build(),
            options);
  }

  /**
   * Prefers the program that {@code CHROME_BIN} names. On GitHub's runners, that is the only one
   * whose sandbox AppArmor allows.
   */
  private static Optional<File> findBrowser() {
    return Optional.ofNullable(System.getenv("CHROME_BIN"))
        .map(File::new)
        .filter(File::isFile)
        .or(() -> PROGRAMS.stream().flatMap(name -> onPath(name).stream()).findFirst());
  }

  static Optional<File> onPath(String program) {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
        .map(directory -> new File(directory, program))
        .filter(File::canExecute)
        .findFirst();
  }

  private ChromeDriver driver() {
    ChromeDriver open = driver;
    if (open == null) {
      throw new IllegalStateException("no browser was started");
    }
    return open;
  }

  void open(String url) {
    driver().get(url);
  }

  void reload() {
    driver().navigate().refresh();
  }

  /** Clicks a button that downloads a file of this name, and returns the file once it is whole. */
  Path download(String button, Path file) {
    driver()
        .executeCdpCommand(
            "Browser.setDownloadBehavior",
            Map.of("behavior", "allow", "downloadPath", String.valueOf(file.getParent())));
    clickButton(button);
    Eventually.asserted(() -> assertThat(file).isNotEmptyFile());
    return file;
  }

  /** Opens a tab, and continues in it. */
  void newTab() {
    driver().switchTo().newWindow(WindowType.TAB);
  }

  /** Opens a window beside the current one, and continues in it. Returns the former's handle. */
  String newWindow() {
    String former = driver().getWindowHandle();
    driver().switchTo().newWindow(WindowType.WINDOW);
    return former;
  }

  void switchToWindow(String handle) {
    driver().switchTo().window(handle);
  }

  /** The text of the first element; empty if there is none. */
  String text(String selector) {
    for (int attempt = 1; ; attempt++) {
      List<WebElement> found = driver().findElements(By.cssSelector(selector));
      try {
        return found.isEmpty() ? "" : String.valueOf(found.get(0).getText());
      } catch (StaleElementReferenceException replaced) {
        // The page has replaced the element since it was found.
        if (attempt == READ_ATTEMPTS) {
          throw replaced;
        }
      }
    }
  }

  boolean has(String selector) {
    return !driver().findElements(By.cssSelector(selector)).isEmpty();
  }

  void awaitText(String selector, String text) {
    Eventually.asserted(() -> assertThat(text(selector)).contains(text));
  }

  void click(String selector) {
    click(By.cssSelector(selector));
  }

  /** Scrolls first, because the driver takes an element under the sticky header for visible. */
  private void click(By locator) {
    WebElement target = driver().findElement(locator);
    driver().executeScript("arguments[0].scrollIntoView({block: 'center'})", target);
    target.click();
  }

  /** Retries a gesture, because the page may redraw a control between finding and activating it. */
  static void activate(Runnable gesture) {
    Eventually.asserted(() -> assertThatCode(gesture::run).doesNotThrowAnyException());
  }

  void clickButton(String text) {
    click(By.xpath("//button[.='" + text + "']"));
  }

  /**
   * Lets the second click of a double click hit this button. The driver's own double click becomes
   * two single clicks if the machine is slow.
   */
  void endDoubleClickOnButton(String text) {
    WebElement target = driver().findElement(By.xpath("//button[.='" + text + "']"));
    driver()
        .executeScript(
            "arguments[0].dispatchEvent(new MouseEvent('click', {bubbles: true, detail: 2}))",
            target);
  }

  /** Clicks a key or a folder in the key browser, by its full name. */
  void clickInListing(String name) {
    activate(() -> click(By.xpath("//*[@id='listing']//a[.='" + name + "']")));
  }

  /** Drags the slider with this label until it shows the value, and releases it. */
  void slide(String label, String value) {
    WebElement slider =
        driver().findElement(By.xpath("//label[starts-with(., '" + label + "')]/input"));
    String script =
        """
        const [slider, value] = arguments;
        for (let step = 0; step <= slider.max; step++) {
          slider.value = step;
          slider.dispatchEvent(new Event('input'));
          if (slider.ariaValueText === value) return slider.dispatchEvent(new Event('change'));
        }
        """;
    assertThat(driver().executeScript(script, slider, value))
        .as("%s has %s", label, value)
        .isNotNull();
  }

  /** Taps the middle of an element with a finger. */
  void tap(String selector) {
    PointerInput finger = new PointerInput(PointerInput.Kind.TOUCH, "finger");
    WebElement target = driver().findElement(By.cssSelector(selector));
    driver()
        .perform(
            List.of(
                new Sequence(finger, 0)
                    .addAction(
                        finger.createPointerMove(
                            Duration.ZERO, PointerInput.Origin.fromElement(target), 0, 0))
                    .addAction(finger.createPointerDown(0))
                    .addAction(finger.createPointerUp(0))));
  }

  /** Presses keys on whichever element has the focus. */
  void press(CharSequence... keys) {
    new Actions(driver()).sendKeys(keys).perform();
  }

  /** Runs a script in the page, and returns its result as text. */
  String evaluate(String expression) {
    return String.valueOf(driver().executeScript("return " + expression));
  }

  /** Sets the size of the viewport. */
  void resize(int width, int height) {
    driver()
        .executeCdpCommand(
            "Emulation.setDeviceMetricsOverride",
            Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  void type(String selector, CharSequence... keys) {
    driver().findElement(By.cssSelector(selector)).sendKeys(keys);
  }

  /**
   * Saves a screenshot of the full page at this width.
   *
   * @param colours {@code light} or {@code dark}
   */
  void screenshot(Path file, int width, String colours) throws IOException {
    driver()
        .executeCdpCommand(
            "Emulation.setEmulatedMedia",
            Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", colours))));
    resize(width, 900);
    JavascriptExecutor page = driver();
    Object overflow =
        page.executeScript("return document.documentElement.scrollWidth - innerWidth");
    assertThat(String.valueOf(overflow))
        .as("pixels beyond a width of %d", width)
        .matches("0|-\\d+");
    Object height = page.executeScript("return document.documentElement.scrollHeight");
    resize(width, Integer.parseInt("" + height));
    Files.createDirectories(file.toAbsolutePath().getParent());
    Files.write(file, driver().getScreenshotAs(OutputType.BYTES));
  }

  /**
   * Fails if axe-core finds a serious violation in the page as it is now. Checks nothing unless
   * {@code npm ci} has installed axe-core, which {@code -Dit.browser=required} demands.
   */
  void assertAccessible() throws IOException {
    if (!Files.exists(AXE) && !System.getProperty("it.browser", "").equals("required")) {
      return;
    }
    if (evaluate("typeof axe").equals("undefined")) {
      driver().executeScript(Files.readString(AXE));
    }
    String serious =
        """
        axe.run({resultTypes: ['violations']}).then(results => results.violations
          .filter(violation => ['serious', 'critical'].includes(violation.impact))
          .map(violation => violation.id + ': ' + violation.nodes.map(node => node.target))
          .join('; '))
        """;
    assertThat(evaluate(serious)).as("serious violations of accessibility").isEmpty();
  }

  /** The errors that the page's scripts logged to the console. */
  Stream<String> consoleErrors() {
    return driver().manage().logs().get("browser").getAll().stream()
        .map(Object::toString)
        .filter(
            line -> !line.contains("Failed to load resource")); // expected while there is no leader
  }

  @Override
  public void afterEach(ExtensionContext context) {
    ChromeDriver open = driver;
    if (open != null) {
      open.quit();
    }
  }
}
