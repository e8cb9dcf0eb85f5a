package io.quorate.it;

import static org.awaitility.Awaitility.await;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;
import org.jspecify.annotations.Nullable;

/** Waits for conditions, each for a bounded time. A node that does not answer is asked again. */
final class Eventually {

  static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration POLL = Duration.ofMillis(20);
  private static final Duration RARE_POLL = Duration.ofMillis(500);

  private Eventually() {}

  static void asserted(ThrowingRunnable assertion) {
    patiently().untilAsserted(assertion);
  }

  /** The same, for what may take longer than nodes do. */
  static void asserted(Duration limit, ThrowingRunnable assertion) {
    patiently().atMost(limit).pollInterval(RARE_POLL).untilAsserted(assertion);
  }

  /** Waits until the supplier returns something, and returns that. */
  static <T> T present(String what, Supplier<@Nullable T> supplier) {
    return present(LIMIT, what, supplier);
  }

  /** The same, for what may take longer than nodes do. */
  static <T> T present(Duration limit, String what, Supplier<@Nullable T> supplier) {
    AtomicReference<@Nullable T> found = new AtomicReference<>();
    patiently()
        .atMost(limit)
        .alias(what)
        .until(
            () -> {
              found.set(supplier.get());
              return found.get() != null;
            });
    return Objects.requireNonNull(found.get());
  }

  private static ConditionFactory patiently() {
    return await()
        .atMost(LIMIT)
        .pollDelay(Duration.ZERO)
        .pollInterval(POLL)
        .ignoreExceptionsInstanceOf(UncheckedIOException.class);
  }
}
