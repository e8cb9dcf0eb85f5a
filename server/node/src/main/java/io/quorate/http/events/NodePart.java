package io.quorate.http.events;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.client.http.JsonObject;
import io.quorate.client.http.MalformedReportException;
import io.quorate.events.NodeHistory;
import io.quorate.http.gather.MemberReport;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * One member's part of a response.
 *
 * @param history on this node's clock; null unless the member has reported
 * @param audit null unless the member has reported audited writes
 */
record NodePart(MemberReport report, @Nullable NodeHistory history, @Nullable Audit audit) {

  /**
   * @param covers whether the member audits all requested keys
   * @param forgotten how many audited writes, of any key, the member no longer has
   * @param completeSinceMillis the member knows of no gap in the record after this time, on this
   *     node's clock; null if its record is never complete, as for keys that it does not audit
   */
  record Audit(boolean covers, long forgotten, @Nullable Long completeSinceMillis) {}

  /** Reads another member's response to {@link EventsRequest#memberTarget}. */
  static NodePart parse(MemberReport report) {
    if (!report.isOk()) {
      return new NodePart(report, null, null);
    }
    try {
      return parse(report, report.body());
    } catch (MalformedReportException malformed) {
      return new NodePart(report.malformed(malformed), null, null);
    }
  }

  /** The roles and write rates are missing from a list of writes, and the audit from all others. */
  private static NodePart parse(MemberReport report, JsonObject body) {
    long offsetMillis = report.clockOffsetMillis(body.requireLong("now_ms"));
    JsonObject node = body.getObjects("nodes").get(0);
    var history =
        new NodeHistory(
            report.member().id(),
            node.requireLong("started_ms"),
            body.requireObjects("events").stream().map(EventJson::read).toList(),
            node.getObjects("roles").stream()
                .flatMap(span -> TimelineJson.readRole(span).stream())
                .toList(),
            body.getObjects("writes").stream().map(TimelineJson::readSecond).toList());
    return new NodePart(
        report,
        history.shifted(offsetMillis),
        node.has("audited") ? parseAudit(node, offsetMillis) : null);
  }

  private static Audit parseAudit(JsonObject node, long offsetMillis) {
    return new Audit(
        node.requireBoolean("audited"),
        node.requireLong("forgotten"),
        node.has("complete_since_ms")
            ? node.requireLong("complete_since_ms") + offsetMillis
            : null);
  }

  /** From when this part has every requested write that the member led; null if that is unknown. */
  @Nullable Long completeSinceMillis() {
    return audit != null && audit.covers() && report.member().isMember()
        ? audit.completeSinceMillis()
        : null;
  }

  boolean isTruncated() {
    return report.body().getBoolean("truncated", false);
  }

  void write(JsonGenerator json) throws IOException {
    report.write(json);
    if (history != null) {
      json.writeNumberField("started_ms", history.startedMillis());
    }
    if (audit != null) {
      json.writeBooleanField("audited", audit.covers());
      json.writeNumberField("forgotten", audit.forgotten());
    }
    Long completeSince = completeSinceMillis();
    if (completeSince != null) {
      json.writeNumberField("complete_since_ms", completeSince);
    }
  }
}
