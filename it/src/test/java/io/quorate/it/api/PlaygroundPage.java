package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.process.Launcher;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Jars;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.openqa.selenium.Keys;

/** Runs {@code quorate play} until the test ends, and operates its page. */
final class PlaygroundPage implements AfterEachCallback {

  private static final String HOST = "127.0.0.1:";
  private static final Pattern URL = Pattern.compile("http://\\S+");
  private static final Pattern LEADER = Pattern.compile("node (\\d+) leads");
  private static final Pattern CONFIRMED = Pattern.compile("of ([\\d,]+) confirmed writes?, 0 are");

  /** Above the playground's own limit, so that a failed reset shows its reason. */
  private static final Duration RESET_LIMIT = Duration.ofSeconds(60);

  private final Browser browser;
  private @Nullable Process play;

  PlaygroundPage(Browser browser) {
    this.browser = browser;
  }

  /** Starts the playground and opens its page. Returns the page's URL. */
  String open(String... flags) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Jars.java(), "-jar", Jars.LOADGEN.toString(), "play", "--port=0", "--no-browser"));
    command.addAll(List.of(flags));
    play = Command.start(Jars.builder(command, Map.of()).redirectErrorStream(true));
    String url = url(play.inputReader(StandardCharsets.UTF_8));
    browser.resize(1400, 900);
    browser.open(url);
    awaitChecker();
    return url;
  }

  private void awaitChecker() {
    Eventually.asserted(() -> assertThat(confirmed()).isPositive());
  }

  private static String url(BufferedReader lines) throws IOException {
    List<String> printed = new ArrayList<>();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      Matcher url = URL.matcher(line);
      if (url.find()) {
        return url.group();
      }
      printed.add(line);
    }
    throw new AssertionError("no address was printed: " + printed);
  }

  /** Presses Reset, and waits until the page has reloaded and shows a leader and its writes. */
  void reset() {
    resetWith("Reset");
  }

  void resetWith(String button) {
    browser.clickButton(button);
    awaitReset();
  }

  /** Freezes a node without the playground's knowledge, so that no reset can end meanwhile. */
  void whileANodeIsFrozen(Runnable steps) throws IOException {
    long pid = Objects.requireNonNull(play).children().findFirst().orElseThrow().pid();
    Launcher.signal("STOP", pid);
    try {
      steps.run();
    } finally {
      Launcher.signal("CONT", pid);
    }
  }

  void awaitReset() {
    Eventually.asserted(
        RESET_LIMIT,
        () ->
            assertThat(browser.text("#exercises"))
                .contains("Exercises")
                .doesNotContain("Resetting"));
    assertThat(browser.text("#exercises .feedback")).isEmpty();
    browser.awaitText("#summary", " leads");
    awaitChecker();
  }

  /**
   * Chooses an action from a node's menu. A menu keeps the actions with which it opened, so it is
   * opened again until the page knows the state that allows this one. It is also opened again if
   * the page has moved, so that the click has missed.
   */
  void choose(String id, String action) {
    Browser.activate(
        () -> {
          browser.evaluate(
              "document.dispatchEvent(new Event('pointerdown'))"); // closes an open menu
          browser.click(node(id));
          String item = "[data-act='" + action + "']";
          browser.evaluate(
              "document.querySelector(\""
                  + item
                  + "\").addEventListener('click', () => { window.chosen = true; }), window.chosen = false");
          browser.click(item);
          assertThat(browser.evaluate("window.chosen"))
              .as(action + " was clicked")
              .isEqualTo("true");
        });
  }

  static String node(String id) {
    return "[data-node='" + id + "']";
  }

  Path save(Path directory) {
    return browser.download(
        "Save this session as one file", directory.resolve("quorate-session.html"));
  }

  void chooseExercise(int number) {
    Browser.activate(() -> browser.click("option[value='#exercise-" + number + "']"));
  }

  void openView(String name) {
    browser.click("#views [data-view='" + name + "']");
    awaitElement("body[data-view='" + name + "']");
  }

  /** What the page calls a node. */
  static String shortName(String id) {
    return id.replace(HOST, "node ");
  }

  /** The selector of a node's lane. It omits the close-up, which keeps its shapes while hidden. */
  static String lane(String id) {
    return "#timeline-overview [data-lane='" + id + "']";
  }

  /** Presses one of an exercise's fault buttons, as soon as it has a node to act on. */
  void pressFault(String name) {
    Browser.activate(
        () ->
            browser.type(
                "#exercise [data-fault='" + name + "'][aria-disabled='false']", Keys.ENTER));
  }

  /** Waits until the timeline marks this fault in the node's lane. */
  void awaitFault(String id, String text) {
    String marks = "[...document.querySelectorAll(\"" + lane(id) + " .fault\")]";
    Eventually.asserted(
        () ->
            assertThat(browser.evaluate(marks + ".map(mark => mark.textContent)")).contains(text));
  }

  int count(String selector) {
    return Integer.parseInt(
        browser.evaluate("document.querySelectorAll(\"" + selector + "\").length"));
  }

  void awaitElement(String selector) {
    Eventually.asserted(() -> assertThat(count(selector)).as(selector).isPositive());
  }

  void awaitLabel(String selector, String text) {
    Eventually.asserted(
        () ->
            assertThat(browser.evaluate("document.querySelector(\"" + selector + "\")?.ariaLabel"))
                .contains(text));
  }

  /** Waits until the headline names a leader other than these, and returns its id. */
  String leader(String... former) {
    return Eventually.present(
        "a leader other than " + List.of(former),
        () -> {
          Matcher leader = LEADER.matcher(browser.text("#summary"));
          return leader.find() && !List.of(former).contains(HOST + leader.group(1))
              ? HOST + leader.group(1)
              : null;
        });
  }

  /** Waits for the links, which become controls only when the playground's state has arrived. */
  String firstFollower() {
    return Eventually.present(
        "a link in the picture",
        () -> {
          String id = browser.evaluate("document.querySelector('[data-link]')?.dataset.link ?? ''");
          return id.isEmpty() ? null : id;
        });
  }

  /** A node of the picture other than these. */
  String otherNode(String... ids) {
    String all =
        browser.evaluate(
            "[...document.querySelectorAll('[data-node]')].map(node => node.dataset.node).join()");
    return Stream.of(all.split(",", -1))
        .filter(id -> !List.of(ids).contains(id))
        .findFirst()
        .orElseThrow();
  }

  /** The leader's settings, as JSON. */
  String settings() {
    return browser.evaluate("fetch('v1/config').then(response => response.text())");
  }

  /** Waits until the checker has seen more confirmed writes, and no lost write of any kind. */
  void awaitWritesWithoutLoss() {
    browser.awaitText("#verdict", "0 are lost");
    long before = confirmed();
    Eventually.asserted(() -> assertThat(confirmed()).isGreaterThan(before + 5));
    assertThat(browser.text("#verdict")).startsWith("✓");
  }

  /** How many writes the checker knows to be confirmed; fails if one is lost. */
  private long confirmed() {
    Matcher verdict = CONFIRMED.matcher(browser.text("#verdict"));
    assertThat(verdict.find()).as(browser.text("#verdict")).isTrue();
    return Long.parseLong(verdict.group(1).replace(",", ""));
  }

  @Override
  public void afterEach(ExtensionContext context) throws InterruptedException {
    if (play != null) {
      play.destroy();
      play.waitFor();
    }
  }
}
