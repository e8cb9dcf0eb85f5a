package io.quorate.peer.format;

import static io.quorate.peer.format.Bytes.check;
import static io.quorate.peer.format.Bytes.need;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.message.Acknowledgement;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.HeartbeatReply.News;
import io.quorate.core.message.Holdings;
import io.quorate.core.message.LeaderHealth;
import io.quorate.core.message.PlainReply;
import io.quorate.core.message.QuorumMarks;
import io.quorate.core.message.Reply;
import io.quorate.core.message.ReportedPolicy;
import io.quorate.core.message.Responder;
import io.quorate.core.message.VoteReply;
import org.jspecify.annotations.Nullable;

/**
 * A node's reply to every message from another node but a pull, built from the pieces of {@link
 * Bytes}. All kinds of {@link Reply} have this layout, with zeros where a kind lacks a part. The
 * bytes do not name the kind, so the reader takes it from its request. A vote has its salvageable
 * version as the only range.
 *
 * <pre>
 *  reply     u8 format | u8 verdict | process | leadership entered | leadership voted for
 *            | i64 applied version | i64 last version | u8 flags (1 complete, 2 leading,
 *            4 candidate, 8 removed, 16 full disk, 32 x disk speed, 128 diverged data)
 *            | i64 read lease left ns | i64 attempt of the incoming snapshot | i32 its next chunk
 *            | i32 count | acknowledged range ... | text node id | fields
 *
 *  range     i64 first version | i64 last version
 *
 *  disk speed  0 normal, 1 reduced, 2 slow, 3 stalling
 *
 *  verdict   0 accepted, 1 other process, 2 other leadership, 3 other snapshot, 4 read lease,
 *            5 other min quorum, 6 full, 7 other read lease, 8 other members
 * </pre>
 */
public final class ReplyFormat {

  private static final int RANGE_BYTES = 2 * Long.BYTES;
  private static final int INTACT = 1;
  private static final int LEADING = 2;
  private static final int CANDIDATE = 4;
  private static final int REMOVED = 8;
  private static final int DISK_FULL = 16;
  private static final int DISK_SPEED_SHIFT = 5;
  private static final int DIVERGED = 128;

