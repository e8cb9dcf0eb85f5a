package io.quorate.bench.features;

/** What the cluster holds before a run, and what it must hold afterwards. */
enum Effect {
  READS(Contents.FILLED, Contents.FILLED),
  COMPARES(Contents.OVERWRITTEN, Contents.OVERWRITTEN),
  CREATES(Contents.EMPTY, Contents.FILLED),
  REWRITES(Contents.OVERWRITTEN, Contents.FILLED),
  DELETES(Contents.FILLED, Contents.EMPTY),
  LEAVES_NOTHING(Contents.EMPTY, Contents.EMPTY);

  /** The state of the keys of a {@link DataSet}. */
  enum Contents {
    EMPTY,
    FILLED,
    /** Filled, and then overwritten with another value of the same size. */
    OVERWRITTEN
  }

  final Contents before;
  final Contents after;

  Effect(Contents before, Contents after) {
    this.before = before;
    this.after = after;
  }

  /** If not, a run is checked by what it has read. */
  boolean changesKeys() {
    return before != after;
  }
}
