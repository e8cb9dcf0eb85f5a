package io.quorate.replication.api;

import io.netty.buffer.ByteBuf;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A response body that is produced on demand. There is one reader, whose calls never overlap: the
 * reader requests the next part once it has the previous one, and closes the body once, while no
 * part is outstanding. Calls may come from any thread.
 */
public interface BodyParts {

  /** The length of a body that is produced while it is sent. */
  long UNKNOWN_LENGTH = -1;

  /**
   * The next bytes, which the reader releases; null after the last. If the stage fails, the body
   * ends incomplete. The stage fails with {@link StreamAbortedException} if nothing is wrong with
   * this node.
   */
  CompletionStage<@Nullable ByteBuf> next();

  /** Releases the body's resources: after the last part, after a failure, or in between. */
  void close();

  /** The total length in bytes, or {@link #UNKNOWN_LENGTH}. */
  default long length() {
    return UNKNOWN_LENGTH;
  }

  /** The memory that the body holds until it is closed, which counts as an unread response. */
  default long retainedBytes() {
    return 0;
  }

  /**
   * Whether the body continues for as long as the client stays connected. Its connection then holds
   * as little memory as possible, because it may stay open for long.
   */
  default boolean isEndless() {
    return false;
  }

  /** The node is stopping: an endless body must end. May be called at any time. */
  default void finish() {}

  /** The client has stopped sending: it may still read, or may be gone. */
  default void readerMayBeGone() {}

  /** Nobody reads the outstanding part: it may complete at once, with any result. */
  default void abandon() {}
}
