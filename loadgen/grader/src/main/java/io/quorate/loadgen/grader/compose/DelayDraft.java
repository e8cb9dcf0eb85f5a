package io.quorate.loadgen.grader.compose;

import io.quorate.loadgen.grader.external.Corrections;
import io.quorate.loadgen.grader.verdict.Guess;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** Decides a draft's delay, and raises one that is too short for a verdict. */
record DelayDraft(Roles roles, OverrideFile override, TargetText text) {
  private static final double SHORT_DELAY_MS = 40;
  private static final double MAX_DELAY_MS = 10_000;

  /** Below this, a store's overhead could hide the difference between the units. */
  private static final double MIN_TESTABLE_MS = 500;

  /** The likeliest first. */
  List<DelayGuess> candidates() {
    return roles.nodes().stream()
        .flatMap(DelayGuess::of)
        .filter(delay -> delay.minMs().compareTo(delay.maxMs()) <= 0)
        .filter(delay -> delay.maxMs().doubleValue() <= MAX_DELAY_MS)
        .sorted(Comparator.comparing(DelayGuess::isNone))
        .toList();
  }

  void add(OptionalDouble deliveryMs, Corrections own) {
    List<DelayGuess> delays = candidates();
    DelayGuess delay = delays.isEmpty() ? null : verified(delays.get(0), deliveryMs);
    if (own.maxDelayMs().isPresent()) {
      List<DelayGuess> readings =
          Stream.concat(Stream.ofNullable(delay), delays.stream().flatMap(DelayDraft::inEachUnit))
              .toList();
      text.set(
          "delay",
          sourceOf(own.maxDelayMs().getAsDouble(), readings)
              .filter(DelayDraft::needsRaise)
              .map(this::raise)
              .orElse(own.values("delay").get(0)));
      return;
    }
    if (delay == null) {
      text.doubt(
          Guess.DELAY,
          "found no delay of up to 10 s, and assumed the assignment's. Enter what the store injects.");
      text.set("delay", "0-1000 ms");
      return;
    }
    text.comment("The delay is " + delay.range() + ", from " + delay.source() + ".");
    if (!delay.hasUnit()) {
      text.doubt(Guess.DELAY, "guessed the unit of the delay.");
    } else if (delays.stream()
        .anyMatch(other -> !other.isNone() && !other.range().equals(delays.get(0).range()))) {
      text.doubt(Guess.DELAY, "other variables or flags give another delay.");
    }
    text.set("delay", needsRaise(delay) ? raise(delay) : delay.range());
  }

  private static boolean needsRaise(DelayGuess delay) {
    // Without its unit, a raised delay of 0 could be minutes.
    return delay.maxMs().doubleValue() < SHORT_DELAY_MS && (delay.hasUnit() || !delay.isNone());
  }

  private static Stream<DelayGuess> inEachUnit(DelayGuess delay) {
    return delay.hasUnit() || delay.isNone()
        ? Stream.of(delay)
        : Stream.of(delay.in("s"), delay.in("ms"));
  }

  /** The parameters that give a stated delay. A copy of a draft states the raised one. */
  private static Optional<DelayGuess> sourceOf(double maxMs, List<DelayGuess> readings) {
    return readings.stream()
        .filter(each -> each.maxMs().doubleValue() == maxMs)
        .findFirst()
        .or(
            () ->
                readings.stream()
                    .findFirst()
                    .filter(first -> maxMs == DelayGuess.RAISED_MS.doubleValue()));
  }

  /** Seconds and milliseconds are far enough apart for a few writes to tell. */
  private static DelayGuess verified(DelayGuess delay, OptionalDouble deliveryMs) {
    double maxMs = delay.maxMs().doubleValue();
    if (delay.hasUnit() || deliveryMs.isEmpty() || maxMs == 0) {
      return delay;
    }
    if (deliveryMs.getAsDouble() > maxMs / 3) {
      return delay.in(delay.unit());
    }
    boolean farShorter = deliveryMs.getAsDouble() < maxMs / 4 && maxMs >= MIN_TESTABLE_MS;
    return farShorter && delay.unit().equals("s") ? delay.in("ms") : delay;
  }

  /** Raises the delay on each node that has it, and returns the new range. */
  private String raise(DelayGuess delay) {
    for (Service node : roles.nodes()) {
      DelayGuess.of(node)
          .map(each -> each.hasUnit() ? each : each.in(delay.unit()))
          .filter(each -> each.maxMs().compareTo(delay.maxMs()) == 0)
          .forEach(each -> override.set(node, each.raised()));
    }
    String range = delay.afterRaise().range();
    String note =
        "The store's delay of "
            + delay.range()
            + " is too short for a verdict, so "
            + TargetDraft.OVERRIDE
            + " raises it to "
            + range
            + ".";
    text.comments.add(note);
    text.note(note);
    return range;
  }
}
