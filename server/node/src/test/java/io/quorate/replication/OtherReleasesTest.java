package io.quorate.replication;

import static io.quorate.replication.ThreeNodes.join;
import static io.quorate.replication.ThreeNodes.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.quorate.cluster.Settings;
import io.quorate.peer.format.Formats;
import io.quorate.peer.format.ReplicationFormat;
import io.quorate.peer.format.ReplicationFormatTest;
import io.quorate.peer.format.ReplicationResponse;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.api.NodeStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a node of this release treats nodes that use other formats. */
final class OtherReleasesTest {

  private static final Settings ALONE = new Settings(0, 0, 0, ThreeNodes.TIMEOUT_NANOS);

  @AutoClose private final TestLoops loops = new TestLoops(2);

  private LoopbackNode node(String id) {
    return loops.node(id, id.hashCode());
  }

  private static ReplicationResponse sendHeartbeat(
      LoopbackNode to, @Nullable String formats, ByteBuf body) {
    return join(
        to.published().node().onReplication(ReplicationFormat.HEARTBEAT, formats, "0", body));
  }

  private static @Nullable String problem(LoopbackNode leader) {
    return followers(leader).get(0).problem();
  }

  private static List<NodeStatus.FollowerStatus> followers(LoopbackNode leader) {
    return Objects.requireNonNull(leader.status().followers());
  }

  @Test
  void nodesOfThisReleaseUseItsNewestFormat() {
    LoopbackNode follower = node("f").follow();
    LoopbackNode leader = node("l").lead(List.of(follower), ALONE);
    await().until(follower::isCaughtUp);
    put(leader, "k", "v", 1);
    assertThat(followers(leader).get(0).format()).isEqualTo(Formats.SUPPORTED.newest());
  }

  @Test
  void leaderReportsAFollowerWithoutACommonFormat() throws IOException {
    HttpServer later =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    later.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(Formats.UNSUPPORTED_STATUS, 3);
          exchange.getResponseBody().write(new byte[] {0, 13, 14});
          exchange.close();
        });
    later.start();
    try {
      LoopbackNode leader =
          node("l").leadThoseAt(List.of("http://127.0.0.1:" + later.getAddress().getPort()), ALONE);
      await()
          .untilAsserted(
              () ->
                  assertThat(problem(leader))
                      .isEqualTo(
                          "is of a later release, with the message formats 13-14: upgrade this node first"));
    } finally {
      later.stop(0);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "6-11, upgrade all nodes to 2.0 first",
    "6-12, upgrade all nodes to 2.0 first",
    "13-14, formats 13-14"
  })
  void nodeRefusesAnotherReleaseWithItsOwnFormats(String formats, String advice) {
    LoopbackNode follower = node("f").follow();
    ReplicationResponse response = sendHeartbeat(follower, formats, heartbeat());
    assertThat(response.status()).isEqualTo(Formats.UNSUPPORTED_STATUS);
    assertThat(ByteBufUtil.hexDump(response.body())).isEqualTo("000c0c");
    awaitProblem(follower, advice);
  }

  @Test
  void requestWithoutAClusterHeaderIsRefused() {
    LoopbackNode follower = node("f").follow();
    NodeServices services = follower.published().node();
    ReplicationResponse response =
        join(services.onReplication(ReplicationFormat.HEARTBEAT, null, null, heartbeat()));
    assertThat(response.status()).isEqualTo(400);
    awaitProblem(follower, "check the proxy");
  }

  private static void awaitProblem(LoopbackNode node, String text) {
    await()
        .untilAsserted(
            () ->
                assertThat(node.published().notReadyReason())
                    .hasValueSatisfying(reason -> assertThat(reason).contains(text)));
  }

  private static ByteBuf heartbeat() {
    ByteBuf heartbeat = Unpooled.buffer();
    ReplicationFormat.writeHeartbeat(heartbeat, ReplicationFormatTest.HEARTBEAT);
    return heartbeat;
  }

  @Test
  void malformedMessageIsRefused() {
    LoopbackNode follower = node("f").follow();
    ByteBuf text = Unpooled.copiedBuffer("{}", StandardCharsets.US_ASCII);
    ReplicationResponse response = sendHeartbeat(follower, null, text);
    assertThat(response.status()).isEqualTo(400);
  }
}
