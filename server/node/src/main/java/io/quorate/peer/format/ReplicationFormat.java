package io.quorate.peer.format;

import static io.quorate.peer.format.Bytes.check;
import static io.quorate.peer.format.Bytes.checkEnd;
import static io.quorate.peer.format.Bytes.need;

import io.netty.buffer.ByteBuf;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.message.Append;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.Heartbeat.SharedSettings;
import io.quorate.core.message.LeaderHealth;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.LeaderHeartbeat.Floors;
import io.quorate.core.message.LeaderHeartbeat.Mandate;
import io.quorate.core.message.LeaderHeartbeat.Origin;
import io.quorate.core.message.LeaderHeartbeat.Progress;
import io.quorate.core.message.Probe;
import io.quorate.core.message.Pull;
import io.quorate.core.message.QuorumMarks;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteRequest;
import java.util.ArrayList;
import java.util.List;

/**
 * The bodies of {@code POST /v1/replication/...} and of their responses, built from the pieces of
 * {@link Bytes} and {@link ReplyFormat}. Each begins with one byte, its {@linkplain Formats
 * format}. A format that this release does not support is rejected, and so is anything too short or
 * too long. The path of a heartbeat is {@code hello}, and that of a vote request is {@value #VOTE}.
 *
 * <pre>
 *  heartbeat u8 format | leadership | process | i64 base
 *            | u8 flags (1 elected, 2 unclean; 4, 8 and 16 are ignored, because 2.0 sets them)
 *            | i64 last version | i64 confirmed version | i64 tombstone floor | i64 receipt floor
 *            | i32 min quorum | i64 read lease ns | text leader id | text leader url | i32 write quorum
 *            | i64 min delay ns | i64 max delay ns
 *            | u16 index of the receiver | u16 count | text node url ... | fields
 *
 *  append    u8 format | leadership | process | i64 confirmed version | i64 tombstone floor
 *            | mutations
 *
 *  snapshot  u8 format | snapshot head | process | i32 number | u8 last | mutations
 *  pulled    the response to a pull: the same, or nothing if the node does not send its data
 *
 *  vote      u8 format | leadership of the candidate | leadership released | u8 force
 *            | i32 min quorum | i64 read lease ns | i64 epoch of the voter configuration
 *
 *  pull      u8 format | leadership of the candidate | process | i64 attempt | i32 number
 *            | i64 since | u8 takes writes
 *
 *  invite    u8 format | leadership that ends
 *
 *  ping      without a format; the body is ignored, and the response is empty
 *
 *  head      leadership | i64 attempt | i64 version | i64 since | i64 tombstone floor
 *            | u8 includes every write | epoch
 *  epoch     leadership | i64 base | u8 flags (1 own, 2 unclean) | u8 count | ancestor ...
 *  ancestor  leadership | i64 through
 * </pre>
 */
public final class ReplicationFormat {

  /** Size of all that comes before the mutations of an append. */
  public static final int APPEND_HEAD_BYTES = 49;

  public static final String HEARTBEAT = "hello";
  public static final String APPEND = "append";
  public static final String SNAPSHOT = "snapshot";
  public static final String VOTE = "grant";
  public static final String PULL = "pull";
  public static final String INVITE = "invite";
  public static final String PING = "ping";

  private ReplicationFormat() {}

  /**
   * Whether a candidate may send this request, so that the response includes the cluster's time and
   * ID.
   */
  public static boolean isElectionRequest(String path) {
    return path.equals(HEARTBEAT) || path.equals(VOTE);
  }

  /**
   * A heartbeat and the leader's description of itself.
   *
   * @param sentMillis the cluster's time when the heartbeat was sent; 0 if the leader omits the
   *     field
   */
  public record HeartbeatMessage(Heartbeat heartbeat, LeaderInfo leaderInfo, long sentMillis) {}

  public static void writeHeartbeat(ByteBuf out, HeartbeatMessage message) {
    LeaderHeartbeat heartbeat = onTheWire(message.heartbeat());
    LeaderInfo leaderInfo = message.leaderInfo();
    Membership members = leaderInfo.members();
    out.writeByte(Formats.CURRENT);
    Bytes.writeLeadership(out, heartbeat.leadership());
    Bytes.writeProcess(out, heartbeat.process());
    out.writeLong(heartbeat.mandate().startVersion());
    out.writeByte(flags(heartbeat.elected(), heartbeat.unclean()));
    out.writeLong(heartbeat.progress().lastVersion())
        .writeLong(heartbeat.progress().confirmedVersion());
    out.writeLong(heartbeat.floors().tombstoneFloor()).writeLong(heartbeat.floors().receiptFloor());
    out.writeInt(heartbeat.settings().initialMinimum());
    out.writeLong(heartbeat.settings().readLeaseNanos());
    Bytes.writeText(out, leaderInfo.id());
    Bytes.writeText(out, leaderInfo.url());
    out.writeInt(members.writeQuorum());
    out.writeLong(members.minDelayNanos()).writeLong(members.maxDelayNanos());
    MembersFormat.writeUrls(out, members);
    new PeerFields(
            message.sentMillis(),
            leaderInfo.automaticFailover(),
            leaderInfo.index(),
            leaderInfo.encrypted(),
            members.config().epoch() == 0 ? null : members.config(),
            null,
            members.policy().isSet() ? members.policy() : null,
            heartbeat.health(),
            null,
            heartbeat.marks(),
            ZoneFields.of(members),
            /* advertiseUrl= */ null,
            heartbeat.progress().committedVersion())
        .write(out);
  }

