package io.quorate.replication.format;

import static io.quorate.replication.format.Bytes.check;
import static io.quorate.replication.format.Bytes.need;

import io.netty.buffer.ByteBuf;
import io.quorate.core.data.Membership;
import io.quorate.core.data.JointConfig;
import java.util.ArrayList;
import java.util.List;

/**
 * The nodes of a cluster in messages between nodes, since format 8. A node is an index among the
 * URLs; the largest value of the field stands for none.
 *
 * <pre>
 *  members  i32 write quorum | i64 min delay ns | i64 max delay ns
 *           | u16 which of the nodes the reader is | u16 count | text node url ... | votes
 *  votes    i64 epoch | i64 now | i64 before | u8 learner | u8 replaced
 * </pre>
 */
final class MembersFormat {

  private static final int NO_NODE = 0xffff;
  private static final int VOTES_BYTES = 26;

  private MembersFormat() {}

  static void write(ByteBuf out, Membership members) {
    out.writeInt(members.writeQuorum());
    out.writeLong(members.minDelayNanos()).writeLong(members.maxDelayNanos());
    writeUrls(out, members);
    write(out, members.config());
  }

  /** Which of the nodes the reader is, and where all are. */
  static void writeUrls(ByteBuf out, Membership members) {
    out.writeShort(members.self()).writeShort(members.urls().size());
    members.urls().forEach(url -> Bytes.writeText(out, url));
  }

  static void write(ByteBuf out, JointConfig votes) {
    out.writeLong(votes.epoch()).writeLong(votes.incoming()).writeLong(votes.outgoing());
    out.writeByte(votes.learner()).writeByte(votes.replaced());
  }

  static JointConfig readVotes(ByteBuf in) {
    need(in, VOTES_BYTES);
    return new JointConfig(in.readLong(), in.readLong(), in.readLong(), in.readByte(), in.readByte());
  }

  /** Reads what {@link #write(ByteBuf, Membership)} has written. */
  static Membership read(ByteBuf in) {
    need(in, 20);
    int writeQuorum = in.readInt();
    long minDelayNanos = in.readLong();
    long maxDelayNanos = in.readLong();
    Membership members = readUrls(in, writeQuorum, minDelayNanos, maxDelayNanos);
    return with(members, readVotes(in));
  }

  /** These nodes with the votes that were read for them. */
  static Membership with(Membership members, JointConfig votes) {
    for (int node : new int[] {votes.learner(), votes.replaced()}) {
      check(node >= JointConfig.NOBODY && node < members.urls().size(), "which of the nodes", node);
    }
    return members.with(votes);
  }

  /** Reads what {@link #writeUrls} has written. */
  static Membership readUrls(ByteBuf in, int writeQuorum, long minDelayNanos, long maxDelayNanos) {
    int self = need(in, 4).readUnsignedShort();
    int count = in.readUnsignedShort();
    check(self < count || self == NO_NODE, "which of the nodes", self);
    List<String> urls = new ArrayList<>();
    for (int left = count; left > 0; left--) {
      urls.add(Bytes.readText(in));
    }
    return new Membership(
        urls, self == NO_NODE ? JointConfig.NOBODY : self, writeQuorum, minDelayNanos, maxDelayNanos);
  }
}
