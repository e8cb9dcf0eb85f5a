package io.quorate.bench.queues;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Applies each load to both builds under one condition. A cell may occur twice in a turn. */
final class Turns {
  private static final int WARM_UP_BURSTS = 15;
  private static final int BURSTS = 5;

  /** A bulk load needs this long to fill the leader's queue. */
  private static final Duration LEAD = Duration.ofSeconds(2);

  /** Longer than the time to live of the drivers' locks. */
  private static final Duration LENGTH = Duration.ofSeconds(12);

  /** Calls on a full link take longer and vary more, so their mean needs a longer turn. */
  private static final Duration LENGTH_ON_FULL_LINK = Duration.ofSeconds(24);

  private final Bench bench;
  private final Condition condition;
  private final double diskFsyncMillis;
  private final Side own;
  private final Side other;

  Turns(Bench bench, Condition condition, double diskFsyncMillis, Side own, Side other) {
    this.bench = bench;
    this.condition = condition;
    this.diskFsyncMillis = diskFsyncMillis;
    this.own = own;
    this.other = other;
  }

  /** Compiles the code while all links are wide, and then proves the final links. */
  void prepare() throws CommandException {
    burstToAllFollowers(WARM_UP_BURSTS);
    own.settle();
    other.settle();
    burstToAllFollowers(1);
  }

  private void burstToAllFollowers(int times) throws CommandException {
    List<Call> burst = List.of(Call.BURST.with(WriteQuorum.ALL));
    for (int time = 0; time < times; time++) {
      for (Language language : Language.values()) {
        own.begin(language, burst, Duration.ZERO);
        other.begin(language, burst, Duration.ZERO);
        own.await(language, Duration.ZERO);
        other.await(language, Duration.ZERO);
      }
    }
  }

  /** The builds alternate, so that each burst has the machine to itself. */
  List<Cell> burstsAfterIdleTime() throws CommandException {
    List<Cell> cells = new ArrayList<>();
    for (int burst = 0; burst < BURSTS; burst++) {
      for (Language language : Language.values()) {
        Timings ours = own.callAfterIdleTime(language, Call.BURST);
        Timings theirs = other.callAfterIdleTime(language, Call.BURST);
        cells.add(cell("idle", Call.BURST, language.title(), ours, theirs));
      }
    }
    return checked(cells);
  }

  /** Both builds run at the same time, so that they see the same machine. */
  List<Cell> besideBulkLoad(WriteQuorum quorum) throws CommandException {
    String load = quorum == WriteQuorum.DEFAULT ? "bulk, default" : "bulk, w=" + quorum.label();
    // A load with w=0 goes at the pace of the default quorum.
    boolean fillsANeededLink =
        condition.needsNarrowLink(quorum) || condition.needsNarrowLink(WriteQuorum.DEFAULT);
    Duration length = fillsANeededLink ? LENGTH_ON_FULL_LINK : LENGTH;
    Call bulk = Call.bulk(quorum);
    List<Cell> cells = new ArrayList<>();
    try (BulkLoad ownLoad = own.startLoad(bulk);
        BulkLoad otherLoad = other.startLoad(bulk)) {
      bench.pause(LEAD);
      for (Language language : Language.values()) {
        own.begin(language, Call.BESIDE_LOAD, length);
        other.begin(language, Call.BESIDE_LOAD, length);
      }
      for (Call call : Call.BESIDE_LOAD) {
        for (Language language : Language.values()) {
          Timings ours = own.await(language, length);
          Timings theirs = other.await(language, length);
          cells.add(cell(load, call, language.title(), ours, theirs));
        }
      }
      ownLoad.stop();
      otherLoad.stop();
      cells.add(cell(load, bulk, "HTTP", ownLoad.await(), otherLoad.await()));
    }
    return checked(cells);
  }

  private Cell cell(String load, Call call, String client, Timings ours, Timings theirs) {
    Cell.Subject subject = new Cell.Subject(condition, load, call, client);
    return new Cell(subject, condition.earliestMillis(call, diskFsyncMillis), ours, theirs);
  }

  private List<Cell> checked(List<Cell> cells) throws CommandException {
    own.requireSameLeader();
    other.requireSameLeader();
    return cells;
  }
}
