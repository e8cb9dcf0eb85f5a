package io.quorate.http.activity;

import com.fasterxml.jackson.core.JsonGenerator;
import io.netty.channel.EventLoop;
import io.quorate.activity.ActivityReport;
import io.quorate.activity.ActivitySampler;
import io.quorate.activity.Viewer;
import io.quorate.client.http.MalformedReportException;
import io.quorate.core.data.Key;
import io.quorate.http.access.AccessControl;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Route;
import io.quorate.http.gather.Gatherer;
import io.quorate.http.gather.MemberReport;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Query;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.Replica;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reports the busiest keys and clients, and the slowest and the refused requests, of all nodes. */
public final class ActivityAction implements Action {
  private static final int DEFAULT_LIMIT = 20;

  private final Replica replica;
  private final ActivitySampler sampler;
  private final Gatherer gatherer;

  public ActivityAction(Replica replica, ActivitySampler sampler, Gatherer gatherer) {
    this.replica = replica;
    this.sampler = sampler;
    this.gatherer = gatherer;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    Query query = exchange.request().query();
    Key prefix = Parameters.keyOrPrefix(query, QueryParameter.PREFIX, errors);
    int limit = Parameters.limit(query, DEFAULT_LIMIT, ActivityReport.MAX_ROWS, errors);
    Parameters.flag(query, QueryParameter.LOCAL, errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else if (prefix.bytes().length > 0 && !exchange.request().login().covers(prefix)) {
      exchange.respond(AccessControl.outsidePrefix(exchange));
    } else {
      gather(exchange, new Viewer(exchange.request().login(), prefix), limit);
    }
  }

  private void gather(Exchange exchange, Viewer viewer, int limit) {
    long nowNanos = System.nanoTime();
    if (sampler.keepSampling(nowNanos)) {
      scheduleRotation(sampler, exchange.loop());
    }
    ActivityReport report = sampler.report(viewer, nowNanos);
    // A key can lead the sum without leading on any node, so the members send additional rows.
    int memberLimit = Math.min(limit + DEFAULT_LIMIT, ActivityReport.MAX_ROWS);
    String target =
        Route.ACTIVITY.path()
            + "?local=true&limit="
            + memberLimit
            + "&prefix="
            + URLEncoder.encode(viewer.prefix().toString(), StandardCharsets.UTF_8);
    gatherer.gather(
        exchange,
        replica.node(),
        target,
        members ->
            Response.json(
                JsonText.object(json -> writeMerged(json, report, members, viewer, limit))));
  }

  /** Static, because the timer must not retain a role that has ended. */
  private static void scheduleRotation(ActivitySampler sampler, EventLoop loop) {
    loop.schedule(
        () -> {
          if (sampler.rotate(System.nanoTime())) {
            scheduleRotation(sampler, loop);
          }
        },
        ActivitySampler.INTERVAL_NANOS,
        TimeUnit.NANOSECONDS);
  }

  /** Adds the other members to this node's report, and writes each share and then the sum. */
  private static void writeMerged(
      JsonGenerator json,
      ActivityReport report,
      List<MemberReport> members,
      Viewer viewer,
      int limit)
      throws IOException {
    long nowNanos = System.nanoTime();
    NodeRates own = NodeRates.of(report);
    String self = "";
    json.writeArrayFieldStart("nodes");
    for (MemberReport member : members) {
      json.writeStartObject();
      if (member.member().self()) {
        self = member.member().id();
        member.write(json);
        own.write(json);
      } else if (member.isOk()) {
        addAndWrite(json, report, member, nowNanos);
      } else {
        member.write(json);
      }
      json.writeEndObject();
    }
    json.writeEndArray();
    new ActivityWriter(viewer.login(), limit, self, nowNanos).write(json, report);
  }

  private static void addAndWrite(
      JsonGenerator json, ActivityReport report, MemberReport member, long nowNanos)
      throws IOException {
    try {
      NodeRates share = ActivityParser.addTo(report, member.body(), nowNanos);
      member.write(json);
      share.write(json);
    } catch (MalformedReportException malformed) {
      member.malformed(malformed).write(json);
    }
  }
}
