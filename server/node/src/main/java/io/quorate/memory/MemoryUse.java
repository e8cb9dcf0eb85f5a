package io.quorate.memory;

/** The kinds of load that have a {@link MemoryAccount}. */
public enum MemoryUse {
  /** The objects of each client's connection. */
  CONNECTIONS(256),
  /** Request heads that are being received. */
  HEADS(1024),
  /** Request bodies that are being received. */
  BODIES(256),
  /** The bodies of requests that are forwarded to the leader. */
  FORWARDED_BODIES(256),
  /** Requests that wait outside the core: for a turn, a leader or an expiry, or while forwarded. */
  WAITS(1024),
  /** Writes on their way from another event loop to the core's. */
  HANDOFFS(1024),
  /** Responses that clients have not read. */
  RESPONSES(128),
  /** The keys and prefixes that watches name. */
  WATCHED_KEYS(1024),
  /** Encoded events, which all watches share. */
  EVENTS(1024),
  /** The samples of requests, while somebody reads them. */
  ACTIVITY(2048),
  /** Other members' reports that wait to be merged. */
  REPORTS(2048),
  /** The recent audited writes. Capped, because a request scans them all on an event loop. */
  AUDITED_WRITES(256, 8 << 20),
  /** The clients that have last set the time to live of each key. */
  HOLDERS(512, 8 << 20);

  private static final long SMALL_BODY_BYTES = 4 << 10;

  private final int reserveDivisor;
  private final long maxReserveBytes;

  MemoryUse(int reserveDivisor) {
    this(reserveDivisor, Long.MAX_VALUE);
  }

  MemoryUse(int reserveDivisor, long maxReserveBytes) {
    this.reserveDivisor = reserveDivisor;
    this.maxReserveBytes = maxReserveBytes;
  }

  /** What other kinds of load cannot take from this one. Bodies always get one of the largest. */
  long reserveBytes(long heapBytes, long valueBytes) {
    long share = Math.min(heapBytes / reserveDivisor, maxReserveBytes);
    return isBody() ? Math.max(share, valueBytes) : share;
  }

  /** A charge of up to this size fits even if large ones have taken all memory. */
  long smallBytes() {
    return isBody() ? SMALL_BODY_BYTES : 0;
  }

  private boolean isBody() {
    return this == BODIES || this == FORWARDED_BODIES;
  }
}
