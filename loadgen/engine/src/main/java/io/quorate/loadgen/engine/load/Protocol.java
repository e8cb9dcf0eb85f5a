package io.quorate.loadgen.engine.load;

import io.netty.buffer.ByteBuf;
import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.client.Connection;
import io.quorate.loadgen.engine.client.Response;
import org.jspecify.annotations.Nullable;

/** How a load talks to a store. Called on the event loop. */
public interface Protocol {
  Connection connect(NodeUrl node);

  /** Applies to the following writes. Null zones are the cluster's default. */
  void setQuorum(int quorum, @Nullable Integer zones);

  /** Encodes the workload's write of this number. */
  void encodeWrite(long number, ByteBuf out);

  /** Encodes a read of a node, where 0 is the leader. */
  void encodeRead(int node, int key, ByteBuf out);

  /** Takes the response to a write. Returns the kind of its failure, or null if it is confirmed. */
  @Nullable String endWrite(long number, Response response);
}
