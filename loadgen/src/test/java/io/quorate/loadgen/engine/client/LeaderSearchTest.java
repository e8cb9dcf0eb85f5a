package io.quorate.loadgen.engine.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.Commands;
import io.quorate.loadgen.engine.FakeNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class LeaderSearchTest {
  @AutoClose private final Commands commands = new Commands();
  private final FakeNode leader = commands.leader;
  private final FakeNode first = commands.first;
  private final FakeNode second = commands.second;

  @TempDir private Path directory = Path.of("");

  @Test
  void sweepOfAFollowerMeasuresAndReportsItsLeader() throws IOException {
    first.status = followerStatus("n", leader.url().toString());
    assertThat(sweep(first.url().toString())).as(commands.errors()).isZero();
    assertThat(leader.writes.get()).isPositive();
    assertThat(first.writes.get()).isZero();
    assertThat(commands.printed()).contains("\nleader " + leader.url() + ",");
    assertThat(Files.readString(directory.resolve("out/sweep.json")))
        .contains("\"leader\" : \"" + leader.url() + "\"");
  }

  @Test
  void sweepSkipsAnUnreachableNodeForTheNextInTheList() {
    first.status = followerStatus("n", leader.url().toString());
    assertThat(sweep("http://127.0.0.1:" + LoopbackPort.next() + "," + first.url()))
        .as(commands.errors())
        .isZero();
    assertThat(leader.writes.get()).isPositive();
  }

  @Test
  void searchTriesTheLeadersNodeAddressWhenItsClientUrlIsUnreachable() {
    String id = leader.url().authority();
    first.status = followerStatus(id, "http://127.0.0.1:" + LoopbackPort.next());
    leader.status = leaderStatus(id, "1");
    assertThat(drive(first)).as(commands.errors()).isZero();
    assertThat(commands.printed()).startsWith("leader " + leader.url());
  }

  @Test
  void driveRefusesAnotherNodeAtTheLeadersAddress() {
    first.status = followerStatus("another", leader.url().toString());
    assertThat(drive(first)).isEqualTo(2);
    assertThat(leader.writes.get()).isZero();
    assertThat(commands.errors())
        .contains("--url: " + first.url() + " is a follower", "its leader is another, not found");
  }

  /** The former leader forwards the writes, or redirects them. */
  @ParameterizedTest
  @ValueSource(ints = {200, 307})
  void sweepEndsAndNamesTheNewLeaderWhenTheLeaderChanges(int statusAfterwards) {
    leader.writeStatus =
        number -> {
          if (number < 20) {
            return 200;
          }
          second.status = leaderStatus("new", "2");
          leader.status = followerStatus("new", second.url().toString());
          return statusAfterwards;
        };
    assertThat(sweep(leader.url().toString())).isEqualTo(1);
    assertThat(commands.printed())
        .contains(
            "the leader changed: "
                + leader.url()
                + " led when the measurement began, "
                + second.url()
                + " leads now");
  }

  private int sweep(String nodes) {
    return commands.run(
        List.of(
            "--leader=" + nodes,
            "--writes=50",
            "--keys=5",
            "--connections=2",
            "--quorums=1",
            Commands.NO_WARMUP,
            "--out=" + directory.resolve("out")));
  }

  private int drive(FakeNode node) {
    return commands.run(
        List.of("drive", "--put", "--url=" + node.url(), "--duration=50ms", "--warmup=0s"));
  }

  private static String followerStatus(String leaderId, String leaderUrl) {
    return String.format(
        Locale.ROOT,
        """
    {"id": "f", "role": "follower", "incarnation": "f", "leader": "%s", "leader_url": "%s",
     "transport": "nio", "min_delay_ms": 0, "max_delay_ms": 0, "last_version": 0,
     "min_write_quorum": 1, "min_write_quorum_mode": "fixed"}
    """,
        leaderId,
        leaderUrl);
  }

  private static String leaderStatus(String id, String incarnation) {
    return String.format(
        Locale.ROOT,
        """
    {"id": "%s", "role": "leader", "incarnation": "%s", "serving": true, "transport": "nio",
     "min_delay_ms": 0, "max_delay_ms": 0, "last_version": 0, "min_write_quorum": 1,
     "min_write_quorum_mode": "fixed", "followers": []}
    """,
        id,
        incarnation);
  }
}
