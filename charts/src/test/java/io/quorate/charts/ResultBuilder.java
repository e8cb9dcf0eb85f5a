package io.quorate.charts;

import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A copy of a result with some values changed. */
public final class ResultBuilder {
  private final Sweep.Result original;
  public int connections;
  public @Nullable Double targetRate;
  int quorum;
  Sweep.Delay delay;
  Sweep.Operation operation;
  public long count;
  public long errors;
  public double seconds;
  @Nullable Boolean rateReached;
  Sweep.@Nullable Latency latency;
  List<Sweep.Point> spectrum;
  int rounds;
  @Nullable Interval perSecondInterval;
  public boolean complete;
  public String tag;

  public ResultBuilder(Sweep.Result original) {
    this.original = original;
    connections = original.connections();
    targetRate = original.targetRate();
    quorum = original.quorum();
    delay = original.delay();
    operation = original.operation();
    count = original.count();
    errors = original.errors();
    seconds = original.seconds();
    rateReached = original.rateReached();
    latency = original.latency();
    spectrum = original.spectrum();
    rounds = original.rounds();
    perSecondInterval = original.perSecondInterval();
    complete = original.complete();
    tag = original.hlogTag();
  }

  /** Replaces each figure. */
  public ResultBuilder figures(UnaryOperator<Sweep.Figure> change) {
    Sweep.Latency old = latency;
    if (old != null) {
      latency =
          new Sweep.Latency(
              change.apply(old.mean()),
              change.apply(old.p50()),
              change.apply(old.p90()),
              change.apply(old.of(Statistic.P95)),
              change.apply(old.p99()),
              change.apply(old.p999()),
              change.apply(old.max()));
    }
    return this;
  }

  public Sweep.Result result() {
    return new Sweep.Result(
        original.load(),
        original.mode(),
        connections,
        targetRate,
        delay,
        quorum,
        null,
        operation,
        count,
        errors,
        seconds,
        rateReached,
        original.late(),
        latency,
        spectrum,
        rounds,
        original.blocks(),
        perSecondInterval,
        complete,
        tag + ".hgrm",
        tag);
  }
}
