package io.quorate.peer.format;

import static io.quorate.peer.format.ReplicationFormatTest.HEAD;
import static io.quorate.peer.format.ReplicationFormatTest.HEARTBEAT;
import static io.quorate.peer.format.ReplicationFormatTest.LEADERSHIP;
import static io.quorate.peer.format.ReplicationFormatTest.MUTATIONS;
import static io.quorate.peer.format.ReplicationFormatTest.PROCESS;
import static io.quorate.peer.format.ReplicationFormatTest.PULL;
import static io.quorate.peer.format.ReplicationFormatTest.VOTE_REQUEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import io.quorate.core.message.Acknowledgement;
import io.quorate.core.message.Append;
import io.quorate.core.message.PlainReply;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.peer.format.ReplyFormat.SentReply;
import io.quorate.peer.link.FormatNegotiator;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How nodes of neighbouring releases read each other's messages. */
final class FormatsTest {

  private static final SentReply<Reply> REPLY =
      ReplyFormatTest.sent(
          new PlainReply(
              Reply.Verdict.BLOCKED_BY_READ_LEASE,
              Reply.Role.LEADER,
              ReplyFormatTest.responder(false)));
  private static final SentReply<Reply> ACKNOWLEDGEMENT =
      ReplyFormatTest.sent(
          new Acknowledgement(ReplyFormatTest.responder(true), ReplyFormatTest.ACKNOWLEDGED));
  private static final Consumer<ByteBuf> UNKNOWN_FIELD =
      out -> Fields.write(out, 255, value -> value.writeLong(7));

  /** One message of each kind, in hexadecimal. */
  private static Map<String, String> messages(int format) {
    Map<String, String> messages = new LinkedHashMap<>();
    messages.put("hello", hex(out -> ReplicationFormat.writeHeartbeat(out, format, HEARTBEAT)));
    messages.put(
        "append",
        hex(
            out -> {
              Append append = new Append(LEADERSHIP, PROCESS, 40, 12, MUTATIONS);
              ReplicationFormat.writeAppendHead(out, format, append);
              Bytes.writeMutations(out, MUTATIONS);
            }));
    SnapshotChunk chunk = new SnapshotChunk(HEAD, PROCESS, 6, true, MUTATIONS);
    messages.put("snapshot", hex(out -> ReplicationFormat.writeSnapshot(out, format, chunk)));
    messages.put(
        "grant", hex(out -> ReplicationFormat.writeVoteRequest(out, format, VOTE_REQUEST)));
    messages.put("pull", hex(out -> ReplicationFormat.writePull(out, format, PULL)));
    messages.put("invite", hex(out -> ReplicationFormat.writeInvite(out, format, LEADERSHIP)));
    messages.put("refusal", hex(out -> ReplyFormat.write(out, format, REPLY)));
    messages.put("acknowledgement", hex(out -> ReplyFormat.write(out, format, ACKNOWLEDGEMENT)));
    return messages;
  }

  private static String hex(Consumer<ByteBuf> writer) {
    return ByteBufUtil.hexDump(written(writer));
  }

  private static ByteBuf written(Consumer<ByteBuf> writer) {
    ByteBuf out = Unpooled.buffer();
    writer.accept(out);
    return out;
  }

  /** The same messages as release 0.1 wrote them. */
  private static Map<String, String> released() throws IOException {
    try (InputStream file = FormatsTest.class.getResourceAsStream("messages-of-format-6.txt")) {
      byte[] bytes = Objects.requireNonNull(file).readAllBytes();
      Map<String, String> messages = new LinkedHashMap<>();
      new String(bytes, StandardCharsets.US_ASCII)
          .lines()
          .map(line -> line.split(" "))
          .forEach(line -> messages.put(line[0], line[1]));
      return messages;
    }
  }

  @Test
  void messagesOfFormat6MatchTheReleasedBytes() throws IOException {
    assertThat(messages(6)).isEqualTo(released());
  }

  @Test
  void messagesOfFormat7OnlyAddFieldsAtTheEndOfThoseOfFormat6() throws IOException {
    Map<String, String> messages = messages(7);
    released()
        .forEach(
            (kind, bytes) -> assertThat(messages.get(kind)).startsWith("07" + bytes.substring(2)));
    assertThat(messages).hasSameSizeAs(released());
  }

