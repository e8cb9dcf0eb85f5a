package io.quorate.charts.plot;

import io.quorate.charts.Sweep;
import io.quorate.charts.draw.Picture;
import io.quorate.charts.draw.Style;
import io.quorate.charts.model.Residual;
import io.quorate.charts.model.ZoneCost;
import java.util.ArrayList;
import java.util.List;

/** Every picture that a sweep has the figures for, in the order of the page. */
public final class Pictures {
  private Pictures() {}

  public static List<Picture> of(Sweep sweep) {
    Style.prepare();
    List<Picture> pictures = new ArrayList<>();
    for (Sweep.Load load : Sweep.Load.values()) {
      List<Sweep.Result> writes = measured(sweep, load, Sweep.Operation.WRITE);
      List<Sweep.Result> reads = measured(sweep, load, Sweep.Operation.READ);
      if (!writes.isEmpty()) {
        pictures.add(QuorumPictures.latency(sweep, writes));
        addPredicted(pictures, sweep, writes);
        pictures.add(DistributionPictures.spectrum(sweep, writes));
      }
      if (!reads.isEmpty()) {
        pictures.add(QuorumPictures.latency(sweep, reads));
        pictures.add(DistributionPictures.spectrum(sweep, reads));
      }
      if (!writes.isEmpty() || !reads.isEmpty()) {
        Sweep.Result first = writes.isEmpty() ? reads.get(0) : writes.get(0);
        pictures.add(ThroughputPictures.throughput(sweep, first));
      }
    }
    List<ZoneCost> costs = ZoneCost.underLightestLoad(sweep);
    if (!costs.isEmpty()) {
      pictures.add(ZonePicture.of(sweep, costs));
    }
    if (sweep.completions().stream().anyMatch(completions -> completions.writes() > 0)) {
      pictures.add(CompletionPicture.of(sweep));
    }
    if (!sweep.staleness().isEmpty()) {
      pictures.add(StalenessPicture.of(sweep));
    }
    return pictures;
  }

  private static void addPredicted(List<Picture> pictures, Sweep sweep, List<Sweep.Result> writes) {
    Sweep.Result first = writes.get(0);
    List<Residual> residuals =
        Residual.of(sweep).stream().filter(one -> one.load() == first.load()).toList();
    if (!residuals.isEmpty()) {
      pictures.add(DistributionPictures.distribution(sweep, writes));
      pictures.add(QuorumPictures.residuals(sweep, first, residuals));
    }
  }

  /**
   * The writes that show best what a quorum costs: those of the lightest load that was measured.
   */
  public static List<Sweep.Result> lightestWrites(Sweep sweep) {
    return lightest(sweep, Sweep.Operation.WRITE);
  }

  /** The results with a latency, of the lightest load that has this operation. */
  public static List<Sweep.Result> lightest(Sweep sweep, Sweep.Operation operation) {
    for (Sweep.Load load : List.of(Sweep.Load.LIGHT, Sweep.Load.OPEN, Sweep.Load.LOADED)) {
      List<Sweep.Result> results = measured(sweep, load, operation);
      if (!results.isEmpty()) {
        return results.stream().filter(result -> result.latency() != null).toList();
      }
    }
    return List.of();
  }

  /**
   * The results of one load with injected delay, or, if the sweep has none, those without. Empty if
   * none of their requests succeeded.
   */
  public static List<Sweep.Result> measured(
      Sweep sweep, Sweep.Load load, Sweep.Operation operation) {
    for (Sweep.Delay delay : Sweep.Delay.values()) {
      List<Sweep.Result> results = sweep.of(load, delay, operation);
      if (results.stream().anyMatch(result -> result.latency() != null)) {
        return results;
      }
    }
    return List.of();
  }
}
