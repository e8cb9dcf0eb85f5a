package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.node.config.Environment;
import io.quorate.node.config.NodeConfig;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which addresses running nodes use for each other and for redirects of clients. */
final class AddressesTest {

  private final HttpClient client = HttpClient.newHttpClient();
  private final List<NodeRuntime> nodes = new ArrayList<>();

  private String start(String... variables) throws Exception {
    Map<String, String> environment =
        new HashMap<>(Map.of("BIND_ADDRESS", "127.0.0.1", "PORT", "0", "TRANSPORT", "nio"));
    for (int i = 0; i < variables.length; i += 2) {
      environment.put(variables[i], variables[i + 1]);
    }
    NodeRuntime node = NodeRuntime.start(NodeConfig.read(new Environment(environment)));
    nodes.add(node);
    return node.url();
  }

  @AfterEach
  void stop() {
    nodes.forEach(NodeRuntime::stop);
  }

  private HttpResponse<String> get(String url) throws IOException, InterruptedException {
    return client.send(HttpRequest.newBuilder(URI.create(url)).build(), BodyHandlers.ofString());
  }

  @Test
  void followerRedirectsClientsToTheProxyButFollowsTheLeaderDirectly() throws Exception {
    String follower = start();
    start(
        "ROLE", "leader",
        "FOLLOWER_URLS", follower,
        "ADVERTISE_URL", "https://kv.example/quorate/");
    await().until(() -> get(follower + "/readyz").statusCode() == 200);
    HttpResponse<String> sent = get(follower + "/v1/kv/a?consistency=confirmed");
    assertThat(sent.statusCode()).isEqualTo(307);
    assertThat(sent.headers().firstValue("Location"))
        .contains("https://kv.example/quorate/v1/kv/a?consistency=confirmed");
  }

  @Test
  void leaderResolvesAFollowerNameWithAnUnderscore() throws Exception {
    String follower = "http://my_project_follower_1.invalid:8080";
    String leader = start("ROLE", "leader", "FOLLOWER_URLS", follower);
    await()
        .untilAsserted(
            () ->
                assertThat(get(leader + "/v1/status").body())
                    .contains(
                        "\"url\":\"" + follower + "\"",
                        "\"problem\":\"is unreachable: its host name is unknown"));
  }
}
