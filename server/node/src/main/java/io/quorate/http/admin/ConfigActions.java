package io.quorate.http.admin;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.cluster.Settings;
import io.quorate.core.data.QuorumChange;
import io.quorate.core.view.ClusterChangeOutcome;
import io.quorate.error.ErrorCode;
import io.quorate.events.AdminOperation;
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
    if (errors.any()) {
      exchange.refuse(errors);
      return;
    }
    AdminAct act =
        AdminAct.start(leader.node(), exchange, AdminOperation.SETTINGS, "change the settings");
    var update = new Update(exchange, patch, act);
    if (quorums.equals(QuorumChange.NONE)) {
      changeSettings(update, Problem.Outcome.NOT_APPLIED);
    } else {
      AsyncResponse.then(
          exchange,
          leader.changeQuorums(quorums, QUORUM_TIMEOUT_NANOS),
          outcome -> onQuorumsChanged(update, outcome));
    }
  }

  private void onQuorumsChanged(Update update, ClusterChangeOutcome outcome) {
    switch (outcome.kind()) {
      case DONE -> changeSettings(update, Problem.Outcome.UNKNOWN);
      case REFUSED -> update.conflict(ErrorCode.CONFLICT, outcome.reason());
      case UNKNOWN -> update.unavailable(outcome.reason(), Problem.Outcome.UNKNOWN);
    }
  }

  /**
   * @param ifDeposed the outcome to report if this node no longer leads
   */
  private void changeSettings(Update update, Problem.Outcome ifDeposed) {
    Settings before = leader.settings();
    ValidationErrors errors = new ValidationErrors();
    SettingsPatch.Parsed parsed = SettingsPatch.apply(update.patch, before, leader, errors);
    Settings settings = parsed.settings();
    if (errors.any()) {
      update.act.end(AdminOperation.Outcome.REFUSED, "the patch is no longer valid");
      update.exchange.refuse(errors);
    } else {
      AsyncResponse.then(
          update.exchange,
          leader.change(before, settings, parsed.inherited(), QUORUM_TIMEOUT_NANOS),
          change -> onChangeResult(update, change, settings, ifDeposed));
    }
  }

  private void onChangeResult(
      Update update, LeaderReplica.Change change, Settings settings, Problem.Outcome ifDeposed) {
    switch (change) {
      case APPLIED -> {
        update.act.succeed();
        update.exchange.respond(toResponse(settings));
      }
      case UNCOMMITTED ->
          update.unavailable(
              "the settings apply while this node leads, but too few followers have stored them, so the next leader may not; repeat the request when more nodes are up",
              Problem.Outcome.UNKNOWN);
      // A concurrent patch won, so apply this one again on top of it.
      case CONFLICT -> changeSettings(update, ifDeposed);
      case NOT_LEADING -> update.unavailable("this node no longer leads", ifDeposed);
    }
  }

  /** A valid patch that is being applied. */
  private static final class Update {
    final Exchange exchange;
    final byte[] patch;
    final AdminAct act;

    Update(Exchange exchange, byte[] patch, AdminAct act) {
      this.exchange = exchange;
      this.patch = patch;
      this.act = act;
    }

    void conflict(ErrorCode code, String reason) {
      act.end(AdminOperation.Outcome.REFUSED, reason);
      exchange.refuse(Problem.of(code, reason));
    }

    void unavailable(String reason, Problem.Outcome outcome) {
      boolean unknown = outcome == Problem.Outcome.UNKNOWN;
      act.end(unknown ? AdminOperation.Outcome.UNKNOWN : AdminOperation.Outcome.REFUSED, reason);
      ErrorCode code = unknown ? ErrorCode.CHANGE_UNCONFIRMED : ErrorCode.NOT_LEADING;
      exchange.respond(Problem.of(code, reason).outcome(outcome).toResponse());
    }
  }

  private Response toResponse(Settings settings) {
    int minimum = leader.fixedMinimum();
    return Response.json(
        JsonText.object(
            json -> {
              write(json, settings, leader.followerIds());
              if (minimum == QuorumChange.AUTOMATIC) {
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
