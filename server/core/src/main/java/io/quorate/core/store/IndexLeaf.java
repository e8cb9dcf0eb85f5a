package io.quorate.core.store;

import io.quorate.core.data.Invariants;

/** An {@link IndexNode} whose items are the numbers of slots. */
final class IndexLeaf extends IndexNode {
  private final SlotTable table;
  private final int[] numbers = new int[CAPACITY];

  IndexLeaf(SlotTable table, byte[] lower) {
    super(lower);
    this.table = table;
  }

  /** Adds a key, which must be absent. The leaf must not be full. */
  void add(byte[] key, int number) {
    int at = -search(key) - 1;
    Invariants.check(at >= 0, "the index has each key once");
    open(at, key);
    numbers[at] = number;
  }

  @Override
  int remove(byte[] key) {
    int at = search(key);
    Invariants.check(at >= 0, "the index has each key of the store");
    int number = numbers[at];
    close(at);
    return number;
  }

  /** Scans the numbers, because a search by key would read other slots. */
  void renumber(int before, int now) {
    int at = size() - 1;
    while (numbers[at] != before) {
      at--;
    }
    numbers[at] = now;
  }

  int numberAt(int at) {
    return numbers[at];
  }

  @Override
  int keys() {
    return size();
  }

  @Override
  int keysBelow(byte[] bound) {
    int at = search(bound);
    return at < 0 ? -at - 1 : at;
  }

  @Override
  byte[] keyAt(int at) {
    return table.get(numbers[at]).key().bytes();
  }

  @Override
  int compareAt(int at, byte[] key) {
    return table.get(numbers[at]).compareKeyTo(key);
  }

  @Override
  Object items() {
    return numbers;
  }

  @Override
  IndexNode emptySibling(byte[] lowerBound) {
    return new IndexLeaf(table, lowerBound);
  }
}
