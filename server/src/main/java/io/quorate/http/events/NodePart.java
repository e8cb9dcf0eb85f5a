package io.quorate.http.events;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.client.http.JsonObject;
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
   */
  record Audit(boolean covers, long forgotten) {}

  /** Reads another member's response to {@link EventsRequest#memberTarget}. */
  static NodePart parse(MemberReport report) {
    if (!report.isOk()) {
      return new NodePart(report, null, null);
    }
    JsonObject body = report.body();
    JsonObject node = body.getObjects("nodes").get(0);
    var history =
        new NodeHistory(
            report.member().id(),
            node.getLong("started_ms", 0),
            body.getObjects("events").stream().map(EventJson::read).toList(),
            node.getObjects("roles").stream()
                .flatMap(span -> TimelineJson.readRole(span).stream())
                .toList(),
            body.getObjects("writes").stream().map(TimelineJson::readSecond).toList());
    return new NodePart(
        report,
        history.shifted(report.clockOffsetMillis(body.getLong("now_ms", 0))),
        node.has("audited")
            ? new Audit(node.getBoolean("audited", false), node.getLong("forgotten", 0))
            : null);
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
  }
}
