package io.quorate.http.admin;

import com.fasterxml.jackson.core.JsonGenerator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.cluster.Settings;
import io.quorate.core.membership.ClusterChangeOutcome;
import io.quorate.core.membership.QuorumChange;
import io.quorate.core.quorum.MinimumQuorum;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.status.ZonesJson;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Reads and updates the settings of a running leader. */
public final class ConfigActions {

  /** How long a change may take to be committed. */
  private static final long QUORUM_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final LeaderReplica leader;

  public ConfigActions(LeaderReplica leader) {
    this.leader = leader;
  }

  public void get(Exchange exchange) {
    exchange.respond(toResponse(leader.settings()));
  }

  public void change(Exchange exchange) {
    byte[] patch = exchange.body();
    ValidationErrors errors = new ValidationErrors();
    QuorumChange quorums = SettingsPatch.apply(patch, leader.settings(), leader, errors).quorums();
    if (errors.any() || quorums.equals(QuorumChange.NONE)) {
      changeSettings(exchange, patch, Problem.Outcome.NOT_APPLIED);
    } else {
      AsyncResponse.then(
          exchange,
          leader.changeQuorums(quorums, QUORUM_TIMEOUT_NANOS),
          outcome -> onQuorumsChanged(exchange, patch, outcome));
    }
  }

  private void onQuorumsChanged(Exchange exchange, byte[] patch, ClusterChangeOutcome outcome) {
    switch (outcome.kind()) {
      case DONE -> changeSettings(exchange, patch, Problem.Outcome.UNKNOWN);
      case REFUSED -> exchange.refuse(Problem.of(HttpResponseStatus.CONFLICT, outcome.reason()));
      case UNKNOWN ->
          exchange.respond(
              Problem.unavailable(outcome.reason()).outcome(Problem.Outcome.UNKNOWN).toResponse());
    }
  }

  /**
   * @param ifDeposed the outcome to report if this node no longer leads
   */
  private void changeSettings(Exchange exchange, byte[] patch, Problem.Outcome ifDeposed) {
    Settings before = leader.settings();
    ValidationErrors errors = new ValidationErrors();
    SettingsPatch.Parsed parsed = SettingsPatch.apply(patch, before, leader, errors);
    Settings settings = parsed.settings();
    if (errors.any()) {
      exchange.refuse(errors);
    } else {
      AsyncResponse.then(
          exchange,
          leader.change(before, settings, parsed.inherited(), QUORUM_TIMEOUT_NANOS),
          change -> onChangeResult(exchange, patch, change, settings, ifDeposed));
    }
  }

  private void onChangeResult(
      Exchange exchange,
      byte[] patch,
      LeaderReplica.Change change,
      Settings settings,
      Problem.Outcome ifDeposed) {
    switch (change) {
      case APPLIED -> exchange.respond(toResponse(settings));
      case UNCOMMITTED ->
          exchange.respond(
              Problem.unavailable(
                      "the settings apply while this node leads, but too few followers have stored them, so the next leader may not; repeat the request when more nodes are up")
                  .outcome(Problem.Outcome.UNKNOWN)
                  .toResponse());
      case ZONES_UNSUPPORTED ->
          exchange.refuse(
              Problem.of(
                  HttpResponseStatus.CONFLICT,
                  "a follower is of an earlier release, which ignores zones: upgrade all nodes first"));
      // A concurrent patch won, so apply this one again on top of it.
      case CONFLICT -> changeSettings(exchange, patch, ifDeposed);
      case NOT_LEADING ->
          exchange.respond(
              Problem.unavailable("this node no longer leads").outcome(ifDeposed).toResponse());
    }
  }

  private Response toResponse(Settings settings) {
    int minimum = leader.fixedMinimum();
    return Response.json(
        JsonText.object(
            json -> {
              write(json, settings, leader.followerIds());
              if (minimum == MinimumQuorum.AUTOMATIC) {
                json.writeStringField("min_write_quorum", "auto");
              } else {
                json.writeNumberField("min_write_quorum", minimum);
              }
            }));
  }

  /** Writes the settings in the format that a patch accepts. */
  public static void write(JsonGenerator json, Settings settings, List<String> followerIds)
      throws IOException {
    json.writeNumberField("write_quorum", settings.writeQuorum());
    JsonText.millis(json, "min_delay_ms", settings.minDelayNanos());
    JsonText.millis(json, "max_delay_ms", settings.maxDelayNanos());
    JsonText.millis(json, "write_timeout_ms", settings.writeTimeoutNanos());
    ZonesJson.write(json, settings.zones());
    if (!settings.delayOverrides().isEmpty()) {
      json.writeObjectFieldStart("followers");
      for (int follower = 0; follower < followerIds.size(); follower++) {
        Settings.Delay override = settings.delayOverrides().get(follower);
        if (override != null) {
          json.writeObjectFieldStart(followerIds.get(follower));
          JsonText.millis(json, "min_delay_ms", override.minNanos());
          JsonText.millis(json, "max_delay_ms", override.maxNanos());
          json.writeEndObject();
        }
      }
      json.writeEndObject();
    }
  }
}
