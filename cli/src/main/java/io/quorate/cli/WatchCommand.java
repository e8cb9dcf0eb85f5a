package io.quorate.cli;

import io.quorate.client.Event;
import io.quorate.client.HistoryGoneException;
import io.quorate.client.KeyValue;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.Revision;
import io.quorate.client.UnavailableException;
import io.quorate.client.Watch;
import io.quorate.command.ClientCommand;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Formats;
import io.quorate.command.Terminal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description =
        "Prints confirmed writes until Ctrl-C: revision, event, key and value, with tabs between. Resumes across failovers.")
final class WatchCommand extends ClientCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "PREFIX",
      description = "what the keys begin with (default: all keys)")
  private String prefix = "";

  @Option(names = "--exact", description = "watch only the key PREFIX itself")
  private boolean exact;

  @Option(
      names = "--after",
      paramLabel = "REVISION",
      description = "start after this revision (default: now)")
  private @Nullable Revision after;

  @Override
  protected int run(QuorateClient client, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    try {
      return watch(client, terminal);
    } catch (HistoryGoneException gone) {
      // The node's own advice names parameters of HTTP.
      throw CommandException.of(
          ExitStatus.of(gone),
          "the nodes no longer have all writes that this watch needs; watch "
              + (after == null ? "again" : "without --after")
              + " for new writes, or see the earlier ones with history"
              + (exact ? "" : " --prefix")
              + ", which reads a backup with --from",
          gone);
    }
  }

  private int watch(QuorateClient client, Terminal terminal)
      throws IOException, InterruptedException {
    try (Watch watch = open(client, after, events -> print(events, terminal))) {
      Future<?> done = watch.done();
      boolean reported = false;
      while (!endsSoon(done)) {
        if (!watch.isConnected()) {
          UnavailableException outage = findOutage(client);
          if (outage != null && !reported) {
            terminal.err().println(describe(outage));
            reported = true;
          }
        } else if (reported) {
          terminal.err().println("the watch has resumed");
          reported = false;
        }
      }
      return ExitStatus.OK;
    } catch (ExecutionException ended) {
      if (ended.getCause() instanceof UncheckedIOException unwritable) {
        throw unwritable.getCause();
      }
      throw ended.getCause() instanceof QuorateException failure
          ? failure
          : new IllegalStateException(ended);
    }
  }

  private static boolean endsSoon(Future<?> done) throws ExecutionException, InterruptedException {
    try {
      done.get(1, TimeUnit.SECONDS);
      return true;
    } catch (TimeoutException notYet) {
      return false;
    }
  }

  /**
   * Why no node accepts a watch within the timeout; null if one does. Throws a refusal: an open
   * watch would wait for a new token in its file, but a command reports that.
   */
  private @Nullable UnavailableException findOutage(QuorateClient client) {
    try {
      open(client, null, events -> {}).close();
      return null;
    } catch (UnavailableException outage) {
      return outage;
    }
  }

  private static String describe(UnavailableException outage) {
    return "the watch has lost its cluster, and keeps trying; if the nodes have moved, start it again with their URLs: "
        + Formats.visible(String.valueOf(outage.getMessage()));
  }

  private Watch open(
      QuorateClient client, @Nullable Revision start, Consumer<List<Event>> listener) {
    if (start == null) {
      return exact ? client.watchKey(prefix, listener) : client.watch(prefix, listener);
    }
    return exact ? client.watchKey(prefix, start, listener) : client.watch(prefix, start, listener);
  }

  private void print(List<Event> events, Terminal terminal) {
    try {
      for (int i = 0; i < events.size(); i++) {
        print(events.get(i), i < events.size() - 1, terminal);
      }
      terminal.out().flush();
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  private void print(Event event, boolean more, Terminal terminal) throws IOException {
    KeyValue entry = event.entry();
    String type = event.type().name().toLowerCase(Locale.ROOT);
    boolean put = event.type() == Event.Type.PUT;
    if (json.isSet()) {
      terminal.printJson(
          out -> {
            out.writeStringField("event", type);
            Formats.writeEntry(out, entry, put);
            if (more) {
              out.writeBooleanField("more", true);
            }
          });
    } else {
      terminal.println(
          entry.revision()
              + "\t"
              + type
              + "\t"
              + Formats.visible(entry.key())
              + (put ? "\t" + Formats.visible(entry.value()) : ""));
    }
  }
}
