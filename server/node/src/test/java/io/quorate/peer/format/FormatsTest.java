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

  /** The offset of the flags in a heartbeat. */
  private static final int HEARTBEAT_FLAGS = 41;

  private static final Consumer<ByteBuf> UNKNOWN_FIELD =
      out -> Fields.write(out, 255, value -> value.writeLong(7));

  /** One message of each kind, in hexadecimal. */
  private static Map<String, String> messages() {
    Map<String, String> messages = new LinkedHashMap<>();
    messages.put("hello", hex(out -> ReplicationFormat.writeHeartbeat(out, HEARTBEAT)));
    messages.put(
        "append",
        hex(
            out -> {
              Append append = new Append(LEADERSHIP, PROCESS, 40, 12, MUTATIONS);
              ReplicationFormat.writeAppendHead(out, append);
              Bytes.writeMutations(out, MUTATIONS);
            }));
    SnapshotChunk chunk = new SnapshotChunk(HEAD, PROCESS, 6, true, MUTATIONS);
    messages.put("snapshot", hex(out -> ReplicationFormat.writeSnapshot(out, chunk)));
    messages.put("grant", hex(out -> ReplicationFormat.writeVoteRequest(out, VOTE_REQUEST)));
    messages.put("pull", hex(out -> ReplicationFormat.writePull(out, PULL)));
    messages.put("invite", hex(out -> ReplicationFormat.writeInvite(out, LEADERSHIP)));
    messages.put("refusal", hex(out -> ReplyFormat.write(out, REPLY)));
    messages.put("acknowledgement", hex(out -> ReplyFormat.write(out, ACKNOWLEDGEMENT)));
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

  /** The same messages as released, without the unused flags of a heartbeat. */
  private static Map<String, String> released() throws IOException {
    try (InputStream file = FormatsTest.class.getResourceAsStream("messages-of-format-12.txt")) {
      byte[] bytes = Objects.requireNonNull(file).readAllBytes();
      Map<String, String> messages = new LinkedHashMap<>();
      new String(bytes, StandardCharsets.US_ASCII)
          .lines()
          .map(line -> line.split(" "))
          .forEach(line -> messages.put(line[0], line[1]));
      return messages;
    }
  }

  private static ByteBuf released(String kind) throws IOException {
    return Unpooled.wrappedBuffer(
        ByteBufUtil.decodeHexDump(Objects.requireNonNull(released().get(kind))));
  }

  @Test
  void messagesAreWrittenAsReleased() throws IOException {
    assertThat(messages()).isEqualTo(released());
  }

  @Test
  void flagsThatTheLastReleaseSetsInEachHeartbeatAreIgnored() throws IOException {
    ByteBuf heartbeat = released("hello");
    heartbeat.setByte(HEARTBEAT_FLAGS, heartbeat.getByte(HEARTBEAT_FLAGS) | 4 | 8 | 16);
    assertThat(ReplicationFormat.readHeartbeat(heartbeat)).isEqualTo(HEARTBEAT);
  }

  @Test
  void messageInAnOlderFormatIsRefused() throws IOException {
    ByteBuf heartbeat = released("hello").setByte(0, Formats.CURRENT - 1);
    assertThatThrownBy(() -> ReplicationFormat.readHeartbeat(heartbeat))
        .hasMessageContaining("format is 11");
  }

  @Test
  void unknownFieldIsSkipped() {
    ByteBuf heartbeat = written(out -> ReplicationFormat.writeHeartbeat(out, HEARTBEAT));
    UNKNOWN_FIELD.andThen(UNKNOWN_FIELD).accept(heartbeat);
    assertThat(ReplicationFormat.readHeartbeat(heartbeat)).isEqualTo(HEARTBEAT);
    ByteBuf reply = written(out -> ReplyFormat.write(out, REPLY));
    UNKNOWN_FIELD.accept(reply);
    assertThat(ReplyFormat.read(reply, ReplyFormat.Kind.APPEND, ReplyFormat.NONE)).isEqualTo(REPLY);
  }

  @Test
  void truncatedFieldIsRefused() {
    ByteBuf field = written(UNKNOWN_FIELD);
    for (int length = 1; length < field.readableBytes(); length++) {
      ByteBuf cut = field.copy(0, length);
      assertThatThrownBy(() -> Fields.read(cut, (tag, value) -> {}))
          .isInstanceOf(CorruptedFrameException.class);
    }
  }

  @ParameterizedTest
  @CsvSource({"6-11,false", "6-12,false", "12-12,true", "12-13,true", "13-14,false"})
  void nodeIsCompatibleIfItsOldestFormatIsTheCurrentOne(String formats, boolean compatible) {
    assertThat(Formats.parse(formats).isCompatible()).isEqualTo(compatible);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "6", "6-", "-7", "6-7,9", "٦-٧", "1234-1235"})
  void malformedFormatRangeIsRefused(String text) {
    assertThatThrownBy(() -> Formats.parse(text)).isInstanceOf(CorruptedFrameException.class);
  }
}
