package io.quorate.loadgen.engine.sweep.store;

import io.quorate.charts.Audit;
import io.quorate.charts.Reordering;
import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.StalenessLoad;
import io.quorate.loadgen.engine.load.Traffic;
import io.quorate.loadgen.engine.sweep.plan.Pass;
import io.quorate.loadgen.engine.workload.Mix;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The store that a sweep measures. The defaults suit one that reports nothing about itself. */
public interface SweepTarget {

  /**
   * What the report says about the store.
   *
   * @param fsync null if unknown
   * @param lacksRoundTrips whether the leader should have reported round trips that the topology
   *     lacks
   */
  record Description(
      NodeUrl leader,
      Topology topology,
      @Nullable String fsync,
      String server,
      boolean lacksRoundTrips) {}

  /** The parts of a {@link Sweep} that only some stores have. */
  record Findings(
      List<Sweep.Completions> completions,
      List<Sweep.Link> links,
      @Nullable Reordering reordering,
      @Nullable Audit audit) {}

  Description describe();

  /** Opens connections for any number of runs. */
  Traffic connect(int workers, Mix mix);

  StalenessLoad stalenessLoad(int quorum, PassRecording into);

  /** Whether writes must say how many zones they wait for. */
  default boolean hasZones() {
    return false;
  }

  /** Configures the store for a block of this pass. Returns why that failed, or null. */
  @Nullable String prepare(Pass pass);

  /** As {@link #prepare}, with short delays if the store's can be changed. */
  default @Nullable String prepareWithShortDelay(Pass pass) {
    return prepare(pass);
  }

  /** Called before the first block of a load, and after writes that are not measured. */
  default void begin(Sweep.Load load) {}

  /** Whether writes with this quorum would wait for more followers. */
  default boolean isBelowMinimum(int quorum) {
    return false;
  }

  /** Waits until the followers have caught up with the block. */
  void endBlock(Pass pass);

  /** Called after the last block, given whether all were measured. */
  default void finish(boolean complete) {}

  /** Why the sweep cannot continue, or null. */
  @Nullable String failure();

  /** Describes a change of leader; null if there was none. */
  default @Nullable String leaderChange() {
    return null;
  }

  /** The leader, then the followers whose keys can be read. */
  List<? extends MismatchCounter.Replica> replicas();

  /** The keys on which the replicas should agree after a block. */
  List<String> writtenKeys();

  /**
   * Undoes the sweep's settings where possible, and says what remains. Returns false if that
   * failed.
   */
  boolean restore();

  /** Whether the replicas agree; null if that is unknown. */
  Sweep.@Nullable Proof prove();

  long unconfirmedWrites();

  /** The findings so far, given whether the sweep has run to its end. */
  Findings findings(boolean complete);
}
