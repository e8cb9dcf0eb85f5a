package io.quorate.client.http;

import java.lang.System.Logger.Level;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** A bearer token, and where its replacement comes from. Thread-safe. */
final class Token {
  private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Null if the token never changes. */
  private final @Nullable Callable<String> source;

  private volatile String value;
  private volatile long expiryNanos = System.nanoTime() + MAX_AGE_NANOS;

  /** Whether the value is of no use: a node has refused it, or the source has yet to be read. */
  private volatile boolean unusable;

  private final ReentrantLock reading = new ReentrantLock();

  /** Whether the last read has failed. Guarded by {@link #reading}. */
  private boolean failing;

  Token(String value, @Nullable Callable<String> source) {
    this.value = validate(value);
    this.source = source;
  }

  private static String validate(String text) {
    if (!Request.isVisibleAscii(text.strip())) {
      throw new IllegalArgumentException("a token is one line of visible ASCII characters");
    }
    return text.strip();
  }

  boolean hasSource() {
    return source != null;
  }

  /** The token that was read last. Never blocks. */
  String cached() {
    return value;
  }

  /**
   * The token, which is first read again if it is old. While one thread does that, the others go on
   * with a usable token, so that a source that blocks does not stop them all.
   */
  String current() {
    if (source == null || !isExpired()) {
      return value;
    }
    if (unusable) {
      reading.lock();
    } else if (!reading.tryLock()) {
      return value;
    }
    try {
      reload(source);
    } finally {
      reading.unlock();
    }
    return value;
  }

  /** Makes {@link #current} read the source. Returns false if there is none. */
  boolean expire() {
    unusable = true;
    expiryNanos = System.nanoTime();
    return source != null;
  }

  /** Whether the {@link #cached} token is of no use until {@link #current} has been called. */
  boolean awaitsReading() {
    return unusable && source != null;
  }

  private boolean isExpired() {
    return System.nanoTime() - expiryNanos >= 0;
  }

  private void reload(Callable<String> from) {
    if (!isExpired()) {
      return;
    }
    try {
      String read = validate(from.call());
      // A file is briefly empty while it is rewritten.
      if (!read.isEmpty()) {
        value = read;
      }
      failing = false;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (Exception | Error unreadable) {
      if (!failing) {
        System.getLogger("io.quorate.client")
            .log(
                Level.WARNING,
                "cannot read the token, so the last one stays in use: " + unreadable);
      }
      failing = true;
    }
    unusable = false;
    expiryNanos = System.nanoTime() + MAX_AGE_NANOS;
  }
}
