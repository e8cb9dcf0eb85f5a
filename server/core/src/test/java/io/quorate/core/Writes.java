package io.quorate.core;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Results;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.queue.WaitingWrite;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes and mutations for tests, of epoch 1. */
public final class Writes {

  /** Records the outcomes of its writes. */
  public static final class RecordingWaiter implements Waiter {
    public int connection;
    public final List<Outcome> outcomes = new ArrayList<>();
    public final List<Results> results = new ArrayList<>();
    public final List<Refusal> refusals = new ArrayList<>();

    @Override
    public void completed(WriteResult write, Outcome outcome) {
      outcomes.add(outcome);
      results.add(write.results());
    }

    @Override
    public int connection() {
      return connection;
    }

    @Override
    public void refused(Refusal refusal) {
      refusals.add(refusal);
    }
  }

  /** For a waiting write whose place in the queue is of no interest. */
  public static final WaitingWrite.Listener IGNORING_LISTENER =
      new WaitingWrite.Listener() {
        @Override
        public void onQueued(long ticket) {}

        @Override
        public void onPollEnded() {}

        @Override
        public Waiter onRevoking(int writeQuorum) {
          return Waiter.NONE;
        }
      };

  private Writes() {}

  public static Mutation mutation(String key, @Nullable String value, long epoch, long version) {
    byte[] bytes = value == null ? null : value.getBytes(StandardCharsets.UTF_8);
    return new Mutation(Key.of(key), bytes, epoch, version);
  }
}
