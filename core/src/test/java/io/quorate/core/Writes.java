package io.quorate.core;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Refusal;
import io.quorate.core.leader.Waiter;
import io.quorate.core.leader.Write;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes and mutations for tests, of epoch 1. */
public final class Writes {

  /** Records the outcomes of its writes. */
  public static final class RecordingWaiter implements Waiter {
    public final List<Outcome> outcomes = new ArrayList<>();
    final List<Refusal> refusals = new ArrayList<>();

    @Override
    public void completed(Write write, Outcome outcome) {
      outcomes.add(outcome);
    }

    @Override
    public void refused(Refusal refusal) {
      refusals.add(refusal);
    }
  }

  private Writes() {}

  public static Write put(String key, int valueBytes, long version) {
    return withWaiter(key, valueBytes, version, 1, Long.MAX_VALUE, new RecordingWaiter());
  }

  public static Write withWaiter(
      String key, int valueBytes, long version, int required, long deadlineNanos, Waiter waiter) {
    Mutation mutation = new Mutation(Key.of(key), new byte[valueBytes], 1, version);
    return new Write(List.of(mutation), required, deadlineNanos, waiter);
  }

  public static Mutation mutation(String key, @Nullable String value, long epoch, long version) {
    byte[] bytes = value == null ? null : value.getBytes(StandardCharsets.UTF_8);
    return new Mutation(Key.of(key), bytes, epoch, version);
  }
}
