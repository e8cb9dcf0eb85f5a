package io.quorate.it.api;

import static io.quorate.it.api.PlaygroundPage.lane;
import static io.quorate.it.api.PlaygroundPage.node;
import static io.quorate.it.api.PlaygroundPage.shortName;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.openqa.selenium.Keys;

/**
 * Does the exercises of docs/learn/lab.md in a default playground. Each step quotes its
 * instruction, and commands are taken from the page, so the sheet cannot change without this test.
 */
@Isolated(Browser.NEEDS_STABLE_NETWORK)
@Tag("soak")
final class LabIT {

  private static final Path SCREENSHOTS = Path.of("target", "pictures");

  /** Columns of the chart's table. */
  private static final int MEASURED = 1;

  private static final int PREDICTED = 2;
  private static final int BEFORE = 5;

  @RegisterExtension private final Browser browser = new Browser();
  @RegisterExtension private final PlaygroundPage page = new PlaygroundPage(browser);

  private interface Exercise {
    void perform() throws IOException;
  }

  @Test
  @Timeout(400)
  void everyExerciseShowsWhatTheSheetSays() throws IOException {
    List<Exercise> exercises =
        List.of(
            this::thirdFollower,
            this::slowestLink,
            this::killTheLeader,
            this::loseAWrite,
            this::staleRead,
            this::splitTheNetwork,
            this::versions);
    assertThat(Files.readAllLines(Path.of("../docs/learn/lab.md")))
        .filteredOn(line -> line.matches("## \\d+\\. .*"))
        .hasSameSizeAs(exercises);
    page.open();
    String leader = page.leader();
    String settings = page.settings();
    for (int number = 1; number <= exercises.size(); number++) {
      page.chooseExercise(number);
      if (number > 1) {
        page.reset();
      }
      browser.awaitText("#summary", shortName(leader) + " leads, and all 5 followers");
      assertThat(page.settings()).isEqualTo(settings);
      assertThat(browser.text("#exercise"))
          .contains("Predict:", "Do:")
          .doesNotContain("See:", "Why:");
      assertThat(page.count("#timeline .fault")).as("faults after a reset").isZero();
      assertTaskAndControlsShareAScreen();
      browser.type("#exercise textarea", "guess " + number, Keys.TAB);
      Browser.activate(
          () -> {
            browser.click("#exercise summary");
            assertThat(browser.text("#exercise")).contains("See:", "Why:");
          });
      assertThat(browser.text("#exercise"))
          .as("rendered Markdown")
          .doesNotContain("`", "*", "](", ".md", "<!--");
      exercises.get(number - 1).perform();
    }
    page.chooseExercise(1);
    says("Note the medians");
    assertThat(browser.evaluate("document.querySelector('#exercise textarea').value"))
        .as("the prediction, after other exercises and resets")
        .isEqualTo("guess 1");
    assertThat(browser.consoleErrors()).isEmpty();
  }

  private void assertTaskAndControlsShareAScreen() {
    String top = "document.querySelector('#exercise .steps').getBoundingClientRect().top";
    String bottom = "document.querySelector('#exercise .controls').getBoundingClientRect().bottom";
    browser.resize(390, 700);
    assertThat(browser.evaluate(bottom + " - " + top + " <= innerHeight"))
        .as("on a phone")
        .isEqualTo("true");
    browser.resize(1400, 900);
    assertThat(browser.evaluate(bottom + " + scrollY <= innerHeight"))
        .as("on a laptop, without scrolling")
        .isEqualTo("true");
  }

