package io.quorate.http;

import io.quorate.http.admin.SnapshotAction;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.ReceivedBytes;
import io.quorate.http.watch.EventText;
import io.quorate.http.watch.WatchLimiter;
import io.quorate.replication.api.EventTexts;
import java.util.concurrent.Semaphore;

/**
 * What all connections of a node share. It outlives a change of role, because requests that the
 * former role took up may still hold part of it.
 *
 * @param clientBodies memory for request bodies of clients
 * @param replicationBodies memory for request bodies of other nodes, which clients cannot use up
 * @param snapshots permits for snapshots that are being sent
 * @param watches places for open watches
 * @param events texts of events, shared by all watches
 * @param counts counters of all answers
 */
record Budgets(
    ReceivedBytes clientBodies,
    ReceivedBytes replicationBodies,
    Semaphore snapshots,
    WatchLimiter watches,
    EventTexts events,
    HttpCounts counts) {

  /** The part of the heap that the texts of events may take. */
  private static final int EVENTS_HEAP_SHARE = 32;

  static Budgets of(HttpOptions options) {
    // Room for two of the longest, because a leader sends on several connections.
    long replication = Math.max(options.maxReceivedBytes(), 2L * options.maxReplicationBytes());
    return new Budgets(
        bodies(options),
        new ReceivedBytes(replication),
        new Semaphore(SnapshotAction.MOST_AT_A_TIME),
        new WatchLimiter(options.watching().most()),
        new EventTexts(EventText.FORMAT, Runtime.getRuntime().maxMemory() / EVENTS_HEAP_SHARE),
        new HttpCounts());
  }

  /** Memory for request bodies of clients, with room for the largest. */
  static ReceivedBytes bodies(HttpOptions options) {
    int largest = Math.max(options.maxValueBytes(), RouteTable.MAX_PATCH_BYTES);
    return new ReceivedBytes(Math.max(options.maxReceivedBytes(), largest));
  }
}
