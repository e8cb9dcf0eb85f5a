package io.quorate.peer.format;

import static io.quorate.core.message.LeaderHealth.UNREPORTED;
import static io.quorate.core.message.QuorumMarks.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.message.LeaderHealth;
import io.quorate.core.message.QuorumMarks;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The optional fields that accompany the core's messages. */
final class PeerFieldsTest {

  private static final PeerFields EMPTY =
      basicFields(0, null, LeaderInfo.UNKNOWN_INDEX, false, null, null, null, UNREPORTED, NONE);

  private static final JointConfig CONFIG = new JointConfig(9, -1, Long.MIN_VALUE, 63, 0);

  private static final Membership MEMBERS =
      new Membership(List.of("http://a", "http://b:1"), 1, 3, 100, 1000)
          .with(new JointConfig(7, 0b01, 0b11, 1, JointConfig.NO_NODE));

  private static ByteBuf written(PeerFields fields) {
    ByteBuf out = Unpooled.buffer();
    fields.write(out);
    return out;
  }

  @Test
  void fieldsAreReadAsTheyWereWritten() {
    for (PeerFields fields :
        List.of(
            basicFields(1_800_000_000_000L, true, 0, false, null, null, null, UNREPORTED, NONE),
            basicFields(-1, false, 63, true, null, null, null, UNREPORTED, NONE),
            basicFields(
                7, null, LeaderInfo.UNKNOWN_INDEX, false, null, null, null, UNREPORTED, NONE),
            basicFields(
                0, null, LeaderInfo.UNKNOWN_INDEX, false, CONFIG, null, null, UNREPORTED, NONE),
            basicFields(
                0, null, LeaderInfo.UNKNOWN_INDEX, false, null, MEMBERS, null, UNREPORTED, NONE),
            basicFields(
                0,
                null,
                LeaderInfo.UNKNOWN_INDEX,
                false,
                null,
                MEMBERS.seenBy("http://c"),
                null,
                UNREPORTED,
                NONE),
            basicFields(7, true, 2, true, CONFIG, MEMBERS, null, UNREPORTED, NONE),
            EMPTY)) {
      assertThat(PeerFields.read(written(fields))).isEqualTo(fields);
    }
  }

  @Test
  void policyAndHealthAreReadAsTheyWereWritten() {
    QuorumPolicy policy = new QuorumPolicy(7, 3, 63, QuorumPolicy.Mode.LOWERED, true);
    for (LeaderHealth health :
        List.of(
            LeaderHealth.requesting(500).withStalled(true),
            LeaderHealth.requesting(0).withShortOfQuorum(true),
            LeaderHealth.UNREPORTED.withReceiverLagging(true))) {
      PeerFields fields = basicFields(1, true, 0, false, CONFIG, null, policy, health, NONE);

      assertThat(PeerFields.read(written(fields))).isEqualTo(fields);
    }
  }

  @Test
  void unsetFieldsAreOmitted() {
    assertThat(written(EMPTY).isReadable()).isFalse();
  }

  @Test
  void fieldsOfALaterReleaseAreSkipped() {
    ByteBuf out = written(basicFields(1, true, 0, false, null, null, null, UNREPORTED, NONE));
    Fields.write(out, 99, value -> value.writeLong(1));
    assertThat(PeerFields.read(out))
        .isEqualTo(basicFields(1, true, 0, false, null, null, null, UNREPORTED, NONE));
  }

  @Test
  void fieldOfWrongLengthIsRefused() {
    for (int tag = 1; tag <= 6; tag++) {
      for (int bytes : new int[] {0, 7, 9}) {
        ByteBuf out = Unpooled.buffer();
        Fields.write(out, tag, value -> value.writeZero(bytes));
        assertThatThrownBy(() -> PeerFields.read(out)).isInstanceOf(CorruptedFrameException.class);
      }
    }
  }

  @Test
  void incompleteConfigAndMembersAreRefused() {
    for (PeerFields fields :
        List.of(
            basicFields(
                0, null, LeaderInfo.UNKNOWN_INDEX, false, CONFIG, null, null, UNREPORTED, NONE),
            basicFields(
                0, null, LeaderInfo.UNKNOWN_INDEX, false, null, MEMBERS, null, UNREPORTED, NONE))) {
      ByteBuf field = written(fields);
      int tag = field.readUnsignedByte();
      ByteBuf complete = field.readSlice(field.readUnsignedShort());
      for (int length = 0; length <= complete.readableBytes() + 1; length++) {
        ByteBuf value = complete.copy().writeByte(0).slice(0, length);
        ByteBuf out = Unpooled.buffer();
        Fields.write(out, tag, to -> to.writeBytes(value));
        if (length == complete.readableBytes()) {
          assertThat(PeerFields.read(out)).isEqualTo(fields);
        } else {
          assertThatThrownBy(() -> PeerFields.read(out))
              .as("tag %d, %d bytes", tag, length)
              .isInstanceOf(CorruptedFrameException.class);
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"2, -1", "-2, -1", "-1, 2", "-1, -128"})
  void nodeOutsideTheMembersIsRefused(int learner, int replaced) {
    Membership wrong = MEMBERS.with(new JointConfig(7, 0b11, 0b11, learner, replaced));
    ByteBuf out = written(basicFields(0, null, 0, false, null, wrong, null, UNREPORTED, NONE));
    assertThatThrownBy(() -> PeerFields.read(out)).isInstanceOf(CorruptedFrameException.class);
  }

  @Test
  void quorumMarksAreReadAsTheyWereWritten() {
    var marks =
        new QuorumMarks(new Leadership(3, 9), List.of(new Revision(3, 8), new Revision(1, 2)));
    PeerFields fields = basicFields(1, true, 0, false, null, null, null, UNREPORTED, marks);
    assertThat(PeerFields.read(written(fields))).isEqualTo(fields);
  }

  /** Fields without settings, zones and URL. */
  private static PeerFields basicFields(
      long sentMillis,
      @Nullable Boolean automaticFailover,
      int leader,
      boolean encrypted,
      @Nullable JointConfig config,
      @Nullable Membership members,
      @Nullable QuorumPolicy policy,
      LeaderHealth health,
      QuorumMarks marks) {
    return new PeerFields(
        sentMillis,
        automaticFailover,
        leader,
        encrypted,
        config,
        members,
        policy,
        health,
        null,
        marks,
        ZoneFields.NONE,
        null,
        /* committedVersion= */ 0);
  }
}
