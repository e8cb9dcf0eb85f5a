package io.quorate.it.support.cluster;

/** One node of a cluster, and what a test may do to it. */
public interface NodeHandle extends NodeAddress {

  /** Starts the node with the data on its disk, if any, and waits until it listens. */
  void start();

  /** Erases the node's disk. The node must not be running. */
  void wipe();

  boolean isRunning();

  /** Sends SIGKILL, and waits until the node has exited. */
  void kill();

  /** Sends SIGTERM, and does not wait. */
  void terminate();

  /** Waits until the node has exited, and returns its exit status. */
  int awaitExit();

  /** Suspends the node as SIGSTOP does: its connections stay open, but it does not respond. */
  void pause();

  /** Resumes the node after {@link #pause}. */
  void resume();

  /** The node's output since its first start. */
  String printed();

  /** Kills the node if it was started, even if it is paused. */
  void destroy();

  default String incarnation() {
    return client().status().path("incarnation").asText();
  }

  /** Host and port as other nodes know them. The node uses them as its id. */
  default String id() {
    return url().substring(url().indexOf("://") + 3);
  }
}
