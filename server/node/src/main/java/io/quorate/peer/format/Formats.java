package io.quorate.peer.format;

import static io.quorate.peer.format.Bytes.check;
import static io.quorate.peer.format.Bytes.checkEnd;
import static io.quorate.peer.format.Bytes.need;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of formats of the messages between nodes. This release reads and writes only {@value
 * #CURRENT}. A sender lists its formats in a header of every request but an append, such as {@code
 * quorate-formats: 12-12}. A receiver that refuses them responds with 415 and its own formats, the
 * same way in every release:
 *
 * <pre>
 *  formats   u8 0 | u8 oldest | u8 newest
 * </pre>
 */
public record Formats(int oldest, int newest) {

  /** The format that this release writes. */
  public static final int CURRENT = 12;

  /** The formats that this release offers to other nodes. */
  public static final Formats SUPPORTED = new Formats(CURRENT, CURRENT);

  /** What to do about a node whose release is too old. */
  public static final String UPGRADE_STEPS =
      "upgrade all nodes to 2.0 first, by way of 1.6 if they are older, or stop all nodes and start"
          + " this release on the same directories";

  /** The HTTP header of a request that lists the sender's formats. */
  public static final String HEADER = "quorate-formats";

  /**
   * The value of Connection with which a node requests a 100 Continue whenever more of its body has
   * arrived. Proxies drop that header.
   */
  public static final String PROGRESS = "quorate-progress";

  /** HTTP status of a response that lists the receiver's formats. */
  public static final int UNSUPPORTED_STATUS = 415;

  private static final Pattern TEXT = Pattern.compile("([0-9]{1,3})-([0-9]{1,3})");

  /** Reads the byte that every message begins with, and rejects a format that is unknown. */
  static void readFormat(ByteBuf in) {
    int format = need(in, 1).readUnsignedByte();
    check(format == CURRENT, "format", format);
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
    out.writeByte(0).writeByte(oldest).writeByte(newest);
  }

  public static Formats read(ByteBuf in) {
    int none = need(in, 3).readUnsignedByte();
    check(none == 0, "format", none);
    Formats formats = new Formats(in.readUnsignedByte(), in.readUnsignedByte());
    checkEnd(in);
    return formats;
  }

  /**
   * Whether a node with these formats can replicate with this one. A node that also offers older
   * formats is of a release before 2.0. It must not lead: once deposed, it would serve the reads
   * that followers pass to it from its own, stale data.
   */
  public boolean isCompatible() {
    return oldest == CURRENT && CURRENT <= newest;
  }

  @Override
  public String toString() {
    return oldest + "-" + newest;
  }

  /** Why a node with these formats is refused, worded to follow its name. */
  public String incompatibility() {
    return oldest < CURRENT
        ? "is of a release before 2.0: " + UPGRADE_STEPS
        : "is of a later release, with the message formats " + this + ": upgrade this node first";
  }
}
