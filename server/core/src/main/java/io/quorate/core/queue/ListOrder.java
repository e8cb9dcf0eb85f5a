package io.quorate.core.queue;

import java.util.Comparator;
import java.util.List;

/** Orders lists by their size, and then by their elements. */
record ListOrder<T>(Comparator<T> elements) implements Comparator<List<T>> {

  @Override
  public int compare(List<T> one, List<T> other) {
    int order = Integer.compare(one.size(), other.size());
    for (int i = 0; order == 0 && i < one.size(); i++) {
      order = elements.compare(one.get(i), other.get(i));
    }
    return order;
  }
}
