package io.quorate.it.support.cluster;

import io.quorate.client.http.Request;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.client.ClientCredentials;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends replication messages to a follower as a leader would. This is an independent implementation
 * of the wire format.
 *
 * <pre>
 *  hello    u8 12 | i64 epoch | i64 leadership id | i64 incarnation | i64 boot | i64 base | u8 flags | i64 last | i64 confirmed
 *           | i64 tombstone floor | i64 receipt floor | i32 min quorum | i64 read lease ns | text id | text url
 *           | i32 write quorum | i64 min delay ns | i64 max delay ns | u16 node index
 *           | u16 count | text node url ...
 *  append   u8 12 | i64 epoch | i64 leadership id | i64 incarnation | i64 boot | i64 confirmed
 *           | i64 tombstone floor | i32 count | mutation ...
 *  mutation i64 epoch | i64 version | u16 key length | i32 value length, -1: delete | key | value
 *  reply    u8 12 | u8 verdict | i64 incarnation | i64 boot | i64 epoch | i64 leadership id
 *           | i64 voted epoch | i64 voted leadership id | i64 applied | i64 last | u8 flags
 *           | i64 read lease left ns | i64 attempt | i32 next chunk | i32 count
 *           | range acknowledged ... | text id | optional fields
 *  range    i64 first version | i64 last version
 *  text     u16 length | UTF-8
 * </pre>
 */
public final class FakeLeader {

  public static final int ACCEPTED = 0;
  public static final int OTHER_PROCESS = 1;
  public static final int OTHER_LEADERSHIP = 2;

  /** The cluster token with which the fake leader authenticates to followers. */
  public static final String TOKEN = "hand-written-link";

  private static final int FORMAT = 12;

  /** A put, or a delete where the value is null. */
  public record Mutation(long epoch, long version, String key, @Nullable String value) {}

  /** The follower's reply to any message. */
  public record Reply(
      int verdict,
      long incarnation,
      long boot,
      long epoch,
      long leadershipId,
      long appliedVersion,
      long lastVersion,
      List<Long> acknowledged) {}

  private interface Body {
    void write(DataOutputStream out) throws IOException;
  }

  private final NodeClient follower;

  public FakeLeader(NodeHandle follower) {
    this.follower =
        new NodeClient(
            follower.client().url(),
            new ClientCredentials(Access.adminCredentials().trustedCas(), TOKEN));
  }

  /** Fetches the follower's identity and current leadership, without changing either. */
  public Reply probe() {
    return heartbeat(0, 0, 0, 0);
  }

  /** Becomes the follower's leader, with an empty log. */
  public Reply heartbeat(long epoch, long leadershipId) {
    Reply known = probe();
    return heartbeat(epoch, leadershipId, known.incarnation(), known.boot());
  }

  private Reply heartbeat(long epoch, long leadershipId, long incarnation, long boot) {
    return post(
        "hello",
        out -> {
          out.writeLong(epoch);
          out.writeLong(leadershipId);
          out.writeLong(incarnation);
          out.writeLong(boot);
          out.writeLong(0);
          out.writeByte(0);
          out.writeLong(0);
          out.writeLong(0);
          out.writeLong(0);
          out.writeLong(0);
          out.writeInt(1);
          out.writeLong(0);
          out.writeUTF("by-hand");
          out.writeUTF("http://by-hand");
          out.writeInt(1);
          out.writeLong(0);
          out.writeLong(0);
          out.writeShort(0);
          out.writeShort(1);
          out.writeUTF("http://by-hand");
        });
  }

  /** Sends an append with the leadership and the follower process that {@code known} identifies. */
  public Reply append(Reply known, Mutation... mutations) {
    return post(
        "append",
        out -> {
          out.writeLong(known.epoch());
          out.writeLong(known.leadershipId());
          out.writeLong(known.incarnation());
          out.writeLong(known.boot());
          out.writeLong(0);
          out.writeLong(0);
          out.writeInt(mutations.length);
          for (Mutation mutation : mutations) {
            write(out, mutation);
          }
        });
  }

  private static void write(DataOutputStream out, Mutation mutation) throws IOException {
    byte[] key = mutation.key().getBytes(StandardCharsets.UTF_8);
    String value = mutation.value();
    out.writeLong(mutation.epoch());
    out.writeLong(mutation.version());
    out.writeShort(key.length);
    if (value == null) {
      out.writeInt(-1);
      out.write(key);
    } else {
      byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
      out.writeInt(bytes.length);
      out.write(key);
      out.write(bytes);
    }
  }

  private Reply post(String request, Body body) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(FORMAT);
      body.write(out);
      Response response =
          follower.send(
              Request.of("POST", "/v1/replication/" + request)
                  .withHeader("Quorate-Cluster", "0")
                  .withBody(bytes.toByteArray()));
      if (response.status() != 200 && response.status() != 409) {
        throw new AssertionError(request + " got the unexpected response " + response);
      }
      return read(new DataInputStream(new ByteArrayInputStream(response.bytes())));
    } catch (IOException notAReply) {
      throw new UncheckedIOException("malformed reply to " + request, notAReply);
    }
  }

  private static Reply read(DataInputStream in) throws IOException {
    int format = in.readUnsignedByte();
    if (format != FORMAT) {
      throw new AssertionError("a reply of format " + format);
    }
    int verdict = in.readUnsignedByte();
    long incarnation = in.readLong();
    long boot = in.readLong();
    long epoch = in.readLong();
    long leadershipId = in.readLong();
    in.skipNBytes(2L * Long.BYTES);
    long appliedVersion = in.readLong();
    long lastVersion = in.readLong();
    in.skipNBytes(1 + 2L * Long.BYTES + Integer.BYTES);
    List<Long> acknowledged = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      long first = in.readLong();
      LongStream.rangeClosed(first, in.readLong()).forEach(acknowledged::add);
    }
    in.readUTF();
    while (in.available() > 0) {
      in.readUnsignedByte(); // the tag of an optional field
      in.skipNBytes(in.readUnsignedShort());
    }
    return new Reply(
        verdict, incarnation, boot, epoch, leadershipId, appliedVersion, lastVersion, acknowledged);
  }
}
