package io.quorate.peer.format;

import static io.quorate.peer.format.Bytes.check;
import static io.quorate.peer.format.Bytes.checkEnd;
import static io.quorate.peer.format.Bytes.need;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.state.MemberSupport;
import io.quorate.core.state.NodeState;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The message formats that a node supports, from the oldest to the newest. Two nodes use the newest
 * that both support, and agree on it without an extra message:
 *
 * <pre>
 *  sender    lists its formats in a header of every request but an append:  quorate-formats: 6-12
 *  receiver  replies in the newest format that both support; to an append, in the append's
 *  sender    starts with its oldest format, and continues in the format of the reply
 * </pre>
 *
 * <p>Release 0.1 sends no such header, and supports only format 6. If a request lists the sender's
 * formats, but is in one that the receiver does not support, the receiver responds with 415 and its
 * own formats, the same way in every release:
 *
 * <pre>
 *  formats   u8 0 | u8 oldest | u8 newest
 * </pre>
 */
public record Formats(int oldest, int newest) {

  /** The formats that this release supports. */
  public static final Formats SUPPORTED = new Formats(6, 12);

  /** The first format that includes the voter configuration, which membership changes require. */
  public static final int FIRST_WITH_MEMBERSHIP_CHANGES = 8;

  /**
   * The first format that includes the quorum policy. A node that ignored one could elect a leader
   * with too few votes.
   */
  public static final int FIRST_WITH_POLICY = 9;

  /**
   * The first format whose nodes keep client slots. An older node would drop their receipts without
   * a trace, so that a retry could be applied again.
   */
  public static final int FIRST_WITH_SEQUENCES = 10;

  private static final int FIRST_WITH_ZONES = 10;

  /** The first format whose mutations may have a grace period, or be items of a list. */
  public static final int FIRST_WITH_GRACE = 11;

  /** The first format whose receipts may have a digest of each item of a list. */
  public static final int FIRST_WITH_ITEM_DIGESTS = 12;

  /** The HTTP header of a request that lists the sender's formats. */
  public static final String HEADER = "quorate-formats";

  /**
   * The value of Connection with which a node requests a 100 Continue whenever more of its body has
   * arrived. Proxies drop that header.
   */
  public static final String PROGRESS = "quorate-progress";

  /** HTTP status of a response that lists the receiver's formats. */
  public static final int UNSUPPORTED_STATUS = 415;

  /** Means that there is no format. */
  public static final int NONE = 0;

  private static final Pattern TEXT = Pattern.compile("([0-9]{1,3})-([0-9]{1,3})");

  /**
   * Reads the byte that every message begins with, and rejects a format that this release does not
   * support.
   */
  static int readFormat(ByteBuf in) {
    int format = need(in, 1).readUnsignedByte();
    if (!SUPPORTED.supports(format)) {
      throw new UnsupportedFormatException(format);
    }
    return format;
  }

  /** Reads what {@link #toString} writes. */
  public static Formats parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      throw new CorruptedFrameException("replication format: " + HEADER + " is " + text);
    }
    return new Formats(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
  }

  public void write(ByteBuf out) {
    out.writeByte(NONE).writeByte(oldest).writeByte(newest);
  }

  public static Formats read(ByteBuf in) {
    int none = need(in, 3).readUnsignedByte();
    check(none == NONE, "format", none);
    Formats formats = new Formats(in.readUnsignedByte(), in.readUnsignedByte());
    checkEnd(in);
    return formats;
  }

  boolean supports(int format) {
    return format >= oldest && format <= newest;
  }

  /** The oldest format that a peer must support to share this state. */
  public static int requiredBy(NodeState state) {
    MemberSupport required = state.requiredSupport();
    if (required.includes(MemberSupport.ITEM_DIGESTS)) {
      return FIRST_WITH_ITEM_DIGESTS;
    }
    if (required.includes(MemberSupport.GRACE)) {
      return FIRST_WITH_GRACE;
    }
    if (required.includes(MemberSupport.SEQUENCES)) {
      return FIRST_WITH_SEQUENCES;
    }

    if (state.policy().isSet()) {
      return FIRST_WITH_POLICY;
    }
    return state.zoneSettings().equals(ZoneSettings.NONE) ? SUPPORTED.oldest : Fields.SINCE_FORMAT;
  }

  /**
   * The oldest format that a peer must support to lead this node. A release without zones may
   * follow, but as a leader it would ignore the default number of zones.
   */
  public static int requiredToLead(NodeState state) {
    boolean zoned = state.zoneSettings().writeZones() > 1 && !state.isUninitialised();
    return Math.max(requiredBy(state), zoned ? FIRST_WITH_ZONES : NONE);
  }

  /** The features of a node whose newest format is this one. */
  public static MemberSupport supportOf(int format) {
    if (format >= FIRST_WITH_ITEM_DIGESTS) {
      return MemberSupport.ITEM_DIGESTS;
    }
    if (format >= FIRST_WITH_GRACE) {
      return MemberSupport.GRACE;
    }
    return format >= FIRST_WITH_SEQUENCES ? MemberSupport.SEQUENCES : MemberSupport.NONE;
  }

  /** Whether this format supports membership changes. */
  public static boolean supportsMembershipChanges(int format) {
    return format >= FIRST_WITH_MEMBERSHIP_CHANGES;
  }

  /** The newest format in both ranges; {@link #NONE} if there is none. */
  public int newestCommon(Formats other) {
    int common = Math.min(newest, other.newest);
    return supports(common) && other.supports(common) ? common : NONE;
  }

  @Override
  public String toString() {
    return oldest + "-" + newest;
  }

  /** Why two nodes cannot communicate, worded to follow the other node's name. */
  public static String incompatibilityMessage(String others) {
    return "supports peer message formats "
        + others
        + ", and this node "
        + SUPPORTED
        + ": only neighbouring releases replicate with each other";
  }

  /** A node with which this one has no format in common. */
  public static final class NoCommonFormatException extends CorruptedFrameException {
    private static final long serialVersionUID = 1;

    public NoCommonFormatException(Formats others) {
      super(incompatibilityMessage(others.toString()));
    }
  }

  /** A message in a format that this release does not support. */
  public static final class UnsupportedFormatException extends CorruptedFrameException {
    private static final long serialVersionUID = 1;

    UnsupportedFormatException(int format) {
      super("replication format: format is " + format);
    }
  }
}
