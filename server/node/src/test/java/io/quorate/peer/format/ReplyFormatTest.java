package io.quorate.peer.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.message.Acknowledgement;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.HeartbeatReply.News;
import io.quorate.core.message.Holdings;
import io.quorate.core.message.PlainReply;
import io.quorate.core.message.QuorumMarks;
import io.quorate.core.message.Reply;
import io.quorate.core.message.ReportedPolicy;
import io.quorate.core.message.Responder;
import io.quorate.core.message.VoteReply;
import io.quorate.peer.format.ReplyFormat.Kind;
import io.quorate.peer.format.ReplyFormat.SentReply;
import io.quorate.replication.AlteredBodies;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ReplyFormatTest {

  private static final ProcessIdentity PROCESS = new ProcessIdentity(0x1234_5678_9abc_def0L, -2);
  private static final Leadership ENTERED = new Leadership(3, -7);
  private static final Leadership VOTED_FOR = new Leadership(5, Long.MAX_VALUE);
  static final VersionRanges ACKNOWLEDGED = new VersionRanges().add(42).add(7, 9).add(41);

  /** The verdict's offset in the bytes. */
  private static final int VERDICT = 1;

  static Responder responder(boolean intact) {
    var holdings = new Holdings(ENTERED, 40, 42, intact, new Holdings.Install(6, 13));
    return new Responder(PROCESS, holdings, VOTED_FOR, 2_100_000_000L);
  }

  static <R extends Reply> SentReply<R> sent(R reply) {
    return new SentReply<>(reply, "f1", 0, null, null);
  }

  private static SentReply<Reply> acknowledgement(VersionRanges versions) {
    return sent(new Acknowledgement(responder(true), versions));
  }

  private static HeartbeatReply heartbeatReply() {
    return new HeartbeatReply(Reply.Verdict.ACCEPTED, Reply.Role.FOLLOWER, responder(true));
  }

  private static ByteBuf written(SentReply<?> reply) {
    ByteBuf out = Unpooled.buffer();
    ReplyFormat.write(out, reply);
    return out;
  }

  private static SentReply<Reply> read(ByteBuf body) {
    return ReplyFormat.read(body, Kind.APPEND, ReplyFormat.NONE);
  }

  private static <R extends Reply> void assertRoundTrip(R reply, Kind<R> kind) {
    assertThat(ReplyFormat.read(written(sent(reply)), kind, ReplyFormat.NONE))
        .isEqualTo(sent(reply));
  }

  @Test
  void replyIsReadAsItWasWrittenAfterAnyOther() {
    SentReply<Reply> reply = acknowledgement(ACKNOWLEDGED);
    var rival = new Leadership(ENTERED.epoch(), -8);
    var otherBoot = new ProcessIdentity(PROCESS.incarnation(), -3);
    Reply other =
        new Acknowledgement(
            new Responder(otherBoot, Holdings.through(rival, 7), rival, 0), new VersionRanges());
    for (String nodeId : List.of("f1", "f2", "f", "f11")) {
      var last = new SentReply<>(other, nodeId, 0, null, null);
      assertThat(ReplyFormat.read(written(reply), Kind.APPEND, last)).isEqualTo(reply);
      assertThat(ReplyFormat.read(written(last), Kind.APPEND, reply)).isEqualTo(last);
    }
    SentReply<Reply> again = ReplyFormat.read(written(reply), Kind.APPEND, reply);
    assertThat(again).isEqualTo(reply);
    assertThat(again.reply().process()).isSameAs(reply.reply().process());
    assertThat(again.nodeId()).isSameAs(reply.nodeId());
  }

  @ParameterizedTest
  @EnumSource
  void verdictAndFlagsAreReadAsTheyWereWritten(Reply.Verdict verdict) {
    for (Reply.Role role : Reply.Role.values()) {
      for (Responder responder : List.of(responder(true), responder(false))) {
        assertRoundTrip(new HeartbeatReply(verdict, role, responder), Kind.HEARTBEAT);
        assertRoundTrip(new VoteReply(verdict, role, responder), Kind.VOTE);
        assertRoundTrip(new PlainReply(verdict, role, responder), Kind.PLAIN);
      }
    }
  }

  @Test
  void refusedAppendAcknowledgesNothing() {
    ByteBuf body = written(acknowledgement(ACKNOWLEDGED));
    body.setByte(VERDICT, 1);
    assertThat(read(body).reply())
        .isEqualTo(
            new PlainReply(Reply.Verdict.WRONG_PROCESS, Reply.Role.FOLLOWER, responder(true)));
  }

  @Test
  void salvageableVersionOfAVoteIsItsOnlyRange() {
    var vote =
        new VoteReply(Reply.Verdict.ACCEPTED, Reply.Role.FOLLOWER, responder(true), null, 41);
    assertThat(written(sent(vote)))
        .isEqualTo(written(acknowledgement(new VersionRanges().add(41))));
    assertRoundTrip(vote, Kind.VOTE);
  }

  @Test
  void policyIsReadAsItWasWritten() {
    Membership members =
        new Membership(List.of("http://a", "http://b"), 0, 1, 5, 9)
            .with(new QuorumPolicy(5, 1, 1, QuorumPolicy.Mode.AUTOMATIC, true))
            .with(new ZoneSettings(2, "east"));
    var vote = new VoteReply(Reply.Verdict.ACCEPTED, Reply.Role.FOLLOWER, responder(true));
    for (ReportedPolicy stored : List.of(ReportedPolicy.of(null), ReportedPolicy.of(members))) {
      assertRoundTrip(heartbeatReply().with(stored), Kind.HEARTBEAT);
      assertRoundTrip(vote.with(stored), Kind.VOTE);
    }
  }

  @ParameterizedTest
  @EnumSource
  void machineIsReadAsItWasWritten(DiskSpeed speed) {
    for (boolean full : List.of(false, true)) {
      assertRoundTrip(
          heartbeatReply().with(new HeartbeatReply.Machine("", full, speed, !full)),
          Kind.HEARTBEAT);
    }
  }

  @Test
  void marksAndRemovalAreReadAsTheyWereWritten() {
    var marks = new QuorumMarks(ENTERED, List.of(new Revision(3, 40), new Revision(2, 7)));
    assertRoundTrip(heartbeatReply().with(new News.ForLeader(marks)), Kind.HEARTBEAT);
    assertRoundTrip(heartbeatReply().with(new News.ForProber(true, null)), Kind.HEARTBEAT);
  }

  @Test
  void missedMembershipIsReadAsItWasWritten() {
    Membership members =
        new Membership(List.of("http://a", "http://b:1"), 0, 1, 5, 9)
            .withLearner("http://c", JointConfig.NO_NODE)
            .atEpoch(9);
    for (Membership newer : List.of(members, members.seenBy(JointConfig.NO_NODE))) {
      HeartbeatReply reply = heartbeatReply().with(new News.ForProber(false, newer));
      assertRoundTrip(reply, Kind.HEARTBEAT);
    }
  }

  @Test
  void unknownVerdictIsRefused() {
    ByteBuf body = written(acknowledgement(ACKNOWLEDGED));
    body.setByte(VERDICT, Reply.Verdict.values().length);
    assertThatThrownBy(() -> read(body)).isInstanceOf(CorruptedFrameException.class);
  }

  @Test
  void invalidVersionRangeIsRefused() {
    for (VersionRanges wrong :
        List.of(new VersionRanges().add(0, 5), new VersionRanges().add(9, 8))) {
      ByteBuf body = written(acknowledgement(wrong));
      assertThatThrownBy(() -> read(body)).isInstanceOf(CorruptedFrameException.class);
    }
  }

  @Test
  void bodyOfAnotherFormatIsRefused() {
    ByteBuf body = written(acknowledgement(ACKNOWLEDGED));
    body.setByte(0, Formats.CURRENT + 1);
    assertThatThrownBy(() -> read(body)).hasMessageContaining("format is " + (Formats.CURRENT + 1));
  }

  @Test
  void replyOfWrongLengthIsRefused() {
    AlteredBodies.expectCutsRefused(written(acknowledgement(ACKNOWLEDGED)), ReplyFormatTest::read);
  }

  @Test
  void alteredBytesNeverBreakTheReader() {
    for (Kind<?> kind : List.of(Kind.HEARTBEAT, Kind.VOTE, Kind.APPEND, Kind.PLAIN)) {
      AlteredBodies.expectReadOrRefused(
          written(acknowledgement(ACKNOWLEDGED)),
          body -> ReplyFormat.read(body, kind, ReplyFormat.NONE));
    }
  }
}
