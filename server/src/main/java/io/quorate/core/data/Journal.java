package io.quorate.core.data;

import java.util.List;

/**
 * Records all changes of a node's state that must not be lost, each once and in order. Replaying
 * them in the same order restores the state.
 */
public interface Journal {

  /**
   * The mutation was applied: put into the store if it was newer than its key's entry, and its
   * receipt kept if it has one.
   */
  void stored(Mutation mutation);

  /** The mutations of one write were applied together. */
  void storedTogether(List<Mutation> write);

  /** The version counts as applied, but nothing was stored, because its key has a newer entry. */
  void skipped(long version);

  /** From now on this node refuses every epoch below this leadership's. */
  void voted(Leadership leadership);

  /** Tombstones at or below it are gone. */
  void collected(long tombstoneFloor);

  /** A snapshot began to arrive; an earlier one that was still arriving is dropped. */
  void installBegun(SnapshotHead head);

  /** The arriving snapshot contains this mutation. */
  void shown(Mutation mutation);

  /**
   * From now on, the arriving snapshot goes directly into the store, with all that it has contained
   * so far.
   */
  void wentInPlace();

  /** The chunk with this number is complete. */
  void chunkTaken(int number);

  /** The arriving snapshot is complete, and what it did not contain is gone. */
  void installed();

  /** This node has entered an epoch: its state through the base is exactly its leader's. */
  void entered(EpochState entered);

  /** Who the nodes of the cluster are. */
  void membership(Membership membership);
}
