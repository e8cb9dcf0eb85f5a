package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Concurrent requests with extreme parameters, amid changes of leadership, stop no node. */
final class OddRequestsTest {

  private static final long SEED = Long.getLong("quorate.odd.seed", 1);
  private static final int REQUESTS = Integer.getInteger("quorate.odd.requests", 150);
  private static final int CLIENTS = 4;
  private static final String MAX = Long.toString(Long.MAX_VALUE);

  private final Set<Integer> statuses = ConcurrentHashMap.newKeySet();

  @Test
  @Tag("slow")
  void noRequestStopsANode(@TempDir Path disks) throws Exception {
    System.out.println("seed " + SEED);
    SplittableRandom seeds = new SplittableRandom(SEED);
    ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    try (SmallCluster cluster = new SmallCluster(disks)) {
      List<Client> clients =
          Stream.generate(() -> new Client(cluster, seeds.split())).limit(CLIENTS).toList();
      for (Future<Integer> done : threads.invokeAll(clients)) {
        assertThat(done.get()).isPositive();
      }
    } finally {
      threads.shutdownNow();
    }
    assertThat(statuses).contains(200, 400).doesNotContain(500);
  }

  private final class Client implements Callable<Integer> {

    private final SmallCluster cluster;
    private final SplittableRandom random;

    Client(SmallCluster cluster, SplittableRandom random) {
      this.cluster = cluster;
      this.random = random;
    }

    /** Returns the number of successful requests. */
    @Override
    public Integer call() throws Exception {
      int succeeded = 0;
      for (int sent = 0; sent < REQUESTS; sent++) {
        int status = random.nextInt(8) == 0 ? administer() : useKeys();
        statuses.add(status);
        succeeded += status == 200 ? 1 : 0;
      }
      return succeeded;
    }

    private int useKeys() throws Exception {
      String key = "/v1/kv/" + key();
      String quorum = "w=" + oneOf("0", "1", "all", number());
      return switch (random.nextInt(8)) {
        case 0 -> send("PUT", key, quorum + "&ttl=" + ttl(), oneOf("", "v"));
        case 1 -> send("PATCH", key, quorum + "&ttl=" + ttl(), "");
        case 2 -> send("DELETE", key, quorum, "");
        case 3 -> send("DELETE", "/v1/kv", quorum + "&prefix=" + key(), "");
        case 4 ->
            send(
                "POST",
                "/v1/batch",
                quorum,
                Stream.generate(this::item).limit(random.nextInt(4)).toList().toString());
        case 5 -> send("GET", key, "min_version=" + revision(), "");
        case 6 -> send("GET", "/v1/kv", "limit=" + number() + "&after=" + key(), "");
        default -> send("GET", "/v1/writes/" + revision(), "", "");
      };
    }

    private int administer() throws Exception {
      return switch (random.nextInt(5)) {
        case 0 -> send("POST", "/v1/switchover", "to=" + member(), "");
        case 1 -> send("POST", "/v1/promote", "force=" + random.nextBoolean(), "");
        case 2 -> send("POST", "/v1/members", oneOf("add=", "remove=") + member(), "");
        case 3 -> send("GET", oneOf("/v1/members", "/v1/status", "/metrics"), "", "");
        default ->
            send(
                "PATCH",
                "/v1/config",
                "",
                "{\""
                    + oneOf("write_quorum", "min_write_quorum", "min_delay_ms", "max_delay_ms")
                    + "\":"
                    + oneOf(number(), "\"auto\"", "1e400")
                    + "}");
      };
    }

    private int send(String method, String path, String query, String body) throws Exception {
      String[] header =
          switch (random.nextInt(8)) {
            case 0, 1 -> new String[] {"Idempotency-Key", "id" + random.nextInt(20)};
            case 2 ->
                new String[] {
                  oneOf("If-Match", "If-None-Match"), oneOf("*", '"' + revision() + '"')
                };
            default -> new String[0];
          };
      String target = path + "?timeout=" + oneOf("1ms", "50ms") + "&" + query;
      return cluster.send(method, node(), target, body, header).statusCode();
    }

    private String item() {
      return "{\"key\":\""
          + key()
          + "\",\"op\":"
          + oneOf("\"delete\"}", "\"put\",\"value\":\"\",\"ttl\":\"" + ttl() + "\"}");
    }

    private String node() {
      return oneOf(cluster.leader(), cluster.follower());
    }

    /** A node of this cluster, or no URL at all. */
    private String member() {
      return oneOf(node(), node() + "/", "", "://", "http://", "%00", "http://:0");
    }

    private String key() {
      return oneOf("a", "ab", "b", "k".repeat(512));
    }

    private String ttl() {
      return oneOf("1ms", "keep", "36500d", number() + "d");
    }

    private String revision() {
      return oneOf("0", "1", MAX) + "." + number();
    }

    private String number() {
      return oneOf("-1", "0", "1", "2", "3", "64", "4294967297", "999999999999", MAX);
    }

    private String oneOf(String... choices) {
      return choices[random.nextInt(choices.length)];
    }
  }
}
