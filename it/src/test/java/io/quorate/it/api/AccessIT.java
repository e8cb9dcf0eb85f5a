package io.quorate.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.access.Secrets;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.Certificates;
import io.quorate.it.support.client.ClientCredentials;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.JarRun;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.WriteLoad;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Secured clusters: authentication, enabling security on a running cluster, and rotating
 * credentials.
 */
@Tag("soak")
final class AccessIT {

  @RegisterExtension private final Nodes nodes = new Nodes();

  private final Certificates authority = new Certificates();
  private final String token = Secrets.newToken();
  private final ClientCredentials admin = new ClientCredentials(authority.pem(), token);

  private Path files() {
    return nodes.directory().resolve("access");
  }

  @BeforeEach
  void writeFiles() {
    authority.issue(files());
    Certificates.write(files().resolve("ca.pem"), authority.pem());
    allow(token);
  }

  private void allow(String... tokens) {
    StringBuilder lines = new StringBuilder();
    for (String one : tokens) {
      lines.append("test ").append(Secrets.hashed(one)).append(" admin\n");
    }
    Certificates.write(files().resolve("clients"), lines.toString());
  }

  /**
   * The variables of a node that accepts this test's token.
   *
   * @param certificateDir the directory with the node's certificate and the CA
   */
  private Map<String, String> variables(Path certificateDir, String tls) {
    return Map.of(
        "TLS", tls,
        "TLS_CERT", certificateDir.resolve("cert.pem").toString(),
        "TLS_KEY", certificateDir.resolve("key.pem").toString(),
        "TLS_CA", certificateDir.resolve("ca.pem").toString(),
        "AUTH_FILE", files().resolve("clients").toString());
  }

  private static NodeClient encrypted(NodeHandle node, ClientCredentials credentials) {
    return new NodeClient("https://" + node.id(), credentials);
  }

  private static NodeClient plain(NodeHandle node, ClientCredentials credentials) {
    return new NodeClient("http://" + node.id(), credentials);
  }

  private static List<String> states(NodeClient leader) {
    List<String> states = new ArrayList<>();
    leader
        .status()
        .path("followers")
        .forEach(follower -> states.add(follower.path("state").asText()));
    return states;
  }

  private static void awaitStreaming(NodeClient leader) {
    Eventually.asserted(() -> assertThat(states(leader)).containsOnly("streaming"));
  }

  /** Each write goes to the leader, and none may fail. */
  private static WriteLoad load(List<NodeClient> clients) {
    return WriteLoad.start(
        ClusterClient.of(clients), WriteLoad.Shape.of("key-", 100, 2, 1), new History());
  }

  private static void finishWithoutFailures(WriteLoad load) {
    load.awaitConfirmed(100);
    load.stop();
    assertThat(load.failures()).isEmpty();
    load.close();
  }

  @Test
  void clusterIsSecuredAndRotatesItsCredentialsWhileClientsWrite() {
    ProcessCluster cluster =
        nodes.processes(ClusterPlan.withDisks(2).everywhere("WRITE_TIMEOUT_MS", "5000"));
    List<ProcessNode> all =
        List.of(cluster.follower(1), cluster.follower(2), cluster.leader()); // the leader is last
    ClientCredentials plaintext =
        new ClientCredentials("", token); // an unauthenticated node ignores tokens

    WriteLoad before = load(clients(all, "http://", plaintext));
    restart(all, "optional", plain(cluster.leader(), plaintext));
    WriteLoad during = load(clients(all, "https://", admin));
    finishWithoutFailures(before);
    List<ProcessNode> again = List.of(all.get(1), all.get(2), all.get(0)); // the first leads now
    restart(again, "required", encrypted(all.get(0), admin));
    finishWithoutFailures(during);
    assertThat(plain(all.get(0), admin).request("/v1/status").status()).isEqualTo(426);

    Certificates next = new Certificates();
    ClientCredentials both = new ClientCredentials(authority.pem() + next.pem(), token);
    String newToken = Secrets.newToken();
    ClientCredentials renewed = new ClientCredentials(next.pem(), newToken);
    WriteLoad old = load(clients(all, "https://", both));
    change(all, () -> Certificates.write(files().resolve("ca.pem"), both.trustedCas()));
    change(all, () -> next.issue(files()));
    change(all, () -> allow(token, newToken));
    WriteLoad renewedLoad = load(clients(all, "https://", renewed));
    finishWithoutFailures(old);
    change(all, () -> Certificates.write(files().resolve("ca.pem"), next.pem()));
    change(all, () -> allow(newToken));
    restart(List.of(all.get(2)), "required", encrypted(all.get(1), renewed));
    finishWithoutFailures(renewedLoad);

    assertThat(encrypted(all.get(1), both).request("/v1/status").status()).isEqualTo(401);
    JsonNode proof = encrypted(all.get(1), renewed).convergence("20s");
    assertThat(proof.path("converged").toString()).isEqualTo("true");
  }

  private static List<NodeClient> clients(
      List<ProcessNode> nodes, String scheme, ClientCredentials credentials) {
    return nodes.stream().map(node -> new NodeClient(scheme + node.id(), credentials)).toList();
  }

