package io.quorate.peer.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.RequestId;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.message.Append;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.Heartbeat.SharedSettings;
import io.quorate.core.message.LeaderHealth;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.LeaderHeartbeat.Floors;
import io.quorate.core.message.LeaderHeartbeat.Mandate;
import io.quorate.core.message.LeaderHeartbeat.Origin;
import io.quorate.core.message.LeaderHeartbeat.Progress;
import io.quorate.core.message.Probe;
import io.quorate.core.message.Pull;
import io.quorate.core.message.QuorumMarks;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteRequest;
import io.quorate.peer.format.ReplicationFormat.HeartbeatMessage;
import io.quorate.replication.AlteredBodies;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

public class ReplicationFormatTest {

  static final Leadership LEADERSHIP = new Leadership(3, -7);
  private static final Leadership EARLIER = new Leadership(2, Long.MIN_VALUE);
  static final ProcessIdentity PROCESS = new ProcessIdentity(0x1234_5678_9abc_def0L, -2);
  static final List<Mutation> MUTATIONS =
      List.of(
          new Mutation(Key.of("a/ä"), new byte[] {1, 2, 3}, 3, 41),
          new Mutation(Key.of("gone"), null, 3, 42),
          new Mutation(Key.of("empty"), new byte[0], 3, 40),
          new Mutation(
              Key.of("ends"),
              new byte[] {4},
              3,
              43,
              new Attributes(2, 1_800_000_000_000L, false, 1, null, false)),
          new Mutation(
              Key.of("marked"),
              null,
              3,
              44,
              new Attributes(
                  2,
                  0,
                  false,
                  0,
                  new Receipt(new RequestId.Text("id"), new Receipt.Fingerprint(5, 6), 2, 77),
                  false)));
  public static final HeartbeatMessage HEARTBEAT =
      new HeartbeatMessage(
          new LeaderHeartbeat(
              new Mandate(LEADERSHIP, 39, Origin.ELECTED),
              new ProcessIdentity(3, 4),
              new Progress(42, 40, 0),
              new Floors(12, 1_800_000_000_000L),
              new SharedSettings(2, 2_000_000_000L),
              LeaderHealth.UNREPORTED,
              QuorumMarks.NONE),
          new LeaderInfo(
              "leader:8080",
              "http://leader:8080",
              new Membership(List.of("http://leader:1", "http://f:1"), 1, 3, 100, 1000),
              null,
              LeaderInfo.UNKNOWN_INDEX,
              false),
          0);
  static final VoteRequest VOTE_REQUEST = new VoteRequest(LEADERSHIP, EARLIER, true, 2, 900, 3);
  static final Pull PULL = new Pull(LEADERSHIP, PROCESS, 5, 6, 38, true);
  private static final EpochState EPOCH_STATE =
      new EpochState(
          LEADERSHIP,
          39,
          true,
          false,
          List.of(
              new EpochState.Ancestor(EARLIER, 38),
              new EpochState.Ancestor(new Leadership(1, 9), 20)));
  static final SnapshotHead HEAD = new SnapshotHead(LEADERSHIP, 5, 41, 38, 12, EPOCH_STATE);

  @Test
  void heartbeatIsReadAsItWasWritten() {
    assertThat(ReplicationFormat.readHeartbeat(heartbeat(HEARTBEAT))).isEqualTo(HEARTBEAT);
  }

  @Test
  void probeIsReadAsItWasWritten() {
    for (boolean takeover : List.of(false, true)) {
      var probe = new Probe(new SharedSettings(2, 7), takeover);
      var message = new HeartbeatMessage(probe, HEARTBEAT.leaderInfo(), 0);
      assertThat(ReplicationFormat.readHeartbeat(heartbeat(message))).isEqualTo(message);
    }
  }

  @Test
  void flagsAndFieldsOfAHeartbeatAreNotMixedUp() {
    Heartbeat unclean =
        new LeaderHeartbeat(
            new Mandate(LEADERSHIP, 39, Origin.ELECTED_UNCLEAN),
            ProcessIdentity.NONE,
            new Progress(42, 40, 0),
            new Floors(12, 0),
            new SharedSettings(2, 7),
            LeaderHealth.UNREPORTED,
            QuorumMarks.NONE);
    LeaderInfo leaderInfo =
        new LeaderInfo("l", "http://l", HEARTBEAT.leaderInfo().members(), true, 0, true);
    HeartbeatMessage message = new HeartbeatMessage(unclean, leaderInfo, 1_800_000_000_000L);
    assertThat(ReplicationFormat.readHeartbeat(heartbeat(message))).isEqualTo(message);
  }

