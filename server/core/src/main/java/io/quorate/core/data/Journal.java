package io.quorate.core.data;

import java.util.List;

/**
 * Records every change of a node's durable state, once and in order. Replaying the records in the
 * same order restores the state.
 */
public interface Journal {

  /**
   * The mutation was applied: stored if it was newer than its key's entry, and its receipt kept if
   * it has one.
   */
  void stored(Mutation mutation);

  /** The mutations of one write were applied atomically. */
  void storedBatch(List<Mutation> write);

  /** The version counts as applied, but nothing was stored, because its key has a newer entry. */
  void skipped(long version);

  /** This node voted for the leadership, and refuses every lower epoch from now on. */
  void voted(Leadership leadership);

  /** Tombstones at or below this version were removed. */
  void tombstonesCollected(long tombstoneFloor);

  /** A snapshot began to arrive, and replaces any unfinished one. */
  void installStarted(SnapshotHead head);

  /** The incoming snapshot contains this mutation. */
  void snapshotMutation(Mutation mutation);

  /**
   * The incoming snapshot, including its staged mutations, goes directly into the store from now
   * on.
   */
  void switchedToInPlace();

  /** The chunk with this number is complete. */
  void chunkReceived(int number);

  /** The incoming snapshot is complete, and the keys that it did not contain were dropped. */
  void installed();

  /** This node has entered an epoch: its state through the base is exactly its leader's. */
  void entered(EpochState entered);

  /** The membership changed. */
  void membership(Membership membership);
}
