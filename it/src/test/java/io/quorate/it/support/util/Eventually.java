package io.quorate.it.support.util;

import static org.awaitility.Awaitility.await;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/**
 * Polls conditions, each for a bounded time. An I/O failure, such as a node that does not respond,
 * is retried.
 */
public final class Eventually {

  public static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration POLL = Duration.ofMillis(20);
  private static final Duration SLOW_POLL = Duration.ofMillis(500);

  private Eventually() {}

  public static void asserted(ThrowingRunnable assertion) {
    polling().untilAsserted(assertion);
  }

  /** The same with a custom time limit, for slow operations. */
  public static void asserted(Duration limit, ThrowingRunnable assertion) {
    polling().atMost(limit).pollInterval(SLOW_POLL).untilAsserted(assertion);
  }

  /** Waits until the supplier returns a non-null value, and returns that value. */
  public static <T> T present(String what, Supplier<@Nullable T> supplier) {
    return present(LIMIT, what, supplier);
  }

  /** The same with a custom time limit, for slow operations. */
  public static <T> T present(Duration limit, String what, Supplier<@Nullable T> supplier) {
    AtomicReference<@Nullable T> found = new AtomicReference<>();
    polling()
        .atMost(limit)
        .alias(what)
        .until(
            () -> {
              found.set(supplier.get());
              return found.get() != null;
            });
    return Objects.requireNonNull(found.get());
  }

  private static ConditionFactory polling() {
    return await()
        .atMost(LIMIT)
        .pollDelay(Duration.ZERO)
        .pollInterval(POLL)
        .ignoreExceptionsInstanceOf(UncheckedIOException.class);
  }
}
