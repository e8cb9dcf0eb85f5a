package io.quorate.replication;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.message.Acknowledgement;
import io.quorate.core.message.Append;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.Heartbeat.SharedSettings;
import io.quorate.core.message.Holdings;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.LeaderHeartbeat.Mandate;
import io.quorate.core.message.LeaderHeartbeat.Origin;
import io.quorate.core.message.Reply;
import io.quorate.core.message.Responder;
import io.quorate.peer.format.Bytes;
import io.quorate.peer.format.LeaderInfo;
import io.quorate.peer.format.ReplicationFormat;
import io.quorate.peer.format.ReplyFormat;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The messages that a benchmarked node receives from its peers, in the nodes' own format. */
public final class PeerMessages {

  private static final Leadership LEADERSHIP = new Leadership(1, 42);

  private PeerMessages() {}

  /** A leader's complete request that makes a follower follow it. */
  public static ByteBuf heartbeat() {
    ByteBuf body = Unpooled.buffer();
    LeaderInfo leaderInfo =
        new LeaderInfo(
            "leader:8080",
            "http://leader:8080",
            new Membership(List.of("http://leader:8080", "http://f0:8080"), 1, 1, 0, 0),
            false,
            0,
            false);
    Heartbeat heartbeat =
        LeaderHeartbeat.beforeFirstWrite(
            new Mandate(LEADERSHIP, 0, Origin.FOUNDED),
            ProcessIdentity.NONE,
            new SharedSettings(1, 0));
    ReplicationFormat.writeHeartbeat(
        body, new ReplicationFormat.HeartbeatMessage(heartbeat, leaderInfo, 0));
    return request(ReplicationFormat.HEARTBEAT, body);
  }

  /** A leader's complete request with this many puts of 64 bytes, each with a different key. */
  public static VersionedBytes append(ProcessIdentity process, int mutations) {
    List<Mutation> batch = puts(VersionedBytes.MARKER, mutations);
    ByteBuf body = Unpooled.buffer();
    ReplicationFormat.writeAppendHead(body, new Append(LEADERSHIP, process, 0, 0, batch));
    Bytes.writeMutations(body, batch);
    return new VersionedBytes(request(ReplicationFormat.APPEND, body), mutations, mutations);
  }

  /** The body of a follower's reply to a batch of this many mutations. */
  static VersionedBytes reply(Reply like, int mutations) {
    long last = VersionedBytes.MARKER + mutations - 1;
    VersionRanges acknowledged = new VersionRanges().add(VersionedBytes.MARKER, last);
    Reply reply =
        new Acknowledgement(
            new Responder(
                like.process(), Holdings.through(like.leadership(), last), like.leadership(), 0),
            acknowledged);
    ByteBuf body = Unpooled.buffer();
    ReplyFormat.write(body, new ReplyFormat.SentReply<>(reply, "f0:8080", 0, null, null));
    return new VersionedBytes(body, mutations, 4);
  }

  /** This many puts of 64 bytes, each with a different key. */
  static List<Mutation> puts(long firstVersion, int mutations) {
    List<Mutation> puts = new ArrayList<>();
    for (int i = 0; i < mutations; i++) {
      puts.add(new Mutation(Key.of("key-" + i), new byte[64], 1, firstVersion + i));
    }
    return puts;
  }

  private static ByteBuf request(String path, ByteBuf body) {
    String head =
        "POST /v1/replication/"
            + path
            + " HTTP/1.1\r\nhost: 127.0.0.1:8080\r\ncontent-type: application/octet-stream"
            + "\r\nquorate-cluster: 0\r\ncontent-length: "
            + body.readableBytes()
            + "\r\n\r\n";
    return Unpooled.wrappedBuffer(Unpooled.copiedBuffer(head, StandardCharsets.US_ASCII), body);
  }
}
