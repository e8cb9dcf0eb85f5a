package io.quorate.http.admin;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.QuorumRange;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Settings;
import java.io.IOException;
import java.util.List;

/** Reads and updates the settings of a running leader. */
public final class ConfigActions {

  private final LeaderReplica leader;

  public ConfigActions(LeaderReplica leader) {
    this.leader = leader;
  }

  public void get(Exchange exchange) {
    exchange.respond(toResponse(leader.settings(), leader.followerIds()));
  }

  public void change(Exchange exchange) {
    change(exchange, exchange.body());
  }

  private void change(Exchange exchange, byte[] patch) {
    Settings before = leader.settings();
    QuorumRange range = new QuorumRange(leader.followers(), leader.minWriteQuorum());
    ValidationErrors errors = new ValidationErrors();
    Settings settings = SettingsPatch.apply(patch, before, range, leader.followerIds(), errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else {
      AsyncResponse.then(
          exchange,
          leader.change(before, settings),
          change -> onChangeResult(exchange, patch, change, settings));
    }
  }

  private void onChangeResult(
      Exchange exchange, byte[] patch, LeaderReplica.Change change, Settings settings) {
    switch (change) {
      case APPLIED -> exchange.respond(toResponse(settings, leader.followerIds()));
      // A concurrent patch won, so apply this one again on top of it.
      case CONFLICT -> change(exchange, patch);
      case NOT_LEADING -> exchange.refuse(Problem.unavailable("this node no longer leads"));
    }
  }

  private static Response toResponse(Settings settings, List<String> followerIds) {
    return Response.json(JsonText.object(json -> write(json, settings, followerIds)));
  }

  /** Writes the settings in the format that a patch accepts. */
  public static void write(JsonGenerator json, Settings settings, List<String> followerIds)
      throws IOException {
    json.writeNumberField("write_quorum", settings.writeQuorum());
    JsonText.millis(json, "min_delay_ms", settings.minDelayNanos());
    JsonText.millis(json, "max_delay_ms", settings.maxDelayNanos());
    JsonText.millis(json, "write_timeout_ms", settings.writeTimeoutNanos());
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
