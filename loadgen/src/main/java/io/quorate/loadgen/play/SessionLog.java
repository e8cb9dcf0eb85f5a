package io.quorate.loadgen.play;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Records the events sent to the page, for offline replay from a single file. Thread-safe. */
final class SessionLog {

  /** An hour of figures and of verdicts, twice a second each, and of the timeline's polls. */
  private static final int MAX_EVENTS = 4 * 3_600 + 1_800;

  /** Of the writes in an event, this many are kept. */
  private static final int MAX_WRITES = 12;

  private final long beginNanos = System.nanoTime();

  /** Each as JSON: {@code [milliseconds, "kind", event]}. */
  private final Deque<String> events = new ArrayDeque<>();

  synchronized void add(String kind, String json) {
    long millis = (System.nanoTime() - beginNanos) / 1_000_000;
    String event = kind.equals("figures") ? withFewWrites(json) : json;
    events.add("[" + millis + ",\"" + kind + "\"," + event + "]");
    if (events.size() > MAX_EVENTS) {
      events.remove();
    }
  }

  /** Figures end with an array of writes, of which the last ones are enough for a picture. */
  private static String withFewWrites(String json) {
    String begin = "\"writes\":[";
    int at = json.lastIndexOf(begin);
    if (at < 0) {
      return json;
    }
    int first = at + begin.length();
    int from = json.length();
    for (int write = 0; write < MAX_WRITES && from > first; write++) {
      from = Math.max(first, json.lastIndexOf("{\"token\"", from - 1));
    }
    return json.substring(0, first) + json.substring(from);
  }

  /** A self-contained page with styles, scripts and the recording. */
  String html() {
    List<String> all;
    synchronized (this) {
      all = new ArrayList<>(events);
    }
    String recording = String.join(",\n", all).replace("</", "<\\/");
    return PageFiles.text("index.html")
        .replaceAll("<(link|script) .*\n", "")
        .replace(
            "<header>",
            "<style>\n"
                + PageFiles.text("page.css")
                + PageFiles.text("play.css")
                + "</style>\n<header>")
        .replace(
            "</main>",
            "</main>\n<script type=\"application/json\" id=\"recording\">["
                + recording
                + "]</script>\n"
                + ReplayModules.html());
  }
}
