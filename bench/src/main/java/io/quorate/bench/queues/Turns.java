package io.quorate.bench.queues;

import io.quorate.bench.comparison.ComparedRow;
import io.quorate.bench.comparison.Readings;
import io.quorate.bench.comparison.Subject;
import io.quorate.bench.tools.Bench;
import io.quorate.charts.Numbers;
import io.quorate.command.CommandException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Applies each load to both builds under one condition. A row may occur twice in a turn. */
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
  List<ComparedRow> burstsAfterIdleTime() throws CommandException {
    List<ComparedRow> rows = new ArrayList<>();
    for (int burst = 0; burst < BURSTS; burst++) {
      for (Language language : Language.values()) {
        Readings ours = own.callAfterIdleTime(language, Call.BURST);
        Readings theirs = other.callAfterIdleTime(language, Call.BURST);
        rows.add(row("idle", Call.BURST, language.title(), ours, theirs));
      }
    }
    return checked(rows);
  }

  /** Both builds run at the same time, so that they see the same machine. */
  List<ComparedRow> besideBulkLoad(WriteQuorum quorum) throws CommandException {
    String load = quorum == WriteQuorum.DEFAULT ? "bulk, default" : "bulk, w=" + quorum.label();
    // A load with w=0 goes at the pace of the default quorum.
    boolean fillsANeededLink =
        condition.needsNarrowLink(quorum) || condition.needsNarrowLink(WriteQuorum.DEFAULT);
    Duration length = fillsANeededLink ? LENGTH_ON_FULL_LINK : LENGTH;
    Call bulk = Call.bulk(quorum);
    List<ComparedRow> rows = new ArrayList<>();
    try (BulkLoad ownLoad = own.startLoad(bulk);
        BulkLoad otherLoad = other.startLoad(bulk)) {
      bench.pause(LEAD);
      for (Language language : Language.values()) {
        own.begin(language, Call.BESIDE_LOAD, length);
        other.begin(language, Call.BESIDE_LOAD, length);
      }
      for (Call call : Call.BESIDE_LOAD) {
        for (Language language : Language.values()) {
          Readings ours = own.await(language, length);
          Readings theirs = other.await(language, length);
          rows.add(row(load, call, language.title(), ours, theirs));
        }
      }
      ownLoad.stop();
      otherLoad.stop();
      rows.add(row(load, bulk, "HTTP", ownLoad.await(), otherLoad.await()));
    }
    return checked(rows);
  }

  private ComparedRow row(String load, Call call, String client, Readings ours, Readings theirs) {
    double earliestMillis = condition.earliestMillis(call, diskFsyncMillis);
    Subject subject =
        Subject.of("condition", condition.id())
            .and("load", load)
            .and("call", call.title())
            .and("client", client)
            .and("earliest", Numbers.fixed(earliestMillis, 1));
    return new ComparedRow(subject, new QueueJudge(call, earliestMillis), ours, theirs);
  }

  private List<ComparedRow> checked(List<ComparedRow> rows) throws CommandException {
    own.requireSameLeader();
    other.requireSameLeader();
    return rows;
  }
}