  /** The placeholder for the previous reply, before a node's first. */
  public static final SentReply<Reply> NONE =
      new SentReply<>(
          new PlainReply(
              Reply.Verdict.ACCEPTED,
              Reply.Role.FOLLOWER,
              new Responder(
                  ProcessIdentity.NONE, Holdings.through(Leadership.NONE, 0), Leadership.NONE, 0)),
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
  public record SentReply<R extends Reply>(
      R reply,
      String nodeId,
      long sentMillis,
      @Nullable Boolean automaticFailover,
      @Nullable String advertiseUrl) {}

  /** The kind of reply that a request gets. */
  public static final class Kind<R extends Reply> {
    public static final Kind<HeartbeatReply> HEARTBEAT = new Kind<>(ReplyFormat::heartbeatReply);
    public static final Kind<VoteReply> VOTE = new Kind<>(ReplyFormat::voteReply);
    public static final Kind<Reply> APPEND = new Kind<>(ReplyFormat::appendReply);
    public static final Kind<Reply> PLAIN =
        new Kind<>(
            (verdict, flags, responder, ranges, fields) ->
                new PlainReply(verdict, role(flags), responder));

    private final Assembler<R> assembler;

    private Kind(Assembler<R> assembler) {
      this.assembler = assembler;
    }
  }

  /** Builds a reply from those of the decoded parts that its kind has. */
  private interface Assembler<R extends Reply> {
    R assemble(
        Reply.Verdict verdict,
        int flags,
        Responder responder,
        VersionRanges ranges,
        PeerFields fields);
  }

  public static void write(ByteBuf out, SentReply<?> message) {
    Reply reply = message.reply();
    out.writeByte(Formats.CURRENT).writeByte(code(reply.verdict()));
    Bytes.writeProcess(out, reply.process());
    Bytes.writeLeadership(out, reply.leadership());
    Bytes.writeLeadership(out, reply.votedFor());
    out.writeLong(reply.appliedVersion()).writeLong(reply.lastVersion());
    out.writeByte(flags(reply));
    out.writeLong(reply.readLeaseLeftNanos());
    out.writeLong(reply.install().attempt()).writeInt(reply.install().nextNumber());
    writeRanges(out, reply);
    Bytes.writeText(out, message.nodeId());
    fields(message).write(out);
  }

  private static int flags(Reply reply) {
    int flags =
        (reply.intact() ? INTACT : 0)
            | (reply.leading() ? LEADING : 0)
            | (reply.candidate() ? CANDIDATE : 0);
    if (reply instanceof HeartbeatReply heartbeat) {
      flags |=
          (heartbeat.removed() ? REMOVED : 0)
              | (heartbeat.machine().diskFull() ? DISK_FULL : 0)
              | (heartbeat.machine().diverged() ? DIVERGED : 0)
              | code(heartbeat.machine().diskSpeed()) << DISK_SPEED_SHIFT;
    }
    return flags;
  }

  private static void writeRanges(ByteBuf out, Reply reply) {
    if (reply instanceof Acknowledgement acknowledgement) {
      VersionRanges versions = acknowledgement.versions();
      out.writeInt(versions.size());
      for (int range = 0; range < versions.size(); range++) {
        out.writeLong(versions.first(range)).writeLong(versions.last(range));
      }
    } else if (reply instanceof VoteReply vote && vote.salvageableVersion() > 0) {
      out.writeInt(1).writeLong(vote.salvageableVersion()).writeLong(vote.salvageableVersion());
    } else {
      out.writeInt(0);
    }
  }

  private static PeerFields fields(SentReply<?> message) {
    ReportedPolicy stored = null;
    Membership members = null;
    QuorumMarks marks = QuorumMarks.NONE;
    HeartbeatReply.Machine machine = HeartbeatReply.Machine.UNREPORTED;
    if (message.reply() instanceof HeartbeatReply heartbeat) {
      stored = heartbeat.stored();
      members = heartbeat.newerMembers();
      marks = heartbeat.marks();
      machine = heartbeat.machine();
    } else if (message.reply() instanceof VoteReply vote) {
      stored = vote.stored();
    }
    ClusterSettings settings = stored == null ? null : stored.settings();
    return new PeerFields(
        message.sentMillis(),
        message.automaticFailover(),
        LeaderInfo.UNKNOWN_INDEX,
        false,
        null,
        members,
        stored == null ? null : stored.policy(),
        LeaderHealth.UNREPORTED,
        settings,
        marks,
        ZoneFields.ofReply(machine.zone(), settings),
        message.advertiseUrl(),
        /* committedVersion= */ 0);
  }

  /**
   * Reads the next reply of a node.
   *
   * @param last the previous reply. Unchanged parts are reused, because replies are the most
   *     frequent message that a loaded leader decodes
   */
  public static <R extends Reply> SentReply<R> read(ByteBuf in, Kind<R> kind, SentReply<?> last) {
    Reply before = last.reply();
    Formats.readFormat(in);
    Reply.Verdict verdict = verdict(need(in, 1).readUnsignedByte());
    ProcessIdentity process = Bytes.readProcess(in, before.process());
    Leadership entered = Bytes.readLeadership(in, before.leadership());
    Leadership votedFor = Bytes.readLeadership(in, before.votedFor());
    need(in, 41);
    long appliedVersion = Bytes.readNumber(in, "applied version");
    long lastVersion = Bytes.readNumber(in, "last version");
    int flags = in.readByte();
    long readLeaseLeftNanos = in.readLong();
    Holdings.Install install = readInstall(in, before.install());
    VersionRanges ranges = readRanges(in);
    String nodeId = Bytes.readText(in, last.nodeId());
    PeerFields fields = PeerFields.read(in);
    var holdings =
        new Holdings(entered, appliedVersion, lastVersion, (flags & INTACT) != 0, install);
    var responder = new Responder(process, holdings, votedFor, readLeaseLeftNanos);
    return new SentReply<>(
        kind.assembler.assemble(verdict, flags, responder, ranges, fields),
        nodeId,
        fields.sentMillis(),
        fields.automaticFailover(),
        fields.advertiseUrl());
  }

  private static HeartbeatReply heartbeatReply(
      Reply.Verdict verdict,
      int flags,
      Responder responder,
      VersionRanges ranges,
      PeerFields fields) {
    var machine =
        new HeartbeatReply.Machine(
            fields.zones().zone(),
            (flags & DISK_FULL) != 0,
            diskSpeed(flags >> DISK_SPEED_SHIFT & 3),
            (flags & DIVERGED) != 0);
    return new HeartbeatReply(
        verdict, role(flags), responder, policy(fields), machine, news(flags, fields));
  }

  private static VoteReply voteReply(
      Reply.Verdict verdict,
      int flags,
      Responder responder,
      VersionRanges ranges,
      PeerFields fields) {
    long salvageable = ranges.size() == 0 ? 0 : ranges.last(ranges.size() - 1);
    return new VoteReply(verdict, role(flags), responder, policy(fields), salvageable);
  }

  private static Reply appendReply(
      Reply.Verdict verdict,
      int flags,
      Responder responder,
      VersionRanges ranges,
      PeerFields fields) {
    return verdict == Reply.Verdict.ACCEPTED
        ? new Acknowledgement(responder, ranges)
        : new PlainReply(verdict, role(flags), responder);
  }

  private static Reply.Role role(int flags) {
    if ((flags & LEADING) != 0) {
      return Reply.Role.LEADER;
    }
    return (flags & CANDIDATE) != 0 ? Reply.Role.CANDIDATE : Reply.Role.FOLLOWER;
  }

  private static @Nullable ReportedPolicy policy(PeerFields fields) {
    QuorumPolicy policy = fields.policy();
    ClusterSettings settings = fields.settings();
    return policy == null
        ? null
        : new ReportedPolicy(
            policy, settings == null ? null : settings.with(fields.zones().settings()));
  }

  private static News news(int flags, PeerFields fields) {
    boolean removed = (flags & REMOVED) != 0;
    if (removed || fields.members() != null) {
      return new News.ForProber(removed, fields.members());
    }
    return fields.marks().isEmpty() ? new News.None() : new News.ForLeader(fields.marks());
  }

  private static Holdings.Install readInstall(ByteBuf in, Holdings.Install last) {
    long attempt = in.readLong();
    int nextNumber = in.readInt();
    return attempt == last.attempt() && nextNumber == last.nextNumber()
        ? last
        : new Holdings.Install(attempt, nextNumber);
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

  private static int code(Reply.Verdict verdict) {
    return switch (verdict) {
      case ACCEPTED -> 0;
      case WRONG_PROCESS -> 1;
      case OTHER_LEADERSHIP -> 2;
      case SEND_AGAIN -> 3;
      case BLOCKED_BY_READ_LEASE -> 4;
      case MIN_WRITE_QUORUM_MISMATCH -> 5;
      case READ_LEASE_MISMATCH -> 7;
      case FULL -> 6;
      case STALE_MEMBERSHIP -> 8;
    };
  }

  private static Reply.Verdict verdict(int code) {
    return switch (code) {
      case 0 -> Reply.Verdict.ACCEPTED;
      case 1 -> Reply.Verdict.WRONG_PROCESS;
      case 2 -> Reply.Verdict.OTHER_LEADERSHIP;
      case 3 -> Reply.Verdict.SEND_AGAIN;
      case 4 -> Reply.Verdict.BLOCKED_BY_READ_LEASE;
      case 5 -> Reply.Verdict.MIN_WRITE_QUORUM_MISMATCH;
      case 7 -> Reply.Verdict.READ_LEASE_MISMATCH;
      case 6 -> Reply.Verdict.FULL;
      case 8 -> Reply.Verdict.STALE_MEMBERSHIP;
      default -> throw new CorruptedFrameException("replication format: verdict is " + code);
    };
  }
}
