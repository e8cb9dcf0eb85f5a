package io.quorate.http.gather;

import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.forward.LeaderConnections;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import io.quorate.memory.MemoryAccount;
import io.quorate.replication.api.KnownMember;
import io.quorate.replication.api.MemberDirectory;
import io.quorate.replication.api.NodeServices;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Requests a report from all other members in parallel, and needs no leader for that. Each member
 * checks the client's own token, so gathering grants no rights. Thread-safe.
 */
public final class Gatherer {

  static final int MAX_CONCURRENT = 16;

  private final LeaderConnections connections;
  private final MemoryAccount memory;
  private final Semaphore permits = new Semaphore(MAX_CONCURRENT);
  private final SilentMembers silent = new SilentMembers();

  /**
   * @param memory for the reports that wait for those of slower members
   */
  public Gatherer(LeaderConnections connections, MemoryAccount memory) {
    this.connections = connections;
    this.memory = memory;
  }

  /**
   * Responds with the merged reports. A request with {@code local=true} covers only this node.
   *
   * @param target the path and query for the other members, with {@code local=true}
   * @param merge gets a report for each member, on the exchange's loop. This node's has no body
   */
  public void gather(
      Exchange exchange,
      NodeServices node,
      String target,
      Function<List<MemberReport>, Response> merge) {
    MemberDirectory directory = node.memberDirectory();
    CompletionStage<List<MemberReport>> reports;
    if (Parameters.flag(exchange.request().query(), QueryParameter.LOCAL, new ValidationErrors())) {
      reports = directory.list().thenApply(Gatherer::onlySelf);
    } else if (permits.tryAcquire()) {
      reports =
          directory
              .list()
              .thenComposeAsync(
                  members -> request(exchange, node.clusterId(), members, target), exchange.loop())
              .whenComplete((gathered, failure) -> permits.release())
              .thenApply(gathered -> rememberNames(gathered, directory));
    } else {
      exchange.refuse(
          Problem.of(
              ErrorCode.BUSY,
              "this node is gathering "
                  + MAX_CONCURRENT
                  + " reports already; retry, or use another node"));
      return;
    }
    AsyncResponse.then(exchange, reports.thenApplyAsync(merge, exchange.loop()), exchange::respond);
  }

  private static List<MemberReport> onlySelf(List<KnownMember> members) {
    return members.stream()
        .filter(KnownMember::self)
        .map(self -> MemberReport.withoutBody(self, MemberReport.State.OK, ""))
        .toList();
  }

  private CompletionStage<List<MemberReport>> request(
      Exchange exchange, @Nullable String clusterId, List<KnownMember> members, String target) {
    List<PendingReport> pending =
        members.stream()
            .map(member -> new PendingReport(exchange, member, silent, memory))
            .toList();
    pending.forEach(report -> report.start(connections, clusterId, target));
    return CompletableFuture.allOf(
            pending.stream().map(PendingReport::result).toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> pending.stream().map(PendingReport::take).toList());
  }

  private static List<MemberReport> rememberNames(
      List<MemberReport> reports, MemberDirectory directory) {
    for (MemberReport report : reports) {
      if (report.isOk() && !report.member().self()) {
        directory.remember(report.member());
      }
    }
    return reports;
  }
}
