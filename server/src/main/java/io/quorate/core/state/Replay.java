package io.quorate.core.state;

import io.quorate.core.data.Journal;
import io.quorate.core.data.Mutation;

/**
 * Restores a node's state from what the disk has stored: first a saved state, if there is one, that
 * is its head and then each entry; then everything that came after it, in order.
 */
public interface Replay extends Journal {

  /** The saved state without its entries. Called first and once, or not at all. */
  void head(StateHead head);

  /**
   * The newest stored mutation of a key, or its tombstone; it may be newer than the head. Called
   * after the head and before everything else. A second call for a key replaces the first.
   */
  void held(Mutation mutation);
}
