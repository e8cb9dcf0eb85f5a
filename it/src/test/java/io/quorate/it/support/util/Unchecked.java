package io.quorate.it.support.util;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Runs I/O, and rethrows its failure as an {@link UncheckedIOException}. */
public final class Unchecked {
  /** I/O with a result. */
  public interface Query<T> {
    T get() throws IOException;
  }

  /** I/O without a result. */
  public interface Action {
    void run() throws IOException;
  }

  private Unchecked() {}

  public static <T> T get(Query<T> query) {
    try {
      return query.get();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  public static void run(Action action) {
    try {
      action.run();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
