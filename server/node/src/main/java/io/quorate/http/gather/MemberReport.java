package io.quorate.http.gather;

import com.fasterxml.jackson.core.JsonGenerator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.MalformedReportException;
import io.quorate.replication.api.KnownMember;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * One member's response to a {@link Gatherer}.
 *
 * @param reason why the member has not reported; empty if it has
 * @param body has no fields for this node itself, and for a member that has not reported
 * @param sentMillis when the request began, on this node's wall clock
 * @param receivedMillis when the response arrived
 */
public record MemberReport(
    KnownMember member,
    State state,
    String reason,
    JsonObject body,
    long sentMillis,
    long receivedMillis) {

  private static final JsonObject NO_BODY = JsonObject.parse(new byte[0]);

  /** Whether a member has reported. */
  public enum State {
    OK,
    UNREACHABLE,
    REFUSED;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static MemberReport withoutBody(KnownMember member, State state, String reason) {
    return new MemberReport(member, state, reason, NO_BODY, 0, 0);
  }

  /** Parses a status, or a report in whose {@code nodes} the member names itself. */
  static MemberReport parse(
      KnownMember member,
      HttpResponseStatus status,
      byte[] bytes,
      long sentMillis,
      long receivedMillis) {
    JsonObject body = JsonObject.parse(bytes);
    if (!status.equals(HttpResponseStatus.OK)) {
      return withoutBody(
          member, State.REFUSED, body.getString("detail", "it responded with " + status.code()));
    }
    boolean isStatus = body.has("id") && body.has("role");
    List<JsonObject> nodes = isStatus ? List.of(body) : body.getObjects("nodes");
    if (nodes.size() != 1) {
      return withoutBody(
          member, State.UNREACHABLE, "something other than a node responds at its address");
    }
    JsonObject names = nodes.get(0);
    var named =
        new KnownMember(
            names.getString("id", member.id()),
            member.url(),
            isStatus ? member.advertiseUrl() : names.getString("advertise_url"),
            false);
    return new MemberReport(named, State.OK, "", body, sentMillis, receivedMillis);
  }

  /** The report of the same member, after its body has turned out to be unusable. */
  public MemberReport malformed(MalformedReportException cause) {
    return withoutBody(member, State.REFUSED, "its report is malformed: " + cause.getMessage());
  }

  public boolean isOk() {
    return state == State.OK;
  }

  /**
   * What to add to the member's times to get this node's, accurate to the round trip. Clocks that
   * may agree are not corrected, so that their times are the same in every response.
   *
   * @param reportedMillis the member's wall clock when it made the report
   */
  public long clockOffsetMillis(long reportedMillis) {
    boolean plausible = sentMillis <= reportedMillis && reportedMillis <= receivedMillis;
    return plausible ? 0 : (sentMillis + receivedMillis) / 2 - reportedMillis;
  }

  /** Writes the fields that every element of {@code nodes} has. */
  public void write(JsonGenerator json) throws IOException {
    json.writeStringField("id", member.id());
    json.writeStringField("url", member.url());
    if (member.advertiseUrl() != null) {
      json.writeStringField("advertise_url", member.advertiseUrl());
    }
    json.writeBooleanField("self", member.self());
    if (!member.isMember()) {
      json.writeStringField("membership", member.standing().name().toLowerCase(Locale.ROOT));
    }
    json.writeStringField("state", state.label());
    if (!isOk()) {
      json.writeStringField("reason", reason);
    }
  }
}
