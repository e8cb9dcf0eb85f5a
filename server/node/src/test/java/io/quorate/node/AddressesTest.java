package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Which addresses running nodes use for each other and for redirects of clients. */
final class AddressesTest {

  @AutoClose private final LocalNodes nodes = new LocalNodes();

  @Test
  void followerRedirectsClientsToTheProxyButFollowsTheLeaderDirectly() throws Exception {
    String follower = nodes.start("FOLLOWER_WRITES", "redirect").url();
    nodes.start(
        "ROLE", "leader",
        "FOLLOWER_URLS", follower,
        "ADVERTISE_URL", "https://kv.example/quorate/");
    await().until(() -> nodes.get(follower + "/readyz").statusCode() == 200);
    HttpResponse<String> sent = nodes.get(follower + "/v1/kv/a?consistency=confirmed");
    assertThat(sent.statusCode()).isEqualTo(307);
    assertThat(sent.headers().firstValue("Location"))
        .contains("https://kv.example/quorate/v1/kv/a?consistency=confirmed");
  }

  @Test
  void leaderResolvesAFollowerNameWithAnUnderscore() throws Exception {
    String follower = "http://my_project_follower_1.invalid:8080";
    String leader = nodes.start("ROLE", "leader", "FOLLOWER_URLS", follower).url();
    await()
        .untilAsserted(
            () ->
                assertThat(nodes.get(leader + "/v1/status").body())
                    .contains(
                        "\"url\":\"" + follower + "\"",
                        "\"problem\":\"is unreachable: its host name is unknown"));
  }
}
