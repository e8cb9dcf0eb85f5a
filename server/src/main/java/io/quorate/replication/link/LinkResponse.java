package io.quorate.replication.link;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * A follower's answer to a request.
 *
 * @param body the whole body; whoever takes the answer releases it
 * @param keepAlive whether the connection can carry another request
 * @param cluster the header in which the follower names its cluster; null if there is none
 */
record LinkResponse(int status, ByteBuf body, boolean keepAlive, @Nullable String cluster) {}
