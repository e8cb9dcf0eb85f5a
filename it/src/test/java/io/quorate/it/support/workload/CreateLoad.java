package io.quorate.it.support.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.KeyValue;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import io.quorate.client.Revision;
import io.quorate.client.WriteResult;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.util.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/**
 * Writes through the Java client, many at a time, in ways that show a retry that is executed again
 * or out of order. A write creates a key that must be absent. Two writes in three instead overwrite
 * or increment a few keys.
 */
public final class CreateLoad implements AutoCloseable {

  private static final String PREFIX = "once/";

  private static final int HOT_KEYS = 7;

  private static final int KINDS = 3;

  private final QuorateClient client;
  private final Semaphore free;
  private final Map<Integer, Revision> confirmed = new ConcurrentHashMap<>();
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
  private final Thread sender = new Thread(this::send, "create-load");

  /** One permit for each write that is still to be sent. */
  private final Semaphore allowed = new Semaphore(0);

  private int total;
  private volatile boolean closed;

  /** Keeps up to {@code window} writes open. */
  public CreateLoad(List<String> urls, int window) {
    this.client =
        QuorateClient.builder(urls.toArray(String[]::new))
            .credentials(Access.adminCredentials().forClient())
            .timeout(Duration.ofMinutes(1))
            .build();
    this.free = new Semaphore(window);
    sender.start();
  }

  private void send() {
    for (int next = 0; awaitTurn(); next++) {
      int number = next;
      start(number)
          .whenComplete(
              (revision, failure) -> {
                if (failure == null) {
                  confirmed.put(number, revision);
                } else {
                  failures.add(failure);
                }
                free.release();
              });
    }
  }

  private CompletableFuture<Revision> start(int number) {
    String text = Integer.toString(number);
    int turn = number / KINDS;
    return switch (number % KINDS) {
      case 0 ->
          client
              .async()
              .write(Operation.put(PREFIX + number, text).ifAbsent())
              .thenApply(WriteResult::revision);
      case 1 -> client.async().put(hotKey(number), text).thenApply(WriteResult::revision);
      default ->
          client
              .async()
              .increment(hotKey(number), 1, Quorum.DEFAULT)
              .thenApply(
                  sum -> {
                    assertThat(sum).isEqualTo(turn / HOT_KEYS + 1);
                    return Revision.NONE;
                  });
    };
  }

  private String hotKey(int number) {
    return "hot/" + number % (KINDS * HOT_KEYS);
  }

  private boolean awaitTurn() {
    allowed.acquireUninterruptibly();
    free.acquireUninterruptibly();
    return !closed;
  }

  /** Sends this many more writes in the background. */
  public void add(int writes) {
    total += writes;
    allowed.release(writes);
  }

  /** Waits until at most this many writes are not confirmed yet. */
  public void awaitRemaining(int writes) {
    while (failures.isEmpty() && total - confirmed.size() > writes) {
      int before = Math.min(confirmed.size(), total - writes - 1);
      Eventually.asserted(
          () -> assertThat(confirmed.size() + failures.size()).isGreaterThan(before));
    }
    assertThat(failures.peek()).isNull();
  }

  /** Checks that every write is confirmed, and is stored with the revision that it reported. */
  public void assertEachAppliedOnce() {
    awaitRemaining(0);
    int found = 0;
    for (KeyValue entry : client.list(PREFIX)) {
      assertThat(entry.key()).isEqualTo(PREFIX + entry.text());
      assertThat(entry.revision()).isEqualTo(confirmed.get(Integer.valueOf(entry.text())));
      found++;
    }
    assertThat(found).isEqualTo((total + KINDS - 1) / KINDS);
    for (int number = 1; number < total; number += KINDS) {
      int next = number + KINDS * HOT_KEYS;
      if (next < total) {
        assertThat(
                Objects.requireNonNull(confirmed.get(next))
                    .isAfter(Objects.requireNonNull(confirmed.get(number))))
            .isTrue();
      } else {
        assertThat(client.get(hotKey(number)).orElseThrow().revision())
            .isEqualTo(confirmed.get(number));
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    allowed.release();
    free.release();
    client.close();
  }
}
