package io.quorate.it.api;

import static io.quorate.it.api.PlaygroundPage.shortName;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.openqa.selenium.Keys;

/** The playground keeps a student's work. The steps share a playground, which is slow to start. */
@Isolated(Browser.NEEDS_STABLE_NETWORK)
@Tag("soak")
final class StudentWorkIT {

  private static final Path SCREENSHOTS = Path.of("target", "pictures");
  private static final String PREDICTION = "w=5 waits\n</script> & $& w=4 does not";
  private static final String FIRST_CURVE = "before, with delays of 0 to 200 ms";
  private static final Pattern LOST_WRITES = Pattern.compile("At least (\\d+) writes? with w=0");
  private static final double MAX_ATTACHMENT_BYTES = 15e6;

  @RegisterExtension private final Browser browser = new Browser();
  @RegisterExtension private final PlaygroundPage page = new PlaygroundPage(browser);

  @Test
  @Timeout(400)
  void workSurvivesReloadsAndResetsAndBeginsTheSavedSession(@TempDir Path directory)
      throws IOException {
    String url = page.open();
    page.chooseExercise(2);
    storageThatFailsIsReported();
    predictionSurvivesAReloadAndANewTab(url);
    curveFromTheStartStays();
    threeHoursFitAnAttachment();
    anotherExerciseOffersAReset();
    leaveOpenInAnotherWindow(url, 3);
    reloadShowsARunningReset();
    runCommandsWithoutAPage(url);
    loseWritesAndReloadAtOnce();
    revealAnswerWithoutDoingTheExercise(6);
    savedSessionAgreesWithTheScreen(directory);
    savedSessionBeginsWithTheWork();
    assertThat(browser.consoleErrors()).isEmpty();
  }

  private void storageThatFailsIsReported() {
    browser.evaluate("void (Storage.prototype.setItem = () => { throw new Error('full'); })");
    Browser.activate(() -> browser.type("#exercise textarea", "not stored"));
    browser.awaitText("#exercises .feedback", "cannot store your work");
    browser.reload();
  }

  private void predictionSurvivesAReloadAndANewTab(String url) {
    Browser.activate(() -> browser.type("#exercise textarea", PREDICTION));
    browser.reload();
    awaitPrediction();
    browser.newTab();
    browser.open(url + "#exercise-2");
    awaitPrediction();
  }

  private void awaitPrediction() {
    Eventually.asserted(
        () ->
            assertThat(browser.evaluate("document.querySelector('#exercise textarea')?.value"))
                .isEqualTo(PREDICTION));
  }

  private void curveFromTheStartStays() throws IOException {
    awaitMeasurement();
    String follower = page.firstFollower();
    browser.click("#exercise option[value='" + follower + "']");
    browser.slide("to", "500 ms");
    browser.awaitText("#exercise #cost", FIRST_CURVE);
    awaitMeasurement(); // of the halfway state
    browser.slide("Injected delay, from", "500 ms");
    Eventually.asserted(() -> assertThat(page.settings()).contains("\"min_delay_ms\":500"));
    awaitMeasurement();
    assertThat(browser.text("#exercise #cost")).contains(FIRST_CURVE);

    page.openView("cluster");
    page.openView("lab");
    browser.awaitText("#exercise #cost", FIRST_CURVE);
    browser.reload();
    browser.awaitText("#exercise #cost", FIRST_CURVE);
    assertThat(chosenLink()).as("after a reload").isEqualTo(follower);
    browser.click("#exercise option[value='']");
    browser.awaitText("#exercise .delays", "but " + shortName(follower) + " has 500 ms");
    browser.click("#exercise option[value='" + follower + "']");
    assertThat(browser.text("#reset-offer")).as("in the exercise that is being done").isEmpty();
    screenshots("work-curve");
  }

  private String chosenLink() {
    return browser.evaluate("document.querySelector('.delays select').value");
  }

  private void awaitMeasurement() {
    Eventually.asserted(
        () -> assertThat(browser.text("#cost-text")).containsPattern("\\d\\d writes"));
  }

  /**
   * Measures the growth of the recording, because its first events compress badly. Runs before the
   * failovers, which fill far more of this test than of a lesson.
   */
  private void threeHoursFitAnAttachment() {
    RecordingSize first = recordingSize();
    // Downloads must not enlarge the recording, so polling is part of the test.
    Eventually.asserted(
        () -> assertThat(recordingSize().millis() - first.millis()).isGreaterThan(15_000));
    RecordingSize last = recordingSize();
    double bytesPerMilli = (last.bytes() - first.bytes()) / (last.millis() - first.millis());
    assertThat(bytesPerMilli * Duration.ofHours(3).toMillis())
        .as("the size of three hours")
        .isLessThan(MAX_ATTACHMENT_BYTES);
  }

  private record RecordingSize(double bytes, double millis) {}

  private RecordingSize recordingSize() {
    String script =
        """
        fetch('play/session.html').then(reply => reply.text())
          .then(html => new DOMParser().parseFromString(html, 'text/html').querySelector('#recording').text)
          .then(json => `${json.length} ${JSON.parse(json).endMs}`)
        """;
    String[] figures = browser.evaluate(script).split(" ", -1);
    return new RecordingSize(Double.parseDouble(figures[0]), Double.parseDouble(figures[1]));
  }

