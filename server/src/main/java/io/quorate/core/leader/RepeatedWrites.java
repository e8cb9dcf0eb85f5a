package io.quorate.core.leader;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.state.Deadlines;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Requests that repeat an earlier write, by their idempotency key: none is carried out again. Each
 * waits for that write and ends as it does, or when its own deadline passes.
 *
 * <p>If the write was taken over from an earlier epoch, this leader does not know whether it was
 * confirmed. It counts as confirmed unless too many followers were found to lack it. In that case
 * it has its quorum once as many followers as it asked for are in the present epoch at the same
 * time, since they all have it.
 */
final class RepeatedWrites {

  /** One such request. */
  final class Repeat {
    private final Write write;
    private final Waiter waiter;
    private final Deadlines.Place place;

    Repeat(Write write, WriteRequest asked) {
      this.write = write;
      this.waiter = asked.waiter();
      this.place = deadlines.add(asked.deadlineNanos(), this);
    }
  }

  private final Deadlines<Repeat> deadlines = new Deadlines<>();

  /**
   * Writes that were taken over and are held by fewer followers than they asked for; one repeat
   * waits for each.
   */
  private final Set<Write> takenOver = new LinkedHashSet<>();

  /** The writes that were taken over, and whose repeats were confirmed. */
  private final Set<Revision> confirmed = new HashSet<>();

  /** Who holds now what was taken over: bit f is set for follower f. */
  private long holders;

  /** The most followers that held it at one time. */
  private int mostHolders;

  int size() {
    return deadlines.size();
  }

  /** Waits for a pending write. */
  void await(Write write, WriteRequest asked) {
    write.join(new Repeat(write, asked));
  }

  /** Answers a repeat of a confirmed write. */
  static void answerConfirmed(Mutation first, long holders, WriteRequest asked) {
    Write confirmed = write(first, asked);
    confirmed.heldBy(holders, true);
    asked.waiter().completed(confirmed, Waiter.Outcome.CONFIRMED);
  }

  /**
   * Whether a write that was taken over is known to lack its quorum. Once it has counted as
   * confirmed it stays so, and a leader in between may have counted it.
   */
  boolean lacksQuorum(Mutation first, Followers followers, EpochState epochState) {
    boolean lacks =
        !isHeld(first)
            && !confirmed.contains(first.revision())
            && followers.missedQuorum(first)
            && epochState.ancestors().stream()
                .noneMatch(earlier -> earlier.leadership().epoch() > first.epoch());
    if (!lacks) {
      confirmed.add(first.revision());
    }
    return lacks;
  }

  /** Whether as many followers as the write asked for have held it, after it was taken over. */
  private boolean isHeld(Mutation first) {
    return first.attributes().required() <= mostHolders;
  }

  /** Waits until as many followers as the write asked for hold it, after it was taken over. */
  void awaitHolders(Mutation first, WriteRequest asked) {
    Write write = write(first, asked);
    await(write, asked);
    takenOver.add(write);
    noteHolders(write);
  }

  private static Write write(Mutation first, WriteRequest asked) {
    int required = first.attributes().required();
    return new Write(List.of(first), required, asked.deadlineNanos(), Waiter.NOBODY);
  }

  /** These followers hold what was taken over: bit f is set for follower f. */
  void takenOverBy(long followers) {
    if (followers != holders) {
      holders = followers;
      mostHolders = Math.max(mostHolders, Long.bitCount(followers));
      List.copyOf(takenOver).forEach(this::noteHolders);
    }
  }

  private void noteHolders(Write write) {
    boolean held = isHeld(write.last());
    write.heldBy(holders, held);
    if (held) {
      onEnd(write, Waiter.Outcome.CONFIRMED);
    }
  }

  /** The write has ended: answers all that repeat it. */
  void onEnd(Write write, Waiter.Outcome answer) {
    List<Repeat> all = write.repeats();
    all.forEach(repeat -> answer(repeat, answer));
  }

  /** Answers those whose own deadline has passed. */
  void expire(long nowNanos) {
    Repeat due = deadlines.due(nowNanos);
    while (due != null) {
      answer(due, Waiter.Outcome.UNCONFIRMED);
      due = deadlines.due(nowNanos);
    }
  }

  /** Tells everyone who waits that the outcome is unknown. */
  void abandon() {
    Repeat due = deadlines.due(Long.MAX_VALUE);
    while (due != null) {
      answer(due, Waiter.Outcome.UNKNOWN);
      due = deadlines.due(Long.MAX_VALUE);
    }
  }

  private void answer(Repeat repeat, Waiter.Outcome answer) {
    deadlines.remove(repeat.place);
    repeat.write.leave(repeat);
    takenOver.remove(repeat.write);
    repeat.waiter.completed(repeat.write, answer);
  }
}
