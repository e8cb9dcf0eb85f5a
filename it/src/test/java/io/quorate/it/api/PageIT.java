package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.Keys;

/** A browser on the page of a node. */
final class PageIT {

  private static final Path SCREENSHOTS = Path.of("target", "pictures");

  @RegisterExtension private final Nodes nodes = new Nodes();
  @RegisterExtension private final Browser browser = new Browser();

  @Test
  @Tag("tls")
  @Timeout(180)
  void pageOfAFollowerShowsAndChangesTheCluster() throws IOException {
    Cluster cluster =
        nodes.processes(
            ClusterPlan.withDisks(3)
                .withElections()
                .with("MIN_DELAY_MS", "1")
                .with("MAX_DELAY_MS", "5")
                .with("WRITE_QUORUM", "2"));
    cluster.awaitStreaming();
    NodeHandle leader = cluster.leader();

    String page = cluster.follower(1).client().url() + "/";
    if (Access.isSecured()) { // as if the user had typed a name and the token
      browser.open(page.replace("://", "://test:" + Access.adminCredentials().token() + "@"));
    }
    browser.open(page);

    awaitText("#summary", leader.id() + " leads, and all 3 followers have its writes");
    browser.click("#settings label:last-of-type input[type=checkbox]");
    awaitText("#journey-text", "It waits for 2 of 3");
    awaitText("#cost-text", "writes of the last seconds");

    browser.type("#settings input[type=range]", Keys.ARROW_RIGHT);
    Eventually.asserted(
        () -> assertThat(Leadership.status(leader).path("write_quorum").asInt()).isEqualTo(3));
    awaitText("#journey-text", "It waits for 3 of 3");

    browser.type("#keys input[aria-label=Key]", "<b>key</b>");
    browser.type("#keys textarea", "from the page");
    browser.click("#keys button.main");
    awaitText("#keys .feedback", "Confirmed by 3 followers");
    assertThat(leader.client().value("<b>key</b>", "")).contains("from the page");

    for (int width : new int[] {390, 820, 1440}) {
      browser.screenshot(SCREENSHOTS.resolve("page-" + width + "-light.png"), width, "light");
      browser.screenshot(SCREENSHOTS.resolve("page-" + width + "-dark.png"), width, "dark");
    }
    awaitText("#arrivals table", "out of order");
    browser.click("[data-node='" + cluster.follower(1).id() + "']");
    browser.click("[data-act=lead]");
    awaitText("#summary", cluster.follower(1).id() + " leads");
    assertThat(browser.consoleErrors()).isEmpty();
  }

  @Test
  @Timeout(180)
  void watchOfABrowserSurvivesARestartOfItsNode() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    cluster.awaitStreaming();
    NodeHandle watched = cluster.follower(1);
    String events = "#keys ul[aria-label='Confirmed writes']";
    browser.open(watched.client().url() + "/");
    browser.click("#keys label input[type=checkbox]");
    Eventually.asserted(
        () -> assertThat(watched.client().status().path("watchers").asInt()).isPositive());
    cluster.leader().client().put("before", "v", "w=all");
    awaitText(events, "before");

    watched.kill();
    cluster.leader().client().put("meanwhile", "v", "w=1");
    watched.start();
    awaitText(events, "meanwhile");
  }

  private void awaitText(String selector, String text) {
    Eventually.asserted(() -> assertThat(browser.text(selector)).contains(text));
  }
}
