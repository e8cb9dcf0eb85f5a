package io.quorate.http.admin;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.text.Faults;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.QuorumRange;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Settings;
import java.io.IOException;
import java.util.List;

/** Shows and changes the settings of a running leader. */
public final class ConfigActions {

  private final LeaderReplica leader;

  public ConfigActions(LeaderReplica leader) {
    this.leader = leader;
  }

  public void show(Exchange exchange) {
    exchange.respond(shown(leader.settings(), leader.followerIds()));
  }

  public void change(Exchange exchange) {
    change(exchange, exchange.body());
  }

  private void change(Exchange exchange, byte[] patch) {
    Settings before = leader.settings();
    QuorumRange range = new QuorumRange(leader.followers(), leader.minWriteQuorum());
    Faults faults = new Faults();
    Settings settings = SettingsPatch.apply(patch, before, range, leader.followerIds(), faults);
    if (faults.any()) {
      exchange.refuse(faults);
    } else {
      AsyncResponse.then(
          exchange,
          leader.change(before, settings),
          change -> answerChange(exchange, patch, change, settings));
    }
  }

  private void answerChange(
      Exchange exchange, byte[] patch, LeaderReplica.Change change, Settings settings) {
    switch (change) {
      case MADE -> exchange.respond(shown(settings, leader.followerIds()));
      // Another patch came first: this one is applied to its result.
      case OTHERS_IN_FORCE -> change(exchange, patch);
      case NOT_LEADING -> exchange.refuse(Problem.unavailable("this node no longer leads"));
    }
  }

  private static Response shown(Settings settings, List<String> followerIds) {
    return Response.json(JsonText.object(json -> write(json, settings, followerIds)));
  }

  /** Writes the fields of the settings, as a patch takes them. */
  public static void write(JsonGenerator json, Settings settings, List<String> followerIds)
      throws IOException {
    json.writeNumberField("write_quorum", settings.writeQuorum());
    JsonText.millis(json, "min_delay_ms", settings.minDelayNanos());
    JsonText.millis(json, "max_delay_ms", settings.maxDelayNanos());
    JsonText.millis(json, "write_timeout_ms", settings.writeTimeoutNanos());
    if (!settings.ownDelays().isEmpty()) {
      json.writeObjectFieldStart("followers");
      for (int follower = 0; follower < followerIds.size(); follower++) {
        Settings.Delay own = settings.ownDelays().get(follower);
        if (own != null) {
          json.writeObjectFieldStart(followerIds.get(follower));
          JsonText.millis(json, "min_delay_ms", own.minNanos());
          JsonText.millis(json, "max_delay_ms", own.maxNanos());
          json.writeEndObject();
        }
      }
      json.writeEndObject();
    }
  }
}
