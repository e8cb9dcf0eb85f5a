package io.quorate.admin.diff;

import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.past.MomentParser;
import io.quorate.admin.backup.past.PastState;
import io.quorate.admin.backup.past.Timeline;
import io.quorate.admin.exporter.Exporter;
import io.quorate.admin.importer.DumpEntry;
import io.quorate.admin.importer.DumpOptions;
import io.quorate.admin.importer.PrefixReplacement;
import io.quorate.admin.importer.Spool;
import io.quorate.admin.importer.Tally;
import io.quorate.admin.undo.SortedMerge;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.Advice;
import io.quorate.command.ClientCommand;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Progress;
import io.quorate.command.Terminal;
import io.quorate.core.data.Key;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description = {
      "Prints the keys that differ between two clusters, exports or backups.",
      "Exit status: 0 if the keys are equal, 1 if they differ, 2 after any failure."
    })
final class DiffCommand extends ClientCommand {
  private static final int DIFFERENT = 1;
  private static final int TROUBLE = 2;

  @Parameters(
      index = "0",
      paramLabel = "OLD",
      description =
          "a cluster's URLs, a file that import reads (-: standard input), a backup file, or the"
              + " folder of backup --follow")
  private String oldArgument = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NEW",
      description = "any of the same (default: the cluster at --url)")
  private @Nullable String newArgument;

  @Option(
      names = "--prefix",
      paramLabel = "PREFIX",
      description = "what the keys begin with (default: all keys)")
  private String prefix = "";

  @Option(
      names = "--old-prefix",
      paramLabel = "PREFIX",
      description = "what they begin with in OLD, if not with --prefix")
  private @Nullable String oldPrefix;

  @Option(
      names = "--old-at",
      paramLabel = "MOMENT",
      description = "if OLD is a backup: " + MomentParser.FORMS + " (default: the backup's end)")
  private @Nullable String oldAt;

  @Option(names = "--new-at", paramLabel = "MOMENT", description = "the same for NEW")
  private @Nullable String newAt;

  @Mixin private OldCredentials oldCredentials = new OldCredentials();
  @Mixin private DumpOptions dumps = new DumpOptions();

  /** One of the two sets of keys. */
  private record Side(String label, Source source, Key prefix) {}

  /** A script must not take a failure for a difference. */
  @Override
  public int statusOfFailure(int usual) {
    return TROUBLE;
  }

  @Override
  public boolean isResult(int status) {
    return status != TROUBLE;
  }

  /** Only differences are printed. */
  @Override
  public int statusWithoutOutput(boolean brokenPipe) {
    return brokenPipe ? DIFFERENT : TROUBLE;
  }

  @Override
  protected int run(QuorateClient unused, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    Side older = oldSide();
    Side newer = newSide(terminal);
    Path temporary = terminal.temporaryDirectory();
    try (Spool before = new Spool(temporary);
        Spool after = new Spool(temporary)) {
      readOld(older, newer, before, terminal);
      read(newer, credentials(terminal), after, terminal);
      var printer = new DiffPrinter(terminal, json);
      SortedMerge.walk(cursor(older, before), cursor(newer, after), printer::compare);
      printer.finish();
      return printer.hasDifferences() ? DIFFERENT : ExitStatus.OK;
    } catch (UncheckedIOException failed) {
      throw Spool.failure("the keys", temporary);
    }
  }

  private Side oldSide() throws CommandException {
    Source source = Source.of("OLD", oldArgument, oldAt);
    requireBackup("--old-at", oldAt, source);
    if (oldCredentials.isAnySet() && !(source instanceof Source.Nodes)) {
      throw CommandException.badUsage(
          "OLD is not a cluster; leave out --old-ca, --old-cert, --old-key and --old-token-file");
    }
    return new Side("OLD", source, Key.of(Objects.requireNonNullElse(oldPrefix, prefix)));
  }

  private Side newSide(Terminal terminal) throws CommandException {
    if (newArgument != null && cluster.hasUrlFlag()) {
      throw CommandException.badUsage("--url stands for NEW; give only one of them");
    }
    if (oldArgument.equals("-") && "-".equals(newArgument)) {
      throw CommandException.badUsage("OLD and NEW are both standard input; name a file for one");
    }
    Source source =
        newArgument == null
            ? new Source.Nodes(cluster.urls(terminal))
            : Source.of("NEW", newArgument, newAt);
    requireBackup("--new-at", newAt, source);
    return new Side("NEW", source, Key.of(prefix));
  }

  private static void requireBackup(String flag, @Nullable String at, Source source)
      throws CommandException {
    if (at != null && !(source instanceof Source.Backup)) {
      throw CommandException.badUsage(
          flag + " needs a backup on its side; name the folder of backup --follow there");
    }
  }

  /** The common credentials belong to NEW, and never go to a second cluster. */
  private void readOld(Side older, Side newer, Spool spool, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    boolean isSecondCluster =
        older.source() instanceof Source.Nodes
            && newer.source() instanceof Source.Nodes
            && !older.source().equals(newer.source());
    if (!isSecondCluster && !oldCredentials.isAnySet()) {
      read(older, credentials(terminal), spool, terminal);
      return;
    }
    Credentials own = oldCredentials.read();
    try {
      read(older, own, spool, terminal);
    } catch (CommandException failed) {
      // The advice of every other command names the common flags and their variables.
      String line = failed.line().replaceAll("--(ca|token-file) or QUORATE_[A-Z]+", "--old-$1");
      throw new CommandException(failed.status(), line, failed.code());
    }
  }

  private void read(Side side, Credentials credentials, Spool spool, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    if (side.source() instanceof Source.Nodes nodes) {
      readCluster(side, nodes.urls(), credentials, spool, terminal);
    } else if (side.source() instanceof Source.Backup backup) {
      readBackup(side, backup, spool, terminal);
    } else if (side.source() instanceof Source.Dump dump) {
      var tally = new Tally(terminal.err(), System::nanoTime);
      var settings = dumps.settings(null, /* mustBeWhole= */ false);
      DumpOptions.read(dump.file(), settings, terminal, spool, tally);
      tally.warnOfUnusedEntries();
    }
  }

  private void readCluster(
      Side side, List<NodeUrl> urls, Credentials credentials, Spool spool, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    try (QuorateClient client = connect(urls, credentials);
        Cluster nodes = new Cluster(urls, credentials, timeout())) {
      new Exporter(client, nodes, side.prefix().toString(), terminal.temporaryDirectory())
          .run(entry -> spool.add(DumpEntry.of(entry)));
    } catch (QuorateException failed) {
      throw CommandException.of(
          TROUBLE, describe(side, failed.getMessage() + Advice.on(failed)), failed);
    } catch (CommandException failed) {
      throw new CommandException(TROUBLE, describe(side, failed.line()), failed.code());
    }
  }

  /** The common advice names {@code --url}, which stands only for an omitted NEW. */
  private String describe(Side side, String failure) {
    boolean isArgument = side.label().equals("OLD") || newArgument != null;
    String line = isArgument ? failure.replace("with --url", "in " + side.label()) : failure;
    return side.label() + ": " + line;
  }

  private static void readBackup(Side side, Source.Backup backup, Spool spool, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    Timeline timeline = Timeline.open(side.label(), backup.path());
    timeline.warnOfProblems(terminal);
    var keys = new Selection(side.prefix(), /* exact= */ false);
    try (Progress progress = Progress.on(terminal, "read")) {
      String moment =
          PastState.stream(
              timeline, backup.moment(), keys, progress, write -> spool.add(DumpEntry.of(write)));
      terminal.err().println(side.label() + " is " + moment);
    }
  }

  /** The side's keys under the names that they have in NEW. */
  private SortedMerge.Cursor<DumpEntry> cursor(Side side, Spool spool) {
    var replacement = new PrefixReplacement(side.prefix(), Key.of(prefix));
    return new SortedMerge.Cursor<>(
        spool.stream()
            .filter(entry -> entry.isPut() && replacement.appliesTo(entry))
            .map(replacement::apply)
            .iterator(),
        entry -> new Key(entry.key()));
  }
}
