package io.quorate.peer.link;

import io.netty.buffer.ByteBuf;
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
    int status, ByteBuf body, boolean keepAlive, @Nullable String cluster, boolean proxied) {}
