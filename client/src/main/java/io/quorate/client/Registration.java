package io.quorate.client;

import io.quorate.client.call.Failures;
import io.quorate.client.call.Retries;
import io.quorate.client.thread.ClientThreads;
import io.quorate.client.thread.Warnings;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A {@link Lease} with attached keys, which the client creates again whenever it is lost.
 * Thread-safe.
 *
 * <pre>{@code
 * Map<String, String> keys = Map.of("services/api/1", "10.0.0.7:8443");
 * try (Registration registration = client.register("instances/api-1", Duration.ofSeconds(10), keys)) {
 *   serve();
 * }
 * }</pre>
 */
public final class Registration implements AutoCloseable {
  private static final long NAME_POLL_MILLIS = 250;
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Locks locks;
  private final ClientThreads threads;
  private final Warnings warnings;

  /** Creates the lease with its keys. */
  private final Supplier<Lease> creation;

  /** Held during a creation, so that {@link #close} leaves no key behind. */
  private final Object creating = new Object();

  private volatile Lease lease;
  private volatile boolean closed;

  private Registration(
      Locks locks,
      ClientThreads threads,
      String name,
      Duration wait,
      Supplier<Lease> creation,
      Supplier<Optional<KeyValue>> read) {
    this.locks = locks;
    this.threads = threads;
    this.warnings = new Warnings(threads.callbacks(), "the registration " + name);
    this.creation = creation;
    this.lease = createOnceFree(name, wait, read);
  }

  /**
   * Makes the first registration.
   *
   * @param wait how long to wait for a name that is in use, unless its lease is being renewed
   * @param read gets the key of the lease
   */
  static Registration open(
      Locks locks,
      ClientThreads threads,
      String name,
      Duration wait,
      Supplier<Lease> creation,
      Supplier<Optional<KeyValue>> read) {
    Registration registration = new Registration(locks, threads, name, wait, creation, read);
    registration.onCreated();
    return registration;
  }

  private Lease createOnceFree(String name, Duration wait, Supplier<Optional<KeyValue>> read) {
    KeyValue first = null;
    long startNanos = System.nanoTime();
    do {
      try {
        return creation.get();
      } catch (ConditionFailedException failed) {
        KeyValue latest = read.get().orElse(null);
        if (first == null) {
          first = latest;
        }
        if (Duration.ofNanos(System.nanoTime() - startNanos).compareTo(wait) > 0
            || (first != null && latest != null && staysInUse(first, latest))) {
          throw failed.isLeaseMissing()
              ? failed
              : new ConditionFailedException(
                  "the key " + name + " has not expired; give each running process its own name",
                  0,
                  failed.code().orElse(null));
        }
        warnings.onFailure("waits for an earlier lease of that name to expire", failed);
      }
    } while (Retries.sleep(NAME_POLL_MILLIS));
    throw Failures.interrupted();
  }

  /** Whether a key has been written between two reads, or will never expire. */
  private static boolean staysInUse(KeyValue first, KeyValue latest) {
    return latest.expiresAt().isEmpty() || !latest.revision().equals(first.revision());
  }

  private void onCreated() {
    warnings.onSuccess();
    lease.releaser().whenEnded(this::createSoon);
  }

  private boolean isOpen() {
    return !closed && !locks.isClosed();
  }

  private void createSoon() {
    if (isOpen()) {
      locks.registrations.execute(this::createAgain);
    }
  }

  private void createAgain() {
    synchronized (creating) {
      try {
        if (isOpen()) {
          lease = creation.get();
          onCreated();
        }
      } catch (RuntimeException | Error failure) {
        if (isOpen()) {
          warnings.onFailure("cannot be created again, and keeps trying", failure);
          threads.schedule(this::createSoon, RETRY_NANOS);
        }
      }
    }
  }

  /**
   * Whether the lease {@linkplain Lease#isAlive is alive}. A key that another client deletes is not
   * stored again while it lasts.
   */
  public boolean isHeld() {
    return lease.isAlive();
  }

  /**
   * Deletes the lease and its keys. If the cluster cannot be reached, they expire by themselves.
   */
  @Override
  public void close() {
    closed = true;
    synchronized (creating) {
      lease.close();
    }
  }
}