  private void anotherExerciseOffersAReset() throws IOException {
    page.chooseExercise(3);
    browser.awaitText("#reset-offer", "the settings have changed");
    screenshots("work-offer");
    page.resetWith("Reset now");
    assertThat(browser.evaluate("fetch('play/changes').then(reply => reply.text())")).isEmpty();
    assertThat(chosenLink()).as("after a reset").isEmpty();

    String leader = page.leader();
    page.pressFault("kill");
    page.leader(leader);
    page.awaitElement("#exercise #close-up .vote");
    page.chooseExercise(2);
    browser.awaitText("#reset-offer", "there have been faults");
    // After the failover, the header still changes its height, so a click may miss.
    Browser.activate(
        () -> {
          browser.clickButton("Continue without");
          assertThat(browser.text("#reset-offer")).isEmpty();
        });
  }

  private void leaveOpenInAnotherWindow(String url, int exercise) {
    String first = browser.newWindow();
    browser.open(url + "#exercise-" + exercise);
    browser.awaitText("#exercise", "Predict:");
    browser.switchToWindow(first);
  }

  private void reloadShowsARunningReset() throws IOException {
    page.chooseExercise(7);
    page.whileANodeIsFrozen(
        () -> {
          browser.evaluate("void fetch('play/reset', {method: 'POST'})");
          browser.awaitText("#exercises .feedback", "Resetting");
          browser.reload();
          browser.awaitText("#exercises .feedback", "Resetting");
        });
    page.awaitReset();
  }

  private void runCommandsWithoutAPage(String url) {
    String commands = browser.text(".steps pre");
    browser.open("about:blank");
    Command.output(new ProcessBuilder("sh", "-ec", commands));
    browser.open(url + "#exercise-7");
    browser.awaitText("#exercise #arrivals", "skipped as older");
  }

  private void loseWritesAndReloadAtOnce() {
    page.chooseExercise(4);
    browser.awaitText("#exercise", "Set w to 0");
    browser.slide("Write quorum", "0 of 5 followers");
    browser.awaitText("#health-margin", "2 nodes may fail");
    browser.slide("Injected delay, from", "1000 ms");
    Eventually.asserted(() -> assertThat(browser.text("#cluster")).containsPattern("\\d{4} ms"));
    String leader = page.leader();
    page.pressFault("kill");
    browser.reload();
    page.leader(leader);
    browser.awaitText("#verdict.lossy", "lost without a promise");
    page.awaitElement("#close-up .vote");
  }

  private void revealAnswerWithoutDoingTheExercise(int exercise) {
    page.chooseExercise(exercise);
    Browser.activate(
        () -> {
          browser.click("#exercise summary");
          assertThat(browser.text("#exercise")).contains("See:");
        });
  }

  /** The checker may still find lost writes, so the file's count lies between two of the screen. */
  private void savedSessionAgreesWithTheScreen(Path directory) {
    int lostBefore = lostWrites(browser.text("#verdict"));
    String winner = shortName(page.leader());
    browser.awaitText("#close-up-text", winner + " won the election");
    Path session = page.save(directory);
    browser.reload();
    browser.awaitText("#verdict.lossy", "lost without a promise");
    int lostAfter = lostWrites(browser.text("#verdict"));

    browser.open(session.toUri().toString());
    browser.awaitText(".player", "A saved session");
    assertThat(lostWrites(chartOf(4))).isBetween(lostBefore, lostAfter);
    assertThat(chartOf(4)).contains("Outage at", "killed", winner + " won the election");
    assertThat(chartOf(3)).as("left open in a window").contains("✓").doesNotContain("with w=0");
    assertThat(browser.text("#work section:nth-of-type(6)")).contains("was not done");
    assertThat(chartOf(7)).contains("mixed");
  }

  private static int lostWrites(String text) {
    Matcher lost = LOST_WRITES.matcher(text);
    assertThat(lost.find()).as(text).isTrue();
    return Integer.parseInt(lost.group(1));
  }

  private void savedSessionBeginsWithTheWork() throws IOException {
    assertThat(browser.evaluate("document.body.firstElementChild.id")).isEqualTo("work");
    assertThat(browser.text("#work section:nth-of-type(1)")).contains("No prediction", "No chart");
    assertThat(browser.text("#work section:nth-of-type(2) blockquote")).isEqualTo(PREDICTION);
    assertThat(chartOf(2)).contains(FIRST_CURVE);
    assertThat(chartOf(3)).contains("Outage", "killed");

    browser.type(".player input", Keys.END);
    page.awaitElement("#close-up .vote");
    screenshots("work-session");
  }

  private String chartOf(int exercise) {
    String charts = "#work section:nth-of-type(" + exercise + ") .still";
    assertThat(page.count(charts)).as("charts of exercise %d", exercise).isOne();
    return browser.evaluate(
        "document.querySelector('" + charts + "').shadowRoot.lastChild.textContent");
  }

  private void screenshots(String name) throws IOException {
    for (int width : new int[] {320, 1400}) {
      browser.screenshot(SCREENSHOTS.resolve(name + "-" + width + ".png"), width, "light");
    }
    browser.resize(1400, 900);
  }
}
