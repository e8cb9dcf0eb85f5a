package io.quorate.admin.backup.follow;

import io.quorate.admin.backup.past.Times;
import io.quorate.command.JsonOption;
import io.quorate.command.Terminal;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Prints what a continuous backup does. Thread-safe. */
public final class Reporter {

  private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** What a warning is about. A lasting problem is repeated once a minute. */
  enum Topic {
    CLUSTER,
    DISK,
    DROPPED,
    LAG,
    BASE,
    DAMAGE
  }

  private final Terminal terminal;
  private final JsonOption json;
  private final Map<Topic, Long> warnedNanos = new EnumMap<>(Topic.class);

  public Reporter(Terminal terminal, JsonOption json) {
    this.terminal = terminal;
    this.json = json;
  }

  void following(Revision after) {
    print(
        "following",
        "recording the writes after " + after,
        out -> out.writeStringField("after", after.toString()));
  }

  void gap(Revision after, String reason) {
    print(
        "gap",
        "recorded a gap after " + after + ": " + reason,
        out -> {
          out.writeStringField("after", after.toString());
          out.writeStringField("reason", reason);
        });
  }

  void base(Path file, Revision revision, long bytes) {
    print(
        "base",
        "saved a base of " + bytes + " bytes at " + revision + " in " + file,
        out -> {
          out.writeStringField("file", file.toString());
          out.writeStringField("revision", revision.toString());
          out.writeNumberField("bytes", bytes);
        });
  }

  void expired(int files) {
    print(
        "expired",
        "deleted " + files + (files == 1 ? " expired file" : " expired files"),
        out -> out.writeNumberField("files", files));
  }

  /** Moments within {@code --keep} were given up for space. */
  void dropped(int files, Revision before, long beforeMillis) {
    print(
        "dropped",
        "gave up the moments before "
            + before
            + " at "
            + Times.format(beforeMillis, ZoneId.systemDefault())
            + ", for lack of space",
        out -> {
          out.writeNumberField("files", files);
          out.writeStringField("before", before.toString());
          out.writeNumberField("before_ms", beforeMillis);
        });
  }

  synchronized void warn(Topic topic, String line) {
    long nowNanos = System.nanoTime();
    Long last = warnedNanos.get(topic);
    if (last == null || nowNanos - last >= REPEAT_NANOS) {
      warnedNanos.put(topic, nowNanos);
      terminal.err().println("warning: " + line);
    }
  }

  private synchronized void print(String event, String text, Terminal.Fields fields) {
    try {
      json.print(
          terminal,
          text,
          out -> {
            out.writeStringField("event", event);
            fields.write(out);
          });
      terminal.out().flush();
    } catch (IOException unwritable) {
      // The backup matters more than its log, which may be on the disk that is full.
    }
  }
}
