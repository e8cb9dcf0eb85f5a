package io.quorate.peer.link;

/** A node responds, but serves nothing yet. The message is worded to follow the node's name. */
final class NodeStartingException extends Exception {

  private static final long serialVersionUID = 1;

  NodeStartingException() {
    super("is starting, and loads its data");
  }
}
