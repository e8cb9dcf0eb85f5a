package io.quorate.it.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.access.Secrets;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.client.http.Transport;
import io.quorate.command.Durations;
import io.quorate.command.ExitStatus;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.Certificates;
import io.quorate.it.support.client.ClientCredentials;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.process.DiskDirectory;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.CommandRun;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Unchecked;
import io.quorate.it.support.workload.LoadThreads;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Causes the problems of docs/operate/troubleshooting.md through a forwarding follower, and finds
 * each cause with a command and on the page. The cluster has credentials of its own, so it is
 * secured in the first pass.
 */
@Isolated(Browser.NEEDS_STABLE_NETWORK)
final class TroubleshootingIT {
  private static final String MARKUP = "<img id=planted>";

  /** Markup, the sequence that clears a terminal, and a right-to-left override. */
  private static final String ODD = MARKUP + "\u001b[2J\u202e";

  private static final String ESCAPED = MARKUP + "\\x1b[2J\\xe2\\x80\\xae";
  private static final String HOT = "shop/hot";
  private static final String LOCK = "shop/lock";
  private static final String DELETED = "shop/config/rate";
  private static final String FOREIGN = "payroll/";
  private static final Duration LOCK_WAIT = Duration.ofMinutes(4);
  private static final Duration PAUSE = Duration.ofMillis(30);

  private enum User {
    OPERATOR("admin"),
    CRAWLER("write"),
    JANITOR("write"),
    TENANT("write shop/");

    final String rights;
    final String token = Secrets.newToken();

    User(String rights) {
      this.rights = rights;
    }

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** A report would say "via" if it knew only the forwarder's address. */
    String client() {
      return label() + " at 127.0.0.1";
    }
  }

  @RegisterExtension private final Nodes nodes = new Nodes();
  @RegisterExtension private final Browser browser = new Browser();
  @AutoClose private final LoadThreads clients = new LoadThreads();

  private final Certificates authority = new Certificates();

  /** The two followers, and then the leader. */
  private final List<ProcessNode> members = new ArrayList<>();

  @Test
  void eachCauseIsFoundWithOneCommandAndOnThePage() {
    startCluster();

    findHammeredKey();
    findLargestFolder();
    findHolderAndWaiters();
    findWhoDeleted();
    assertCommandsHideOthersFromTenant();
    assertPageHidesOthersFromTenant();
    stopClients();
    findFailover();

    assertThat(browser.consoleErrors()).isEmpty();
  }

  private void findHammeredKey() {
    Request read = Request.ofKey("GET", HOT + ODD).withParameter("consistency", "confirmed");
    put(User.OPERATOR, HOT + ODD, "v");
    repeat(User.CRAWLER, read, 200);
    repeat(User.JANITOR, Request.ofKey("PUT", FOREIGN + "busy"), 200);
    repeat(User.TENANT, Request.ofKey("GET", FOREIGN + "denied"), 403);

    Eventually.asserted(
        () ->
            assertThat(top())
                .contains("on 3 of 3 nodes")
                .containsPattern(keyRow("reads", User.CRAWLER, HOT + ESCAPED))
                .containsPattern(keyRow("writes", User.JANITOR, FOREIGN + "busy"))
                .containsPattern("forbidden .* " + User.TENANT.client()));

    open(User.OPERATOR, "activity");
    awaitOnPage("#read-keys", HOT + MARKUP, User.CRAWLER.client());
    awaitOnPage("#write-keys", FOREIGN + "busy", User.JANITOR.client());
    awaitOnPage("#refused", User.TENANT.client());
  }

  private static String keyRow(String type, User busiest, String key) {
    return type + " " + busiest.client() + " \\S+ " + Pattern.quote(key);
  }

  private void findLargestFolder() {
    for (int number = 1; number <= 4; number++) {
      put(User.CRAWLER, "uploads/" + ODD + number, "v".repeat(number * 10_240));
    }

    assertThat(output(User.OPERATOR, "du"))
        .containsPattern("FOLDER\n100\\.[45] KiB \\d+% 4 uploads/\n")
        .contains("KEY\n40.0 KiB uploads/" + ESCAPED + "4\n");

    open(User.OPERATOR, "keys");
    browser.clickButton("Largest first");
    awaitOnPage("#listing tbody tr", "uploads/");
    awaitOnPage("#listing", "uploads/" + MARKUP);
  }

