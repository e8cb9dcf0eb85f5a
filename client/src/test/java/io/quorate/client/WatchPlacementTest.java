package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Which node gets a watch that the leader refuses. */
@Timeout(60)
final class WatchPlacementTest {
  private static final Predicate<FakeNode.Received> WATCH =
      request -> request.target().startsWith("/v1/watch");
  private static final String FULL =
      "{'detail':'2 watches are open, which is the limit','code':'too_many_watches'}";
  private static final String GONE = "{'detail':'gone'}";
  private static final String STREAM = ": watching\nid: 1.7\n\n";
  private static final Revision AFTER = new Revision(1, 7);

  private final FakeNode leader = new FakeNode();
  private final FakeNode busy = new FakeNode();
  private final FakeNode idle = new FakeNode();
  private QuorateClient client = QuorateClient.connect(leader.url());

  @BeforeEach
  void formCluster() {
    reportIdleAs("'state':'streaming'");
    busy.status = "'role':'follower','id':'busy','leader':'a','cluster_id':'c','watchers':1";
    idle.status = "'role':'follower','id':'idle','leader':'a','cluster_id':'c','watchers':0";
    leader.then(200, "{'keys':[],'next':null,'revision':'1.7'}").when(WATCH, 503, FULL);
    busy.then(200, STREAM);
    idle.then(200, STREAM);
  }

  private void reportIdleAs(String fields) {
    leader.status =
        "'role':'leader','id':'a','cluster_id':'c','followers':["
            + ("{'id':'busy','state':'streaming','url':'" + busy.url() + "'},")
            + ("{'id':'idle'," + fields + ",'url':'" + idle.url() + "'}]");
  }

  @AfterEach
  void close() {
    client.close();
    List.of(leader, busy, idle).forEach(FakeNode::close);
  }

  @Test
  void leastBusyFollowerStartsANewWatchAtTheLeadersPosition() {
    client.watch("", events -> {});
    assertThat(idle.requests().get(0).header("Last-Event-ID")).isEqualTo("1.7");
    assertThat(busy.requests()).isEmpty();
  }

  @Test
  void followerThatIsBehindComesLast() {
    reportIdleAs("'state':'catching_up'");
    client.watch("", events -> {});
    assertThat(idle.requests()).isEmpty();
  }

  @Test
  void followerThatTheLeaderHasLostGetsNoWatch() {
    reportIdleAs("'state':'probing','down_ms':3000");
    leader.when(WATCH, 410, GONE);
    busy.when(WATCH, 410, GONE);
    assertThatThrownBy(() -> client.watch("", AFTER, events -> {}))
        .isInstanceOf(HistoryGoneException.class);
    assertThat(idle.requests()).isEmpty();
  }

  @Test
  void everyNodeIsTriedForTheHistory() {
    leader.when(WATCH, 410, GONE);
    idle.when(WATCH, 410, GONE);
    assertThat(client.watch("", AFTER, events -> {}).position()).isEqualTo(AFTER);
  }

  @Test
  void fullNodeThatMayHaveTheHistoryIsTriedAgain() {
    leader.when(WATCH, 410, GONE);
    idle.when(WATCH, 410, GONE);
    busy.when(WATCH.and(request -> busy.requests().size() == 1), 503, FULL);
    assertThat(client.watch("", AFTER, events -> {}).position()).isEqualTo(AFTER);
  }

  @Test
  void nodeThatHasFailedOnceIsTriedAgainForTheHistory() {
    leader.when(WATCH, 410, GONE);
    idle.when(WATCH, 410, GONE);
    busy.when(WATCH.and(request -> busy.requests().size() == 1), 503, "{'detail':'not now'}");
    assertThat(client.watch("", AFTER, events -> {}).position()).isEqualTo(AFTER);
  }

  @Test
  void nodeOutOfReachDoesNotDelayA410UntilTheTimeout() {
    leader.when(WATCH, 410, GONE);
    idle.when(WATCH, 410, GONE);
    busy.close();
    client.close();
    client = QuorateClient.builder(leader.url()).timeout(Duration.ofMinutes(5)).build();
    assertThatThrownBy(() -> client.watch("", AFTER, events -> {}))
        .isInstanceOf(HistoryGoneException.class);
  }

  @Test
  void followersDoNotSpeakForTheHistoryOfAFullLeader() {
    busy.when(WATCH, 410, GONE);
    idle.when(WATCH, 410, GONE);
    client.close();
    client = QuorateClient.builder(leader.url()).timeout(Duration.ofSeconds(2)).build();
    assertThatThrownBy(() -> client.watch("", AFTER, events -> {}))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("MAX_WATCHES");
  }

  @Test
  void errorNamesTheLimitIfAllNodesAreFull() {
    busy.when(WATCH, 503, FULL);
    idle.when(WATCH, 503, FULL);
    client.close();
    client = QuorateClient.builder(leader.url()).timeout(Duration.ofSeconds(2)).build();
    assertThatThrownBy(() -> client.watch("", events -> {}))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContainingAll("MAX_WATCHES", "2 watches are open");
  }
}
