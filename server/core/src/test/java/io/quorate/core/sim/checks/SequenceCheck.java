package io.quorate.core.sim.checks;

import io.quorate.core.data.ClientSlot;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Sequence;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.world.Plan;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.ClientSlots;
import io.quorate.core.store.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;

/**
 * Checks that a sequenced write is never applied twice, whatever the nodes have dropped, and is
 * refused only for a reason. {@link IdempotencyCheck} checks the responses to its retries.
 */
public final class SequenceCheck {

  private record Appended(Sequence sequence, long sentMillis, ClientWrite last) {}

  private final SimWorld world;
  private final Map<ClientSlot, List<Appended>> bySlot = new LinkedHashMap<>();

  /** The cluster times of all writes, which jump if every node loses its clock. */
  private final LongSummaryStatistics times = new LongSummaryStatistics();

  SequenceCheck(SimWorld world) {
    this.world = world;
  }

  void appended(Ledger ledger, ClientWrite last, Sequence sequence, long sentMillis) {
    List<Appended> ofSlot = bySlot.computeIfAbsent(sequence.slot(), first -> new ArrayList<>());
    for (Appended earlier : ofSlot) {
      boolean excludes =
          earlier.sequence().number() >= sequence.number() && earlier.sentMillis() >= sentMillis;
      if (excludes && holds(ledger, earlier.last())) {
        throw violation(sequence + " was applied after " + earlier);
      }
    }
    times.accept(ledger.millis());
    if (sentMillis > times.getMax() + Plan.YEAR_MILLIS / 2) {
      throw violation(sequence + " was accepted with the time " + sentMillis);
    }
    ofSlot.add(new Appended(sequence, sentMillis, last));
  }

  /** Also counts a write that the leadership inherited without any promise. */
  private boolean holds(Ledger ledger, ClientWrite last) {
    Entry inherited = ledger.inherited(last.key);
    return ledger.holds(last)
        || (inherited != null
            && last.matches(inherited)
            && last.revision.epoch() >= ledger.partialBatchesBelowEpoch()
            && !world.oracle.hasDuplicateEpochs());
  }

  void refused(Sequence sequence, Refusal refusal) {
    boolean justified =
        switch (refusal.kind()) {
          case SEQUENCE_SUPERSEDED ->
              bySlot.getOrDefault(sequence.slot(), List.of()).stream()
                  .anyMatch(other -> other.sequence().number() > sequence.number());
          case SEQUENCE_EXPIRED ->
              bySlot.size() > world.sequenceClients.minLimit
                  || times.getMax() - times.getMin() > Duration.ofHours(1).toMillis();
          case TOO_MANY_RECEIPTS -> false;
          default -> true;
        };
    if (!justified) {
      throw violation(sequence + " was refused: " + refusal);
    }
  }

  /**
   * Checks that the node, if it led, would apply none of the writes that it holds again, and
   * confirm no lost one.
   */
  public void checkCovered(NodeState state, Ledger entered, String where) {
    ClientSlots slots = state.store().clientSlots();
    if (slots.size() > world.sequenceClients.limitOf(state)) {
      throw new InvariantViolation(Invariant.LIMITS, where + " has " + slots.size() + " slots");
    }
    for (Mutation receipt : slots.copy(entered.base)) {
      if (receipt.epoch() < entered.leadership.epoch() && !receipt.key().isInternal()) {
        throw violation(where + " keeps the " + receipt + ", which was lost");
      }
    }
    for (List<Appended> ofSlot : bySlot.values()) {
      for (Appended appended : ofSlot) {
        ClientWrite last = appended.last();
        if (!covers(slots, appended)
            && (last.ledger == entered
                ? state.applied().contains(last.revision.version())
                : holds(entered, last))) {
          throw violation(where + " has forgotten " + appended);
        }
      }
    }
  }

  private static boolean covers(ClientSlots slots, Appended appended) {
    ClientSlots.LastWrite kept = slots.find(appended.sequence().slot());
    return appended.sentMillis() <= slots.horizonMillis()
        || (kept != null && kept.number() >= appended.sequence().number());
  }

  private static InvariantViolation violation(String what) {
    return new InvariantViolation(Invariant.SEQUENCES, what);
  }
}