  /** A probe has the layout of a leader's heartbeat, with no leadership and zeros for the rest. */
  private static LeaderHeartbeat onTheWire(Heartbeat heartbeat) {
    if (!(heartbeat instanceof Probe probe)) {
      return (LeaderHeartbeat) heartbeat;
    }
    return new LeaderHeartbeat(
        new Mandate(Leadership.NONE, 0, Origin.FOUNDED),
        ProcessIdentity.NONE,
        Progress.NONE,
        Floors.NONE,
        probe.settings(),
        LeaderHealth.UNREPORTED.withShortOfQuorum(probe.takeover()),
        QuorumMarks.NONE);
  }

  private static Origin origin(int heartbeatFlags) {
    if ((heartbeatFlags & 1) == 0) {
      return Origin.FOUNDED;
    }
    return (heartbeatFlags & 2) == 0 ? Origin.ELECTED : Origin.ELECTED_UNCLEAN;
  }

  private static int flags(boolean first, boolean second) {
    return (first ? 1 : 0) | (second ? 2 : 0);
  }

  public static HeartbeatMessage readHeartbeat(ByteBuf in) {
    Leadership leadership = Bytes.readLeadership(body(in));
    ProcessIdentity process = Bytes.readProcess(in);
    need(in, 53);
    long base = Bytes.readNumber(in, "start version");
    int flags = in.readByte();
    var mandate = new Mandate(leadership, base, origin(flags));
    var progress =
        Progress.assignedThrough(Bytes.readNumber(in, "last version"))
            .confirmedThrough(Bytes.readNumber(in, "confirmed version"));
    var floors =
        Floors.NONE
            .withTombstoneFloor(Bytes.readNumber(in, "tombstone floor"))
            .withReceiptFloor(Bytes.readNumber(in, "receipt floor"));
    var shared = new SharedSettings(in.readInt(), in.readLong());
    String id = Bytes.readText(in);
    String url = Bytes.readText(in);
    Membership members = MembersFormat.readUrls(in, MembersFormat.readSettings(in));
    PeerFields fields = PeerFields.read(in);
    JointConfig config = fields.config();
    Membership configured = config == null ? members : MembersFormat.with(members, config);
    QuorumPolicy policy = fields.policy();
    Heartbeat heartbeat =
        leadership.equals(Leadership.NONE)
            ? new Probe(shared, /* takeover= */ fields.health().shortOfQuorum())
            : new LeaderHeartbeat(
                mandate,
                process,
                progress.committedThrough(fields.committedVersion()),
                floors,
                shared,
                fields.health(),
                fields.marks());
    return new HeartbeatMessage(
        heartbeat,
        new LeaderInfo(
            id,
            url,
            fields.zones().applyTo(policy == null ? configured : configured.with(policy)),
            fields.automaticFailover(),
            fields.leader(),
            fields.encrypted()),
        fields.sentMillis());
  }

  /**
   * Writes an append without its mutations, which are the same for every follower and written
   * separately.
   */
  public static void writeAppendHead(ByteBuf out, Append append) {
    out.writeByte(Formats.CURRENT);
    Bytes.writeLeadership(out, append.leadership());
    Bytes.writeProcess(out, append.process());
    out.writeLong(append.confirmedVersion()).writeLong(append.tombstoneFloor());
  }

  public static Append readAppend(ByteBuf in) {
    Leadership leadership = Bytes.readLeadership(body(in));
    ProcessIdentity process = Bytes.readProcess(in);
    need(in, 16);
    long confirmedVersion = Bytes.readNumber(in, "confirmed version");
    long tombstoneFloor = Bytes.readNumber(in, "tombstone floor");
    Append append =
        new Append(leadership, process, confirmedVersion, tombstoneFloor, Bytes.readMutations(in));
    checkEnd(in);
    return append;
  }

  public static void writeSnapshot(ByteBuf out, SnapshotChunk chunk) {
    out.writeByte(Formats.CURRENT);
    writeHead(out, chunk.head());
    Bytes.writeProcess(out, chunk.process());
    out.writeInt(chunk.number()).writeByte(chunk.last() ? 1 : 0);
    Bytes.writeMutations(out, chunk.mutations());
  }

