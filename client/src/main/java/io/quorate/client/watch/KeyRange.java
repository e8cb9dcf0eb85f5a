package io.quorate.client.watch;

import io.quorate.client.KeyValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;

/**
 * The keys that a listing selects. An empty text sets no bound.
 *
 * @param after exclusive; in the listing's order, and so an upper bound with {@code reverse}
 * @param end exclusive; always an upper bound
 */
public record KeyRange(String prefix, String after, String end, boolean reverse, long limit) {
  /** The order of UTF-8 bytes. That of {@link String} puts an emoji before U+FFFD. */
  static final Comparator<String> ORDER = KeyRange::compare;

  /** The last character in {@link #ORDER}. No valid text has it after a whole character. */
  private static final char LAST = Character.MAX_LOW_SURROGATE;

  private static int compare(String left, String right) {
    int shared = Math.min(left.length(), right.length());
    for (int i = 0; i < shared; i++) {
      if (left.charAt(i) != right.charAt(i)) {
        return rank(left.charAt(i)) - rank(right.charAt(i));
      }
    }
    return left.length() - right.length();
  }

  private static int rank(char unit) {
    return Character.isSurrogate(unit) ? unit + Character.MIN_SUPPLEMENTARY_CODE_POINT : unit;
  }

  /** Copies only the selected entries of a map in {@link #ORDER}. */
  List<KeyValue> select(NavigableMap<String, KeyValue> entries) {
    boolean startsAfter = !reverse && compare(after, prefix) >= 0;
    String from = startsAfter ? after : prefix;
    String below = lower(lower(prefix + LAST, end), reverse ? after : "");
    if (compare(from, below) >= 0) {
      return List.of();
    }
    NavigableMap<String, KeyValue> range = entries.subMap(from, !startsAfter, below, false);
    List<KeyValue> selected = new ArrayList<>();
    // A stream would first count the whole range.
    for (KeyValue entry : (reverse ? range.descendingMap() : range).values()) {
      if (selected.size() == limit) {
        break;
      }
      selected.add(entry);
    }
    return Collections.unmodifiableList(selected);
  }

  private static String lower(String bound, String optionalBound) {
    return !optionalBound.isEmpty() && compare(optionalBound, bound) < 0 ? optionalBound : bound;
  }
}
