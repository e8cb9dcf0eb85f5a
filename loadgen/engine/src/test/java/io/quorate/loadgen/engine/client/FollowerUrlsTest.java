package io.quorate.loadgen.engine.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.http.NodeUrl;
import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.engine.FakeNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader knows its followers b and c by URLs at which nothing responds. */
final class FollowerUrlsTest {
  @AutoClose private final HttpClient client = new HttpClient();
  @AutoClose private final FakeNode leader = FakeNode.leader();
  @AutoClose private final FakeNode first = FakeNode.follower();
  @AutoClose private final FakeNode second = FakeNode.follower();
  private final NodeUrl firstInside = closedUrl();
  private final NodeUrl secondInside = closedUrl();

  private static NodeUrl closedUrl() {
    return new NodeUrl(LoopbackPort.HOST, LoopbackPort.next());
  }

  @BeforeEach
  void nameTheFollowers() {
    first.status = "{\"id\":\"b\",\"cluster_id\":\"own\"}";
    second.status = "{\"id\":\"c\",\"cluster_id\":\"own\"}";
  }

  private FollowerUrls find(NodeUrl firstAdvertised, NodeUrl secondAdvertised, NodeUrl... given) {
    String json =
        """
        {"id":"a","incarnation":"1","role":"leader","cluster_id":"own","transport":"nio",
         "min_delay_ms":0,"max_delay_ms":0,"last_version":0,"min_write_quorum":1,
         "min_write_quorum_mode":"fixed","followers":[
          {"id":"b","url":"B_IN","advertise_url":"B_OUT","state":"streaming","acknowledged_version":0},
          {"id":"c","url":"C_IN","advertise_url":"C_OUT","state":"streaming","acknowledged_version":0}]}
        """
            .replace("B_IN", firstInside.toString())
            .replace("C_IN", secondInside.toString())
            .replace("B_OUT", firstAdvertised.toString())
            .replace("C_OUT", secondAdvertised.toString());
    NodeStatus status = Objects.requireNonNull(NodeStatusTest.read(json));
    return FollowerUrls.find(client, new LeaderSearch.Found(leader.url(), status), List.of(given));
  }

  @Test
  void followersAreReadAtTheUrlsThatTheyAdvertiseOrTheUserLists() {
    FollowerUrls both =
        new FollowerUrls(Map.of(firstInside, first.url(), secondInside, second.url()), List.of());

    assertThat(find(first.url(), second.url())).isEqualTo(both);
    assertThat(find(firstInside, secondInside, second.url(), leader.url(), first.url()))
        .isEqualTo(both);
  }

  @Test
  void nodeOfAnotherClusterIsNotTakenForAFollower() {
    second.status = "{\"id\":\"c\",\"cluster_id\":\"other\"}";

    assertThat(find(first.url(), second.url()))
        .isEqualTo(new FollowerUrls(Map.of(firstInside, first.url()), List.of(secondInside)));
  }

  @Test
  void urlThatMayBeALoadBalancersIsNotUsed() {
    assertThat(find(first.url(), first.url()).substitutes()).isEmpty();
    assertThat(find(firstInside, secondInside, first.url()).substitutes()).isEmpty();
  }
}
