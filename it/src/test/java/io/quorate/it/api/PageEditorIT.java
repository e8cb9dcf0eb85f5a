package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.openqa.selenium.Keys;

/** The page's editor loses no edit, and writes and deletes only what its questions say. */
@Isolated(Browser.NEEDS_STABLE_NETWORK)
final class PageEditorIT {

  private static final Path SCREENSHOTS = Path.of("target", "pictures");
  private static final String KEY = "#editor input";
  private static final String VALUE = "#editor textarea";
  private static final String FEEDBACK = "#editor .feedback";

  @RegisterExtension private final Nodes nodes = new Nodes();
  @RegisterExtension private final Browser browser = new Browser();

  /** The steps share a cluster and a browser, which take most of the time. */
  @Test
  @Timeout(180)
  void editorDoesWhatItShows() throws IOException {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(1));
    cluster.awaitStreaming();
    NodeClient client = cluster.leader().client();
    browser.resize(1400, 900);
    browser.open(client.url() + "/#keys");
    browser.awaitText("#summary", " leads");
    browser.clickButton("Unlock");

    conflictKeepsTheEditAndShowsTheOtherValue(client);
    encodingNeverChangesTheBytes(client);
    deleteOfALeaseNamesItsKeys(client);
    lockThatPassesOnIsMarked(client);
    valueNeverStaysUnderAnotherName(client);
    slowReadNeverFillsAnotherKey();
    markFollowsTheKey(client);
    renewedLockIsChangedButItsSuccessorIsNot(client);
    open("config");

