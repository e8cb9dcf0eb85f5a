package io.quorate.log.record;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.EpochState.Ancestor;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.data.Zoning;
import io.quorate.core.state.StateHead;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the core's records. Big-endian; a flag is one byte, 0 or 1.
 *
 * <pre>
 *  leadership  epoch i64 | id i64
 *  epoch state leadership | base i64 | own flag | unclean flag | ancestors i32 | ancestor ...
 *  ancestor    leadership | through i64
 *  membership  self i32 | write quorum i32 | min delay i64 | max delay i64 |
 *              urls i32 | url ... | config, only after a membership change or before a policy |
 *              policy, if there is one or zones follow | zones, if any are used
 *  zones       write zones i32 | leader zone | the zone of each url ...
 *  config      epoch i64 | incoming i64 | outgoing i64 | learner i32 | replaced i32
 *  policy      epoch i64 | sequence i64 | minimum i32 | mode i32 | automatic default flag
 *  url, zone   bytes i32 | UTF-8
 *  snapshot    leadership | attempt i64 | version i64 | since i64 | tombstone floor i64 |
 *  head        epoch state
 *  state head  epoch state | voted-for leadership | last version i64 | applied version i64 |
 *              ranges i32 | range ... | tombstone floor i64 | complete flag |
 *              has membership flag | membership
 *  range       first i64 | last i64
 * </pre>
 */
public final class RecordCodec {

  private RecordCodec() {}

  static void write(GrowableBuffer out, Leadership leadership) {
    out.i64(leadership.epoch()).i64(leadership.id());
  }

  static Leadership leadership(ByteBuffer in) {
    return new Leadership(in.getLong(), in.getLong());
  }

  static void write(GrowableBuffer out, EpochState epochState) {
    write(out, epochState.leadership());
    out.i64(epochState.startVersion())
        .flag(epochState.ledBySelf())
        .flag(epochState.unclean())
        .i32(epochState.ancestors().size());
    for (Ancestor ancestor : epochState.ancestors()) {
      write(out, ancestor.leadership());
      out.i64(ancestor.through());
    }
  }

  static EpochState epochState(ByteBuffer in) {
    Leadership leadership = leadership(in);
    long base = in.getLong();
    boolean own = flag(in);
    boolean unclean = flag(in);
    int count = in.getInt();
    List<Ancestor> ancestors = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      ancestors.add(new Ancestor(leadership(in), in.getLong()));
    }
    return new EpochState(leadership, base, own, unclean, ancestors);
  }

  static void write(GrowableBuffer out, Membership membership) {
    out.i32(membership.self()).i32(membership.writeQuorum());
    out.i64(membership.minDelayNanos()).i64(membership.maxDelayNanos());
    out.i32(membership.urls().size());
    membership.urls().forEach(url -> write(out, url));
    JointConfig config = membership.config();
    QuorumPolicy policy = membership.policy();
    Zoning zoning = membership.zoning();
    boolean zoned = !zoning.equals(Zoning.NONE);
    if (config.epoch() > 0 || policy.isSet() || zoned) {
      out.i64(config.epoch()).i64(config.incoming()).i64(config.outgoing());
      out.i32(config.learner()).i32(config.replaced());
    }
    if (policy.isSet() || zoned) {
      out.i64(policy.epoch())
          .i64(policy.sequence())
          .i32(policy.minimum())
          .i32(policy.mode().code())
          .flag(policy.automaticDefault());
    }
    if (zoned) {
      write(out.i32(zoning.settings().writeZones()), zoning.settings().leaderZone());
      zoning.zonesOf(membership.urls()).forEach(zone -> write(out, zone));
    }
  }

  private static void write(GrowableBuffer out, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.i32(bytes.length).array(bytes);
  }

  private static String text(ByteBuffer in) {
    byte[] bytes = new byte[Math.min(in.getInt(), in.remaining())];
    in.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static List<String> texts(ByteBuffer in, int count) {
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      texts.add(text(in));
    }
    return texts;
  }

  /** Reads a membership, which is always the last field of the enclosing structure. */
  static Membership membership(ByteBuffer in) {
    int self = in.getInt();
    int writeQuorum = in.getInt();
    long minDelayNanos = in.getLong();
    long maxDelayNanos = in.getLong();
    List<String> urls = texts(in, in.getInt());
    Membership initial = new Membership(urls, self, writeQuorum, minDelayNanos, maxDelayNanos);
    if (!in.hasRemaining()) {
      return initial;
    }
    Membership configured =
        initial.with(
            new JointConfig(in.getLong(), in.getLong(), in.getLong(), in.getInt(), in.getInt()));
    Membership withPolicy = in.hasRemaining() ? configured.with(policy(in)) : configured;
    if (!in.hasRemaining()) {
      return withPolicy;
    }
    ZoneSettings zones = new ZoneSettings(in.getInt(), text(in));
    return withPolicy.with(Zoning.of(zones, urls, texts(in, urls.size())));
  }

  private static QuorumPolicy policy(ByteBuffer in) {
    return new QuorumPolicy(
        in.getLong(),
        in.getLong(),
        in.getInt(),
        QuorumPolicy.Mode.of(in.getInt())
            .orElseThrow(() -> new IllegalArgumentException("unknown mode of the minimum")),
        flag(in));
  }

  static void write(GrowableBuffer out, SnapshotHead head) {
    write(out, head.leadership());
    out.i64(head.attempt()).i64(head.version()).i64(head.since()).i64(head.tombstoneFloor());
    write(out, head.epochState());
  }

  static SnapshotHead snapshotHead(ByteBuffer in) {
    return new SnapshotHead(
        leadership(in), in.getLong(), in.getLong(), in.getLong(), in.getLong(), epochState(in));
  }

  public static void write(GrowableBuffer out, StateHead head) {
    write(out, head.epochState());
    write(out, head.votedFor());
    out.i64(head.lastVersion()).i64(head.appliedVersion());
    write(out, head.appliedAbove());
    out.i64(head.tombstoneFloor()).flag(head.intact());
    Membership membership = head.membership();
    out.flag(membership != null);
    if (membership != null) {
      write(out, membership);
    }
  }

  public static StateHead stateHead(ByteBuffer in) {
    EpochState epochState = epochState(in);
    Leadership votedFor = leadership(in);
    long lastVersion = in.getLong();
    long appliedVersion = in.getLong();
    VersionRanges appliedAbove = ranges(in);
    long tombstoneFloor = in.getLong();
    boolean intact = flag(in);
    @Nullable Membership membership = flag(in) ? membership(in) : null;
    return new StateHead(
        epochState,
        votedFor,
        lastVersion,
        appliedVersion,
        appliedAbove,
        tombstoneFloor,
        intact,
        membership);
  }

  private static void write(GrowableBuffer out, VersionRanges ranges) {
    out.i32(ranges.size());
    for (int i = 0; i < ranges.size(); i++) {
      out.i64(ranges.first(i)).i64(ranges.last(i));
    }
  }

  private static VersionRanges ranges(ByteBuffer in) {
    int count = in.getInt();
    VersionRanges ranges = new VersionRanges();
    for (int i = 0; i < count; i++) {
      ranges.add(in.getLong(), in.getLong());
    }
    return ranges;
  }

  private static boolean flag(ByteBuffer in) {
    return in.get() != 0;
  }
}
