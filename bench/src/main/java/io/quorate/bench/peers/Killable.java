package io.quorate.bench.peers;

import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.client.Refusal;
import io.quorate.loadgen.client.Request;
import java.util.List;

/** A cluster of which any server can be killed. */
public interface Killable extends AutoCloseable {

  /** The URLs of all servers, including stopped ones. */
  List<NodeUrl> urls();

  /** A write of 64 bytes. Any server may reject it. */
  Request put(int key);

  /** Which server leads; -1 while none does. */
  int leader() throws Refusal;

  /** Whether all servers run and have caught up. */
  boolean isWhole() throws Refusal;

  /** Kills a server with SIGKILL, as the OOM killer would. */
  void kill(int server) throws Refusal;

  /** Restarts a server with its data, without waiting. */
  void restart(int server) throws Refusal;

  @Override
  void close();
}
