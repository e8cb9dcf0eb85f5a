package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.HdrHistogram.Histogram;

/** A cluster of which any server can be killed or frozen. */
public interface KillableCluster extends AutoCloseable {

  /** The URLs of all servers, including stopped ones. */
  List<NodeUrl> urls();

  /** An HTTP request that writes 64 bytes. Any server may reject it. */
  byte[] put(int key);

  /** Which server leads; -1 while none does. */
  int leader() throws CommandException;

  /** The epoch or term that a server is in; -1 if it does not respond. */
  long epoch(int server);

  /** Whether all servers run and have caught up. */
  boolean isFullyRecovered() throws CommandException;

  /** Waits until all servers have caught up, and returns the leader. */
  default NodeUrl awaitLeader(Bench bench) throws CommandException {
    AtomicInteger leader = new AtomicInteger();
    bench.await(
        () -> {
          leader.set(isFullyRecovered() ? leader() : -1);
          return leader.get() >= 0;
        },
        Duration.ofMinutes(1),
        Duration.ofMillis(20),
        "after a minute, the cluster has not fully recovered");
    return urls().get(leader.get());
  }

  /**
   * Sends the leader writes that a majority must persist, and returns their latencies in
   * nanoseconds. Before each write, a client pauses for a random time up to {@code maxPause}.
   */
  Histogram timePuts(int clients, Duration maxPause, Duration length) throws CommandException;

  /** The processes that a signal for this server must reach. */
  List<ProcessHandle> processes(int server);

  /** Kills a server with SIGKILL unless it has already exited, and waits for the exit. */
  void kill(int server) throws CommandException;

  /** Restarts a server with its data, without waiting. */
  void restart(int server) throws CommandException;

  @Override
  void close();
}
