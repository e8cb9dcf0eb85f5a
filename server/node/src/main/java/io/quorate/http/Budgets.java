package io.quorate.http;

import io.quorate.activity.ActivitySampler;
import io.quorate.audit.Holders;
import io.quorate.audit.WriteAudit;
import io.quorate.http.admin.SnapshotAction;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.forward.LeaderConnections;
import io.quorate.http.gather.Gatherer;
import io.quorate.http.usage.UsageAction;
import io.quorate.http.watch.EventEncoder;
import io.quorate.http.watch.WatchLimiter;
import io.quorate.memory.MemoryAccount;
import io.quorate.memory.MemoryShare;
import io.quorate.memory.MemoryUse;
import io.quorate.memory.NodeMemory;
import io.quorate.replication.api.EventTexts;
import java.util.concurrent.Semaphore;

/**
 * Limits and counters shared by all connections of a node. They outlive a role change, because
 * requests accepted by the previous role may still hold part of a budget.
 *
 * @param clientBodies memory for client request bodies
 * @param replicationBodies memory for peer request bodies and changes of the settings, which
 *     clients cannot exhaust
 * @param snapshots permits for snapshot downloads
 * @param scans permits for scans of the usage
 * @param watches permits for open watches
 * @param events cache of encoded events, shared by all watches
 * @param gatherer gathers a bounded number of reports from the other members
 * @param counts response counters
 * @param audit the recent audited writes
 * @param holders the clients that renew locks and leases
 */
record Budgets(
    MemoryAccount clientBodies,
    MemoryAccount replicationBodies,
    Semaphore snapshots,
    Semaphore scans,
    WatchLimiter watches,
    EventTexts events,
    Gatherer gatherer,
    HttpCounts counts,
    WriteAudit audit,
    Holders holders) {

  /** The event cache may use the heap size divided by this. */
  private static final int EVENTS_HEAP_SHARE = 32;

  /** The same for the keys that watches list. */
  private static final int WATCHED_KEYS_HEAP_SHARE = 12;

  /** The same for gathered reports, which take several times as much while they are merged. */
  private static final int REPORTS_HEAP_SHARE = 64;

  static Budgets of(HttpOptions options, NodeMemory memory, LeaderConnections toMembers) {
    // Fit two requests of maximum size, because a leader sends on several connections. What it
    // really sends is limited by its window, for which the memory's plan sets heap aside.
    long replication =
        Math.max(options.bodies().maxReceivedBytes(), 2L * options.bodies().maxReplicationBytes());
    long heapBytes = MemoryShare.heapBytes();
    long auditBytes =
        options.audited().prefixes().isEmpty() ? 0 : memory.setAside(MemoryUse.AUDITED_WRITES);
    return new Budgets(
        bodies(MemoryUse.BODIES, options, memory),
        MemoryAccount.withLimit(replication),
        new Semaphore(SnapshotAction.MAX_CONCURRENT),
        new Semaphore(UsageAction.MAX_CONCURRENT),
        new WatchLimiter(
            options.watching().maxWatches(),
            memory.open(MemoryUse.WATCHED_KEYS, heapBytes / WATCHED_KEYS_HEAP_SHARE)),
        new EventTexts(
            EventEncoder.FORMAT, memory.open(MemoryUse.EVENTS, heapBytes / EVENTS_HEAP_SHARE)),
        new Gatherer(toMembers, memory.open(MemoryUse.REPORTS, heapBytes / REPORTS_HEAP_SHARE)),
        new HttpCounts(memory.open(MemoryUse.ACTIVITY, ActivitySampler.MAX_BYTES)),
        new WriteAudit(options.audited(), auditBytes),
        new Holders(memory.setAside(MemoryUse.HOLDERS)));
  }

  /** Opens an account for client request bodies that fits at least one body of maximum size. */
  static MemoryAccount bodies(MemoryUse use, HttpOptions options, NodeMemory memory) {
    int largest = Math.max(options.bodies().maxValueBytes(), RouteTable.MAX_PATCH_BYTES);
    return memory.open(use, Math.max(options.bodies().maxReceivedBytes(), largest));
  }
}