    cluster.leader().pause();
    write("will be replaced");
    browser.awaitText(FEEDBACK, "The outcome is unknown");
    cluster.leader().resume();
    assertThat(browser.consoleErrors()).isEmpty();
  }

  private void conflictKeepsTheEditAndShowsTheOtherValue(NodeClient client) throws IOException {
    client.put("config", "first", "");
    open("config");
    assertThat(leavingRaisesAQuestion()).isFalse();
    browser.type(VALUE, " edited");
    assertThat(leavingRaisesAQuestion()).isTrue();

    client.put("config", "theirs", "");
    write("will be replaced");
    browser.awaitText("#other-value", "theirs");
    browser.endDoubleClickOnButton("Load that value");
    assertThat(browser.text("#other-value")).contains("theirs");
    assertThat(value()).isEqualTo("first edited");
    screenshots("editor-conflict");

    press("Load that value", "Your edits are not written yet");
    press("Discard them", "Read revision");
    assertThat(value()).isEqualTo("theirs");
  }

  private void encodingNeverChangesTheBytes(NodeClient client) {
    client.put("crlf", "1\r\n2", "");
    open("crlf");
    chooseEncoding("Text");
    browser.awaitText("#value-facts", "cannot be edited as text");
    assertThat(value()).isEqualTo("MQ0KMg==");

    browser.type(KEY, Keys.END, "-new");
    browser.type(VALUE, "hello world");
    write("will be created with your text");
    browser.awaitText(FEEDBACK, "Confirmed");
    assertThat(client.value("crlf-new", "")).hasValue("hello world");

    chooseEncoding("Base64");
    assertThat(value()).isEqualTo("aGVsbG8gd29ybGQ=");
    assertThat(browser.text("#value-facts")).isEqualTo("11 B");
    write("the bytes that your Base64 encodes");
    browser.awaitText(FEEDBACK, "Confirmed");
    assertThat(client.value("crlf-new", "")).hasValue("hello world");
    chooseEncoding("Text");
    assertThat(value()).isEqualTo("hello world");
  }

  private void deleteOfALeaseNamesItsKeys(NodeClient client) throws IOException {
    client.put("session", "", "ttl=1h");
    List.of("a", "b").forEach(key -> client.put(key, "v", "lease=session"));
    open("session");
    browser.awaitText("#usage-text", "6 keys take");
    press("Delete", "its 2 attached keys will be deleted too: “a”, “b”.");

    client.put("c", "v", "lease=session");
    press("Delete it", "its 3 attached keys will be deleted too: “a”, “b”, “c”.");
    assertThat(client.value("session", "")).isPresent();
    screenshots("editor-lease");
    press("Delete it", "Deleted");
    assertThat(client.value("c", "")).isEmpty();
    browser.awaitText("#usage-text", "3 keys take");
  }

  private void lockThatPassesOnIsMarked(NodeClient client) throws IOException {
    client.put("lock", "first holder", "ttl=1h");
    open("lock");
    browser.awaitText("#holder", "Expires in");
    assertThat(browser.text("#holder")).as("without an acquisition").doesNotContain("Lock", "Held");

    client.delete("lock", "");
    client.put("lock", "second holder", "ttl=1h&cas=0");
    browser.awaitText("#holder", "Held by");
    browser.awaitText("#outdated", "since you read it");
    browser.awaitText("#earlier-values", "newer than the one you read");
    browser.awaitText("#key-history", "This key is not audited.");
    screenshots("editor-outdated");
    browser.clickButton("Refresh");
    Eventually.asserted(() -> assertThat(value()).isEqualTo("second holder"));
    assertThat(browser.text("#outdated")).isEmpty();
  }

  private void valueNeverStaysUnderAnotherName(NodeClient client) {
    open("crlf-new");
    browser.type(KEY, Keys.chord(Keys.CONTROL, "a"), "config");
    browser.clickButton("Write");
    browser.awaitText(".question", "will be created");
    browser.clickButton("Cancel");
    assertThat(value()).isEmpty();
    assertThat(browser.has("#listing [aria-current]")).isFalse();
    press("Delete", "You have not read its value");
    assertThat(browser.text("#other-value")).contains("theirs");
    browser.clickButton("Cancel");

    open("config");
    browser.type(VALUE, " too");
    browser.type(KEY, Keys.END, "-copy");
    assertThat(browser.text("#value-facts")).contains("not written yet");
    write("will be created");
    browser.awaitText(FEEDBACK, "Confirmed");
    assertThat(client.value("config-copy", "")).hasValue("theirs too");
  }

  /** Selects two more keys while the read of a first one is held back. */
  private void slowReadNeverFillsAnotherKey() {
    browser.evaluate(
        """
        (async () => {
          const send = fetch;
          const held = new Promise(resolve => (window.releaseReads = resolve));
          window.fetch = (...request) => held.then(() => send(...request));
          for (const key of ['crlf', 'config', 'crlf-new']) {
            location.hash = '#keys?key=' + key;
            await new Promise(resolve => addEventListener('hashchange', resolve, {once: true}));
          }
          window.fetch = send;
          releaseReads();
        })()
        """);
    browser.awaitText("#listing [aria-current]", "crlf-new");
    browser.awaitText(FEEDBACK, "Read revision");
    assertThat(value()).isEqualTo("hello world");
  }

  private void markFollowsTheKey(NodeClient client) {
    open("config");
    client.delete("config", "");
    browser.awaitText("#outdated", "Gone since you read it");
    client.put("config", "back", "");
    browser.awaitText("#outdated", "Changed since you read it");
    client.put("config", "theirs", "");
    Eventually.asserted(() -> assertThat(browser.text("#outdated")).isEmpty());
  }

  private void renewedLockIsChangedButItsSuccessorIsNot(NodeClient client) {
    open("lock");
    client.put("lock", "second holder", "ttl=1h");
    browser.type(VALUE, "!");
    write("will be replaced");
    browser.awaitText(FEEDBACK, "Confirmed");

    client.put("lock", "second holder!", "ttl=1h");
    press("Delete", "Delete “lock”?");
    assertThat(browser.text(FEEDBACK)).doesNotContain("has changed");
    client.delete("lock", "");
    client.put("lock", "second holder!", "ttl=1h&cas=0");
    press("Delete it", "Not deleted");

    press("Delete", "It has changed since you read it");
    client.put("lock", "second holder!", "ttl=1h");
    press("Delete it", "Deleted");
    assertThat(client.value("lock", "")).isEmpty();
  }

  private void open(String key) {
    browser.clickButton("Refresh");
    browser.clickInListing(key);
    browser.awaitText("#listing [aria-current]", key);
    browser.awaitText(FEEDBACK, "Read revision");
  }

  private String value() {
    return browser.evaluate("document.querySelector('" + VALUE + "').value");
  }

  private void chooseEncoding(String name) {
    browser.click("#editor option:" + (name.equals("Text") ? "first-child" : "last-child"));
  }

  /** The driver answers the browser's own question by itself, so this sends only the event. */
  private boolean leavingRaisesAQuestion() {
    return browser
        .evaluate("dispatchEvent(new Event('beforeunload', {cancelable: true}))")
        .equals("false");
  }

  private void press(String button, String feedback) {
    browser.clickButton(button);
    browser.awaitText(FEEDBACK, feedback);
  }

  private void write(String effect) {
    browser.clickButton("Write");
    browser.awaitText(".question", effect);
    browser.clickButton("Confirm");
  }

  private void screenshots(String name) throws IOException {
    for (int width : new int[] {320, 1400}) {
      browser.screenshot(SCREENSHOTS.resolve(name + "-" + width + ".png"), width, "light");
    }
    browser.resize(1400, 900);
    browser.assertAccessible();
  }
}
