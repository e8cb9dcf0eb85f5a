package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Jars;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** A browser that breaks a playground through the cluster picture. */
final class PlaygroundIT {

  private static final Path SCREENSHOTS = Path.of("target", "pictures");
  private static final Pattern URL = Pattern.compile("http://\\S+");
  private static final Pattern LEADER = Pattern.compile("(127\\.0\\.0\\.1:\\d+) leads");
  private static final Pattern CONFIRMED = Pattern.compile("of ([\\d,]+) confirmed writes, 0 are");

  @RegisterExtension private final Browser browser = new Browser();

  @Test
  @Timeout(240)
  void pictureControlsTheClusterByMouseTouchAndKeyboard(@TempDir Path directory) throws Exception {
    List<String> command =
        List.of(
            Jars.java(),
            "-jar",
            Jars.LOADGEN.toString(),
            "play",
            "--port=0",
            "--no-browser",
            "--topology=0-10,10-20");
    Process play = Command.start(Jars.builder(command, Map.of()).redirectErrorStream(true));
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(play.getInputStream(), StandardCharsets.UTF_8))) {
      String url = url(lines);
      browser.resize(1400, 900);
      browser.open(url);
      Eventually.asserted(() -> assertThat(confirmed()).isGreaterThan(20));
      String first = leader();
      String follower = browser.evaluate("document.querySelector('[data-link]').dataset.link");
      for (String part : List.of("#verdict", "#cluster", "#cost")) {
        assertThat(
                browser.evaluate(
                    "document.querySelector('"
                        + part
                        + "').getBoundingClientRect().bottom <= innerHeight"))
            .as(part + " is on the first screen")
            .isEqualTo("true");
      }

      cutAndRepairByTouch(follower);
      pauseAndResumeByKeyboard(follower);
      handOverAndKillByMouse(follower);

      long before = confirmed();
      Eventually.asserted(() -> assertThat(confirmed()).isGreaterThan(before + 20));
      browser.screenshot(SCREENSHOTS.resolve("play-390-light.png"), 390, "light");
      replay(url, directory.resolve("session.html"), first);
      assertThat(browser.consoleErrors()).isEmpty();
    } finally {
      play.destroy();
      play.waitFor();
    }
  }

  private void cutAndRepairByTouch(String follower) {
    String link = "[data-link='" + follower + "']";
    activate(() -> browser.tap(link));
    awaitLabel(node(follower), "unreachable");
    awaitLabel(link, "Repair");
    activate(() -> browser.tap(link));
    awaitLabel(node(follower), "up to date");
  }

  private void pauseAndResumeByKeyboard(String follower) {
    browser.evaluate("document.querySelector(\"" + node(follower) + "\").focus()");
    browser.press(Keys.ENTER, Keys.ESCAPE);
    assertThat(browser.text(".menu")).isEmpty();
    browser.press(Keys.ENTER, Keys.ARROW_DOWN, Keys.ENTER);
    awaitLabel(node(follower), "paused");
    // The picture was redrawn, and the node must still have the focus.
    browser.press(Keys.SPACE, Keys.ENTER);
    awaitLabel(node(follower), "up to date");
  }

  private void handOverAndKillByMouse(String follower) {
    choose(follower, "lead");
    Eventually.asserted(() -> assertThat(leader()).isEqualTo(follower));
    Eventually.asserted(
        () ->
            assertThat(browser.evaluate("fetch('v1/config').then(response => response.text())"))
                .as("the new leader's links")
                .contains("\"min_delay_ms\":10,\"max_delay_ms\":20"));
    choose(follower, "kill");
    Eventually.asserted(() -> assertThat(leader()).isNotEqualTo(follower));
    awaitLabel(node(follower), "stopped");
  }

  private void replay(String url, Path saved, String firstLeader) throws Exception {
    HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(URI.create(url + "play/session.html")).build(),
            BodyHandlers.ofFile(saved));
    browser.open(saved.toUri().toString());
    awaitLabel(node(firstLeader), "leads");
    assertThat(browser.text(".player")).contains("A saved session");
  }

  private void choose(String id, String action) {
    activate(() -> browser.click(node(id)));
    browser.click("[data-act=" + action + "]");
  }

  /** The picture may be redrawn between finding a control and activating it. */
  private static void activate(Runnable gesture) {
    Eventually.asserted(() -> assertThatCode(gesture::run).doesNotThrowAnyException());
  }

  private static String node(String id) {
    return "[data-node='" + id + "']";
  }

  private void awaitLabel(String selector, String text) {
    Eventually.asserted(
        () ->
            assertThat(browser.evaluate("document.querySelector(\"" + selector + "\")?.ariaLabel"))
                .contains(text));
  }

  private static String url(BufferedReader lines) throws IOException {
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      Matcher url = URL.matcher(line);
      if (url.find()) {
        return url.group();
      }
    }
    throw new AssertionError("no address was printed");
  }

  private String leader() {
    Matcher leader = LEADER.matcher(browser.text("#summary"));
    assertThat(leader.find()).as(browser.text("#summary")).isTrue();
    return leader.group(1);
  }

  /** How many writes the checker knows to be confirmed; fails if one is lost. */
  private long confirmed() {
    Matcher verdict = CONFIRMED.matcher(browser.text("#verdict"));
    assertThat(verdict.find()).as(browser.text("#verdict")).isTrue();
    return Long.parseLong(verdict.group(1).replace(",", ""));
  }
}
