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
import io.quorate.core.data.VersionRanges;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.message.Reply;
import io.quorate.peer.format.ReplyFormat.SentReply;
import io.quorate.replication.AlteredBodies;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

final class ReplyFormatTest {

  private static final ProcessIdentity PROCESS = new ProcessIdentity(0x1234_5678_9abc_def0L, -2);
  private static final Leadership ENTERED = new Leadership(3, -7);
  private static final Leadership VOTED_FOR = new Leadership(5, Long.MAX_VALUE);
  static final VersionRanges ACKNOWLEDGED = new VersionRanges().add(42).add(7, 9).add(41);

  /** The verdict's offset in the bytes. */
  private static final int VERDICT = 1;

  static SentReply reply(
      Reply.Verdict verdict, boolean complete, boolean leading, VersionRanges acknowledged) {
    return new SentReply(
        new Reply(
            verdict,
            PROCESS,
            ENTERED,
            VOTED_FOR,
            40,
            42,
            complete,
            leading,
            2_100_000_000L,
            new Reply.Install(6, 13),
            acknowledged),
        "f1",
        0,
        null,
        null);
  }

  private static ByteBuf written(SentReply reply) {
    ByteBuf out = Unpooled.buffer();
    ReplyFormat.write(out, Formats.SUPPORTED.newest(), reply);
    return out;
  }

  private static SentReply read(ByteBuf body) {
    return ReplyFormat.read(body, ReplyFormat.NONE);
  }

  @Test
  void replyIsReadAsItWasWrittenAfterAnyOther() {
    SentReply reply = reply(Reply.Verdict.ACCEPTED, true, false, ACKNOWLEDGED);
    Reply other =
        new Reply(
            Reply.Verdict.ACCEPTED,
            new ProcessIdentity(PROCESS.incarnation(), -3),
            new Leadership(ENTERED.epoch(), -8),
            new Leadership(ENTERED.epoch(), -8),
            7,
            8,
            true,
            false,
            0,
            Reply.Install.NONE,
            new VersionRanges());
    for (String nodeId : List.of("f1", "f2", "f", "f11")) {
      SentReply last = new SentReply(other, nodeId, 0, null, null);
      assertThat(ReplyFormat.read(written(reply), last)).isEqualTo(reply);
      assertThat(ReplyFormat.read(written(last), reply)).isEqualTo(last);
    }
    SentReply again = ReplyFormat.read(written(reply), reply);
    assertThat(again).isEqualTo(reply);
    assertThat(again.reply().process()).isSameAs(reply.reply().process());
    assertThat(again.nodeId()).isSameAs(reply.nodeId());
  }

  @ParameterizedTest
  @EnumSource(Reply.Verdict.class)
  void replyIsReadAsItWasWritten(Reply.Verdict verdict) {
    SentReply reply = reply(verdict, true, false, ACKNOWLEDGED);
    assertThat(read(written(reply))).isEqualTo(reply);
  }

  @ParameterizedTest
  @EnumSource
  void diskSpeedIsReadAsItWasWritten(DiskSpeed speed) {
    Reply plain = reply(Reply.Verdict.ACCEPTED, true, false, ACKNOWLEDGED).reply();
    for (boolean full : List.of(false, true)) {
      SentReply sent = new SentReply(plain.withMachine("", full, speed), "f1", 0, null, null);
      assertThat(read(written(sent))).isEqualTo(sent);
    }
  }

  @Test
  void missedMembershipIsReadAsItWasWritten() {
    Membership members =
        new Membership(List.of("http://a", "http://b:1"), 0, 1, 5, 9)
            .withLearner("http://c", JointConfig.NO_NODE)
            .atEpoch(9);
    SentReply plain = reply(Reply.Verdict.ACCEPTED, true, false, ACKNOWLEDGED);
    for (Membership sent : List.of(members, members.seenBy(JointConfig.NO_NODE))) {
      SentReply reply = new SentReply(plain.reply().with(sent), "f1", 0, null, null);
      assertThat(read(written(reply))).isEqualTo(reply);
      ByteBuf earlier = Unpooled.buffer();
      ReplyFormat.write(earlier, 6, reply);
      assertThat(read(earlier)).isEqualTo(plain);
    }
  }

  @ParameterizedTest
  @CsvSource({"6, OTHER_LEADERSHIP", "7, OTHER_LEADERSHIP", "8, STALE_MEMBERSHIP"})
  void earlierFormatGetsAVerdictThatItSupports(int format, Reply.Verdict understood) {
    ByteBuf body = Unpooled.buffer();
    ReplyFormat.write(
        body, format, reply(Reply.Verdict.STALE_MEMBERSHIP, true, false, ACKNOWLEDGED));
    assertThat(read(body).reply().verdict()).isEqualTo(understood);
  }

  @ParameterizedTest
  @CsvSource({"false,false", "false,true", "true,false", "true,true"})
  void flagsAreNotMixedUp(boolean complete, boolean leading) {
    SentReply reply = reply(Reply.Verdict.ACCEPTED, complete, leading, new VersionRanges());
    assertThat(read(written(reply))).isEqualTo(reply);
  }

  @Test
  void unknownVerdictIsRefused() {
    ByteBuf body = written(reply(Reply.Verdict.ACCEPTED, true, false, ACKNOWLEDGED));
    body.setByte(VERDICT, Reply.Verdict.values().length);
    assertThatThrownBy(() -> read(body)).isInstanceOf(CorruptedFrameException.class);
  }

  @Test
  void invalidVersionRangeIsRefused() {
    for (VersionRanges wrong :
        List.of(new VersionRanges().add(0, 5), new VersionRanges().add(9, 8))) {
      ByteBuf body = written(reply(Reply.Verdict.ACCEPTED, true, false, wrong));
      assertThatThrownBy(() -> read(body)).isInstanceOf(CorruptedFrameException.class);
    }
  }

  @Test
  void bodyOfAnotherFormatIsRefused() {
    ByteBuf body = written(reply(Reply.Verdict.ACCEPTED, true, false, ACKNOWLEDGED));
    body.setByte(0, Formats.SUPPORTED.newest() + 1);
    assertThatThrownBy(() -> read(body))
        .hasMessageContaining("format is " + (Formats.SUPPORTED.newest() + 1));
  }

  @Test
  void replyOfWrongLengthIsRefused() {
    AlteredBodies.expectCutsRefused(
        written(reply(Reply.Verdict.BLOCKED_BY_READ_LEASE, false, true, ACKNOWLEDGED)),
        ReplyFormatTest::read);
  }

  @Test
  void alteredBytesNeverBreakTheReader() {
    AlteredBodies.expectReadOrRefused(
        written(reply(Reply.Verdict.BLOCKED_BY_READ_LEASE, false, true, ACKNOWLEDGED)),
        ReplyFormatTest::read);
  }
}