  /**
   * Restarts the nodes with TLS, one by one.
   *
   * @param leader either the last of the nodes, which then hands over to the first, or a node that
   *     is not in the list
   */
  private void restart(List<ProcessNode> nodes, String tls, NodeClient leader) {
    NodeClient leading = leader;
    for (ProcessNode node : nodes) {
      if (leader.url().endsWith(node.id())) {
        String next = nodes.get(0).id();
        Response moved = leader.switchover(next, "timeout=10s");
        assertThat(moved.status()).as("%s", moved).isEqualTo(200);
        leading = new NodeClient("https://" + next, admin);
      }
      node.setVariables(variables(files(), tls));
      node.terminate();
      assertThat(node.awaitExit()).isZero();
      node.start();
      awaitStreaming(leading);
    }
  }

  /** Changes a file, and waits until all nodes have read it. */
  private static void change(List<ProcessNode> nodes, Runnable change) {
    List<Long> before = nodes.stream().map(AccessIT::changes).toList();
    change.run();
    Eventually.asserted(
        () ->
            assertThat(nodes.stream().map(AccessIT::changes))
                .zipSatisfy(before, (now, then) -> assertThat(now).isGreaterThan(then)));
  }

  private static long changes(ProcessNode node) {
    return node.printedSinceStart().lines().filter(line -> line.contains("in effect")).count();
  }

  private ProcessNode start(String name, Path certificateDir, String... variables) {
    Map<String, String> all = new LinkedHashMap<>(variables(certificateDir, "required"));
    for (int i = 0; i < variables.length; i += 2) {
      all.put(variables[i], variables[i + 1]);
    }
    return nodes.process(name, all);
  }

  @Test
  @Tag("smoke")
  void nodeWithAForeignCertificateCanNeitherLeadNorFollow() {
    Path foreign = nodes.directory().resolve("strange");
    Certificates others = new Certificates();
    others.issue(foreign);
    Certificates.write(foreign.resolve("ca.pem"), others.pem());
    ProcessNode known = start("known", files());
    ProcessNode changed = start("changed", files());
    String followers = known.url() + "," + changed.url();
    ProcessNode leader = start("leader", files(), "ROLE", "leader", "FOLLOWER_URLS", followers);
    NodeClient client = encrypted(leader, admin);
    awaitStreaming(client);

    changed.kill();
    changed.setVariables(variables(foreign, "required"));
    changed.start();
    Eventually.asserted(
        () ->
            assertThat(client.status().path("followers").path(1).path("problem").asText())
                .contains("TLS"));
    assertThat(states(client)).containsExactly("streaming", "probing");
    assertThat(client.put("key", "value", "w=1").status()).isEqualTo(200);
    assertThat(client.put("key", "value", "w=2").status()).isEqualTo(503);

    assertCannotLead(
        start("usurper", foreign, "ROLE", "leader", "FOLLOWER_URLS", known.url()),
        new ClientCredentials(others.pem(), token));
    String plainUrl = "http://" + known.id();
    assertCannotLead(
        nodes.process("nobody", Map.of("ROLE", "leader", "FOLLOWER_URLS", plainUrl)),
        ClientCredentials.ANONYMOUS);
    assertThat(encrypted(known, admin).status().path("leader").asText()).isEqualTo(leader.id());
    assertThat(client.put("key", "still", "w=1").status()).isEqualTo(200);
  }

  private static void assertCannotLead(ProcessNode node, ClientCredentials credentials) {
    NodeClient client = new NodeClient(node.url(), credentials);
    Eventually.asserted(
        () ->
            assertThat(client.status().path("followers").path(0).path("problem").asText())
                .isNotEmpty());
    assertThat(client.readiness().status()).isEqualTo(503);
    assertThat(client.put("key", "usurped", "w=1").status()).isNotEqualTo(200);
  }

  @Test
  void curlAndCommandsSendATokenAndTrustTheCa() throws Exception {
    ProcessNode follower = start("follower", files());
    ProcessNode leader =
        start("leader", files(), "ROLE", "leader", "FOLLOWER_URLS", follower.url());
    awaitStreaming(encrypted(leader, admin));
    String key = follower.url() + "/v1/kv/key"; // forwards to the leader
    String ca = files().resolve("ca.pem").toString();

    assertThat(curl("--cacert", ca, "-u", "test:" + token, "-T-", key))
        .startsWith("{\"key\":\"key\"");
    assertThat(curl("--cacert", ca, "-H", "Authorization: Bearer " + token, key))
        .isEqualTo("value");
    assertThat(curl("--cacert", ca, key)).contains("\"status\":401", "the role read");
    assertThat(curl("--cacert", ca, "-u", "other:" + token, key)).contains("\"status\":401");

    String[] move = {"switchover", leader.url(), follower.id()};
    assertThat(JarRun.ofServer(Map.of("QUORATE_CA", ca), move).err()).contains("role admin");
    Path tokenFile = files().resolve("token");
    Certificates.write(tokenFile, token + "\n");
    Map<String, String> known = Map.of("QUORATE_CA", ca, "QUORATE_TOKEN_FILE", "" + tokenFile);
    JarRun moved = JarRun.ofServer(known, move);
    assertThat(moved.exitStatus()).as("%s", moved).isZero();
    assertThat(leader.printed()).contains("test at 127.0.0.1: POST /v1/switchover: 200");
    assertThat(leader.printed()).doesNotContain(token);
  }

  /** Sends {@code value} on standard input. Returns the output of curl. */
  private static String curl(String... arguments) throws IOException, InterruptedException {
    List<String> command = Stream.concat(Stream.of("curl", "-s"), Stream.of(arguments)).toList();
    Process curl = Command.start(new ProcessBuilder(command));
    try (var input = curl.outputWriter()) {
      input.write("value");
    }
    String printed = new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(curl.waitFor(30, TimeUnit.SECONDS)).isTrue();
    return printed;
  }
}
