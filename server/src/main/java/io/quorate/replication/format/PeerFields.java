package io.quorate.replication.format;

import static io.quorate.replication.format.Bytes.checkEnd;
import static io.quorate.replication.format.Bytes.need;

import io.netty.buffer.ByteBuf;
import io.quorate.core.data.Membership;
import io.quorate.core.data.JointConfig;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Fields} of heartbeats, and of the replies to them and to grant requests: the cluster's
 * time when the message was sent ({@link io.quorate.core.Node#clusterMillis}), whether the nodes of
 * the cluster elect a new leader by themselves, which of them leads, whether that one takes only
 * encrypted connections, which of the nodes in the heartbeat count, and, in a reply to a node that
 * has missed a change of the nodes, all nodes.
 *
 * <pre>
 *  time      u8 1 | u16 8 | i64 milliseconds since 1970
 *  failover  u8 2 | u16 1 | u8 1 automatic, 0 manual
 *  leader    u8 3 | u16 1 | u8 index among the members
 *  tls       u8 4 | u16 1 | u8 1
 *  votes     u8 5 | u16   | votes, as {@link MembersFormat} draws them
 *  members   u8 6 | u16   | members, as {@link MembersFormat} draws them
 * </pre>
 *
 * @param sentMillis 0 if the sender does not say
 * @param automaticFailover null if the sender does not say
 * @param leader {@link LeaderInfo#NOT_TOLD} if the sender does not say
 * @param encrypted false if the sender does not say
 * @param votes null if the cluster has the nodes with which it began
 * @param members null if the sender does not say
 */
record PeerFields(
    long sentMillis,
    @Nullable Boolean automaticFailover,
    int leader,
    boolean encrypted,
    @Nullable JointConfig votes,
    @Nullable Membership members) {

  private static final int TIME = 1;
  private static final int FAILOVER = 2;
  private static final int LEADER = 3;
  private static final int TLS = 4;
  private static final int VOTES = 5;
  private static final int MEMBERS = 6;

  private static final PeerFields NONE =
      new PeerFields(0, null, LeaderInfo.NOT_TOLD, false, null, null);

  /** Writes what is said, if the format has fields. */
  void write(ByteBuf out, int format) {
    if (!Fields.areIn(format)) {
      return;
    }
    if (sentMillis != 0) {
      Fields.write(out, TIME, value -> value.writeLong(sentMillis));
    }
    if (automaticFailover != null) {
      Fields.write(out, FAILOVER, value -> value.writeByte(automaticFailover ? 1 : 0));
    }
    if (leader != LeaderInfo.NOT_TOLD) {
      Fields.write(out, LEADER, value -> value.writeByte(leader));
    }
    if (encrypted) {
      Fields.write(out, TLS, value -> value.writeByte(1));
    }
    if (votes != null) {
      Fields.write(out, VOTES, value -> MembersFormat.write(value, votes));
    }
    if (members != null) {
      Fields.write(out, MEMBERS, value -> MembersFormat.write(value, members));
    }
  }

  /** Reads the rest of a message. */
  static PeerFields read(ByteBuf in, int format) {
    if (!in.isReadable()) {
      return NONE;
    }
    Reading reading = new Reading();
    Fields.read(in, format, reading);
    return new PeerFields(
        reading.sentMillis,
        reading.automaticFailover,
        reading.leader,
        reading.encrypted,
        reading.votes,
        reading.members);
  }

  private static final class Reading implements Fields.Reader {

    private long sentMillis;
    private @Nullable Boolean automaticFailover;
    private int leader = LeaderInfo.NOT_TOLD;
    private boolean encrypted;
    private @Nullable JointConfig votes;
    private @Nullable Membership members;

    @Override
    public void read(int tag, ByteBuf value) {
      switch (tag) {
        case TIME -> sentMillis = need(value, Long.BYTES).readLong();
        case FAILOVER -> automaticFailover = need(value, 1).readByte() != 0;
        case LEADER -> leader = need(value, 1).readUnsignedByte();
        case TLS -> encrypted = need(value, 1).readByte() != 0;
        case VOTES -> votes = MembersFormat.readVotes(value);
        case MEMBERS -> members = MembersFormat.read(value);
        default -> {
          return; // of a later release
        }
      }
      checkEnd(value);
    }
  }
}
