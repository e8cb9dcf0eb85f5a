package io.quorate.client.call;

import io.quorate.client.Quorum;
import io.quorate.client.WriteResult;

/**
 * A write that may travel in a list with others.
 *
 * @param result converts the item's confirmation
 */
record ListItem<T>(Item operation, Quorum quorum, Converter<T> result) {

  interface Converter<T> {
    /** The sum is 0 unless the item is an add. */
    T convert(WriteResult write, long sum);
  }
}
