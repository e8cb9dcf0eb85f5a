package io.quorate.admin.backup.cluster;

import io.quorate.core.data.Revision;

/** No node that responds has all writes after the requested revision. */
public final class WritesGoneException extends Exception {

  private static final long serialVersionUID = 1;

  private final long epoch;
  private final long version;

  WritesGoneException(Revision start) {
    super("the nodes have only the writes after " + start);
    this.epoch = start.epoch();
    this.version = start.version();
  }

  /** The node with the longest history has the writes after this revision. */
  public Revision start() {
    return new Revision(epoch, version);
  }
}