  @Test
  void leaderThatEncryptsKeepsItsPort() {
    Membership members = new Membership(List.of("http://a", "http://b:81"), 1, 3, 100, 1000);
    assertThat(new LeaderInfo("l", "u", members, true, 0, true).address().peerUrl())
        .isEqualTo("https://a:80");
    assertThat(new LeaderInfo("l", "u", members, true, 1, true).address().peerUrl())
        .isEqualTo("https://b:81");
  }

  @Test
  void heartbeatWithAnIndexOutsideTheMembershipIsRefused() {
    Membership members = HEARTBEAT.leaderInfo().members();
    Membership beyond = new Membership(members.urls(), members.urls().size(), 3, 100, 1000);
    ByteBuf body =
        heartbeat(
            new HeartbeatMessage(
                HEARTBEAT.heartbeat(),
                new LeaderInfo("l", "http://l", beyond, false, 0, false),
                0));
    assertThatThrownBy(() -> ReplicationFormat.readHeartbeat(body))
        .isInstanceOf(CorruptedFrameException.class);
  }

  private static HeartbeatMessage heartbeatTo(Membership members) {
    LeaderInfo leaderInfo = new LeaderInfo("l", "http://l", members, true, 0, true);
    return new HeartbeatMessage(HEARTBEAT.heartbeat(), leaderInfo, 7);
  }

  @Test
  void heartbeatIncludesTheVotersAndWhoWasRemoved() {
    Membership members = HEARTBEAT.leaderInfo().members();
    for (Membership sent :
        List.of(
            members.withLearner("http://new:1", 1).atEpoch(9),
            members.without(1).atEpoch(9),
            members.without(1).atEpoch(9).leaveJoint().seenBy("http://f:1"))) {
      assertThat(ReplicationFormat.readHeartbeat(heartbeat(heartbeatTo(sent))))
          .isEqualTo(heartbeatTo(sent));
    }
  }

  @Test
  void heartbeatOfTheInitialMembershipHasNoConfigField() {
    HeartbeatMessage first = heartbeatTo(HEARTBEAT.leaderInfo().members());
    HeartbeatMessage changed = heartbeatTo(HEARTBEAT.leaderInfo().members().atEpoch(9));
    assertThat(heartbeat(changed).readableBytes() - heartbeat(first).readableBytes())
        .isEqualTo(3 + 26);
  }

  @Test
  void heartbeatWithALearnerOutsideTheMembershipIsRefused() {
    Membership members = HEARTBEAT.leaderInfo().members();
    ByteBuf body =
        heartbeat(heartbeatTo(members.with(new JointConfig(9, 3, 3, 2, JointConfig.NO_NODE))));
    assertThatThrownBy(() -> ReplicationFormat.readHeartbeat(body))
        .isInstanceOf(CorruptedFrameException.class);
  }

  @Test
  void appendIsReadAsItWasWritten() {
    Append read = ReplicationFormat.readAppend(append());
    assertThat(read.leadership()).isEqualTo(LEADERSHIP);
    assertThat(read.process()).isEqualTo(PROCESS);
    assertThat(read.confirmedVersion()).isEqualTo(40);
    assertThat(read.tombstoneFloor()).isEqualTo(12);
    assertSame(read.mutations());
  }

  @Test
  void appendThatSplitsABatchIsRefused() {
    for (List<Mutation> split : List.of(MUTATIONS.subList(0, 4), List.of(MUTATIONS.get(3)))) {
      ByteBuf body = Unpooled.buffer();
      ReplicationFormat.writeAppendHead(body, new Append(LEADERSHIP, PROCESS, 40, 12, split));
      Bytes.writeMutations(body, split);
      assertThatThrownBy(() -> ReplicationFormat.readAppend(body))
          .isInstanceOf(CorruptedFrameException.class);
    }
  }

  @Test
  void headOfAnAppendHasItsStatedLength() {
    ByteBuf out = Unpooled.buffer();
    ReplicationFormat.writeAppendHead(out, new Append(LEADERSHIP, PROCESS, 40, 12, List.of()));
    assertThat(out.readableBytes()).isEqualTo(ReplicationFormat.APPEND_HEAD_BYTES);
  }

  @Test
  void snapshotChunkIsReadAsItWasWritten() {
    SnapshotChunk read = ReplicationFormat.readSnapshot(snapshot(HEAD));
    assertThat(read.head()).isEqualTo(HEAD);
    assertThat(read.process()).isEqualTo(PROCESS);
    assertThat(read.number()).isEqualTo(6);
    assertThat(read.last()).isTrue();
    assertSame(read.mutations());
  }

