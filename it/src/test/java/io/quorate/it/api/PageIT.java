package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.client.VersionedValue;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeHandle;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** A browser on the page of a node, and on that of a playground. */
final class PageIT {

  private static final Path SCREENSHOTS = Path.of("target", "pictures");
  private static final Pattern URL = Pattern.compile("http://\\S+");
  private static final Pattern LEADER = Pattern.compile("127\\.0\\.0\\.1:(\\d+) leads");
  private static final Pattern CONFIRMED = Pattern.compile("of ([\\d,]+) confirmed writes, 0 are");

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
    assertThat(leader.client().get("<b>key</b>", "").map(VersionedValue::value))
        .contains("from the page");

    for (int width : new int[] {500, 820, 1440}) {
      browser.screenshot(SCREENSHOTS.resolve("page-" + width + "-light.png"), width, "light");
      browser.screenshot(SCREENSHOTS.resolve("page-" + width + "-dark.png"), width, "dark");
    }
    browser.click("#leadership li button");
    awaitText("#summary", cluster.follower(1).id() + " leads");
    assertThat(browser.consoleErrors()).isEmpty();
  }

  private void awaitText(String selector, String text) {
    Eventually.asserted(() -> assertThat(browser.text(selector)).contains(text));
  }

  @Test
  @Tag("soak")
  @Timeout(240)
  void checkerFindsNoViolationWhenTheLeaderOfAPlaygroundIsKilled(@TempDir Path directory)
      throws Exception {
    List<String> command =
        new ArrayList<>(List.of(Jars.java(), "-jar", Jars.LOADGEN.toString(), "play"));
    command.addAll(List.of("--port=0", "--no-browser", "--followers=3"));
    ProcessBuilder builder = Jars.builder(command, Map.of());
    Process play = Command.start(builder.redirectErrorStream(true));
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(play.getInputStream(), StandardCharsets.UTF_8))) {
      playWith(url(lines), directory);
    } finally {
      play.destroy();
      play.waitFor();
    }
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

  private void playWith(String url, Path directory) throws Exception {
    browser.open(url);
    Eventually.asserted(() -> assertThat(confirmed()).isGreaterThan(50));
    String first = leader();

    int node = Integer.parseInt(first) - lowestPort();
    browser.click("[data-act='node-" + node + " kill']");

    Eventually.asserted(() -> assertThat(leader()).isNotEqualTo(first));
    long before = confirmed();
    Eventually.asserted(() -> assertThat(confirmed()).isGreaterThan(before + 50));
    browser.screenshot(SCREENSHOTS.resolve("play-1440-light.png"), 1440, "light");
    assertThat(browser.consoleErrors()).isEmpty();

    Path saved = directory.resolve("session.html");
    HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(URI.create(url + "play/session.html")).build(),
            BodyHandlers.ofFile(saved));
    browser.open(saved.toUri().toString());
    Eventually.asserted(() -> assertThat(leader()).isEqualTo(first));
    assertThat(browser.text(".player")).contains("A saved session");
    assertThat(browser.consoleErrors()).isEmpty();
  }

  private String leader() {
    Matcher leader = LEADER.matcher(browser.text("#summary"));
    assertThat(leader.find()).as(browser.text("#summary")).isTrue();
    return leader.group(1);
  }

  private int lowestPort() {
    return Integer.parseInt(browser.text(".nodes strong").replaceAll(".*:", ""));
  }

  /** How many writes the checker knows to be confirmed; fails if one is lost. */
  private long confirmed() {
    Matcher verdict = CONFIRMED.matcher(browser.text("#verdict"));
    assertThat(verdict.find()).as(browser.text("#verdict")).isTrue();
    return Long.parseLong(verdict.group(1).replace(",", ""));
  }
}
