package io.quorate.admin.undo;

import io.quorate.command.CommandException;
import io.quorate.core.data.Key;
import java.io.IOException;
import java.util.Iterator;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Joins two sequences by key, with one element of each in memory. */
public final class SortedMerge {
  /** Receives each key of either side once, in byte order. A side that lacks the key is null. */
  public interface Visitor<L, R> {
    void visit(Key key, @Nullable L left, @Nullable R right) throws CommandException, IOException;
  }

  /** A position in elements whose keys ascend. */
  public static final class Cursor<T> {
    private final Iterator<T> elements;
    private final Function<T, Key> keyOf;

    /** Both are null at the end. */
    private @Nullable T element;

    private @Nullable Key key;

    public Cursor(Iterator<T> elements, Function<T, Key> keyOf) {
      this.elements = elements;
      this.keyOf = keyOf;
      advance();
    }

    private void advance() {
      T next = elements.hasNext() ? elements.next() : null;
      element = next;
      key = next == null ? null : keyOf.apply(next);
    }

    /** Moves past the element with this key; returns null if the next one has another key. */
    private @Nullable T take(Key wanted) {
      if (!wanted.equals(key)) {
        return null;
      }
      T taken = element;
      advance();
      return taken;
    }
  }

  private SortedMerge() {}

  public static <L, R> void walk(Cursor<L> left, Cursor<R> right, Visitor<L, R> visitor)
      throws CommandException, IOException {
    for (Key key = lower(left.key, right.key); key != null; key = lower(left.key, right.key)) {
      visitor.visit(key, left.take(key), right.take(key));
    }
  }

  private static @Nullable Key lower(@Nullable Key one, @Nullable Key other) {
    if (one == null) {
      return other;
    }
    return other == null || one.compareTo(other) <= 0 ? one : other;
  }
}
