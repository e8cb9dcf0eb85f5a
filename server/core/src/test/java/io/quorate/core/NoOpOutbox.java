package io.quorate.core;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.Outbox;
import io.quorate.core.message.Pull;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteRequest;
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
