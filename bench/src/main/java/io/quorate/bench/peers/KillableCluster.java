package io.quorate.bench.peers;

import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.client.LoadRequest;
import java.util.List;

/** A cluster of which any server can be killed or frozen. */
public interface KillableCluster extends AutoCloseable {

  /** The URLs of all servers, including stopped ones. */
  List<NodeUrl> urls();

  /** A write of 64 bytes. Any server may reject it. */
  LoadRequest put(int key);

  /** Which server leads; -1 while none does. */
  int leader() throws CommandException;

  /** Whether all servers run and have caught up. */
  boolean isFullyRecovered() throws CommandException;

  /** The processes that a signal for this server must reach. */
  List<ProcessHandle> processes(int server);

  /** Kills a server with SIGKILL unless it has already exited, and waits for the exit. */
  void kill(int server) throws CommandException;

  /** Restarts a server with its data, without waiting. */
  void restart(int server) throws CommandException;

  @Override
  void close();
}
