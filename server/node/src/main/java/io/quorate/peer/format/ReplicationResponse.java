package io.quorate.peer.format;

import io.netty.buffer.ByteBuf;
import io.quorate.core.identity.ClusterHeader;
import org.jspecify.annotations.Nullable;

/**
 * A response to another node.
 *
 * @param status HTTP status
 * @param body in the format of {@link ReplicationFormat}; empty if the status is sufficient
 * @param cluster value of the {@link ClusterHeader}; null for none
 * @param onDisconnect to run when the request's connection closes, instead of any earlier one; null
 *     for none
 */
public record ReplicationResponse(
    int status, ByteBuf body, @Nullable String cluster, @Nullable Runnable onDisconnect) {

  /** Status of a refusal by {@code ClusterIdGuard}; the body is the reason, in UTF-8. */
  public static final int MISDIRECTED = 421;

  public ReplicationResponse(int status, ByteBuf body) {
    this(status, body, null, null);
  }
}
