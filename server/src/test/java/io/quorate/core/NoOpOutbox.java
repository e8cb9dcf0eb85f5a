package io.quorate.core;

import io.quorate.core.data.Heartbeat;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Outbox;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Pull;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.data.VoteRequest;
import java.util.List;

/** An outbox that discards every message. */
public class NoOpOutbox implements Outbox {
  @Override
  public void open(List<String> urls) {}

  @Override
  public void close() {}

  @Override
  public void openSession(int follower, long session) {}

  @Override
  public void heartbeat(int follower, long heartbeatNumber, Heartbeat heartbeat) {}

  @Override
  public void append(int follower, ProcessIdentity process, List<Mutation> write) {}

  @Override
  public void snapshot(int follower, SnapshotChunk chunk) {}

  @Override
  public void requestVote(int follower, long number, VoteRequest request) {}

  @Override
  public void pull(int follower, long number, Pull pull) {}

  @Override
  public void timeoutNow(int follower, Leadership leadership) {}
}
