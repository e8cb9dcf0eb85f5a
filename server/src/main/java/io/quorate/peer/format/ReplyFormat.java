package io.quorate.peer.format;

import static io.quorate.peer.format.Bytes.check;
import static io.quorate.peer.format.Bytes.need;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.message.LeaderHealth;
import io.quorate.core.message.Reply;
import org.jspecify.annotations.Nullable;

/**
 * A node's reply to every message from another node but a pull, built from the pieces of {@link
 * Bytes}.
 *
 * <pre>
 *  reply     u8 format | u8 verdict | process | leadership entered | leadership voted for
 *            | i64 applied version | i64 last version | u8 flags (1 complete, 2 leading,
 *            4 candidate, 8 removed, 16 full disk, 32 x disk speed)
 *            | i64 read lease left ns | i64 attempt of the incoming snapshot | i32 its next chunk
 *            | i32 count | acknowledged range ... | text node id | fields
 *
 *  range     i64 first version | i64 last version
 *
 *  disk speed  0 normal, 1 reduced, 2 slow, 3 stalling. Releases before 1.4 send 0 and ignore it
 *
 *  verdict   0 accepted, 1 other process, 2 other leadership, 3 other snapshot, 4 read lease,
 *            5 other min quorum, 6 full, 7 other read lease, since format 8: 8 other members
 * </pre>
 */
public final class ReplyFormat {

  private static final int RANGE_BYTES = 2 * Long.BYTES;
  private static final int DISK_SPEED_SHIFT = 5;

  /** The placeholder for the previous reply, before a node's first. */
  public static final SentReply NONE =
      new SentReply(
          new Reply(
              Reply.Verdict.ACCEPTED,
              ProcessIdentity.NONE,
              Leadership.NONE,
              Leadership.NONE,
              0,
              0,
              true,
              false,
              0,
              Reply.Install.NONE,
              new VersionRanges()),
          "",
          0,
          null,
          null);

  private ReplyFormat() {}

  /**
   * A reply and the id of the node that sent it.
   *
   * @param sentMillis the cluster's time when the reply was sent; 0 if the node omits the field
   * @param automaticFailover whether failover is automatic; null if the node omits the field
   * @param advertiseUrl where clients reach the node; null if the node omits the field
   */
  public record SentReply(
      Reply reply,
      String nodeId,
      long sentMillis,
      @Nullable Boolean automaticFailover,
      @Nullable String advertiseUrl) {}

  public static void write(ByteBuf out, int format, SentReply message) {
    Reply reply = message.reply();
    out.writeByte(format).writeByte(code(reply.verdict(), format));
    Bytes.writeProcess(out, reply.process());
    Bytes.writeLeadership(out, reply.leadership());
    Bytes.writeLeadership(out, reply.votedFor());
    out.writeLong(reply.appliedVersion()).writeLong(reply.lastVersion());
    out.writeByte(
        (reply.intact() ? 1 : 0)
            | (reply.leading() ? 2 : 0)
            | (reply.candidate() ? 4 : 0)
            | (reply.removed() ? 8 : 0)
            | (reply.diskFull() ? 16 : 0)
            | code(reply.diskSpeed()) << DISK_SPEED_SHIFT);
    out.writeLong(reply.readLeaseLeftNanos());
    out.writeLong(reply.install().attempt()).writeInt(reply.install().nextNumber());
    VersionRanges acknowledged = reply.acknowledged();
    out.writeInt(acknowledged.size());
    for (int range = 0; range < acknowledged.size(); range++) {
      out.writeLong(acknowledged.first(range)).writeLong(acknowledged.last(range));
    }
    Bytes.writeText(out, message.nodeId());
    new PeerFields(
            message.sentMillis(),
            message.automaticFailover(),
            LeaderInfo.UNKNOWN_INDEX,
            false,
            null,
            reply.members(),
            reply.policy(),
            LeaderHealth.UNREPORTED,
            reply.settings(),
            reply.marks(),
            ZoneFields.of(reply),
            message.advertiseUrl())
        .write(out, format);
  }

