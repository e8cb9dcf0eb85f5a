package io.quorate.http.keys.batch;

import io.quorate.core.kv.Change;
import io.quorate.core.kv.ReadOnlyBatch;
import io.quorate.core.state.ServingState;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.keys.read.LeaderRead;
import io.quorate.replication.api.LeaderReplica;
import java.util.List;
import java.util.function.Function;

/**
 * A batch that only reads. It takes the steps of a {@link LeaderRead}, but reads on the event loop
 * that owns the store, so that no write comes between its keys.
 */
record BatchRead(
    Exchange exchange, LeaderReplica leader, List<Change> changes, BatchResponses responses) {

  void start() {
    exchange.markReadOnlyBatch();
    if (leader.isBetweenLeaders()) {
      LeaderRead.whenServing(exchange, leader, heapBytes(), () -> read(LeaderRead.NO_CUTOFF));
    } else {
      read(LeaderRead.NO_CUTOFF);
    }
  }

  private long heapBytes() {
    return responses.formatBytes() + changes.stream().mapToLong(Change::heapBytes).sum();
  }

  private void read(long cutoffMillis) {
    if (LeaderRead.requireServing(exchange, leader)) {
      long timeMillis = Math.min(cutoffMillis, leader.clusterMillis());
      // The loop reads all ready connections first, so thousands of batches can wait for the store.
      AsyncResponse.afterWait(
          exchange,
          heapBytes(),
          () ->
              leader
                  .readState(state -> ReadOnlyBatch.read(state, changes, timeMillis))
                  .thenApplyAsync(Function.identity(), exchange.loop()),
          outcome -> respond(outcome, timeMillis));
    }
  }

  private void respond(ReadOnlyBatch outcome, long timeMillis) {
    ServingState serving = leader.confirmedReadState();
    if (!serving.isServing()) {
      LeaderRead.refuseOrRepeat(
          exchange, leader, serving, heapBytes(), () -> read(LeaderRead.NO_CUTOFF));
    } else if (outcome instanceof ReadOnlyBatch.Undecided undecided) {
      LeaderRead.awaitExpiry(
          exchange, leader, undecided.expired(), heapBytes(), () -> read(timeMillis));
    } else if (outcome instanceof ReadOnlyBatch.Refused refused) {
      exchange.refuse(responses.refused(refused.refusal(), exchange));
    } else if (outcome instanceof ReadOnlyBatch.Done done) {
      exchange.respond(responses.read(done.results(), done.absentAt()));
    }
  }
}
