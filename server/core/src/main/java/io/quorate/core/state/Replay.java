package io.quorate.core.state;

import io.quorate.core.data.Journal;
import io.quorate.core.data.Mutation;

/**
 * Restores a node's state from the disk: first the checkpoint, if there is one, as its head and its
 * entries; then the journal records after it, in order.
 */
public interface Replay extends Journal {

  /** The checkpoint without its entries. Called first and once, or not at all. */
  void head(StateHead head);

  /**
   * The newest stored mutation of a key, or its tombstone; it may be newer than the head. Called
   * after the head and before everything else. A second call for a key replaces the first.
   */
  void checkpointEntry(Mutation mutation);
}
