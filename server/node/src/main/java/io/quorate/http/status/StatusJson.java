package io.quorate.http.status;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.access.Credentials;
import io.quorate.command.Resources;
import io.quorate.core.data.EpochState;
import io.quorate.core.view.FaultTolerance;
import io.quorate.core.view.PreVoteStatus;
import io.quorate.http.text.JsonText;
import io.quorate.peer.link.DelayError;
import io.quorate.peer.link.RoundTrip;
import io.quorate.replication.api.HealthProblem;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.NodeStatus.Durability;
import io.quorate.replication.api.NodeStatus.ElectionStatus;
import io.quorate.replication.api.NodeStatus.FollowerStatus;
import io.quorate.replication.api.NodeStatus.HeldBack;
import io.quorate.replication.api.NodeStatus.QuorumCompletions;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** {@code /v1/status} as JSON. */
public final class StatusJson {

  private StatusJson() {}

  static byte[] of(NodeStatus status, Credentials.SecurityStatus access) {
    return JsonText.object(json -> write(json, status, access));
  }

  /** Writes the fields of the status. */
  public static void write(JsonGenerator json, NodeStatus status, Credentials.SecurityStatus access)
      throws IOException {
    identity(json, status);
    versions(json, status);
    settings(json, status);
    json.writeNumberField("keys", status.keys());
    json.writeNumberField("tombstones", status.tombstones());
    json.writeNumberField("store_bytes", status.health().storeBytes());
    json.writeNumberField("store_limit_bytes", status.health().storeLimitBytes());
    json.writePOJOField("last_agreement_ms", status.health().lastAgreementMillis());
    json.writeStringField("comparison_reason", status.health().comparisonReason());
    json.writeNumberField("uptime_ms", status.uptimeMillis());
    json.writeNumberField("watchers", status.watchers());
    json.writeObjectFieldStart("arrivals");
    ArrivalsAction.write(json, status.arrivals());
    json.writeEndObject();
    leadership(json, status.election());
    ZonesJson.write(json, status);
    durability(json, status.durability());
    access(json, access);
    JsonText.array(json, "health", status.health().problems(), StatusJson::problem);
    List<QuorumCompletions> completions = status.completions();
    if (completions != null) {
      JsonText.array(json, "completions", completions, StatusJson::completions);
    }
    List<FollowerStatus> followers = status.followers();
    if (followers != null) {
      JsonText.array(json, "followers", followers, StatusJson::follower);
    }
  }

  private static void identity(JsonGenerator json, NodeStatus status) throws IOException {
    json.writeStringField("id", status.id());
    json.writeStringField("role", status.role().label());
    json.writeNumberField("epoch", status.epoch());
    json.writeStringField("leader", status.leaderId());
    json.writeStringField("leader_url", status.leaderUrl());
    json.writeStringField("incarnation", status.incarnation());
    json.writeStringField("release", Resources.version());
    json.writeStringField("transport", status.transport());
    json.writeStringField("replication_formats", NodeStatus.FORMATS);
  }

  private static void versions(JsonGenerator json, NodeStatus status) throws IOException {
    json.writeNumberField("last_version", status.lastVersion());
    json.writeNumberField("applied_version", status.appliedVersion());
    json.writeNumberField("confirmed_version", status.confirmedVersion());
    heldBackBy(json, status.heldBackBy());
  }

  private static void heldBackBy(JsonGenerator json, @Nullable HeldBack held) throws IOException {
    if (held == null) {
      json.writeNullField("held_back_by");
      return;
    }
    json.writeObjectFieldStart("held_back_by");
    json.writeNumberField("epoch", held.epoch());
    json.writeNumberField("version", held.version());
    json.writeNumberField("required", held.required());
    json.writeNumberField("acks", held.acknowledgements());
    json.writeEndObject();
  }

  private static void settings(JsonGenerator json, NodeStatus status) throws IOException {
    json.writePOJOField("write_quorum", status.writeQuorum());
    JsonText.millis(json, "min_delay_ms", status.minDelayNanos());
    JsonText.millis(json, "max_delay_ms", status.maxDelayNanos());
  }

  private static void leadership(JsonGenerator json, ElectionStatus state) throws IOException {
    json.writeStringField("cluster_id", state.clusterId());
    json.writeBooleanField("sequenced_writes", state.sequencedWrites());
    // Without these two, the Java client of 2.0 sends neither adds nor lists of writes.
    json.writeBooleanField("transactions", true);
    json.writeBooleanField("write_lists", true);
    json.writeBooleanField("unclean", state.unclean());
    json.writeNumberField("granted_epoch", state.votedEpoch());
    json.writeNumberField("min_write_quorum", state.quorums().minimum());
    json.writeStringField(
        "min_write_quorum_mode", state.quorums().mode().name().toLowerCase(Locale.ROOT));
    json.writeStringField(
        "write_quorum_mode", state.quorums().automaticDefault() ? "automatic" : "fixed");
    JsonText.millis(json, "lease_ms", state.readLeaseNanos());
    if (state.readLeaseLeftNanos() != null) {
      JsonText.millis(json, "lease_left_ms", state.readLeaseLeftNanos());
    }
    if (state.serving() != null) {
      json.writeBooleanField("serving", state.serving());
    }
    json.writeStringField("failover", state.automaticFailover() ? "automatic" : "manual");
    if (state.spareNodes() != null) {
      json.writeNumberField("spare_nodes", state.spareNodes());
    }
    FaultTolerance tolerance = state.tolerance();
    if (tolerance != null) {
      json.writeNumberField("failures_tolerated", tolerance.failures());
      json.writeStringField("failures_tolerated_reason", tolerance.reason());
    }
    if (!state.lineage().isEmpty()) {
      JsonText.array(json, "lineage", state.lineage(), StatusJson::ancestor);
    }
    PreVoteStatus preVote = state.preVote();
    if (preVote != null) {
      json.writeObjectFieldStart("election");
      json.writeNumberField("voters", preVote.voters());
      json.writeNumberField("reachable", preVote.reachable());
      json.writeNumberField("eligible", preVote.eligible());
      json.writeNumberField("needed", preVote.needed());
      json.writeNumberField("min_write_quorum", preVote.minWriteQuorum());
      json.writeEndObject();
    }
  }

