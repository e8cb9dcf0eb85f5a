package io.quorate.loadgen.play;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.zip.GZIPOutputStream;

/**
 * Records the events sent to the page, for offline replay from a single file. Thread-safe.
 *
 * <p>The file's recording is {@code {"endMs": ..., "parts": [{"fromMs": ..., "gzip": ...}],
 * "olderParts": [...], "attempts": [...]}}. Each part holds about a minute, as Base64 of a
 * compressed array of {@code [milliseconds, kind, event]}. The older parts are too old for the
 * replay, and stay for the charts of an {@link Attempts.Attempt}. Times count from the start of the
 * session.
 */
final class SessionLog {

  /** Fields that the replay never reads. They change constantly, so they would double the file. */
  static final Set<String> OMITTED_FIELDS =
      Set.of(
          "applied_version",
          "completions",
          "confirmed_version",
          "held_back_by",
          "in_flight",
          "injected_delay_error_us",
          "lease_left_ms",
          "network_round_trip_us",
          "round_trip",
          "sent_bytes");

  private static final long KEPT_MILLIS = Duration.ofHours(3).toMillis();
  private static final long PART_MILLIS = Duration.ofMinutes(1).toMillis();

  /** Of an event's writes, the last so many are kept, and all with a quorum of their own. */
  private static final int MAX_WRITES = 12;

  /** The page shows three digits of a latency. */
  private static final MathContext SHOWN_DIGITS = new MathContext(3);

  private record Part(long fromMillis, long toMillis, String gzip) {}

  private final LongSupplier nanoClock;
  private final long beginNanos;
  private final Attempts attempts = new Attempts(this::nowMillis);
  private final Deque<Part> parts = new ArrayDeque<>();
  private final List<Part> olderParts = new ArrayList<>();

  /** The events that are in no part yet, each as JSON. */
  private final List<String> events = new ArrayList<>();

  /** When the next part begins. */
  private long fromMillis;

  private long endMillis;

  SessionLog(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
    this.beginNanos = nanoClock.getAsLong();
  }

  Attempts attempts() {
    return attempts;
  }

  private long nowMillis() {
    return Duration.ofNanos(nanoClock.getAsLong() - beginNanos).toMillis();
  }

  synchronized void add(String kind, String json) {
    long millis = nowMillis();
    if (millis - fromMillis >= PART_MILLIS) {
      parts.add(pack(events, endMillis));
      expirePartsBefore(millis - KEPT_MILLIS);
      events.clear();
      fromMillis = millis;
    }
    events.add(encode(millis, kind, json));
    endMillis = millis;
  }

  private static String encode(long millis, String kind, String json) {
    JsonNode event = Json.parse(json.getBytes(StandardCharsets.UTF_8));
    if (kind.equals("figures")) {
      shrinkFigures(event);
    }
    return Json.compact(List.of(millis, kind, event));
  }

  private void expirePartsBefore(long millis) {
    while (!parts.isEmpty() && parts.element().toMillis() < millis) {
      olderParts.add(parts.remove());
    }
    List<Attempts.Attempt> kept = attempts.all();
    olderParts.removeIf(
        part -> kept.stream().noneMatch(one -> one.needs(part.fromMillis(), part.toMillis())));
  }

  private static void shrinkFigures(JsonNode figures) {
    for (String field : OMITTED_FIELDS) {
      figures.findParents(field).forEach(parent -> ((ObjectNode) parent).remove(field));
    }
    if (figures.path("writes") instanceof ArrayNode writes) {
      JsonNode defaultQuorum = figures.path("config").path("write_quorum");
      for (int index = writes.size() - MAX_WRITES - 1; index >= 0; index--) {
        if (writes.get(index).path("w").equals(defaultQuorum)) {
          writes.remove(index);
        }
      }
      writes.forEach(write -> round(write.withArrayProperty("ack_us")));
    }
  }

  private static void round(ArrayNode micros) {
    for (int index = 0; index < micros.size(); index++) {
      if (micros.get(index).isNumber()) {
        BigDecimal rounded = micros.get(index).decimalValue().round(SHOWN_DIGITS);
        micros.set(index, rounded.longValue());
      }
    }
  }

  private Part pack(List<String> encoded, long toMillis) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(packed)) {
      gzip.write(("[" + String.join(",", encoded) + "]").getBytes(StandardCharsets.UTF_8));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return new Part(fromMillis, toMillis, Base64.getEncoder().encodeToString(packed.toByteArray()));
  }

  /**
   * The recording until now.
   *
   * @param latest events by kind that end this copy. The log does not keep them, because every
   *     download would otherwise enlarge all later ones.
   */
  synchronized String recording(Map<String, String> latest) {
    long millis = nowMillis();
    List<String> last = new ArrayList<>(events);
    latest.forEach((kind, json) -> last.add(encode(millis, kind, json)));
    List<Part> all = new ArrayList<>(parts);
    all.add(pack(last, millis));
    return Json.compact(
        Map.of(
            "endMs",
            millis,
            "parts",
            describe(all),
            "olderParts",
            describe(olderParts),
            "attempts",
            attempts.all().stream().map(SessionLog::describe).toList()));
  }

  private static List<Map<String, Object>> describe(List<Part> parts) {
    return parts.stream()
        .map(part -> Map.<String, Object>of("fromMs", part.fromMillis(), "gzip", part.gzip()))
        .toList();
  }

  private static Map<String, Object> describe(Attempts.Attempt attempt) {
    return Map.of(
        "exercise", attempt.exercise(),
        "fromMs", attempt.fromMs(),
        "firstActionMs", attempt.firstActionMs(),
        "shownMs", attempt.shownMs(),
        "endMs", attempt.endMs());
  }

  /**
   * A self-contained page with styles, scripts and the recording. The browser puts the student's
   * predictions, and the charts that it derives from the recording, in place of the comment.
   *
   * @param latest see {@link #recording}
   */
  String html(Map<String, String> latest) {
    return PageFiles.text("index.html")
        .replaceAll("<(link|script) .*\n", "")
        .replace(
            "<header>",
            "<style>\n"
                + PageFiles.text("page.css")
                + PageFiles.text("play.css")
                + "</style>\n<!-- exercises -->\n<header>")
        .replace(
            "</main>",
            "</main>\n<script type=\"application/json\" id=\"recording\">"
                + recording(latest)
                + "</script>\n"
                + ReplayModules.html());
  }
}
