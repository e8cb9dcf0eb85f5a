package io.quorate.core.state;

/**
 * The heap that a node's unfinished requests retain, against {@link LeaderLimits#pendingBytes}.
 * Waiting writes and reads each have a share, so that they cannot keep out the write that they wait
 * for, and a burst of writes cannot keep them out.
 */
@SuppressWarnings("EnumOrdinal") // an EnumMap would box a number for every write
public final class RequestBudget {

  /** What retains the heap. */
  public enum Account {
    /** Writes that wait for a leader, for the log, or for a reserved place to end. */
    HELD,
    /** Writes that wait for their conditions. */
    WAITING,
    /** Pending writes, and what they have read. */
    PENDING,
    /** The pending responses of writes. */
    RESPONSES,
    /** The pending responses of reads. */
    READS
  }

  /** The reserve for renewals and deletes is the limit divided by this. */
  private static final int RESERVE_DIVISOR = 32;

  private long limitBytes;

  /** The largest single charge so far. The last write may cross the limit by that much. */
  private long largestChargeBytes;

  /** By how much the requests that a higher limit has admitted exceed the current one. */
  private long aboveLoweredLimitBytes;

  /** By {@link Account#ordinal}. */
  private final long[] usedBytes = new long[Account.values().length];

  public RequestBudget(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  /** Charges the account, or credits it if the amount is negative. */
  public void add(Account account, long bytes) {
    usedBytes[account.ordinal()] += bytes;
    largestChargeBytes = Math.max(largestChargeBytes, bytes);
  }

  /** Changes the limit for new requests. Those that are above it stay. */
  public void setLimit(long bytes) {
    long admittedBefore = Math.min(excessBytes(Account.HELD), aboveLoweredLimitBytes) + limitBytes;
    aboveLoweredLimitBytes = Math.max(0, admittedBefore - bytes);
    limitBytes = bytes;
  }

  public long limitBytes() {
    return limitBytes;
  }

  /** The sum of all accounts. */
  public long usedBytes() {
    long total = 0;
    for (long bytes : usedBytes) {
      total += bytes;
    }
    return total;
  }

  /**
   * Whether the leader can still take a renewal or a delete. These have a reserve beyond the limit,
   * so that other clients' writes cannot make a holder lose or keep its lock. Waiting writes do not
   * count, because they can arrive when the limit is already reached.
   */
  public boolean hasReserve() {
    return used(Account.PENDING) + used(Account.RESPONSES) - limitBytes
        < aboveLoweredLimitBytes + largestChargeBytes + reserveBytes();
  }

  public long reserveBytes() {
    return limitBytes / RESERVE_DIVISOR;
  }

  public long used(Account account) {
    return usedBytes[account.ordinal()];
  }

  /** Whether the account takes no further request. */
  public boolean isFull(Account account) {
    return excessBytes(account) >= 0;
  }

  /**
   * By how much the account is above its limit; negative if it is below. Held writes do not count
   * against the leader, because they have to get through it.
   */
  public long excessBytes(Account account) {
    long waitingShare = limitBytes / 2;
    long admitted =
        used(Account.PENDING)
            + used(Account.RESPONSES)
            + Math.min(used(Account.WAITING), waitingShare);
    return switch (account) {
      case PENDING, RESPONSES -> admitted - limitBytes;
      case HELD -> admitted + used(Account.HELD) - limitBytes;
      case WAITING -> used(Account.WAITING) - waitingShare;
      case READS -> used(Account.READS) - limitBytes / 4;
    };
  }

  /** The reason for a refusal because the budget is full. */
  public String describeFull() {
    return "unfinished requests fill their share of " + limitBytes + " bytes of memory";
  }
}
