package io.quorate.bench.peers;

import io.quorate.loadgen.client.CommandException;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.client.Request;
import java.util.List;

/** A cluster of which any server can be killed. */
public interface KillableCluster extends AutoCloseable {

  /** The URLs of all servers, including stopped ones. */
  List<NodeUrl> urls();

  /** A write of 64 bytes. Any server may reject it. */
  Request put(int key);

  /** Which server leads; -1 while none does. */
  int leader() throws CommandException;

  /** Whether all servers run and have caught up. */
  boolean isFullyRecovered() throws CommandException;

  /** Kills a server with SIGKILL, as the OOM killer would. */
  void kill(int server) throws CommandException;

  /** Restarts a server with its data, without waiting. */
  void restart(int server) throws CommandException;

  @Override
  void close();
}