  private void findHolderAndWaiters() {
    Request acquire =
        Request.ofKey("PUT", LOCK).withHeader("If-None-Match", "*").withParameter("ttl", "10m");
    send(User.JANITOR, acquire);
    for (User waiter : List.of(User.TENANT, User.CRAWLER)) {
      clients.start(
          () -> {
            send(waiter, acquire.withParameter("wait", Durations.format(LOCK_WAIT)));
            send(waiter, Request.ofKey("DELETE", LOCK));
          });
      Eventually.asserted(
          () -> assertThat(output(User.OPERATOR, "holder", LOCK)).contains(waiter.client()));
    }

    assertThat(output(User.OPERATOR, "holder", LOCK))
        .containsSubsequence(
            "held by " + User.JANITOR.client(), User.TENANT.client(), User.CRAWLER.client());

    openKey(User.OPERATOR, LOCK);
    awaitOnPage("#holder", "Held by " + User.JANITOR.client(), "Since ", ", for ");
    awaitOnPage("#waiters", User.TENANT.client(), User.CRAWLER.client());
  }

  private void findWhoDeleted() {
    String value = "confidential";
    put(User.TENANT, DELETED + ODD, value);
    send(User.JANITOR, Request.ofKey("DELETE", DELETED + ODD));
    String deletion = User.JANITOR.client() + ": delete " + DELETED;

    Eventually.asserted(
        () ->
            assertThat(output(User.OPERATOR, "events", DELETED + ODD))
                .containsSubsequence(User.TENANT.client() + ": put", deletion + ESCAPED)
                .doesNotContain(value));
    Eventually.asserted(() -> assertThat(leader().printed()).contains(deletion));
    assertThat(leader().printed()).doesNotContain(value, "\u001b", "\u202e");
    assertThat(run(User.OPERATOR, "events", LOCK).printedWith(ExitStatus.FAILED))
        .contains("not audited");

    openKey(User.OPERATOR, DELETED + ODD);
    awaitOnPage("#key-history", "Deleted by " + User.JANITOR.client());
    awaitOnPage("#earlier-values", "Deleted", value);
  }

  private void assertCommandsHideOthersFromTenant() {
    // Sampling may have stopped since the operator left the page.
    Eventually.asserted(() -> assertThat(top()).contains(HOT, FOREIGN + "busy"));
    assertShowsOnlyOwn(output(User.TENANT, "top", "--interval=1ms", "--json"), HOT);
    assertShowsOnlyOwn(output(User.TENANT, "du", "shop/", "--json"), HOT);
    assertShowsOnlyOwn(output(User.TENANT, "holder", LOCK, "--json"), User.TENANT.label());
    assertShowsOnlyOwn(output(User.TENANT, "events", "shop/", "--prefix", "--json"), "delete");
    assertShowsOnlyOwn(output(User.TENANT, "events", "--json"), "started");
    for (String command : List.of("top", "du", "holder", "events")) {
      assertThat(run(User.TENANT, command, FOREIGN).printedWith(ExitStatus.FAILED))
          .startsWith("permission denied");
    }
  }

  private void assertPageHidesOthersFromTenant() {
    open(User.TENANT, "activity");
    awaitOnPage("#read-keys", HOT);
    assertShowsOnlyOwn(browser.text("body"), HOT);

    openKey(User.TENANT, LOCK);
    awaitOnPage("#waiters", User.TENANT.client());
    awaitOnPage("#listing", "hot" + MARKUP);
    assertShowsOnlyOwn(browser.text("body"), "Held by");

    openKey(User.TENANT, DELETED + ODD);
    awaitOnPage("#key-history", "Deleted");
    assertShowsOnlyOwn(browser.text("body"), "Written by " + User.TENANT.client());
  }

  private static void assertShowsOnlyOwn(String report, String own) {
    assertThat(report)
        .contains(own)
        .doesNotContain(User.CRAWLER.label(), User.JANITOR.label(), FOREIGN, "uploads");
  }

  private void stopClients() {
    send(User.JANITOR, Request.ofKey("DELETE", LOCK));
    clients.requestStop();
    clients.await(Eventually.LIMIT);
  }

  private void findFailover() {
    leader().kill();

    Eventually.asserted(
        () ->
            assertThat(output(User.OPERATOR, "events", "--since=10m", "--steps"))
                .contains(
                    "won the election", "with 2 votes", leader().id() + ", which is unreachable"));
    assertThat(output(User.OPERATOR, "events", "--json")).contains("\"outage\"", "\"vote\"");

    open(User.OPERATOR, "cluster");
    awaitOnPage("#health", "At risk", "No more nodes may fail");
    awaitOnPage("#nodes", "no response");
    awaitOnPage("#events", "steps");
    Eventually.asserted(
        () -> {
          browser.evaluate("document.querySelector('#events [aria-expanded=false]')?.click()");
          assertThat(browser.text("#events"))
              .containsSubsequence("won the election", "with 2 votes");
        });
    String successor = "[data-lane]:not([data-lane='" + leader().id() + "']) .role.leader";
    for (String mark : List.of(".outage", ".vote", successor)) {
      Eventually.asserted(() -> assertThat(isOnPage("#timeline " + mark)).as(mark).isTrue());
    }
  }

