package io.quorate.http.gather;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.forward.LeaderConnections;
import io.quorate.http.forward.ReportRequest;
import io.quorate.http.gather.MemberReport.State;
import io.quorate.replication.api.KnownMember;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The wait for one member's report. Owned by the event loop of the client's connection. */
final class PendingReport implements ReportRequest.Listener {

  private static final long TIMEOUT_MILLIS = 2_000;

  /**
   * The wait for a member that has just failed, so that a frozen node does not slow every poll. The
   * request keeps its full timeout, or a distant member could never show that it is back.
   */
  private static final long SILENT_WAIT_MILLIS = 300;

  /** About how much heap a byte of JSON takes once it is parsed. */
  private static final long HEAP_PER_BYTE = 8;

  private final Exchange exchange;
  private final KnownMember member;
  private final SilentMembers silent;
  private final long sentMillis = System.currentTimeMillis();
  private final CompletableFuture<MemberReport> result = new CompletableFuture<>();
  private Runnable releaseMemory = () -> {};

  PendingReport(Exchange exchange, KnownMember member, SilentMembers silent) {
    this.exchange = exchange;
    this.member = member;
    this.silent = silent;
  }

  void start(@Nullable LeaderConnections connections, String target) {
    if (member.self()) {
      complete(State.OK, "");
    } else if (connections == null) {
      complete(State.UNREACHABLE, "this node forwards no requests");
    } else {
      send(new ReportRequest(connections, exchange, member.url(), this), target);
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
    if (exchange.waits().admits(exchange)) {
      releaseMemory = exchange.waits().charge(exchange, HEAP_PER_BYTE * body.length);
      result.complete(
          MemberReport.parse(member, status, body, sentMillis, System.currentTimeMillis()));
    } else {
      complete(State.REFUSED, "the gathering node has no memory for its report; request it there");
    }
  }

  @Override
  public void onFailure(String reason) {
    silent.add(member.url(), System.nanoTime());
    complete(State.UNREACHABLE, reason);
  }

  private void complete(State state, String reason) {
    result.complete(MemberReport.withoutBody(member, state, reason));
  }

  /** Never fails. */
  CompletableFuture<MemberReport> result() {
    return result;
  }

  /** Returns the report, which no longer counts as waiting. Call this once, after completion. */
  MemberReport take() {
    releaseMemory.run();
    return result.join();
  }
}