  @Test
  void epochStateWithTheMaximumOfAncestorsIsReadAsItWasWritten() {
    SnapshotHead head = headWithAncestors(EpochState.MAX_ANCESTORS);
    assertThat(ReplicationFormat.readSnapshot(snapshot(head)).head()).isEqualTo(head);
  }

  @Test
  void epochStateWithTooManyAncestorsIsRefused() {
    ByteBuf body = snapshot(headWithAncestors(EpochState.MAX_ANCESTORS + 1));
    assertThatThrownBy(() -> ReplicationFormat.readSnapshot(body))
        .isInstanceOf(CorruptedFrameException.class);
  }

  private static SnapshotHead headWithAncestors(int count) {
    EpochState.Ancestor ancestor = new EpochState.Ancestor(EARLIER, 38);
    EpochState epochState =
        new EpochState(LEADERSHIP, 39, false, true, Collections.nCopies(count, ancestor));
    return new SnapshotHead(LEADERSHIP, 5, 41, 0, 12, epochState);
  }

  @Test
  void voteRequestIsReadAsItWasWritten() {
    assertThat(ReplicationFormat.readVoteRequest(voteRequest())).isEqualTo(VOTE_REQUEST);
  }

  @Test
  void pullIsReadAsItWasWritten() {
    assertThat(ReplicationFormat.readPull(pull())).isEqualTo(PULL);
  }

  @Test
  void inviteIsReadAsItWasWritten() {
    assertThat(ReplicationFormat.readInvite(invite())).isEqualTo(LEADERSHIP);
  }

  @Test
  void bodyOfAnotherFormatIsRefused() {
    for (Map.Entry<ByteBuf, Function<ByteBuf, Object>> body : readers().entrySet()) {
      ByteBuf other = body.getKey().copy().setByte(0, Formats.CURRENT + 1);
      assertThatThrownBy(() -> body.getValue().apply(other))
          .hasMessageContaining("format is " + (Formats.CURRENT + 1));
    }
  }

  @Test
  void bodyOfWrongLengthIsRefused() {
    readers().forEach(AlteredBodies::expectCutsRefused);
  }

  @Test
  void alteredBytesNeverBreakTheReader() {
    readers().forEach(AlteredBodies::expectReadOrRefused);
  }

  private static Map<ByteBuf, Function<ByteBuf, Object>> readers() {
    return Map.of(
        heartbeat(HEARTBEAT), ReplicationFormat::readHeartbeat,
        append(), ReplicationFormat::readAppend,
        snapshot(HEAD), ReplicationFormat::readSnapshot,
        voteRequest(), ReplicationFormat::readVoteRequest,
        pull(), ReplicationFormat::readPull,
        invite(), ReplicationFormat::readInvite);
  }

  private static ByteBuf written(Consumer<ByteBuf> writer) {
    ByteBuf out = Unpooled.buffer();
    writer.accept(out);
    return out;
  }

  private static ByteBuf heartbeat(HeartbeatMessage message) {
    return written(out -> ReplicationFormat.writeHeartbeat(out, message));
  }

  private static ByteBuf append() {
    ByteBuf out = Unpooled.buffer();
    ReplicationFormat.writeAppendHead(out, new Append(LEADERSHIP, PROCESS, 40, 12, MUTATIONS));
    Bytes.writeMutations(out, MUTATIONS);
    return out;
  }

  private static ByteBuf snapshot(SnapshotHead head) {
    SnapshotChunk chunk = new SnapshotChunk(head, PROCESS, 6, true, MUTATIONS);
    return written(out -> ReplicationFormat.writeSnapshot(out, chunk));
  }

  private static ByteBuf voteRequest() {
    return written(out -> ReplicationFormat.writeVoteRequest(out, VOTE_REQUEST));
  }

  private static ByteBuf pull() {
    return written(out -> ReplicationFormat.writePull(out, PULL));
  }

  private static ByteBuf invite() {
    return written(out -> ReplicationFormat.writeInvite(out, LEADERSHIP));
  }

  private static void assertSame(List<Mutation> read) {
    assertThat(read).hasSameSizeAs(MUTATIONS);
    for (int i = 0; i < read.size(); i++) {
      assertThat(read.get(i).key()).isEqualTo(MUTATIONS.get(i).key());
      assertThat(read.get(i).value()).isEqualTo(MUTATIONS.get(i).value());
      assertThat(read.get(i).revision()).isEqualTo(MUTATIONS.get(i).revision());
      assertThat(read.get(i).attributes()).isEqualTo(MUTATIONS.get(i).attributes());
    }
  }
}
