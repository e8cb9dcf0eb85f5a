package io.quorate.core.handle;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationCodec;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.message.Append;
import java.util.List;

/** What the links and the memory plan need of replication. */
public interface ReplicatorHandle {

  Append newAppendRequest(ProcessIdentity process, List<Mutation> mutations);

  boolean encoded(long first, long last, MutationCodec.Sink sink);

  long limitSnapshots(long maxBytes);

  void abandonLargestSnapshot(long nowNanos);
}
