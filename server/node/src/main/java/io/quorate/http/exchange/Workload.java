package io.quorate.http.exchange;

import io.quorate.core.kv.WriteRequest;

/** What the work of a route's requests grows with, which decides whether they take turns. */
public enum Workload {
  /** Never waits for a turn: reads and deletes of a key, renewals, administration and peers. */
  FIXED,
  /** The body is one value, which is copied but not parsed. */
  VALUE,
  /** The body lists keys. */
  ITEMS,
  /** A delete by prefix, which does the work of a full batch without having a body. */
  PAGE;

  /** A byte of a value takes about this many times less work than a byte of a list of items. */
  private static final int VALUE_DISCOUNT = 16;

  /** About the body of a batch that deletes a full page. */
  private static final int PAGE_BYTES = 64 << 10;

  /** Whether a request with a body of this size takes a turn. A small PUT may be a renewal. */
  public boolean takesTurn(int bodyBytes) {
    return switch (this) {
      case FIXED -> false;
      case VALUE -> isLarge(bodyBytes);
      case ITEMS -> bodyBytes > 0;
      case PAGE -> true;
    };
  }

  /** Whether the request waits among the large ones, which do not delay the small ones. */
  public boolean isLarge(int bodyBytes) {
    return this == PAGE || bodyBytes > WriteRequest.SMALL_BYTES;
  }

  /** Estimates the work of a request, as the size of a batch that takes as long. */
  public int batchBytes(int bodyBytes) {
    return switch (this) {
      case FIXED -> 0;
      case VALUE -> bodyBytes / VALUE_DISCOUNT;
      case ITEMS -> bodyBytes;
      case PAGE -> PAGE_BYTES;
    };
  }
}
