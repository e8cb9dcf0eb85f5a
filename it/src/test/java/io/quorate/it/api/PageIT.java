package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.client.NodeClient;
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
import org.junit.jupiter.api.parallel.Isolated;
import org.openqa.selenium.Keys;

/** A browser on the page of a node. */
@Isolated(Browser.NEEDS_STABLE_NETWORK)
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

    browser.awaitText("#summary", leader.id() + " leads, and all 3 followers have its writes");
    browser.click("#settings label:last-of-type input[type=checkbox]");
    browser.awaitText("#journey-text", "It waits for 2 of 3 followers");
    browser.awaitText("#cost-text", "writes of the last seconds");

    browser.type("#settings input[type=range]", Keys.ARROW_RIGHT);
    Eventually.asserted(
        () -> assertThat(Leadership.status(leader).path("write_quorum").asInt()).isEqualTo(3));
    browser.awaitText("#journey-text", "It waits for 3 of 3");

    showView("keys");
    browser.type("#keys input[aria-label=Key]", "<b>key</b>");
    browser.type("#keys textarea", "from the page");
    browser.click("#keys button.main");
    browser.awaitText("#editor .feedback", "Confirmed by 3 followers");
    assertThat(leader.client().value("<b>key</b>", "")).contains("from the page");

    browser.clickButton("Refresh");
    browser.awaitText("#listing", "page/");
    browser.awaitText("#listing", "<b>key</");
    browser.awaitText("#key-history", "This key is not audited");
    takeScreenshots("keys");

    showView("activity");
    browser.awaitText("#write-keys", "page/");
    takeScreenshots("activity");

    showView("lab");
    takeScreenshots("lab");
    browser.awaitText("#arrivals table", "out of order");
    browser.click("[data-node='" + cluster.follower(1).id() + "']");
    browser.click("[data-act=lead]");
    browser.awaitText("#summary", cluster.follower(1).id() + " leads");
    assertThat(browser.consoleErrors()).isEmpty();
  }

  @Test
  @Timeout(180)
  void pageShowsAFailoverAndMarksItsFiguresWhenItsNodeFreezes() throws IOException {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2).withElections());
    cluster.awaitStreaming();
    NodeHandle watched = cluster.follower(1);
    NodeHandle other = cluster.follower(2);
    String lane = "#timeline-overview [data-lane='" + cluster.leader().id() + "']";
    open(watched.client(), "");
    awaitElement(lane + " .leader");
    browser.awaitText("#health[data-level=good]", "One node may fail");
    assertThat(browser.text("#settings")).doesNotContain("Injected delay");

    cluster.leader().kill();
    awaitElement("#close-up .outage");
    awaitElement("#close-up .vote");
    browser.awaitText("#close-up-text", "won the election");
    browser.awaitText("#events-text", "does not respond");
    awaitElement("#events [data-kind=outage]");
    awaitElement(lane + " .down");
    awaitElement(lane + " .leader:not(.estimated)");
    browser.awaitText("#health[data-level=warning]", "No more nodes may fail");
    browser.awaitText("#problems", "Start or repair that node");
    browser.awaitText("#nodes [data-member='" + cluster.leader().id() + "']", "no response");
    assertThat(browser.text("body")).doesNotContainPattern("\\d/\\p{XDigit}{12}");
    takeScreenshots("cluster");

    browser.clickButton("Unlock");
    browser.slide("Write quorum", "2 of 2 followers");
    browser.awaitText(".question", "This stops writes now");
    browser.clickButton("Cancel");

    watched.pause();
    browser.awaitText("#summary", "This node does not respond");
    browser.awaitText("#stale", "last known");
    assertThat(browser.text("#health[data-level=unknown]")).isNotEmpty().doesNotContain("may fail");
    assertThat(browser.text("#cluster")).doesNotContain("leads");
    String link = "#stale a[href='" + other.client().url() + "/']";
    browser.type(link, Keys.SHIFT);
    String notice = browser.text("#stale");
    Eventually.asserted(() -> assertThat(browser.text("#stale")).isNotEqualTo(notice));
    awaitElement(link + ":focus");

    watched.resume();
    awaitElement("#stale:empty");
    assertThat(browser.consoleErrors()).isEmpty();
  }

  @Test
  @Timeout(180)
  void watchOfABrowserSurvivesARestartOfItsNode() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    cluster.awaitStreaming();
    NodeHandle watched = cluster.follower(1);
    String events = "#keys ul[aria-label='Confirmed writes']";
    open(watched.client(), "#keys");
    browser.click("#keys label input[type=checkbox]");
    Eventually.asserted(
        () -> assertThat(watched.client().status().path("watchers").asInt()).isPositive());
    cluster.leader().client().put("before", "v", "w=all");
    browser.awaitText(events, "before");

    watched.kill();
    cluster.leader().client().put("meanwhile", "v", "w=1");
    watched.start();
    browser.awaitText(events, "meanwhile");

    showView("activity");
    cluster.leader().client().put("unseen", "v", "w=1");
    showView("keys");
    browser.awaitText(events, "unseen");
  }

  @Test
  @Timeout(180)
  void earlierValueIsPutBackOnlyOverTheRevisionThatWasRead() {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(1));
    cluster.awaitStreaming();
    NodeClient client = cluster.leader().client();
    client.put("app/config", "1\r\n2", "");
    client.put("app/config", "second", "ttl=1h");
    client.put("app/lock", "holder", "ttl=1h");
    client.put("app/lock", "permanent", "");
    open(client, "#keys");
    browser.clickInListing("app/");
    openKey("app/config");
    awaitElement("#earlier-values .guarded[aria-disabled=true]");
    browser.clickButton("Unlock");

    client.put("app/config", "theirs", "ttl=keep");
    putBack("and still expire", "Not written: the key has changed");
    assertThat(client.value("app/config", "")).contains("theirs");

    edit("Load that value", "Read revision");
    browser.awaitText("#earlier-values", "second");
    putBack("and still expire", "which expires");
    assertThat(client.value("app/config", "")).contains("1\r\n2");

    browser.type("#keys textarea", "draft");
    browser.awaitText("#value-facts", "not written yet");
    edit("Read", "Your edits are not written yet");
    browser.clickButton("Keep editing");
    browser.clickInListing("app/lock");
    browser.awaitText("#editor .feedback", "Your edits are not written yet");
    edit("Discard them", "Read revision");
    browser.awaitText("#earlier-values", "had a time to live");
    edit("Put back", "it never expires");
    edit("View", "This is the value of revision");
    edit("Write", "it never expires");
    client.put("app/lock", "renewed", "ttl=1h");
    edit("Read", "which expires");
    client.put("app/lock", "permanent", "");
    write("Write", "Not written: the key has changed");
    edit("Overwrite it", "it never expires");
    assertThat(client.value("app/lock", "")).contains("permanent");

    browser.click("#path a");
    browser.awaitText("#listing", "2 keys");
    assertThat(browser.consoleErrors()).isEmpty();

    client.put("session", "", "ttl=1h");
    client.put("attached", "v", "lease=session");
    browser.clickButton("Refresh");
    openKey("attached");
    browser.awaitText("#holder", "The lease has been held since");

    cluster.leader().kill();
    write("Write", "The outcome is unknown");
  }

  @Test
  @Timeout(180)
  @Tag("soak")
  void editingKeepsExpiryAndBytesAndDetectsOtherWriters() throws IOException {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(1));
    cluster.awaitStreaming();
    NodeClient client = cluster.leader().client();
    client.put("a", "first", "ttl=1h");
    client.put("crlf", "1\r\n2", "");
    client.put("lease", "", "ttl=1h");
    client.put("attached", "v", "lease=lease");
    for (int key = 10; key < 70; key++) {
      client.put("k" + key, "v", "");
    }
    open(cluster.follower(1).client(), "#keys");
    browser.awaitText("#summary", "its follower has its writes");
    browser.awaitText("#listing tr:has([data-id='key crlf'])", "4 B");
    browser.clickButton("More");
    browser.awaitText("#listing", "k69");

    browser.clickButton("Unlock");
    openKey("a");
    browser.awaitText("#editor .feedback", "which expires");
    browser.type("#keys textarea", " edited");
    client.put("a", "theirs", "ttl=keep");
    write("Write", "Not written: the key has changed");
    assertThat(client.value("a", "")).contains("theirs");
    browser.screenshot(SCREENSHOTS.resolve("keys-390.png"), 390, "dark");
    browser.screenshot(SCREENSHOTS.resolve("keys-1400.png"), 1400, "light");
    write("Overwrite it", "Confirmed by 1 follower as");
    assertThat(client.value("a", "")).contains("first edited");
    edit("Read", "which expires");

    edit("Delete", "Delete “a”?");
    client.put("a", "newer", "");
    edit("Delete it", "Not deleted");
    edit("Delete", "It has changed since you read it");
    assertThat(client.value("a", "")).contains("newer");
    edit("Delete it", "Deleted");
    assertThat(client.value("a", "")).isEmpty();

    rewrite("lease");
    rewrite("attached");
    edit("Read", "expires with lease lease");
    rewrite("crlf");
    assertThat(client.value("crlf", "")).contains("1\r\n2");
    open(client, "#keys");
    browser.clickButton("Unlock");
    String put = "fetch('v1/kv/binary', {method: 'PUT', body: Uint8Array.of(255, 0, 13)})";
    assertThat(browser.evaluate(put + ".then(response => response.status)")).isEqualTo("200");
    browser.clickButton("Refresh");
    rewrite("binary");
    assertThat(
            browser.evaluate("fetch('v1/kv?prefix=binary&values=true').then(page => page.text())"))
        .contains("\"value_base64\":\"/wAN\"");
    assertThat(browser.consoleErrors()).isEmpty();
  }

  @Test
  @Timeout(180)
  @Tag("soak")
  void clusterWithoutADelayChangesOnlyAfterUnlockingAndConfirming() throws IOException {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2).with("WRITE_QUORUM", "1"));
    cluster.awaitStreaming();
    NodeClient leader = cluster.leader().client();
    leader.put("kept", "v", "");
    open(leader, "#keys");
    assertThat(browser.evaluate("document.querySelectorAll('#settings input:enabled').length"))
        .isEqualTo("0");
    openKey("kept");
    browser.type("#keys textarea", " edited");
    browser.clickButton("Write");
    browser.awaitText("#keys .question", "unlock the controls first");
    edit("Delete", "Delete “kept”?");
    browser.clickButton("Delete it");
    showView("cluster");
    Browser.activate(
        () -> {
          browser.click("[data-node='" + cluster.follower(1).id() + "']");
          browser.click("[data-act=lead]");
        });
    browser.awaitText("#cluster + .question", "unlock the controls first");
    browser.screenshot(SCREENSHOTS.resolve("locked-390.png"), 390, "dark");

    browser.clickButton("Unlock");
    showView("keys");
    Browser.activate(() -> browser.clickButton("Write"));
    browser.awaitText("#keys .question", "will be replaced");
    edit("Read", "Your edits are not written yet");
    assertThat(browser.text(".question")).as("after another action").isEmpty();
    edit("Discard them", "Read revision");

    showView("cluster");
    browser.slide("Write quorum", "2 of 2 followers");
    browser.awaitText(".question", "2 of 2 followers. One failed follower will stop them.");
    browser.screenshot(SCREENSHOTS.resolve("confirm-1400.png"), 1400, "light");
    browser.type(".question button", Keys.ESCAPE);
    browser.awaitText("#settings output", "1 of 2 followers");

    browser.type("#settings input[type=range]", Keys.ARROW_RIGHT);
    browser.awaitText(".question", "2 of 2 followers");
    browser.type("#settings input[type=range]", Keys.ESCAPE);
    browser.awaitText("#settings output", "1 of 2 followers");

    // A newer question replaces the one about the quorum, whose slider returns.
    showView("lab");
    browser.slide("Write quorum", "2 of 2 followers");
    browser.slide("to", "1000 ms");
    browser.awaitText("#settings output", "1 of 2 followers");
    browser.slide("to", "5.00 ms");
    assertThat(config("max_delay_ms")).isEqualTo("0");
    browser.awaitText(".question", "other browsers open this page unlocked");
    confirm("will reach every follower 0.00 ms to 5.00 ms later");
    Eventually.asserted(() -> assertThat(config("max_delay_ms")).isEqualTo("5"));
    assertThat(config("write_quorum")).isEqualTo("1");
    assertThat(leader.value("kept", "")).contains("v");

    browser.click("#settings option[value='" + cluster.follower(1).id() + "']");
    browser.slide("to", "10.0 ms");
    confirm("will reach " + cluster.follower(1).id());
    Eventually.asserted(() -> assertThat(config("followers")).contains("max_delay_ms=10"));
    browser.click("#settings option[value='']");
    browser.slide("to", "2.00 ms");
    browser.awaitText(".question", "The delays of individual followers will be removed");

    browser.newTab();
    open(leader, "");
    assertThat(browser.text("#guard")).as("after the page's own delay").contains("are locked");
    assertThat(browser.text("#summary")).startsWith(cluster.leader().id());
    assertThat(browser.consoleErrors()).isEmpty();
  }

  /** The first status moves the controls, so an earlier click could miss its target. */
  private void open(NodeClient node, String fragment) {
    browser.open(node.url() + "/" + fragment);
    browser.awaitText("#summary", " leads");
  }

  private void showView(String view) {
    browser.type("#views [data-view=" + view + "]", Keys.ENTER);
    awaitElement("body[data-view=" + view + "]");
  }

  private void awaitElement(String selector) {
    Eventually.asserted(() -> assertThat(browser.has(selector)).as(selector).isTrue());
  }

  private void takeScreenshots(String view) throws IOException {
    browser.screenshot(SCREENSHOTS.resolve(view + "-390.png"), 390, "dark");
    browser.assertAccessible();
    browser.screenshot(SCREENSHOTS.resolve(view + "-1440.png"), 1440, "light");
    browser.assertAccessible();
  }

  /** Opens a key from the list, and writes it unchanged. */
  private void rewrite(String key) {
    openKey(key);
    write("Write", "Confirmed");
  }

  private void openKey(String key) {
    browser.clickInListing(key);
    awaitElement("#listing [aria-current][data-id='key " + key + "']");
    browser.awaitText("#editor .feedback", "Read revision");
  }

  /** Puts back the oldest value. */
  private void putBack(String effect, String feedback) {
    Browser.activate(() -> browser.click("#earlier-values li:last-child .guarded"));
    confirm(effect);
    browser.awaitText("#editor .feedback", feedback);
  }

  private void write(String button, String feedback) {
    Browser.activate(() -> browser.clickButton(button));
    confirm("will be replaced");
    browser.awaitText("#editor .feedback", feedback);
  }

  private void confirm(String effect) {
    browser.awaitText(".question", effect);
    browser.type(".question button", Keys.ENTER);
  }

  private String config(String field) {
    return browser.evaluate(
        "fetch('v1/config').then(response => response.json()).then(json => json." + field + ")");
  }

  private void edit(String button, String feedback) {
    Browser.activate(() -> browser.clickButton(button));
    browser.awaitText("#editor .feedback", feedback);
  }
}
