package io.quorate.it.api;

import static io.quorate.it.api.PlaygroundPage.lane;
import static io.quorate.it.api.PlaygroundPage.node;
import static io.quorate.it.api.PlaygroundPage.shortName;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.util.Eventually;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.openqa.selenium.Keys;

/** A browser that breaks a playground through the cluster picture. */
@Isolated(Browser.NEEDS_STABLE_NETWORK)
@Tag("soak")
final class PlaygroundIT {

  private static final Path SCREENSHOTS = Path.of("target", "pictures");

  @RegisterExtension private final Browser browser = new Browser();
  @RegisterExtension private final PlaygroundPage page = new PlaygroundPage(browser);

  @Test
  @Timeout(240)
  void pictureControlsTheClusterByMouseTouchAndKeyboard(@TempDir Path directory) throws Exception {
    page.open("--topology=0-10,10-20");
    String first = page.leader();
    String settings = page.settings();
    String follower = page.firstFollower();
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

    page.awaitWritesWithoutLoss();
    browser.screenshot(SCREENSHOTS.resolve("play-1400-light.png"), 1400, "light");
    browser.resize(1400, 900);
    otherViewsWorkWithAStoppedNode();
    Path session = page.save(directory);
    resetWithoutEnoughData(first, follower);
    assertThat(page.settings()).isEqualTo(settings);
    browser.screenshot(SCREENSHOTS.resolve("play-390-light.png"), 390, "light");
    replay(session, first, follower);
    assertThat(browser.consoleErrors()).isEmpty();
  }

  private void cutAndRepairByTouch(String follower) {
    String link = "[data-link='" + follower + "']";
    Browser.activate(() -> browser.tap(link));
    page.awaitLabel(node(follower), "unreachable");
    page.awaitLabel(link, "Repair");
    page.awaitFault(follower, "link cut");
    Browser.activate(() -> browser.tap(link));
    page.awaitLabel(node(follower), "up to date");
  }

  private void pauseAndResumeByKeyboard(String follower) {
    browser.evaluate("document.querySelector(\"" + node(follower) + "\").focus()");
    browser.press(Keys.ENTER, Keys.ESCAPE);
    assertThat(browser.text(".menu")).isEmpty();
    browser.press(Keys.ENTER, Keys.ARROW_DOWN, Keys.ENTER);
    page.awaitLabel(node(follower), "paused");
    page.awaitFault(follower, "paused");
    // The picture was redrawn, and the node must still have the focus.
    browser.press(Keys.SPACE, Keys.ENTER);
    page.awaitLabel(node(follower), "up to date");
  }

  private void handOverAndKillByMouse(String follower) {
    page.choose(follower, "lead");
    Eventually.asserted(() -> assertThat(page.leader()).isEqualTo(follower));
    Eventually.asserted(
        () ->
            assertThat(page.settings())
                .as("the new leader's links")
                .contains("\"min_delay_ms\":10,\"max_delay_ms\":20"));
    page.choose(follower, "kill");
    page.leader(follower);
    page.awaitLabel(node(follower), "stopped");
  }

  private void otherViewsWorkWithAStoppedNode() {
    page.openView("activity");
    browser.awaitText("#write-keys", "play/");
    assertThat(browser.text("#exercises")).isEmpty();
    page.openView("keys");
    browser.awaitText("#listing", "play/");
    page.openView("cluster");
    browser.awaitText("#events", "after an election");
    page.openView("lab");
    browser.awaitText("#exercises", "Reset");
  }

  /**
   * With two of three disks empty, the nodes cannot elect a leader by themselves. Both running
   * nodes are restarted, because either may lead by now, and a leader would refill the others.
   */
  private void resetWithoutEnoughData(String first, String stopped) {
    String third = page.otherNode(first, stopped);
    page.choose(first, "kill");
    page.awaitLabel(node(first), "stopped");
    page.choose(third, "empty");
    page.choose(stopped, "empty");
    page.choose(first, "start");

    browser.awaitText("#outage", "2 of them have no data");
    page.reset();
    browser.awaitText("#summary", shortName(first) + " leads, and both followers");
    page.awaitWritesWithoutLoss();
  }

  private void replay(Path session, String firstLeader, String killed) {
    browser.open(session.toUri().toString());
    page.awaitLabel(node(firstLeader), "leads");
    assertThat(browser.text(".player")).contains("A saved session");

    browser.type(".player input", Keys.END);
    page.awaitFault(killed, "killed");
    page.awaitElement(lane(killed) + " .role.leader");

    browser.type(".player input", Keys.HOME);
    Eventually.asserted(() -> assertThat(page.count(lane(killed) + " .role.leader")).isZero());
  }
}