  private void thirdFollower() throws IOException {
    says("Move the write quorum between the two");
    for (int w : new int[] {2, 3}) {
      setQuorum(w);
      browser.awaitText("#journey-text", "It waits for " + w + " of 5 followers");
    }
    says("63 ms with w=2, 100 ms with w=3");
    Eventually.asserted(
        () -> {
          assertThat(median(2, PREDICTED)).isBetween(61.0, 65.0);
          assertThat(median(3, PREDICTED)).isBetween(98.0, 102.0);
          assertThat(median(3, MEASURED)).isGreaterThan(median(2, MEASURED));
        });

    awaitCurve();
    says("set \"Injected delay, from\" to 100 ms");
    browser.slide("Injected delay, from", "100 ms");
    says("131 ms with w=2, 150 ms with w=3");
    Eventually.asserted(
        () -> {
          assertThat(median(2, PREDICTED)).isBetween(129.0, 133.0);
          assertThat(median(3, PREDICTED)).isBetween(148.0, 152.0);
          assertThat(median(2, MEASURED)).isGreaterThanOrEqualTo(100);
        });
    assertFirstCurveIsKept();
    screenshots("lab-comparison");
  }

  private void slowestLink() {
    says("Choose one follower under \"Delay of\", and set its delay to 500 ms, both sliders");
    awaitCurve();
    setDelay(page.firstFollower(), 500);
    Eventually.asserted(
        () -> {
          assertThat(median(5, MEASURED))
              .isGreaterThanOrEqualTo(500)
              .isGreaterThan(median(4, MEASURED));
          assertThat(median(4, PREDICTED)).isLessThan(200);
        });
    assertFirstCurveIsKept();
  }

  /** Waits until the chart has enough writes for a curve that is worth keeping. */
  private void awaitCurve() {
    Eventually.asserted(
        () -> assertThat(browser.text("#cost-text")).containsPattern("\\d\\d writes"));
    assertThat(browser.text("#cost")).doesNotContain("before");
  }

  private void assertFirstCurveIsKept() {
    says("with the grey curve from before");
    browser.awaitText("#exercise #cost", "before, with delays of 0 to 200 ms");
    assertThat(median(3, BEFORE)).isGreaterThan(median(2, BEFORE));
  }

  private void killTheLeader() throws IOException {
    says("Kill the leader");
    String killed = failOver();
    says("In the timeline, find your fault, the outage, and the votes that end it");
    page.awaitFault(killed, "killed");
    awaitElectionInTimeline();
    screenshots("lab-failover");

    says("start the node again");
    page.pressFault("start");
    page.awaitFault(killed, "started");
    page.awaitElement(lane(killed) + " .role.follower");
    page.awaitLabel(node(killed), "up to date");
    page.awaitWritesWithoutLoss();
  }

  private void loseAWrite() throws IOException {
    says("Set w to 0, and the delay of all links to 1000 ms, both sliders");
    String killed = failOverWithSlowLinks(0);
    browser.awaitText("#verdict.lossy", "lost without a promise");
    assertThat(browser.text("#verdict")).endsWith("0 are lost");
    browser.awaitText(".stories", shortName(killed) + ": killed");
    assertThat(browser.text("body"))
        .as("other names of nodes")
        .doesNotContainPattern("node-\\d|:\\d{4}");
    screenshots("lab-lost");

    says("Press Reset, and repeat with w=1");
    page.reset();
    failOverWithSlowLinks(1);
    page.awaitWritesWithoutLoss();

    says("Kill the new leader, too");
    page.pressFault("kill");
    browser.awaitText(
        "#outage",
        "An election needs 5 of 6 nodes, because writes use w=1. 4 nodes are connected. Start one node.");
    assertThat(browser.text("#leadership")).doesNotContainIgnoringCase("promote");
    browser.slide("Write quorum", "4 of 5 followers");
    browser.awaitText("#exercise .controls", "Not changed: no leader is serving.");
    browser.awaitText("#exercise output", "1 of 5 followers");
    screenshots("lab-no-leader");

    says("Start one of the two stopped nodes");
    page.pressFault("start");
    page.leader();
    page.awaitWritesWithoutLoss();
    assertThat(browser.text("#outage")).isEmpty();
    Eventually.asserted(
        () -> assertThat(browser.text("#exercise .controls")).doesNotContain("Not changed"));
  }

