package io.quorate.peer.format;

import static io.quorate.peer.format.Bytes.check;
import static io.quorate.peer.format.Bytes.need;

import io.netty.buffer.ByteBuf;
import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.ZoneSettings;
import java.util.ArrayList;
import java.util.List;

/**
 * A cluster's membership in messages between nodes. A node is an index among the URLs; the largest
 * value of the field means none.
 *
 * <pre>
 *  settings i32 write quorum | i64 min delay ns | i64 max delay ns
 *  members  settings | u16 index of the receiver | u16 count | text node url ... | config
 *  config   i64 epoch | i64 incoming | i64 outgoing | u8 learner | u8 replaced
 *  policy   i64 epoch | i64 sequence | u8 minimum | u8 mode (0 fixed, 1 automatic, 2 lowered)
 *           | u8 automatic default
 * </pre>
 */
final class MembersFormat {

  private static final int NO_NODE = 0xffff;
  private static final int CONFIG_BYTES = 26;

  private static final int POLICY_BYTES = 19;
  private static final int SETTINGS_BYTES = 20;

  private MembersFormat() {}

  static void write(ByteBuf out, QuorumPolicy policy) {
    out.writeLong(policy.epoch()).writeLong(policy.sequence()).writeByte(policy.minimum());
    out.writeByte(policy.mode().code()).writeBoolean(policy.automaticDefault());
  }

  static QuorumPolicy readPolicy(ByteBuf in) {
    long epoch = Bytes.readNumber(need(in, POLICY_BYTES), "epoch");
    long sequence = Bytes.readNumber(in, "sequence of the policy");
    int minimum = in.readUnsignedByte();
    check(minimum < Long.SIZE && (minimum > 0 || epoch == 0), "minimum write quorum", minimum);
    int mode = in.readUnsignedByte();
    check(QuorumPolicy.Mode.of(mode).isPresent(), "mode of the minimum", mode);
    return new QuorumPolicy(
        epoch, sequence, minimum, QuorumPolicy.Mode.of(mode).orElseThrow(), in.readBoolean());
  }

  static void write(ByteBuf out, Membership members) {
    write(out, members.settings());
    writeUrls(out, members);
    write(out, members.config());
  }

  static void write(ByteBuf out, ClusterSettings settings) {
    out.writeInt(settings.writeQuorum());
    out.writeLong(settings.minDelayNanos()).writeLong(settings.maxDelayNanos());
  }

  static ClusterSettings readSettings(ByteBuf in) {
    int writeQuorum = need(in, SETTINGS_BYTES).readInt();
    Bytes.checkQuorum(writeQuorum);
    long minDelayNanos = Bytes.readNumber(in, "minimum delay");
    long maxDelayNanos = Bytes.readNumber(in, "maximum delay");
    check(minDelayNanos <= maxDelayNanos, "minimum delay", minDelayNanos);
    return new ClusterSettings(writeQuorum, minDelayNanos, maxDelayNanos, ZoneSettings.NONE);
  }

  /** Writes the receiver's index and the URLs of all nodes. */
  static void writeUrls(ByteBuf out, Membership members) {
    out.writeShort(members.self()).writeShort(members.urls().size());
    members.urls().forEach(url -> Bytes.writeText(out, url));
  }

  static void write(ByteBuf out, JointConfig config) {
    out.writeLong(config.epoch()).writeLong(config.incoming()).writeLong(config.outgoing());
    out.writeByte(config.learner()).writeByte(config.replaced());
  }

  static JointConfig readConfig(ByteBuf in) {
    need(in, CONFIG_BYTES);
    return new JointConfig(
        Bytes.readNumber(in, "epoch"), in.readLong(), in.readLong(), in.readByte(), in.readByte());
  }

  /** Reads what {@link #write(ByteBuf, Membership)} has written. */
  static Membership read(ByteBuf in) {
    Membership members = readUrls(in, readSettings(in));
    return with(members, readConfig(in));
  }

  /** Validates a voter configuration that was read, and combines it with the members. */
  static Membership with(Membership members, JointConfig config) {
    for (int node : new int[] {config.learner(), config.replaced()}) {
      check(node >= JointConfig.NO_NODE && node < members.urls().size(), "node index", node);
    }
    long all = JointConfig.initial(members.urls().size()).incoming();
    for (long voters : new long[] {config.incoming(), config.outgoing()}) {
      check(voters != 0 && (voters & ~all) == 0, "set of voters", voters);
    }
    check(
        !JointConfig.contains(config.incoming(), config.learner()),
        "voting learner",
        config.learner());
    return members.with(config);
  }

  /** Reads what {@link #writeUrls} has written. */
  static Membership readUrls(ByteBuf in, ClusterSettings settings) {
    int self = need(in, 4).readUnsignedShort();
    int count = in.readUnsignedShort();
    check(self < count || self == NO_NODE, "node index", self);
    check(count > 0 && count <= Long.SIZE, "number of nodes", count);
    List<String> urls = new ArrayList<>();
    for (int left = count; left > 0; left--) {
      String url = Bytes.readText(in);
      check(url.contains("://"), "index of a URL without a scheme", urls.size());
      urls.add(url);
    }
    return new Membership(
        urls,
        self == NO_NODE ? JointConfig.NO_NODE : self,
        settings.writeQuorum(),
        settings.minDelayNanos(),
        settings.maxDelayNanos());
  }
}
