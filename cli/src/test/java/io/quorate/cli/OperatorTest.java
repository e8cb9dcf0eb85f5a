package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.command.CommandRunner;
import io.quorate.command.LoopbackPort;
import io.quorate.command.Terminal;
import io.quorate.node.EmbeddedNode;
import io.quorate.replication.api.HealthProblem.Kind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Causes problems on real nodes, and checks what the commands and the metrics say about them. */
final class OperatorTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final Set<Kind> WARNINGS =
      Set.of(Kind.STORE_NEARLY_FULL, Kind.DAMAGED_FILES, Kind.CERTIFICATE_EXPIRES);

  private record Run(int status, String out, String err) {}

  @TempDir Path files;
  private final List<Integer> ports = Stream.generate(LoopbackPort::next).limit(3).toList();
  private final Map<Integer, EmbeddedNode> nodes = new HashMap<>();

  @AfterEach
  void killNodes() {
    nodes.values().forEach(EmbeddedNode::kill);
  }

  @Test
  void fillingStoreIsReportedBeforeWritesAreRefused() throws Exception {
    start(0, "ROLE=leader", "MAX_STORE_BYTES=100000", "MAX_IDEMPOTENCY_KEYS=1");
    awaitHealthy();
    assertThat(send(0, "PUT", "/v1/kv/large", "v".repeat(85_000)).statusCode()).isEqualTo(200);
    awaitProblem(0, 0, Kind.STORE_NEARLY_FULL);
    // Scripts wait for --check during the rolling restart that raises the limit.
    assertThat(run("", "status", "--check").status()).isZero();
    assertThat(get(0, "/readyz")).contains("\"problems\":[],\"warnings\":[\"the store");
    assertThat(get(0, "/metrics"))
        .contains("quorate_store_limit_bytes 100000", "quorate_store_bytes 85");
    assertThat(send(0, "PUT", "/v1/kv/k", "", "Idempotency-Key", "first").statusCode())
        .isEqualTo(200);
    awaitProblem(0, 0, Kind.IDEMPOTENCY_KEYS_FULL);
    assertThat(send(0, "PUT", "/v1/kv/more", "v".repeat(20_000)).statusCode()).isEqualTo(507);
    awaitProblem(0, 0, Kind.STORE_FULL);
    assertThat(send(0, "DELETE", "/v1/kv/large", "").statusCode()).isEqualTo(200);
    eventually(() -> assertThat(run("", "status").out()).doesNotContain("store_"));
  }

  @Test
  void failedCommandBeforeAPipeIsNoticed() {
    start(0, "ROLE=leader");
    awaitHealthy();
    for (String url : List.of(url(1), "not a URL")) {
      Run export = run("", "export", "--url", url, "--timeout", "100ms");
      Run imported = run(export.out(), "import");
      assertThat(imported.status()).isEqualTo(2);
      assertThat(imported.err()).contains("the export failed");
    }
  }

  @Test
  void emptyPipeIsRefusedAndChangesNothing() throws Exception {
    start(0, "ROLE=leader");
    awaitHealthy();
    assertThat(run("kept", "put", "k").status()).isZero();
    for (String command : List.of("put k", "batch", "import", "import --format etcd", "diff -")) {
      Run refused = run("", command.split(" ", -1));
      assertThat(refused.status()).as(command).isEqualTo(2);
      assertThat(refused.err()).hasLineCount(1).contains("input is empty");
    }
    assertThat(run("\n", "import").status()).as("echo of an unset variable").isEqualTo(2);
    assertThat(run("", "restore", "-", "--data-dir", files + "/restored").status()).isNotZero();
    assertThat(run("", "get", "k").out()).isEqualTo("kept");

    assertThat(run("[]", "import").status()).isZero();
    assertThat(run("", "import", Files.createFile(files.resolve("none")).toString()).status())
        .isZero();
    assertThat(run("", "put", "k", "").status()).isZero();
    assertThat(run("", "get", "k").out()).isEmpty();
  }

  @Test
  void controlCharactersReachOnlyTheOutputOfGet() {
    start(0, "ROLE=leader");
    awaitHealthy();
    String odd = "a\u009b\u202e";
    assertThat(run("", "put", odd, odd).status()).isZero();
    List<Run> runs =
        List.of(
            run("", "list", "--values"),
            run("", "list", "--values", "--json"),
            run("", "get", odd, "--json"),
            run("", "put", odd, "v", "--if-absent"),
            run("", "put", "k", "v", "--ttl", odd),
            run("[{\"op\":\"get\",\"key\":\"" + odd + "\"}]", "batch"),
            run("{\"" + odd + "\":null}", "import"));
    assertThat(runs).allSatisfy(run -> assertThat(run.out() + run.err()).matches("[ -~\t\n]+"));
    assertThat(run("", "get", odd).out()).isEqualTo(odd);
  }

  @Test
  void backupCountsTheReceiptOfACommandAsAnEntry() throws Exception {
    start(0, "ROLE=leader");
    awaitHealthy();
    assertThat(send(0, "PUT", "/v1/kv/k", "without a receipt").statusCode()).isEqualTo(200);
    assertThat(verifyBackup("first")).contains(" 1 entries");
    assertThat(run("", "put", "k", "with a receipt").status()).isZero();
    assertThat(verifyBackup("second")).contains(" 2 entries");
  }

  private String verifyBackup(String name) {
    assertThat(run("", "backup", files.resolve(name).toString()).err()).isEmpty();
    return run("", "verify", files.resolve(name).toString()).out();
  }

  @Test
  void securedDataIsOpenedOnlyAsItsPolicyAllows() throws Exception {
    Path clients = files.resolve("clients");
    assertThat(run("", "token", "a", "admin", "--file", clients.toString()).status()).isZero();
    String[] secured = {
      "ROLE=leader", disk(0), "AUTH_FILE=" + clients, "CLUSTER_TOKEN=" + "t".repeat(16)
    };
    start(0, secured).stop();
    assertThatThrownBy(() -> start(0, "ROLE=leader", disk(0)))
        .hasMessageContaining("UNSECURED_START=allow");

    start(0, "ROLE=leader", disk(0), "UNSECURED_START=warn").stop();
    assertThatThrownBy(() -> start(0, "ROLE=leader", disk(0))).hasMessageContaining("AUTH_FILE");

    // The mark that release 1.6 stored by default.
    Files.writeString(files.resolve("0/secured"), "warn");
    assertThatThrownBy(() -> start(0, "ROLE=leader", disk(0))).hasMessageContaining("AUTH_FILE");
    start(0, "ROLE=leader", disk(0), "UNSECURED_START=allow").stop();
    start(0, "ROLE=leader", disk(0));
  }

  @Test
  @Tag("slow")
  void troubleWithFilesIsReported() throws Exception {
    Path tokens = Files.writeString(files.resolve("tokens"), "t".repeat(16));
    start(0, "ROLE=leader", disk(0)).stop();
    Files.createDirectory(files.resolve("0/damaged-1"));
    start(0, "ROLE=leader", disk(0), "CLUSTER_TOKEN_FILE=" + tokens);
    awaitProblem(0, 0, Kind.DAMAGED_FILES);
    assertThat(get(0, "/metrics")).contains("quorate_damaged_directories 1");
    Files.writeString(tokens, "short");
    Files.delete(files.resolve("0/identity"));
    awaitProblem(0, 0, Kind.CREDENTIALS_STALE);
    assertThat(get(0, "/metrics")).containsPattern("quorate_credentials_stale\\{.*} 1");
    awaitProblem(0, 0, Kind.FILES_DELETED);
  }

  @Test
  @Tag("slow")
  void slowOrMisconfiguredFollowerIsReported() throws Exception {
    start(1);
    awaitProblem(1, 1, Kind.NO_LEADER, "restart this node with ROLE=leader");
    // Nothing listens at the leader's NODE_URL.
    start(
        0, "ROLE=leader", "FOLLOWER_URLS=" + url(1), "NODE_URL=" + url(2), "MAX_WAITING_WRITES=1");
    awaitProblem(0, 1, Kind.NOT_FOLLOWING);

    String slow =
        "{'write_timeout_ms':100,'followers':{'127.0.0.1:"
            + ports.get(1)
            + "':{'min_delay_ms':60000,'max_delay_ms':60000}}}";
    assertThat(send(0, "PATCH", "/v1/config", slow.replace('\'', '"')).statusCode()).isEqualTo(200);
    var pending =
        HTTP.sendAsync(
            request(0, "PUT", "/v1/kv/k?timeout=60s", "").build(),
            HttpResponse.BodyHandlers.discarding());
    awaitProblem(0, 0, Kind.WRITES_STALLED);
    awaitProblem(0, 0, Kind.TOO_MANY_WRITES);
    assertThat(pending).isNotDone();
  }

  @Test
  @Tag("slow")
  void leaderWithoutItsLeaseDoesNotPassForTheLeader() throws Exception {
    for (int node = 0; node < 3; node++) {
      start(
          node,
          clusterUrls("http", 3),
          disk(node),
          "ZONE=z" + node,
          "WRITE_ZONES=2",
          "TEST_DOOR=true");
    }
    awaitHealthy();
    assertThat(run("", "backup", files.resolve("current").toString()).err()).isEmpty();
    for (int other = 1; other < 3; other++) {
      send(0, "POST", "/v1/test/link?cut=true&to=" + url(other), "");
      send(other, "POST", "/v1/test/link?cut=true&to=" + url(0), "");
    }
    eventually(() -> assertThat(get(0, "/v1/status")).contains("\"serving\":false"));
    assertThat(get(0, "/metrics")).contains("quorate_serving 0", "quorate_ready 0");
    assertThat(send(0, "GET", "/v1/snapshot", "").headers().firstValue("Snapshot-May-Be-Behind"))
        .isPresent();
    // The commands find the new leader through the old one.
    eventually(() -> assertThat(run("", "put", "new", "written later").status()).isZero());
    Path newer = files.resolve("newer");
    assertThat(run("", "backup", newer.toString()).err()).isEmpty();
    assertThat(new String(Files.readAllBytes(newer), UTF_8)).contains("written later");

    List.of(1, 2).forEach(other -> requireNonNull(nodes.get(other)).kill());
    for (Kind kind :
        List.of(
            Kind.LEASE_EXPIRED,
            Kind.TOO_FEW_FOLLOWERS,
            Kind.TOO_FEW_ZONES,
            Kind.FOLLOWER_UNAVAILABLE)) {
      awaitProblem(0, 0, kind);
    }
    assertThat(get(0, "/metrics")).containsPattern("quorate_follower_connected\\{.*} 0");
    Path old = files.resolve("old");
    Run refused = run("", "backup", old.toString(), "--timeout", "300ms");
    assertThat(refused.status()).isOne();
    assertThat(refused.err()).contains("--allow-outdated");
    assertThat(old).doesNotExist();
    Run backup = run("", "backup", old.toString(), "--allow-outdated");
    assertThat(backup.err()).contains("newer writes");
    assertThat(backup.out()).contains("possibly outdated");
    assertThat(run("", "backup", "--json", "--allow-outdated", old + ".2").out())
        .contains("\"may_be_behind\":true");
    assertThat(run("", "members").err()).contains("out of date");
    assertThat(run("", "status").status()).isOne();
  }

  @Test
  @Tag("slow")
  void clusterThatHasRemovedAMemberCanGiveUpTls() throws Exception {
    assertThat(
            run(
                    "",
                    "init",
                    "--certificates-only",
                    "--days",
                    "2",
                    "--dir",
                    files.resolve("pki").toString(),
                    "127.0.0.1")
                .status())
        .isZero();
    for (int node = 0; node < 3; node++) {
      start(
          node,
          clusterUrls("https", 3),
          disk(node),
          "NODE_URL=" + url(node).replace("http", "https"),
          "TLS=optional",
          "TLS_CA=" + files.resolve("pki/ca.pem"),
          "TLS_CERT=" + files.resolve("pki/127.0.0.1/cert.pem"),
          "TLS_KEY=" + files.resolve("pki/127.0.0.1/key.pem"));
    }
    awaitProblem(0, 0, Kind.CERTIFICATE_EXPIRES);
    assertThat(get(0, "/metrics")).containsPattern("quorate_certificate_days_left 1\\b");
    awaitHealthy();
    eventually(
        () ->
            assertThat(send(0, "POST", "/v1/members?remove=" + url(2), "").statusCode())
                .isEqualTo(200));
    eventually(() -> assertThat(get(2, "/metrics")).contains(metric(Kind.REMOVED)));
    killNodes();

    start(2, clusterUrls("http", 3), disk(2));
    awaitProblem(2, 2, Kind.REMOVED);
    for (int node = 0; node < 2; node++) {
      start(node, clusterUrls("http", 2), disk(node));
    }
    awaitHealthy();
    for (int node = 0; node < 2; node++) {
      assertThat(send(node, "PUT", "/v1/kv/k", "v").statusCode()).isEqualTo(200);
    }
  }

  private void awaitHealthy() {
    eventually(
        () -> assertThat(run("", "status", "--check")).matches(check -> check.status() == 0));
  }

  /** Waits until status, given one node's URL, and the metrics of the affected node report this. */
  private void awaitProblem(int given, int affected, Kind kind) {
    awaitProblem(given, affected, kind, kind.remedy());
  }

  private void awaitProblem(int given, int affected, Kind kind, String remedy) {
    eventually(
        () -> {
          Run check = run("", "status", "--check", "--url", url(given));
          assertThat(check.out())
              .contains(kind.label() + " on 127.0.0.1:" + ports.get(affected), remedy);
          boolean warning = check.out().contains("warning: " + kind.label());
          assertThat(warning).isEqualTo(WARNINGS.contains(kind));
          assertThat(warning ? run("", "status", "--strict", "--url", url(given)) : check)
              .matches(failed -> failed.status() == 1);
          assertThat(get(affected, "/metrics")).contains(metric(kind));
        });
  }

  private static String metric(Kind kind) {
    return "quorate_problem{kind=\"" + kind.label() + "\"} 1";
  }

  private static void eventually(ThrowingRunnable assertion) {
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .pollDelay(Duration.ZERO)
        .untilAsserted(assertion);
  }

  private EmbeddedNode start(int node, String... settings) {
    Map<String, String> variables = new HashMap<>();
    String[] common = {
      "BIND_ADDRESS=127.0.0.1",
      "DATA_DIR=none",
      "PORT=" + ports.get(node),
      "NODE_ID=127.0.0.1:" + ports.get(node),
      "NODE_URL=" + url(node),
      "SEGMENT_BYTES=4194304"
    };
    for (String setting : with(common, settings)) {
      String[] parts = setting.split("=", 2);
      variables.put(parts[0], parts[1]);
    }
    EmbeddedNode started = EmbeddedNode.start(variables);
    nodes.put(node, started);
    return started;
  }

  private static String[] with(String[] first, String... more) {
    return Stream.concat(Stream.of(first), Stream.of(more)).toArray(String[]::new);
  }

  private String disk(int node) {
    return "DATA_DIR=" + files.resolve(Integer.toString(node));
  }

  private String clusterUrls(String scheme, int count) {
    return IntStream.range(0, count)
        .mapToObj(node -> url(node).replace("http", scheme))
        .collect(Collectors.joining(",", "CLUSTER_URLS=", ""));
  }

  private String url(int node) {
    return "http://127.0.0.1:" + ports.get(node);
  }

  private Run run(String input, String... arguments) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var terminal =
        new Terminal(
            new ByteArrayInputStream(input.getBytes(UTF_8)),
            out,
            new PrintStream(err, true, UTF_8),
            Map.of("QUORATE_URL", url(0)));
    int status = CommandRunner.run("help", terminal, arguments);
    return new Run(status, out.toString(UTF_8), err.toString(UTF_8));
  }

  private String get(int node, String path) throws IOException, InterruptedException {
    return send(node, "GET", path, "").body();
  }

  private HttpResponse<String> send(
      int node, String method, String path, String body, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request = request(node, method, path, body);
    return HTTP.send(
        (headers.length == 0 ? request : request.headers(headers)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private HttpRequest.Builder request(int node, String method, String path, String body) {
    return HttpRequest.newBuilder(URI.create(url(node) + path))
        .method(method, HttpRequest.BodyPublishers.ofString(body));
  }
}
