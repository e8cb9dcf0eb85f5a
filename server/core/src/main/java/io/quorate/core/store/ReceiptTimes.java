package io.quorate.core.store;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Expires a leader's receipts. Each receipt records when its write was appended, by the clock of
 * the leader that appended it. The clocks of two leaders are never compared. Instead, the newest
 * inherited receipt is dated to the start of this leadership, and the newest of each epoch to the
 * oldest of the next epoch. So no receipt expires early, whatever the clocks read, and no inherited
 * receipt outlives one appended just now. Owned by {@code Leader}.
 */
public final class ReceiptTimes {

  private final Receipts receipts;
  private final long keptMillis;

  /** For each earlier epoch, what to add to its times to convert them to this leader's clock. */
  private final Map<Long, Long> shiftsMillis = new HashMap<>();

  /**
   * @param receipts including all inherited ones
   * @param keptMillis how long each receipt is kept
   * @param beganMillis when this leadership began, by its clock
   */
  public ReceiptTimes(Receipts receipts, long keptMillis, long beganMillis) {
    this.receipts = receipts;
    this.keptMillis = keptMillis;
    List<Mutation> inherited = receipts.all();
    long nextMillis = beganMillis;
    for (int i = inherited.size() - 1; i >= 0; i--) {
      Mutation receipt = inherited.get(i);
      shiftsMillis.putIfAbsent(receipt.epoch(), nextMillis - writtenMillis(receipt));
      nextMillis = appendedMillis(receipt);
    }
  }

  private static long writtenMillis(Mutation kept) {
    Receipt receipt = kept.attributes().receipt();
    return receipt == null ? 0 : receipt.appendedMillis();
  }

  /** The append time by this leader's clock, which receipts of its own epoch already use. */
  private long appendedMillis(Mutation kept) {
    return writtenMillis(kept) + shiftsMillis.getOrDefault(kept.epoch(), 0L);
  }

  /** Removes expired receipts, the oldest first. */
  public void forget(long timeMillis) {
    Mutation oldest = receipts.oldest();
    while (oldest != null && appendedMillis(oldest) + keptMillis <= timeMillis) {
      receipts.forgetThrough(oldest.version());
      oldest = receipts.oldest();
    }
  }
}