  private void staleRead() {
    String follower = page.firstFollower();
    says("Set the delay of " + shortName(follower) + " to 1000 ms, both sliders");
    setDelay(follower, 1000);
    for (int attempt = 1; attempt <= 2; attempt++) {
      assertThat(runCommands()).contains("no such key").endsWith("\nnew\n");
    }
  }

  private void splitTheNetwork() throws IOException {
    says("Cut off the leader, and compare its lane in the timeline with the others");
    String isolated = page.leader();
    page.pressFault("cut");
    page.leader(isolated);
    page.awaitFault(isolated, "cut off");
    page.awaitElement(lane(isolated) + " .role.stalled");
    awaitElectionInTimeline();
    screenshots("lab-partition");

    says("reconnect the old one");
    page.pressFault("repair");
    page.awaitFault(isolated, "reconnected");
    page.awaitLabel(node(isolated), "up to date");
    page.awaitWritesWithoutLoss();
  }

  private void versions() throws IOException {
    says("All six nodes hold 20");
    for (int attempt = 1; attempt <= 2; attempt++) {
      assertThat(runCommands()).matches("(20\n){6}skipped: [1-9]\\d?\n");
    }
    browser.awaitText("#exercise #arrivals", "skipped as older");
    screenshots("lab-commands");
    page.openView("keys");
    browser.clickButton("Refresh");
    browser.awaitText("#listing", "play/");
    assertThat(browser.text("#listing")).as("keys after a reset").doesNotContain("mine");
    page.openView("cluster");
    browser.awaitText("#settings", "Write quorum");
    assertThat(browser.text("#settings")).doesNotContain("Injected delay");
    page.openView("lab");
  }

  private void awaitElectionInTimeline() {
    page.awaitElement("#exercise #timeline .outage");
    page.awaitElement("#exercise #timeline .vote");
    page.awaitElement(lane(page.leader()) + " .role.leader");
  }

  private void says(String instruction) {
    browser.awaitText("#exercise", instruction);
  }

  /** Kills the leader, waits for the next one, and returns the killed node. */
  private String failOver() {
    String leader = page.leader();
    page.pressFault("kill");
    page.leader(leader);
    return leader;
  }

  private String failOverWithSlowLinks(int w) {
    setQuorum(w);
    browser.awaitText("#health-margin", w == 0 ? "2 nodes may fail" : "One node may fail");
    setDelay("", 1000);
    says("Wait a few seconds, and kill the leader");
    Eventually.asserted(() -> assertThat(browser.text("#cluster")).containsPattern("\\d{4} ms"));
    return failOver();
  }

  private void setQuorum(int w) {
    browser.slide("Write quorum", w + " of 5 followers");
    awaitSetting("\"write_quorum\":" + w);
  }

  /** Sets the delay of a follower, or of all links if the id is empty. */
  private void setDelay(String id, int millis) {
    browser.click("#exercise option[value='" + id + "']");
    browser.slide("Injected delay, from", millis + " ms");
    browser.slide("to", millis + " ms");
    awaitSetting("\"min_delay_ms\":" + millis + ",\"max_delay_ms\":" + millis);
  }

  private void awaitSetting(String json) {
    Eventually.asserted(() -> assertThat(page.settings()).contains(json));
  }

  private double median(int w, int column) {
    String cell =
        browser.evaluate(
            "document.querySelector('#cost table')?.rows["
                + w
                + "].cells["
                + column
                + "].textContent");
    assertThat(cell).endsWith(" ms");
    return Double.parseDouble(cell.replace(" ms", ""));
  }

  private String runCommands() {
    return Command.output(new ProcessBuilder("sh", "-ec", browser.text(".steps pre")));
  }

  private void screenshots(String name) throws IOException {
    for (int width : new int[] {320, 1400}) {
      browser.screenshot(SCREENSHOTS.resolve(name + "-" + width + ".png"), width, "light");
    }
    browser.resize(1400, 900);
    browser.assertAccessible();
  }
}
