package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.http.LocalRoutes;
import io.quorate.http.Loopback;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.Wire;
import io.quorate.http.exchange.Route;
import io.quorate.http.text.PercentEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * A follower responds like its leader. Random requests for every route go to the leader of one
 * cluster, and to the follower of another. Both must respond alike, and leave the same data.
 */
final class TwinClustersTest {
  private static final int ROUNDS = Integer.getInteger("quorate.rounds", 12);

  /** A route that writes or reads keys gets this many requests in a round, and any other one. */
  private static final int REQUESTS_FOR_KEYS = 5;

  /**
   * The values that differ between any two clusters: times, what depends on them, and random
   * identities.
   */
  private static final Pattern VARYING_FIELD =
      Pattern.compile(
          "(\"(?:[a-z_]+_ms|renewed_ms_ago|ticket|new_leader|cluster_id|incarnation)\":)(?:\"[^\"]*\"|[-0-9a-z.]+)");

  /**
   * The revision of a whole response. That of a read varies if a key is absent, because the node
   * forgets its delete, and if the read is local, because the follower learns only later what is
   * confirmed.
   */
  private static final Pattern REVISION =
      Pattern.compile(",\"revision\":\"[0-9.]+\"(?=}$|,\"results\")");

  private static final Pattern ADDRESS = Pattern.compile("(127\\.0\\.0\\.1|localhost):[0-9]+");

  private static final List<String> COMPARED_HEADERS =
      List.of(
          "content-type",
          "etag",
          "allow",
          "idempotency-replayed",
          "ignored-parameters",
          "retry-after");

  @AutoClose
  private final LocalNodes nodes =
      new LocalNodes()
          .set("EVENT_LOOPS", "1")
          .set("MAX_VALUE_BYTES", "18000")
          .set("LINK_TIMEOUT_MS", "30000");

  private record Cluster(int leader, int follower) {}

  private Cluster start() throws Exception {
    String follower = nodes.start("ROLE", "follower").url();
    String leader =
        nodes.start("ROLE", "leader", "FOLLOWER_URLS", follower, "WRITE_QUORUM", "1").url();

    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () ->
                nodes.get(leader + "/readyz").statusCode() == 200
                    && nodes.get(follower + "/readyz").statusCode() == 200);
    assertThat(nodes.send("PUT", leader + "/v1/kv/a", RandomRequest.VALUE).statusCode())
        .isEqualTo(200);
    return new Cluster(URI.create(leader).getPort(), URI.create(follower).getPort());
  }

  @Test
  void followerRespondsLikeItsLeader() throws Exception {
    long seed = Long.getLong("quorate.seed", 1);
    assertThat(compare(seed, ROUNDS, List.of(Route.values()), UnaryOperator.identity()))
        .as("seed %d", seed)
        .contains(200, 400, 404, 412);
  }

  @Test
  void followerThatDropsTheBodyOfARenewalIsDetected() {
    assertThatThrownBy(() -> compare(1, 30, List.of(Route.RENEW_KEY), RandomRequest::withoutBody))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("PATCH");
  }

  /**
   * @param fault what happens to a request on its way through the follower
   * @return the statuses that have occurred
   */
  private Set<Integer> compare(
      long seed, int rounds, List<Route> routes, UnaryOperator<RandomRequest> fault)
      throws Exception {
    Cluster direct = start();
    Cluster twin = start();
    Random random = new Random(seed);
    Set<Integer> statuses = new HashSet<>();
    for (int round = 0; round < rounds; round++) {
      for (Route route : shuffled(routes, random)) {
        RandomRequest request = RandomRequest.of(route, random);
        String what =
            "-Dquorate.seed="
                + seed
                + ": "
                + PercentEncoding.excerpt(request.body())
                + " in "
                + request.withoutBody();
        ReceivedResponse expected = send(direct.leader(), request);
        ReceivedResponse actual = send(twin.follower(), fault.apply(request));
        assertThat(comparable(request, actual)).as(what).isEqualTo(comparable(request, expected));
        if (LocalRoutes.ALL.contains(route) && route.streaming() == Route.Streaming.NONE) {
          assertThat(actual.text())
              .as(what)
              .doesNotContain(RandomRequest.VALUE, base64(RandomRequest.VALUE));
        }
        assertThat(data(twin)).as("the data after %s", what).isEqualTo(data(direct));
        statuses.add(actual.status());
      }
    }
    return statuses;
  }

  private static List<Route> shuffled(List<Route> routes, Random random) {
    List<Route> round = new ArrayList<>();
    routes.forEach(
        route ->
            round.addAll(Collections.nCopies(route.isForKeys() ? REQUESTS_FOR_KEYS : 1, route)));
    Collections.shuffle(round, random);
    return round;
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private static String comparable(RandomRequest request, ReceivedResponse response) {
    Route route = request.route();
    boolean succeeded = response.status() == 200;
    if (LocalRoutes.ALL.contains(route) && (succeeded || route == Route.REPLICATION)) {
      return "the node's own, with " + response.status();
    }
    // The head of a snapshot names its process.
    String body = succeeded && route == Route.SNAPSHOT ? "a snapshot" : normalized(response.text());
    if (response.status() == 404
        || body.startsWith("{\"writes\":[]")
        || request.requestsLocalData()) {
      body = REVISION.matcher(body).replaceAll("");
    }
    return response.status()
        + " "
        + COMPARED_HEADERS.stream().map(response.headers()::get).toList()
        + " "
        + body;
  }

  private static String normalized(String text) {
    return ADDRESS.matcher(VARYING_FIELD.matcher(text).replaceAll("$1#")).replaceAll("#");
  }

  /** All keys, with their values, revisions and lifetimes. */
  private static String data(Cluster cluster) throws IOException {
    var listing =
        new RandomRequest(
            Route.LIST_KEYS,
            "GET",
            "/v1/kv?values=true&metadata=true",
            List.of(),
            "",
            /* chunked= */ false);
    ReceivedResponse response = send(cluster.leader(), listing);
    assertThat(response.status()).isEqualTo(200);
    return normalized(response.text());
  }

  /**
   * A second request closes the connection, because Connection: close would avoid the fast path.
   */
  private static ReceivedResponse send(int port, RandomRequest request) throws IOException {
    boolean head = request.method().equals("HEAD");
    try (Socket socket = Loopback.connect(port)) {
      Loopback.send(
          socket,
          request.bytes() + Wire.request(head ? "HEAD" : "GET", "/livez", "", "Connection: close"));
      String start = readHead(socket.getInputStream());
      if (start.contains("text/event-stream")) {
        return ReceivedResponse.parse(start.getBytes(StandardCharsets.ISO_8859_1), true).get(0);
      }
      String rest = new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
      return ReceivedResponse.parse((start + rest).getBytes(StandardCharsets.ISO_8859_1), head)
          .get(0);
    }
  }

  private static String readHead(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = in.read();
      assertThat(next).as("after %s", head).isNotNegative();
      head.append((char) next);
    }
    return head.toString();
  }
}