  private static void ancestor(JsonGenerator json, EpochState.Ancestor ancestor)
      throws IOException {
    json.writeStringField("id", HexFormat.of().toHexDigits(ancestor.leadership().id()));
    json.writeNumberField("epoch", ancestor.leadership().epoch());
    json.writeNumberField("through", ancestor.through());
  }

  private static void durability(JsonGenerator json, Durability durability) throws IOException {
    json.writeObjectFieldStart("durability");
    json.writeBooleanField("data_dir", durability.dataDirectory());
    json.writeStringField("fsync", durability.fsync());
    json.writeStringField("may_lose", durability.mayLose());
    json.writeEndObject();
    json.writeNumberField("log_bytes", durability.logBytes());
    json.writeNumberField("snapshot_version", durability.snapshotVersion());
    if (durability.diskFreeBytes().isPresent()) {
      json.writeNumberField("disk_free_bytes", durability.diskFreeBytes().getAsLong());
    }
  }

  private static void access(JsonGenerator json, Credentials.SecurityStatus access)
      throws IOException {
    json.writeObjectFieldStart("access");
    json.writeStringField("tls", access.tls().name().toLowerCase(Locale.ROOT));
    json.writeBooleanField("nodes_known", access.authenticatesNodes());
    json.writeBooleanField("clients_known", access.authenticatesClients());
    json.writePOJOField("certificate_days_left", access.daysLeft());
    json.writeArrayFieldStart("problems");
    for (Optional<String> problem : access.problems().values()) {
      if (problem.isPresent()) {
        json.writeString(problem.get());
      }
    }
    json.writeEndArray();
    json.writeEndObject();
  }

  private static void problem(JsonGenerator json, HealthProblem problem) throws IOException {
    json.writeStringField("kind", problem.kind().label());
    json.writeStringField("detail", problem.detail());
    json.writeStringField("remedy", problem.remedy());
    json.writeBooleanField("warning", problem.warning());
    if (problem.follower() != null) {
      json.writeStringField("follower", problem.follower());
    }
  }

  private static void completions(JsonGenerator json, QuorumCompletions quorum) throws IOException {
    json.writeNumberField("w", quorum.required());
    json.writeNumberField("writes", quorum.writes());
    json.writeArrayFieldStart("followers");
    for (QuorumCompletions.Completed follower : quorum.followers()) {
      json.writeStartObject();
      json.writeStringField("id", follower.id());
      json.writeNumberField("count", follower.count());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void follower(JsonGenerator json, FollowerStatus follower) throws IOException {
    json.writeStringField("id", follower.id());
    json.writeStringField("url", follower.url());
    if (follower.advertiseUrl() != null) {
      json.writeStringField("advertise_url", follower.advertiseUrl());
    }
    ZonesJson.label(json, follower.zone());
    json.writeStringField("state", follower.state());
    json.writeBooleanField("learner", follower.learner());
    json.writeNumberField("acknowledged_version", follower.acknowledgedVersion());
    json.writeNumberField("lag", follower.lag());
    json.writeNumberField("in_flight", follower.inFlight());
    json.writePOJOField("last_contact_ms", follower.lastContactMillis());
    json.writePOJOField("down_ms", follower.downMillis());
    if (follower.starting()) {
      json.writeBooleanField("starting", true);
    }
    json.writeStringField("problem", follower.problem());
    DelayError error = follower.delayError();
    json.writeObjectFieldStart("injected_delay_error_us");
    json.writeNumberField("count", error.count());
    json.writeNumberField("p50", error.p50Micros());
    json.writeNumberField("p99", error.p99Micros());
    json.writeNumberField("max", error.maxMicros());
    json.writeEndObject();
    roundTrip(json, follower.roundTrip());
    long networkNanos = follower.networkRoundTripNanos();
    json.writePOJOField("network_round_trip_us", networkNanos == 0 ? null : networkNanos / 1e3);
    json.writeNumberField("sent_bytes", follower.sentBytes());
    json.writePOJOField("replication_format", follower.format());
  }

  private static void roundTrip(JsonGenerator json, RoundTrip roundTrip) throws IOException {
    json.writeObjectFieldStart("round_trip");
    json.writeNumberField("count", roundTrip.count());
    json.writeNumberField("p50_us", roundTrip.p50Micros());
    json.writeNumberField("p90_us", roundTrip.p90Micros());
    json.writeNumberField("p99_us", roundTrip.p99Micros());
    json.writeNumberField("max_us", roundTrip.maxMicros());
    json.writeEndObject();
  }
}
