package io.quorate.loadgen.grader.verdict;

import io.quorate.charts.Audit;
import java.util.Collection;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** For each finding that a student can act on, two sentences: the usual causes, and the remedy. */
public final class Remedies {
  private Remedies() {}

  public static Audit.Verdict addTo(Audit.Verdict verdict) {
    return verdict.remedy() == null
        ? verdict.withRemedy(
            verdict.otherFindings().isEmpty() ? of(verdict.finding()) : of(verdict.findings()))
        : verdict;
  }

  /** Whether this is the name of a finding that a student can act on. */
  public static boolean existsFor(String finding) {
    return of(finding) != null;
  }

  /** The remedies for all causes of one failure. */
  static String of(Collection<String> findings) {
    return findings.stream()
        .map(Remedies::of)
        .collect(Collectors.joining(" There is a second cause. "));
  }

  private static @Nullable String of(String finding) {
    return switch (finding) {
      case "waits_for_all" ->
          "Usually the leader uses gather or join, or breaks at the quorum inside \"with ThreadPoolExecutor\", whose exit waits for the other calls; a constant that overrides the quorum setting looks the same. Respond at the w-th acknowledgement, and let the other calls finish in a pool or in tasks that outlive the request.";
      case "waits_for_none" ->
          "Usually the leader starts replication in the background and responds at once, or lacks an await. Count the followers' acknowledgements, and respond only after the w-th.";
      case "sequential", "sequential_all" ->
          "Usually a loop sleeps or awaits each call before it starts the next, or a blocking call runs inside an async function. Start all calls first, each with its own delay, and then take the first w to complete.";
      case "fixed_order" ->
          "Usually the leader calls only the first w followers, or awaits the calls in the order of its list. Call all followers, and take the results in the order of completion, as as_completed does.";
      case "fixed_follower" ->
          "Usually the leader treats one follower as synchronous, and awaits that call before it counts the others. Call all followers at once, and respond at the w-th acknowledgement, whichever follower sends it.";
      case "counts_leader" ->
          "Usually the count of acknowledgements starts at 1, for the leader's own copy. Start it at 0, or, if the quorum is meant to count the leader, write {w+1} in the target file.";
      case "shared_delay" ->
          "Usually the leader draws the delay, or sleeps, once before it calls the followers. Draw a new delay inside each follower's call.";
      case "ignores_quorum" ->
          "Usually the quorum is copied at start-up, or the request changes a local variable or has another field name. Read the current setting for each write, and check the quorum line of the target file.";
      case "too_few_followers" ->
          "Usually the leader counts itself or failed calls as acknowledgements, or a follower responds before it stores the value or after it has ignored it. Count only successful responses, and let a follower respond after it has stored the write.";
      case "lost_after_restart" ->
          "Usually a follower applies writes in sequence, so after a restart it waits for those that it has missed, but acknowledges the later ones that it queues. Acknowledge a write only after applying it, and compare versions for each key or fetch the missed writes.";
      case "write_after_refusal_lost" ->
          "Usually the leader undoes a refused write by restoring the earlier version, and then uses a version again that some followers already have. Never reuse a version: leave the refused write in place, or restore the earlier value under a new version.";
      case "older_overwrites_newer" ->
          "Usually the followers apply writes in the order of arrival, or versions come from a clock or are assigned outside the leader's lock. Give each write the next number while the leader stores it under one lock, and let a follower replace a value only with a higher version.";
      case "writes_missing" ->
          "Usually the leader cancels the remaining calls at the quorum, or a follower compares versions across all keys and drops a late write. Let every call finish in the background, and compare versions for each key separately.";
      case "diverged" ->
          "Usually a follower ignores an overwrite, or a call is cancelled or times out and is not repeated. Send every write to every follower with a version, and keep the highest version of each key.";
      case "overwrites_lost" ->
          "Usually versions are compared the wrong way round or as text, two writes get the same timestamp, or a key is stored only if it is absent. Number the writes with a counter, and replace a value whenever the new number is higher.";
      case "writes_lost" ->
          "Usually the leader replicates a write without storing it, or concurrent requests share a variable or replace the whole map. Store each write on the leader, under a lock, before confirming it.";
      case "refusal_erases_value" ->
          "Usually the leader rolls back a write that missed its quorum by deleting the key, which also removes the earlier value. Leave the refused write in place, or restore the earlier value under a new version.";
      case "deletes_fail" ->
          "Usually the delete handler throws, calls a route that the followers lack, or needs every follower. Send a delete down the same path as a put, as a write without a value. If the store deletes by another route than the one that was tried, name it as delete in the target file.";
      case "deletes_ignored" ->
          "Usually the handler replicates the delete without applying it on the leader, or reads do not check the mark of a deleted key. Apply the delete on the leader, and let every read treat a deleted key as missing.";
      case "deletes_not_replicated" ->
          "Usually the leader removes only its own copy, or the followers ignore a message without a value or a new version. Replicate a delete like a put, with the next version.";
      case "write_after_delete_lost", "write_after_delete_fails" ->
          "Usually a delete also removes the key's version on the leader, so the next put starts at 1 and the followers ignore or refuse it. Take versions from one counter, or keep the version of a deleted key.";
      case "deletes_out_of_order" ->
          "Usually a follower forgets the version of a deleted key, so a late put brings the key back, or it applies a late delete without comparing versions. Give a delete the next version, store it as a tombstone, and keep the higher version as for a put.";
      case "deletes_skip_quorum" ->
          "Usually the leader replicates a delete in the background, or ignores the count of its acknowledgements. Wait for w followers as for a put, and respond with an error such as 503 otherwise.";
      case "one_at_a_time" ->
          "Usually the leader holds a lock while it replicates, runs a server with one thread, or makes a blocking call inside an async function. Lock only to assign the version and store the value, and use a threaded server or await the calls.";
      case "queued" ->
          "Usually all writes share a small pool of threads or connections, which slow followers occupy after the quorum, or the CPU is busy. To measure the quorum instead of the queue, make the pool much larger than clients times followers.";
      case "crashed" ->
          "Usually an exception ends the process, a map is changed by two threads at once, or threads deadlock or run out. Find the last error in the store's log, and guard shared data with a lock that is not held during calls.";
      case "writes_fail" ->
          "Usually a handler throws when requests overlap, or calls to the followers time out because the limit is close to the delay or includes a pool's queue. Find the first error in the store's log, and keep timeouts well above the longest delay.";
      case "accepts_writes" ->
          "Usually all nodes run the same handler for puts or deletes without checking their role, or the leader replicates through the clients' route. Give replication its own route, and let a follower refuse a client's write with 403, or forward it to the leader.";
      case "needs_all_followers" ->
          "Usually the exception of one failed call fails the whole request, the leader counts finished requests instead of successful ones, or the leader waits for or retries a follower that it does not need. Catch each call's error, and respond as soon as w other calls have succeeded.";
      case "counts_finished" ->
          "Usually the leader counts finished requests instead of successful ones, so a write fails whenever a failed call is among the first w. Keep waiting until w calls have succeeded, or until too few are left.";
      case "fails_later" ->
          "Usually calls to the stopped follower hang until they have used up a pool or filled a queue, or they begin to fail at once when its cached address expires, and one failed call fails the write. Give each call a short timeout and each follower its own pool or queue, never block on a full one, and respond as soon as w other calls have succeeded.";
      case "confirms_without_quorum" ->
          "Usually the leader counts failed calls, itself or one fixed follower, lowers the quorum to the followers that respond, or reports success after a timeout. Respond with an error such as 503 unless w followers have acknowledged; if the body already says so, set write.success in the target file.";
      case "stays_behind" ->
          "Usually the leader sends each write once, and a follower starts empty. The assignment does not ask for more, but a follower could fetch the leader's data when it starts, and keep the higher version of each key.";
      default -> null;
    };
  }
}
