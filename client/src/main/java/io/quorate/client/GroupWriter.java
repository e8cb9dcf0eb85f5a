package io.quorate.client;

import io.quorate.client.call.DecodedResponse;
import io.quorate.client.call.Dispatcher;
import io.quorate.client.call.Failures;
import io.quorate.client.call.Item;
import io.quorate.client.call.Lifetime;
import io.quorate.client.http.Request;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * One call of {@link QuorateClient#writeGroups}: packs consecutive groups into batches, and sends
 * one batch at a time. A refused batch is halved, so a group fails only by its own fault.
 */
final class GroupWriter {
  private static final int MAX_ITEMS = 1_000;

  /** Half of what a node, or nginx, accepts by default. */
  private static final int MAX_BYTES = 512 << 10;

  /** The codes of refusals that one group can cause, besides its size and its conditions. */
  private static final Set<String> GROUP_CODES =
      Set.of(
          "bad_request",
          "lease_conflict",
          "not_a_number",
          "overflow",
          "too_many_leased_keys",
          "uri_too_long");

  /**
   * A checked group.
   *
   * @param bytes its size in JSON
   * @param writes how many versions it takes
   */
  private record Group(List<Operation> operations, List<Item> items, int bytes, long writes) {}

  private final QuorateClient client;
  private final List<Group> groups = new ArrayList<>();
  private final Quorum quorum;
  private final SortedMap<Integer, WriteResult> applied = new TreeMap<>();
  private final SortedMap<Integer, QuorateException> failures = new TreeMap<>();

  /** The first group without a result. */
  private int next;

  /** Halved by a refusal and doubled by a success, so that many refusals cost linear time. */
  private int maxGroups = MAX_ITEMS;

  private long maxBytes = MAX_BYTES;

  /** When the cluster last applied or refused a batch. */
  private long servedNanos = System.nanoTime();

  /** Checks and copies all groups, so that a wrong argument writes nothing. */
  GroupWriter(QuorateClient client, List<List<Operation>> given, Quorum quorum) {
    this.client = client;
    this.quorum = quorum;
    for (List<Operation> operations : given) {
      List<Item> items = operations.stream().map(operation -> operation.item).toList();
      long writes = items.stream().filter(Item::isWrite).count();
      if (writes == 0 || items.stream().anyMatch(item -> item.kind() == Item.Kind.GET)) {
        throw new IllegalArgumentException(
            "the group at index "
                + groups.size()
                + " has a get, or writes nothing; leave it out, or pass it to execute");
      }
      for (Item item : items) {
        Request.checkEncodable(item.key());
        if (item.lifetime() instanceof Lifetime.Leased lease) {
          Request.checkEncodable(lease.key());
        }
      }
      groups.add(new Group(List.copyOf(operations), items, Item.jsonBytes(items), writes));
    }
  }

  List<WriteResult> run() {
    return runUntil(() -> false);
  }

  /** Runs as a job, in place of {@link #run}. Blocks while too many bytes are open. */
  CompletableFuture<List<WriteResult>> start(Dispatcher dispatcher) {
    CompletableFuture<List<WriteResult>> result = new CompletableFuture<>();
    long bytes = groups.stream().mapToLong(Group::bytes).sum();
    // A callback that blocks can delay the cancellation of the job, so the job also polls.
    var job = dispatcher.submitWrites(bytes, () -> servedNanos, () -> runUntil(result::isDone));
    job.whenComplete(
        (written, failure) -> {
          if (failure == null) {
            result.complete(written);
          } else {
            result.completeExceptionally(outcomeOfJob(failure));
          }
        });
    result.whenComplete((written, failure) -> job.cancel(false));
    return result;
  }

  /** Only the dispatcher ends a job with a {@link QuorateException}, which holds for each group. */
  private Throwable outcomeOfJob(Throwable failure) {
    if (!(failure instanceof QuorateException reason) || groups.isEmpty()) {
      return failure;
    }
    SortedMap<Integer, QuorateException> all = new TreeMap<>();
    for (int index = 0; index < groups.size(); index++) {
      all.put(index, reason);
    }
    return new GroupsFailedException(new TreeMap<>(), all);
  }

  private List<WriteResult> runUntil(BooleanSupplier cancelled) {
    while (next < groups.size()) {
      if (cancelled.getAsBoolean()) {
        throw Failures.interrupted();
      }
      List<Group> batch = nextBatch();
      try {
        onApplied(batch, send(batch));
      } catch (QuorateException failure) {
        onFailure(batch, failure);
      }
    }
    if (!failures.isEmpty()) {
      throw new GroupsFailedException(applied, failures);
    }
    return List.copyOf(applied.values());
  }

  /**
   * A batch writes each key once, and its conditions see the state before it. So it ends before a
   * group that names a key which an earlier group writes, or uses as a lease.
   */
  private List<Group> nextBatch() {
    Set<String> taken = new HashSet<>();
    long items = 0;
    long bytes = 0;
    int end = next;
    for (; end < groups.size() && end - next < maxGroups; end++) {
      Group group = groups.get(end);
      items += group.items().size();
      bytes += group.bytes();
      boolean overlaps = group.items().stream().anyMatch(item -> taken.contains(item.key()));
      if (end > next && (items > MAX_ITEMS || bytes > maxBytes || overlaps)) {
        break;
      }
      for (Item item : group.items()) {
        if (item.isWrite()) {
          taken.add(item.key());
          if (item.lifetime() instanceof Lifetime.Leased lease) {
            taken.add(lease.key());
          }
        }
      }
    }
    return groups.subList(next, end);
  }

  private WriteResult send(List<Group> batch) {
    List<Operation> operations =
        batch.stream().flatMap(group -> group.operations().stream()).toList();
    // A single write takes a larger value than fits in JSON.
    return operations.size() == 1
        ? client.write(operations.get(0), quorum)
        : client.batch(operations, quorum);
  }

  /** The writes of a batch have consecutive versions, which end with that of its result. */
  private void onApplied(List<Group> batch, WriteResult result) {
    servedNanos = System.nanoTime();
    long version = result.revision().version() - batch.stream().mapToLong(Group::writes).sum();
    for (Group group : batch) {
      version += group.writes();
      Revision revision = new Revision(result.revision().epoch(), version);
      applied.put(next++, new WriteResult(revision, result.acks(), result.required()));
    }
    maxGroups = Math.min(2 * maxGroups, MAX_ITEMS);
  }

  private void onFailure(List<Group> batch, QuorateException failure) {
    if (failure instanceof ConditionFailedException || failure instanceof RejectedException) {
      servedNanos = System.nanoTime();
    }
    String code = failure.code().orElse("");
    boolean tooLarge =
        failure instanceof RejectedException refusal
            && (code.equals("too_large") || DecodedResponse.exceedsProxyLimit(refusal));
    boolean causedByGroup =
        tooLarge
            || failure instanceof ConditionFailedException
            || (failure instanceof RejectedException && GROUP_CODES.contains(code));
    if (!causedByGroup) {
      stop(batch, failure);
    } else if (batch.size() == 1) {
      failures.put(next++, failure);
    } else {
      maxGroups = batch.size() / 2;
      if (tooLarge) {
        maxBytes = batch.stream().mapToLong(Group::bytes).sum() / 2;
      }
    }
  }

  /** A later group would fail likewise, or could be overtaken by a batch that is in doubt. */
  private void stop(List<Group> batch, QuorateException failure) {
    QuorateException unsent =
        new UnavailableException("the group was not sent, because an earlier request has failed");
    for (int end = next + batch.size(); next < groups.size(); next++) {
      failures.put(next, next < end ? failure : unsent);
    }
  }
}
