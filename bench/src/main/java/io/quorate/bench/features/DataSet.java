package io.quorate.bench.features;

import io.quorate.client.Revision;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The keys of a run, which all have one value.
 *
 * @param start a revision before the first write of these keys
 * @param filled the revision at which all keys had the value; {@code start} if they never had
 */
@SuppressWarnings("ArrayRecordComponent")
record DataSet(String prefix, List<String> keys, byte[] value, Revision start, Revision filled) {

  /** The Python and TypeScript drivers derive the same keys. */
  static List<String> keys(String prefix, int count) {
    return IntStream.range(0, count)
        .mapToObj(key -> String.format(Locale.ROOT, "%s%06d", prefix, key))
        .toList();
  }

  /** The only key of a set with one key. */
  String key() {
    return keys.get(0);
  }

  /** The keys in groups that fit into a batch each. */
  List<List<String>> batches() {
    int size = Math.max(1, Math.min(1_000, 500_000 / value.length));
    return IntStream.iterate(0, from -> from < keys.size(), from -> from + size)
        .mapToObj(from -> keys.subList(from, Math.min(keys.size(), from + size)))
        .toList();
  }

  /** How many of these values are the set's. */
  long matches(List<byte[]> values) {
    return values.stream().filter(each -> Arrays.equals(each, value)).count();
  }

  /** How many of the keys a file of this size has the space for. */
  long fitInto(long fileBytes) {
    return Math.min(keys.size(), fileBytes / (key().length() + value.length));
  }
}
