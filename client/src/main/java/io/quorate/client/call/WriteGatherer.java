package io.quorate.client.call;

import io.quorate.client.RejectedException;
import io.quorate.client.Revision;
import io.quorate.client.UnavailableException;
import io.quorate.client.UnknownOutcomeException;
import io.quorate.client.WriteResult;
import io.quorate.client.http.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends the writes that start in one iteration of the event loop as lists, and gives each its
 * outcome. A write that the list does not apply is sent again by itself, and so gets its own
 * refusal. Confined to the event loop.
 */
final class WriteGatherer {

  private static final int MAX_ITEMS = 1_000;

  /** A list has one deadline, so it takes no write that has used this share of its timeout. */
  private static final int STALE_DIVISOR = 16;

  private final Scheduler scheduler;
  private final Calls calls;
  private final long staleNanos;
  private final Runnable flushTask;
  private Map<CallGroup, List<CallTask<?>>> gathered = new LinkedHashMap<>();

  private final ListSize size = new ListSize();

  WriteGatherer(Scheduler scheduler, Calls calls) {
    this.scheduler = scheduler;
    this.calls = calls;
    this.staleNanos = scheduler.timeout.toNanos() / STALE_DIVISOR;
    this.flushTask = scheduler.guarded(this::flush);
  }

  /** Takes a task whose turn has come, unless it has to start by itself. */
  boolean offer(Task<?> task) {
    if (!(task instanceof CallTask<?> write) || !write.mayJoinList()) {
      return false;
    }
    if (gathered.isEmpty()) {
      scheduler.loop.execute(flushTask);
    }
    gathered.computeIfAbsent(task.group, first -> new ArrayList<>()).add(write);
    return true;
  }

  /** Forgets the tasks, which have been aborted. */
  void clear() {
    gathered.clear();
  }

  private void flush() {
    Map<CallGroup, List<CallTask<?>>> due = gathered;
    gathered = new LinkedHashMap<>();
    due.forEach(
        (group, tasks) -> {
          if (scheduler.takesLists(group)) {
            pack(tasks);
          } else {
            tasks.forEach(CallTask::start);
          }
        });
  }

  private void pack(List<CallTask<?>> tasks) {
    long now = System.nanoTime();
    var list = new WriteList(now);
    for (CallTask<?> task : tasks) {
      if (now - task.startNanos > staleNanos || task.result.isDone()) {
        task.start();
        continue;
      }
      if (!list.fits(task)) {
        list.send();
        list = new WriteList(now);
      }
      list.addWithSuccessors(task);
    }
    list.send();
  }

  /** The members of one request. */
  private final class WriteList {
    private final List<CallTask<?>> members = new ArrayList<>();
    private long startNanos;
    private int bytes;

    WriteList(long nowNanos) {
      this.startNanos = nowNanos;
    }

    boolean fits(CallTask<?> task) {
      return members.size() < MAX_ITEMS
          && bytes + task.item().operation().itemBytes() <= size.maxBytes();
    }

    /** A list keeps its order in every election, so the key's next writes need not wait. */
    void addWithSuccessors(CallTask<?> task) {
      if (task.startNanos - startNanos < 0) {
        startNanos = task.startNanos;
      }
      for (CallTask<?> next = task; next != null; next = successor(next)) {
        members.add(next);
        bytes += next.item().operation().itemBytes();
      }
    }

    private @Nullable CallTask<?> successor(CallTask<?> task) {
      Task<?> next = task.order == null ? null : task.order.soleSuccessor();
      return next instanceof CallTask<?> write
              && write.mayJoinList()
              && write.group.equals(task.group)
              && fits(write)
              && scheduler.tryEnterGroup(write)
          ? write
          : null;
    }

    void send() {
      if (members.size() <= 1) {
        members.forEach(CallTask::start);
        return;
      }
      var carrier = new CallTask<>(scheduler, calls.list(members), Task.Origin.LIST);
      carrier.startNanos = startNanos;
      members.forEach(member -> member.carrier = carrier);
      long sentNanos = System.nanoTime();
      carrier.result.whenComplete(
          (response, failure) -> {
            try {
              size.onEnded(bytes, System.nanoTime() - sentNanos);
              distribute(carrier, response, failure);
            } catch (RuntimeException | Error unexpected) {
              scheduler.onFailure(unexpected);
            }
          });
      scheduler.open.add(carrier);
      carrier.start();
    }

    private void distribute(
        CallTask<?> carrier, @Nullable JsonObject response, @Nullable Throwable failure) {
      for (int i = 0; i < members.size(); i++) {
        members.get(i).attemptCount += carrier.attemptCount;
      }

      if (response != null) {
        confirm(response);
      } else if (failure instanceof RejectedException rejected) {
        if (rejected.status() == 413) {
          size.onTooLarge(bytes);
        }
        members.forEach(this::sendAlone);
      } else {
        members.forEach(member -> fail(member, copyOf(failure)));
      }
    }

    private void confirm(JsonObject response) {
      long[] versions = response.getLongs("versions");
      long[] sums = response.getLongs("sums");
      WriteResult last = Results.write(response);
      int nextSum = 0;
      for (int i = 0; i < versions.length; i++) {
        CallTask<?> member = members.get(i);
        if (versions[i] == 0) {
          sendAlone(member);
        } else {
          var revision = new Revision(last.revision().epoch(), versions[i]);
          long sum = member.item().operation().kind() == Item.Kind.ADD ? sums[nextSum++] : 0;
          succeed(member, new WriteResult(revision, last.acks(), last.required()), sum);
        }
      }
    }

    private <T> void succeed(CallTask<T> member, WriteResult write, long sum) {
      member.carrier = null;
      scheduler.finish(member, member.item().result().convert(write, sum), null);
    }

    private void fail(CallTask<?> member, @Nullable Throwable failure) {
      member.carrier = null;
      scheduler.finish(member, null, failure);
    }

    private void sendAlone(CallTask<?> member) {
      member.leaveList();
      if (member.order == null || member.order.isReleased()) {

        member.start();
      } else {
        scheduler.leaveGroup(member);
      }
    }
  }

  /** Each blocking caller fills in its own stack trace. */
  private static @Nullable Throwable copyOf(@Nullable Throwable failure) {
    if (failure instanceof UnavailableException unavailable) {
      return new UnavailableException(
          String.valueOf(failure.getMessage()),
          unavailable.diagnosis(),
          unavailable.code().orElse(null));
    }
    return failure instanceof UnknownOutcomeException unknown
        ? new UnknownOutcomeException(
            String.valueOf(failure.getMessage()), unknown.code().orElse(null))
        : failure;
  }
}
