package io.quorate.core.data;

import java.util.Comparator;
import java.util.HexFormat;

/**
 * A slot in which a client has at most one open write. Comparable, so that a hash table stays fast
 * even if clients choose IDs that collide.
 *
 * @param clientHigh the upper half of the client's random ID
 * @param index 0 to {@link #MAX_INDEX}
 */
public record ClientSlot(long clientHigh, long clientLow, int index)
    implements Comparable<ClientSlot> {

  public static final int MAX_INDEX = 0xffff;

  private static final Comparator<ClientSlot> ORDER =
      Comparator.comparingLong(ClientSlot::clientHigh)
          .thenComparingLong(ClientSlot::clientLow)
          .thenComparingInt(ClientSlot::index);

  @Override
  public int compareTo(ClientSlot other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    HexFormat hex = HexFormat.of();
    return "client=" + hex.toHexDigits(clientHigh) + hex.toHexDigits(clientLow) + " slot=" + index;
  }
}
