package io.quorate.loadgen.grader.external;

import io.quorate.loadgen.grader.verdict.Availability;
import io.quorate.loadgen.grader.verdict.Evidence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The part of an outage in which writes must succeed. Some faults need time, such as a cached
 * address that expires. Others need many writes, such as calls that hang until a pool is used up.
 *
 * <p>Each client waits for its response, so a store that only slows down is never overrun.
 */
final class QuorumInReach {
  /** Once the time of a long stop is over, this many puts in a row must be confirmed. */
  private static final int LAST_PUTS = 8;

  /** A long stop has at least this many puts, even if the store is slow or the outage short. */
  private static final int MIN_PUTS = 16;

  /** The puts in a row that end a short stop: more than the first put of each client. */
  private static final int SHORT_PUTS = 5;

  /** A store with long delays gets more clients, so that it also gets a few hundred writes. */
  private static final double DELAY_MS_PER_CLIENT = 300;

  /** Below the backlog of Python's servers, which is 5. */
  private static final int MAX_CLIENTS = 4;

  private static final Duration MIN_GAP = Duration.ofMillis(25);

  private final RunningStore store;
  private final Evidence evidence;
  private final History history;
  private final Outage outage;
  private final boolean isLong;
  private final List<Client> clients = new ArrayList<>();
  private final Availability puts;
  private final Availability deletes;

  /** Follows one script. */
  private final class Client {
    private final Script script;
    private String key = "";

    /** Whether the key's last write was a confirmed put, so that a delete must find the key. */
    private boolean exists;

    /** {@link CatchUp} needs a confirmed key that stays, and a script may delete all its keys. */
    private boolean needsLastingKey = isLong;

    Client(Script script) {
      this.script = script;
    }

    History.Write send() {
      needsLastingKey = needsLastingKey && !exists;
      Script.Step step = needsLastingKey ? Script.Step.CREATE : script.next();
      if (step == Script.Step.CREATE) {
        key = store.client.newKey();
        outage.mark(history, key);
      }
      return step == Script.Step.DELETE
              && exists
              && evidence.deletes().works()
              && !deletes.isFailing()
          ? history.delete(key)
          : history.put(key);
    }
  }

  QuorumInReach(
      RunningStore store,
      Evidence evidence,
      History history,
      Outage outage,
      HistoryPlan.Stop stop) {
    this.store = store;
    this.evidence = evidence;
    this.history = history;
    this.outage = outage;
    isLong = stop.isLong();
    double usualRate = evidence.stability().failureRate();
    int count = clients(usualRate);
    SplittableRandom random = new SplittableRandom(stop.seed());
    for (int each = 0; each < count; each++) {
      clients.add(new Client(new Script(random.split())));
    }
    puts = new Availability(count, usualRate, store.file.patience());
    deletes = new Availability(count, usualRate, store.file.patience());
  }

  /** A store that fails writes with all followers running may do so because they overlap. */
  private int clients(double usualRate) {
    if (usualRate > 0) {
      return 1;
    }
    int forDelay = (int) Math.ceil(store.file.topology().maxMs() / DELAY_MS_PER_CLIENT);
    return isLong ? Math.max(1, Math.min(MAX_CLIENTS, forDelay)) : MAX_CLIENTS;
  }

  void run() throws TargetException {
    Deadline end = new Deadline(outage.stoppedNanos() + (isLong ? store.file.outage.toNanos() : 0));
    int needed = isLong ? LAST_PUTS : SHORT_PUTS;
    int late = 0;
    while (!puts.isFailing()
        && late < Availability.WINDOW
        && (late < needed || !isSteady(needed))) {
      late += end.hasPassed() ? clients.size() : 0;
      round();
    }
    Availability.Failure failure = puts.firstFailure();
    if (failure != null && puts.isFailing()) {
      evidence
          .outage()
          .addUnavailable(
              store.quorum(),
              outage.name(),
              puts,
              failure,
              outage.stoppedNanos(),
              history.timeline(failure.key(), outage.others(), List.of()));
      return;
    }
    outage.checkStillStopped();
    evidence.outage().addAvailable(store.quorum(), outage.name(), puts, outage.nanos());
    failure = deletes.firstFailure();
    if (failure != null && deletes.isFailing()) {
      evidence
          .deletes()
          .addFailing(
              "w=" + store.quorum() + ", with " + outage.name() + " stopped: " + failure.response(),
              history.timeline(failure.key(), outage.others(), List.of()));
    }
  }

  private boolean isSteady(int needed) {
    return puts.confirmedInARow() >= needed
        && (!isLong || puts.sent() >= MIN_PUTS)
        && clients.stream().noneMatch(client -> client.script.isOpening())
        && (!deletes.hasJustFailed() || deletes.isFailing());
  }

  /** Each client writes, and reads its key from the leader. */
  private void round() throws TargetException {
    Deadline next = Deadline.after(MIN_GAP);
    List<History.Result> results = history.complete(clients.stream().map(Client::send).toList());
    for (int at = 0; at < results.size(); at++) {
      History.Result result = results.get(at);
      clients.get(at).exists = result.confirmed() && !result.isDelete();
      Availability tally = result.isDelete() ? deletes : puts;
      if (result.confirmed()) {
        tally.addConfirmed();
      } else {
        clients.get(at).script.reopen();
        tally.addFailed(
            result.key(), result.write().sentNanos(), result.endNanos(), result.describe());
      }
      // A leader that lets a write time out may hold a lock for which reads wait too.
      if (result.response().arrived()) {
        history.check(result.key(), List.of(store.leader()), outage.others());
      }
    }
    store.client.pause(next.remaining());
  }
}
