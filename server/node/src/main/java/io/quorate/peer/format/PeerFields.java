package io.quorate.peer.format;

import static io.quorate.peer.format.Bytes.checkEnd;
import static io.quorate.peer.format.Bytes.need;

import io.netty.buffer.ByteBuf;
import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.message.LeaderHealth;
import io.quorate.core.message.QuorumMarks;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Fields} of heartbeats, and of the replies to them and to vote requests: the cluster's
 * time when the message was sent ({@link io.quorate.core.Node#clusterMillis}), whether failover is
 * automatic, which member leads, whether the leader accepts only TLS connections, the voter
 * configuration of the nodes in the heartbeat, the sender's quorum policy and settings, the
 * leader's health, and, in a reply to a node that has missed a membership change, the complete
 * membership.
 *
 * <pre>
 *  time      u8 1 | u16 8 | i64 milliseconds since 1970
 *  failover  u8 2 | u16 1 | u8 1 automatic, 0 manual
 *  leader    u8 3 | u16 1 | u8 index among the members
 *  tls       u8 4 | u16 1 | u8 1
 *  config    u8 5 | u16   | config, as documented in {@link MembersFormat}
 *  members   u8 6 | u16   | members, as documented in {@link MembersFormat}
 *  policy    u8 7 | u16 19 | policy, as documented in {@link MembersFormat}
 *  health    u8 8 | u16 9  | i64 requested read lease ns | u8 flags (1 stalled, 2 short of its quorum,
 *            4 the receiver lags)
 *  settings  u8 9 | u16 20 | settings, as documented in {@link MembersFormat}; only in replies
 *  marks     u8 10 | u16   | leadership | (i64 epoch | i64 version) for w = 1, 2, ...
 *  zones     tags 11 to 13, as documented in {@link ZoneFields}
 *  url       u8 14 | u16   | text URL that the sender advertises to clients; only in replies
 *  committed u8 15 | u16 8 | i64 version of the leader's commit point; only in heartbeats
 *  reserved  tag 16
 * </pre>
 *
 * @param sentMillis 0 if the sender omits the field
 * @param automaticFailover null if the sender omits the field
 * @param leader {@link LeaderInfo#UNKNOWN_INDEX} if the sender omits the field
 * @param encrypted false if the sender omits the field
 * @param config null if the cluster still has its initial membership
 * @param members null if the sender omits the field
 * @param policy null if the sender omits the field
 * @param settings null if the sender omits the field
 * @param marks empty if the sender omits the field
 * @param advertiseUrl null if the sender omits the field
 * @param committedVersion 0 if the sender omits the field
 */
record PeerFields(
    long sentMillis,
    @Nullable Boolean automaticFailover,
    int leader,
    boolean encrypted,
    @Nullable JointConfig config,
    @Nullable Membership members,
    @Nullable QuorumPolicy policy,
    LeaderHealth health,
    @Nullable ClusterSettings settings,
    QuorumMarks marks,
    ZoneFields zones,
    @Nullable String advertiseUrl,
    long committedVersion) {

  private static final int TIME = 1;
  private static final int FAILOVER = 2;
  private static final int LEADER = 3;
  private static final int TLS = 4;
  private static final int CONFIG = 5;
  private static final int MEMBERS = 6;
  private static final int POLICY = 7;
  private static final int HEALTH = 8;
  private static final int SETTINGS = 9;
  private static final int MARKS = 10;
  private static final int URL = 14;
  private static final int COMMITTED = 15;

  private static final PeerFields NONE =
      new PeerFields(
          0,
          null,
          LeaderInfo.UNKNOWN_INDEX,
          false,
          null,
          null,
          null,
          LeaderHealth.UNREPORTED,
          null,
          QuorumMarks.NONE,
          ZoneFields.NONE,
          null,
          0);

  /** Writes the fields that are set. */
  void write(ByteBuf out) {
    if (sentMillis != 0) {
      Fields.write(out, TIME, value -> value.writeLong(sentMillis));
    }
    if (automaticFailover != null) {
      Fields.write(out, FAILOVER, value -> value.writeByte(automaticFailover ? 1 : 0));
    }
    if (leader != LeaderInfo.UNKNOWN_INDEX) {
      Fields.write(out, LEADER, value -> value.writeByte(leader));
    }
    if (encrypted) {
      Fields.write(out, TLS, value -> value.writeByte(1));
    }
    if (config != null) {
      Fields.write(out, CONFIG, value -> MembersFormat.write(value, config));
    }
    if (members != null) {
      Fields.write(out, MEMBERS, value -> MembersFormat.write(value, members));
    }
    if (policy != null) {
      Fields.write(out, POLICY, value -> MembersFormat.write(value, policy));
    }
    if (!health.equals(LeaderHealth.UNREPORTED)) {
      int flags =
          (health.stalled() ? 1 : 0)
              | (health.shortOfQuorum() ? 2 : 0)
              | (health.receiverLags() ? 4 : 0);
      Fields.write(out, HEALTH, value -> value.writeLong(health.readLeaseNanos()).writeByte(flags));
    }
    if (settings != null) {
      Fields.write(out, SETTINGS, value -> MembersFormat.write(value, settings));
    }
    if (!marks.isEmpty()) {
      Fields.write(out, MARKS, this::writeMarks);
    }
    zones.write(out);
    if (advertiseUrl != null) {
      Fields.write(out, URL, value -> Bytes.writeText(value, advertiseUrl));
    }
    if (committedVersion != 0) {
      Fields.write(out, COMMITTED, value -> value.writeLong(committedVersion));
    }
  }

  private void writeMarks(ByteBuf out) {
    Bytes.writeLeadership(out, marks.leadership());
    for (Revision mark : marks.through()) {
      out.writeLong(mark.epoch()).writeLong(mark.version());
    }
  }

  private static QuorumMarks readMarks(ByteBuf in) {
    Leadership leadership = Bytes.readLeadership(in);
    List<Revision> through = new ArrayList<>();
    while (in.isReadable()) {
      through.add(new Revision(need(in, 2 * Long.BYTES).readLong(), in.readLong()));
    }
    return new QuorumMarks(leadership, through);
  }

  /** Reads the rest of a message. */
  static PeerFields read(ByteBuf in) {
    if (!in.isReadable()) {
      return NONE;
    }
    FieldCollector collector = new FieldCollector();
    Fields.read(in, collector);
    return new PeerFields(
        collector.sentMillis,
        collector.automaticFailover,
        collector.leader,
        collector.encrypted,
        collector.votes,
        collector.members,
        collector.policy,
        collector.health,
        collector.settings,
        collector.marks,
        collector.zones,
        collector.advertiseUrl,
        collector.committedVersion);
  }

  private static LeaderHealth readHealth(ByteBuf in) {
    long readLeaseNanos = need(in, Long.BYTES + 1).readLong();
    int flags = in.readByte();
    return LeaderHealth.requesting(readLeaseNanos)
        .withStalled((flags & 1) != 0)
        .withShortOfQuorum((flags & 2) != 0)
        .withReceiverLagging((flags & 4) != 0);
  }

  private static final class FieldCollector implements Fields.Reader {

    private long sentMillis;
    private @Nullable Boolean automaticFailover;
    private int leader = LeaderInfo.UNKNOWN_INDEX;
    private boolean encrypted;
    private @Nullable JointConfig votes;
    private @Nullable Membership members;
    private @Nullable QuorumPolicy policy;
    private @Nullable ClusterSettings settings;
    private LeaderHealth health = LeaderHealth.UNREPORTED;
    private QuorumMarks marks = QuorumMarks.NONE;
    private ZoneFields zones = ZoneFields.NONE;
    private @Nullable String advertiseUrl;
    private long committedVersion;

    @Override
    public void read(int tag, ByteBuf value) {
      switch (tag) {
        case TIME -> sentMillis = need(value, Long.BYTES).readLong();
        case FAILOVER -> automaticFailover = need(value, 1).readByte() != 0;
        case LEADER -> leader = need(value, 1).readUnsignedByte();
        case TLS -> encrypted = need(value, 1).readByte() != 0;
        case CONFIG -> votes = MembersFormat.readConfig(value);
        case MEMBERS -> members = MembersFormat.read(value);
        case POLICY -> policy = MembersFormat.readPolicy(value);
        case SETTINGS -> settings = MembersFormat.readSettings(value);
        case HEALTH -> health = readHealth(value);
        case URL -> advertiseUrl = Bytes.readText(value);
        case COMMITTED ->
            committedVersion = Bytes.readNumber(need(value, Long.BYTES), "committed version");
        case MARKS -> marks = readMarks(value);
        case ZoneFields.ZONE -> zones = zones.readZone(value);
        case ZoneFields.SETTINGS -> zones = zones.readSettings(value);
        case ZoneFields.LABELS -> zones = zones.readLabels(value);
        default -> {
          return; // a field of another release
        }
      }
      checkEnd(value);
    }
  }
}