  /**
   * Reads the next reply of a node.
   *
   * @param last the previous reply. Unchanged parts are reused, because replies are the most
   *     frequent message that a loaded leader decodes
   */
  public static SentReply read(ByteBuf in, SentReply last) {
    Reply before = last.reply();
    int format = Formats.readFormat(in);
    Reply.Verdict verdict = verdict(need(in, 1).readUnsignedByte());
    ProcessIdentity process = Bytes.readProcess(in, before.process());
    Leadership entered = Bytes.readLeadership(in, before.leadership());
    Leadership votedFor = Bytes.readLeadership(in, before.votedFor());
    need(in, 41);
    long appliedVersion = Bytes.readNumber(in, "applied version");
    long lastVersion = Bytes.readNumber(in, "last version");
    int flags = in.readByte();
    long readLeaseLeftNanos = in.readLong();
    Reply.Install install = readInstall(in, before.install());
    VersionRanges acknowledged = readRanges(in);
    String nodeId = Bytes.readText(in, last.nodeId());
    PeerFields fields = PeerFields.read(in, format);
    ClusterSettings settings = fields.settings();
    return new SentReply(
        new Reply(
            verdict,
            process,
            entered,
            votedFor,
            appliedVersion,
            lastVersion,
            (flags & 1) != 0,
            (flags & 2) != 0,
            (flags & 4) != 0,
            (flags & 8) != 0,
            readLeaseLeftNanos,
            install,
            acknowledged,
            fields.members(),
            fields.policy(),
            settings == null ? null : settings.with(fields.zones().settings()),
            fields.marks(),
            fields.zones().zone(),
            (flags & 16) != 0,
            diskSpeed(flags >> DISK_SPEED_SHIFT & 3)),
        nodeId,
        fields.sentMillis(),
        fields.automaticFailover(),
        fields.advertiseUrl());
  }

  private static Reply.Install readInstall(ByteBuf in, Reply.Install last) {
    long attempt = in.readLong();
    int nextNumber = in.readInt();
    return attempt == last.attempt() && nextNumber == last.nextNumber()
        ? last
        : new Reply.Install(attempt, nextNumber);
  }

  private static VersionRanges readRanges(ByteBuf in) {
    int count = in.readInt();
    check(count >= 0 && count <= in.readableBytes() / RANGE_BYTES, "ranges", count);
    VersionRanges ranges = new VersionRanges();
    for (int i = 0; i < count; i++) {
      long first = in.readLong();
      long last = in.readLong();
      check(first > 0, "first of a range", first);
      check(last >= first, "last of a range", last);
      ranges.add(first, last);
    }
    return ranges;
  }

  private static int code(DiskSpeed speed) {
    return switch (speed) {
      case NORMAL -> 0;
      case REDUCED -> 1;
      case SLOW -> 2;
      case STALLING -> 3;
    };
  }

  private static DiskSpeed diskSpeed(int code) {
    return switch (code) {
      case 0 -> DiskSpeed.NORMAL;
      case 1 -> DiskSpeed.REDUCED;
      case 2 -> DiskSpeed.SLOW;
      default -> DiskSpeed.STALLING;
    };
  }

  private static int code(Reply.Verdict verdict, int format) {
    return switch (verdict) {
      case ACCEPTED -> 0;
      case WRONG_PROCESS -> 1;
      case OTHER_LEADERSHIP -> 2;
      case UNEXPECTED_CHUNK -> 3;
      case BLOCKED_BY_READ_LEASE -> 4;
      case MIN_WRITE_QUORUM_MISMATCH -> 5;
      case READ_LEASE_MISMATCH -> 7;
      case FULL -> 6;
      case STALE_MEMBERSHIP -> Formats.supportsMembershipChanges(format) ? 8 : 2;
    };
  }

  private static Reply.Verdict verdict(int code) {
    return switch (code) {
      case 0 -> Reply.Verdict.ACCEPTED;
      case 1 -> Reply.Verdict.WRONG_PROCESS;
      case 2 -> Reply.Verdict.OTHER_LEADERSHIP;
      case 3 -> Reply.Verdict.UNEXPECTED_CHUNK;
      case 4 -> Reply.Verdict.BLOCKED_BY_READ_LEASE;
      case 5 -> Reply.Verdict.MIN_WRITE_QUORUM_MISMATCH;
      case 7 -> Reply.Verdict.READ_LEASE_MISMATCH;
      case 6 -> Reply.Verdict.FULL;
      case 8 -> Reply.Verdict.STALE_MEMBERSHIP;
      default -> throw new CorruptedFrameException("replication format: verdict is " + code);
    };
  }
}
