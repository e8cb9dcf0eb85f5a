package io.quorate.http.gather;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.forward.LeaderConnections;
import io.quorate.http.forward.ReportRequest;
import io.quorate.http.gather.MemberReport.State;
import io.quorate.memory.MemoryAccount;
import io.quorate.replication.api.KnownMember;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The wait for one member's report. Owned by the event loop of the client's connection. */
final class PendingReport implements ReportRequest.Listener {

  private static final long TIMEOUT_MILLIS = 2_000;

  /**
   * The wait for a member that has just failed, so that a frozen node does not slow every poll. The
   * request keeps its full timeout, or a distant member could never show that it is back.
   */
  private static final long SILENT_WAIT_MILLIS = 300;

  private final Exchange exchange;
  private final KnownMember member;
  private final SilentMembers silent;
  private final MemoryAccount memory;
  private final long sentMillis = System.currentTimeMillis();

  /** A report is parsed only when it is taken, because its text needs far less memory. */
  private final CompletableFuture<Supplier<MemberReport>> result = new CompletableFuture<>();

  private long reservedBytes;

  PendingReport(Exchange exchange, KnownMember member, SilentMembers silent, MemoryAccount memory) {
    this.exchange = exchange;
    this.member = member;
    this.silent = silent;
    this.memory = memory;
  }

  void start(LeaderConnections connections, @Nullable String clusterId, String target) {
    if (member.self()) {
      complete(State.OK, "");
    } else {
      send(new ReportRequest(connections, exchange, member.url(), clusterId, this), target);
    }
  }

  private void send(ReportRequest request, String target) {
    if (silent.contains(member.url(), System.nanoTime())) {
      if (request.wouldQueue()) {
        stopWaiting();
        return;
      }
      exchange.loop().schedule(this::stopWaiting, SILENT_WAIT_MILLIS, TimeUnit.MILLISECONDS);
    }
    request.send(target, TIMEOUT_MILLIS);
  }

  private void stopWaiting() {
    complete(State.UNREACHABLE, ReportRequest.TIMED_OUT);
  }

  @Override
  public void onResponse(HttpResponseStatus status, byte[] body) {
    silent.remove(member.url());
    if (result.isDone()) {
      return;
    }
    if (memory.reserve(body.length)) {
      reservedBytes = body.length;
      long receivedMillis = System.currentTimeMillis();
      result.complete(() -> MemberReport.parse(member, status, body, sentMillis, receivedMillis));
    } else {
      complete(State.REFUSED, "the gathering node has no memory for its report; request it there");
    }
  }

  @Override
  public void onTooLarge() {
    complete(State.REFUSED, "its report is too large; lower the limit");
  }

  @Override
  public void onFailure(String reason) {
    silent.add(member.url(), System.nanoTime());
    complete(State.UNREACHABLE, reason);
  }

  private void complete(State state, String reason) {
    result.complete(() -> MemberReport.withoutBody(member, state, reason));
  }

  /** Never fails. */
  CompletableFuture<?> result() {
    return result;
  }

  /** Returns the report, which no longer counts as waiting. Call this once, after completion. */
  MemberReport take() {
    memory.release(reservedBytes);
    return result.join().get();
  }
}
