package io.quorate.http.exchange;

import io.quorate.error.ErrorCode;
import io.quorate.memory.MemoryAccount;

/**
 * A memory budget for the requests that wait outside the core: for their turn, for a leader, for an
 * expiry, or while they are forwarded. The last request may exceed the limit, so that a request of
 * any size can wait. Thread-safe.
 */
public final class WaitBudget {

  /** The futures and callbacks of one wait. */
  private static final long WAIT_BYTES = 400;

  /** For the renewals and deletes that find the budget full: some hundreds of them. */
  private static final long RESERVE_BYTES = 256 << 10;

  /** Large requests may take this many times as much as they leave free. */
  private static final int LARGE_SHARE = 3;

  private final MemoryAccount account;
  private final MemoryAccount reserve = MemoryAccount.withLimit(RESERVE_BYTES);

  public WaitBudget(MemoryAccount account) {
    this.account = account;
  }

  /** The problem for a request that may not wait. */
  public static Problem full() {
    return Problem.of(ErrorCode.BUSY, "too many requests of this kind are waiting already");
  }

  /** The heap that a waiting request retains, without its body. */
  public static long bytesOf(Exchange exchange) {
    return WAIT_BYTES + exchange.request().heapBytes();
  }

  /** Whether this many more bytes would fit now, without the reserve. */
  public boolean fits(long bytes) {
    return account.fits(bytes);
  }

  /** Whether this request may wait. */
  public boolean admits(Exchange exchange) {
    return !account.isFull() || (exchange.request().isRenewalOrDelete() && !reserve.isFull());
  }

  /** Whether a large request may wait for its turn. A flood of those must not keep out others. */
  public boolean admitsLarge() {
    return account.fits(1 + account.usedBytes() / LARGE_SHARE);
  }

  /**
   * Charges a request. Run the result once, when the wait ends.
   *
   * @param parsedBytes the heap that the wait retains beyond the exchange
   */
  public Runnable charge(Exchange exchange, long parsedBytes) {
    long bytes = bytesOf(exchange) + parsedBytes;
    MemoryAccount charged =
        account.isFull() && exchange.request().isRenewalOrDelete() ? reserve : account;
    ConnectionActivity connection = exchange.traffic();
    charged.add(bytes);
    connection.addRetained(bytes);
    return () -> {
      charged.release(bytes);
      connection.addRetained(-bytes);
    };
  }
}
