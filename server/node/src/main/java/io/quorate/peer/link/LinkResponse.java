package io.quorate.peer.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.quorate.client.http.JsonObject;
import io.quorate.error.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * A follower's response to a request.
 *
 * @param body the complete body, which the receiver of the response releases
 * @param keepAlive whether the connection can be reused for another request
 * @param cluster the header in which the follower names its cluster; null if there is none
 * @param proxied whether the response has a header that only a proxy adds
 */
record LinkResponse(
    int status, ByteBuf body, boolean keepAlive, @Nullable String cluster, boolean proxied) {

  /** Whether a node has sent this while it loads its data. A proxy's 503 has no such code. */
  boolean isFromStartingNode() {
    return status == ErrorCode.STARTING.status()
        && ErrorCode.STARTING
            .label()
            .equals(JsonObject.parse(ByteBufUtil.getBytes(body)).getString("code"));
  }
}