  @Test
  void unknownFieldIsSkipped() {
    ByteBuf heartbeat = written(out -> ReplicationFormat.writeHeartbeat(out, 7, HEARTBEAT));
    UNKNOWN_FIELD.andThen(UNKNOWN_FIELD).accept(heartbeat);
    assertThat(ReplicationFormat.readHeartbeat(heartbeat)).isEqualTo(HEARTBEAT);
    ByteBuf reply = written(out -> ReplyFormat.write(out, 7, REPLY));
    UNKNOWN_FIELD.accept(reply);
    assertThat(ReplyFormat.read(reply, ReplyFormat.Kind.APPEND, ReplyFormat.NONE)).isEqualTo(REPLY);
  }

  @Test
  void messageOfFormat6HasNoFields() {
    ByteBuf heartbeat = written(out -> ReplicationFormat.writeHeartbeat(out, 6, HEARTBEAT));
    UNKNOWN_FIELD.accept(heartbeat);
    assertThatThrownBy(() -> ReplicationFormat.readHeartbeat(heartbeat))
        .isInstanceOf(CorruptedFrameException.class);
  }

  @Test
  void truncatedFieldIsRefused() {
    ByteBuf field = written(UNKNOWN_FIELD);
    for (int length = 1; length < field.readableBytes(); length++) {
      ByteBuf cut = field.copy(0, length);
      assertThatThrownBy(() -> Fields.read(cut, 7, (tag, value) -> {}))
          .isInstanceOf(CorruptedFrameException.class);
    }
  }

  @ParameterizedTest
  @CsvSource({"6-7,6-7,7", "6-7,6-6,6", "6-7,7-8,7", "6-7,5-6,6", "6-7,8-9,0", "6-7,4-5,0"})
  void newestCommonFormatIsUsed(String one, String other, int common) {
    assertThat(Formats.parse(one).newestCommon(Formats.parse(other))).isEqualTo(common);
    assertThat(Formats.parse(other).newestCommon(Formats.parse(one))).isEqualTo(common);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "6", "6-", "-7", "6-7,9", "٦-٧", "1234-1235"})
  void malformedFormatRangeIsRefused(String text) {
    assertThatThrownBy(() -> Formats.parse(text)).isInstanceOf(CorruptedFrameException.class);
  }

  @Test
  void leaderUsesTheFormatOfTheFollowersResponse() {
    FormatNegotiator negotiator = new FormatNegotiator();
    assertThat(negotiator.next()).isEqualTo(6);
    negotiator.read(200, written(out -> ReplyFormat.write(out, 7, REPLY)), ReplyFormat.Kind.APPEND);
    assertThat(negotiator.next()).isEqualTo(7);
    negotiator.read(200, written(out -> ReplyFormat.write(out, 6, REPLY)), ReplyFormat.Kind.APPEND);
    assertThat(negotiator.next()).isEqualTo(6);
  }

  @Test
  void leaderReturnsToTheOldestFormatAfterADowngrade() {
    FormatNegotiator negotiator = new FormatNegotiator();
    negotiator.read(200, written(out -> ReplyFormat.write(out, 7, REPLY)), ReplyFormat.Kind.APPEND);
    ByteBuf refusal = Unpooled.copiedBuffer("{\"status\":400}", StandardCharsets.US_ASCII);
    assertThatThrownBy(() -> negotiator.read(400, refusal, ReplyFormat.Kind.APPEND))
        .isInstanceOf(CorruptedFrameException.class);
    assertThat(negotiator.next()).isEqualTo(6);
  }

  @Test
  void leaderStartsWithTheOldestFormatAfterALostConnection() {
    FormatNegotiator negotiator = new FormatNegotiator();
    negotiator.read(200, written(out -> ReplyFormat.write(out, 7, REPLY)), ReplyFormat.Kind.APPEND);
    negotiator.reset();
    assertThat(negotiator.next()).isEqualTo(6);
    assertThat(negotiator.negotiated()).isEqualTo(7);
  }

  @Test
  void leaderUsesANewerFormatIfTheFollowerRefusesTheOldest() {
    FormatNegotiator negotiator = new FormatNegotiator();
    ByteBuf refusal = written(new Formats(7, 8)::write);
    assertThatThrownBy(
            () -> negotiator.read(Formats.UNSUPPORTED_STATUS, refusal, ReplyFormat.Kind.APPEND))
        .isInstanceOf(CorruptedFrameException.class);
    assertThat(negotiator.next()).isEqualTo(8);
  }
}