  private static void writeHead(ByteBuf out, SnapshotHead head) {
    Bytes.writeLeadership(out, head.leadership());
    out.writeLong(head.attempt()).writeLong(head.version()).writeLong(head.since());
    out.writeLong(head.tombstoneFloor()).writeByte(head.everyWrite() ? 1 : 0);
    EpochState epochState = head.epochState();
    Bytes.writeLeadership(out, epochState.leadership());
    out.writeLong(epochState.startVersion())
        .writeByte(flags(epochState.ledBySelf(), epochState.unclean()));
    out.writeByte(epochState.ancestors().size());
    for (EpochState.Ancestor ancestor : epochState.ancestors()) {
      Bytes.writeLeadership(out, ancestor.leadership());
      out.writeLong(ancestor.through());
    }
  }

  public static SnapshotChunk readSnapshot(ByteBuf in) {
    SnapshotHead head = readHead(body(in));
    ProcessIdentity process = Bytes.readProcess(in);
    need(in, 5);
    int number = in.readInt();
    boolean last = in.readByte() != 0;
    List<Mutation> mutations = Bytes.readMutations(in);
    checkEnd(in);
    return new SnapshotChunk(head, process, number, last, mutations);
  }

  private static SnapshotHead readHead(ByteBuf in) {
    Leadership leadership = Bytes.readLeadership(in);
    need(in, 33);
    long attempt = in.readLong();
    long version = Bytes.readNumber(in, "version");
    long since = Bytes.readNumber(in, "base version");
    long tombstoneFloor = Bytes.readNumber(in, "tombstone floor");
    boolean everyWrite = in.readByte() != 0;
    return new SnapshotHead(
        leadership, attempt, version, since, tombstoneFloor, readEpochState(in), everyWrite);
  }

  private static EpochState readEpochState(ByteBuf in) {
    Leadership leadership = Bytes.readLeadership(in);
    need(in, 10);
    long base = Bytes.readNumber(in, "start version");
    int flags = in.readByte();
    int count = in.readUnsignedByte();
    check(count <= EpochState.MAX_ANCESTORS, "ancestors", count);
    List<EpochState.Ancestor> ancestors = new ArrayList<>();
    for (int left = count; left > 0; left--) {
      Leadership ancestor = Bytes.readLeadership(in);
      ancestors.add(new EpochState.Ancestor(ancestor, need(in, 8).readLong()));
    }
    return new EpochState(leadership, base, (flags & 1) != 0, (flags & 2) != 0, ancestors);
  }

  public static void writeVoteRequest(ByteBuf out, VoteRequest request) {
    out.writeByte(Formats.CURRENT);
    Bytes.writeLeadership(out, request.proposed());
    Bytes.writeLeadership(out, request.resigned());
    out.writeByte(request.force() ? 1 : 0).writeInt(request.initialMinimum());
    out.writeLong(request.readLeaseNanos());
    out.writeLong(request.membersEpoch());
  }

  public static VoteRequest readVoteRequest(ByteBuf in) {
    Leadership candidate = Bytes.readLeadership(body(in));
    Leadership released = Bytes.readLeadership(in);
    need(in, 21);
    boolean force = in.readByte() != 0;
    int minWriteQuorum = in.readInt();
    long readLeaseNanos = in.readLong();
    long membersEpoch = in.readLong();
    checkEnd(in);
    return new VoteRequest(
        candidate, released, force, minWriteQuorum, readLeaseNanos, membersEpoch);
  }

  public static void writePull(ByteBuf out, Pull pull) {
    out.writeByte(Formats.CURRENT);
    Bytes.writeLeadership(out, pull.leadership());
    Bytes.writeProcess(out, pull.process());
    out.writeLong(pull.attempt()).writeInt(pull.number()).writeLong(pull.since());
    out.writeBoolean(pull.takesWrites());
  }

  public static Pull readPull(ByteBuf in) {
    Leadership leadership = Bytes.readLeadership(body(in));
    ProcessIdentity process = Bytes.readProcess(in);
    need(in, 21);
    Pull pull =
        new Pull(
            leadership,
            process,
            in.readLong(),
            in.readInt(),
            Bytes.readNumber(in, "base version"),
            in.readBoolean());
    checkEnd(in);
    return pull;
  }

  public static void writeInvite(ByteBuf out, Leadership ending) {
    out.writeByte(Formats.CURRENT);
    Bytes.writeLeadership(out, ending);
  }

  public static Leadership readInvite(ByteBuf in) {
    Leadership ending = Bytes.readLeadership(body(in));
    checkEnd(in);
    return ending;
  }

  /** What follows the byte that names the format. */
  private static ByteBuf body(ByteBuf in) {
    Formats.readFormat(in);
    return in;
  }
}
