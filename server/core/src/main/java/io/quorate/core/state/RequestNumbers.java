package io.quorate.core.state;

/** Numbers a node's requests to other nodes, so that each reply can be matched to its request. */
public final class RequestNumbers {

  private long latest;

  /** A number larger than all earlier ones. */
  public long next() {
    latest++;
    return latest;
  }
}
