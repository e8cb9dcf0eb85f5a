package io.quorate.peer.link;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import io.quorate.core.message.Reply;
import io.quorate.peer.format.Formats;
import io.quorate.peer.format.ReplyFormat;
import io.quorate.peer.format.ReplyFormat.SentReply;

/**
 * The format of messages to one follower, negotiated as {@link Formats} describes. Owned by the
 * loop.
 */
public final class FormatNegotiator {

  /** Format of the next message. Invariant: one that this release supports. */
  private int next = Formats.SUPPORTED.oldest();

  /** The newest format that both nodes supported at the follower's last reply. */
  private int understood = Formats.SUPPORTED.oldest();

  /** The follower's last reply. */
  private SentReply<?> last = ReplyFormat.NONE;

  public int next() {
    return next;
  }

  /**
   * The format for a heartbeat or a vote request. Older formats omit the voter configuration and
   * the quorum policy, so the receiver would assume the initial ones.
   *
   * @param membersEpoch epoch of the voter configuration; 0 for the initial one
   * @param required see {@link Formats#requiredBy}
   */
  int next(long membersEpoch, int required) {
    int format = Math.max(next, required);
    return membersEpoch == 0 ? format : Math.max(format, Formats.FIRST_WITH_MEMBERSHIP_CHANGES);
  }

  public int negotiated() {
    return understood;
  }

  /** Call this when the follower is lost: it may come back as another release. */
  public void reset() {
    next = Formats.SUPPORTED.oldest();
  }

  /**
   * Decodes a response, and adopts the follower's format from it.
   *
   * @throws CorruptedFrameException if the body is not a reply. A follower that was upgraded or
   *     downgraded meanwhile gets the next message in another format; {@link
   *     Formats.NoCommonFormatException} if there is no common one
   */
  public <R extends Reply> SentReply<R> read(int status, ByteBuf body, ReplyFormat.Kind<R> kind) {
    if (status == Formats.UNSUPPORTED_STATUS) {
      next = agree(Formats.read(body));
      throw new CorruptedFrameException("the follower now uses format " + next);
    }
    try {
      int format = body.isReadable() ? body.getUnsignedByte(body.readerIndex()) : 0;
      SentReply<R> reply = ReplyFormat.read(body, kind, last);
      last = reply;
      next = format;
      understood = format;
      return reply;
    } catch (CorruptedFrameException notAReply) {
      reset();
      throw notAReply;
    }
  }

  private static int agree(Formats theirs) {
    int common = Formats.SUPPORTED.newestCommon(theirs);
    if (common == Formats.NONE) {
      throw new Formats.NoCommonFormatException(theirs);
    }
    return common;
  }
}