  private void startCluster() {
    authority.issue(nodes.directory());
    Certificates.write(file("ca.pem"), authority.pem());
    Certificates.write(
        file("auth"),
        Stream.of(User.values())
            .map(user -> user.label() + " " + Secrets.hashed(user.token) + " " + user.rights + "\n")
            .collect(Collectors.joining()));
    ClusterPlan plan =
        ClusterPlan.of(2)
            .everywhere("TLS_CERT", file("cert.pem").toString())
            .everywhere("TLS_KEY", file("key.pem").toString())
            .everywhere("TLS_CA", file("ca.pem").toString())
            .everywhere("AUTH_FILE", file("auth").toString())
            // Fast links do not shorten this lease, so a busy browser causes no election.
            .everywhere("LEASE_MS", "2500")
            .everywhere("AUDIT_PREFIXES", "shop/config/," + FOREIGN);
    spawn("follower-1", plan.variablesOfFollower());
    spawn("follower-2", plan.variablesOfFollower());
    members.forEach(ProcessNode::awaitListening);
    spawn("leader", plan.variablesOfLeader(members.stream().map(ProcessNode::url).toList()));
    leader().awaitListening();
    for (ProcessNode node : members) {
      NodeClient client = new NodeClient(node.url(), credentials(User.OPERATOR));
      Eventually.asserted(() -> assertThat(client.readiness().status()).isEqualTo(200));
    }
  }

  private void spawn(String name, Map<String, String> variables) {
    ProcessNode node = nodes.unstarted(name, variables, new DiskDirectory(file(name + ".disk")));
    node.spawn();
    members.add(node);
  }

  private Path file(String name) {
    return nodes.directory().resolve(name);
  }

  private ProcessNode leader() {
    return members.get(2);
  }

  private NodeUrl forwarder() {
    return Objects.requireNonNull(NodeUrl.parse(members.get(0).url()));
  }

  private ClientCredentials credentials(User user) {
    return new ClientCredentials(authority.pem(), user.token);
  }

  private void put(User user, String key, String value) {
    send(user, Request.ofKey("PUT", key).withParameter("w", "all").withBody(value.getBytes(UTF_8)));
  }

  private void repeat(User user, Request request, int status) {
    clients.start(
        () -> {
          try (Transport transport = new Transport(credentials(user).forClient())) {
            while (!clients.isStopping()) {
              send(transport, request, status);
              LockSupport.parkNanos(PAUSE.toNanos());
            }
          }
        });
  }

  private void send(User user, Request request) {
    try (Transport transport = new Transport(credentials(user).forClient())) {
      send(transport, request, 200);
    }
  }

  private void send(Transport transport, Request request, int status) {
    Response response = Unchecked.get(() -> transport.send(forwarder(), request, LOCK_WAIT));
    assertThat(response.status()).as("%s", response.describe()).isEqualTo(status);
  }

  private CommandRun run(User user, String... arguments) {
    return CommandRun.of(
        Map.of(
            "QUORATE_URL",
            leader().url() + "," + forwarder(),
            "QUORATE_CA",
            file("ca.pem").toString(),
            "QUORATE_TOKEN",
            user.token),
        arguments);
  }

  /** What a successful command has printed, without the padding of columns. */
  private String output(User user, String... arguments) {
    String printed = run(user, arguments).printedWith(ExitStatus.OK);
    assertThat(printed).doesNotContain("\u001b", "\u202e");
    return printed.replaceAll(" +", " ");
  }

  private String top() {
    return output(User.OPERATOR, "top", "--once", "--interval=300ms");
  }

  /** The browser remembers one login for each origin, so the tenant uses the other follower. */
  private void open(User user, String view) {
    String url = members.get(user == User.TENANT ? 1 : 0).url();
    browser.open(url.replace("://", "://" + user.label() + ":" + user.token + "@") + "/");
    browser.open(url + "/#" + view);
  }

  private void openKey(User user, String key) {
    open(user, "keys?prefix=shop%2F&key=" + URLEncoder.encode(key, UTF_8));
  }

  private void awaitOnPage(String selector, String... inOrder) {
    Eventually.asserted(
        () -> assertThat(browser.text(selector)).as(selector).containsSubsequence(inOrder));
    assertThat(isOnPage("#planted")).as("a key has become an element").isFalse();
  }

  private boolean isOnPage(String selector) {
    return browser.evaluate("document.querySelector(`" + selector + "`) !== null").equals("true");
  }
}
