package io.quorate.admin.importer;

import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.client.QuorateClient;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.command.ExitStatus;
import io.quorate.command.Terminal;
import io.quorate.command.WriteCommand;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description =
        "Checks a JSON file, and then writes its keys. Reads the output of export, list --json --values,"
            + " etcdctl get -w json and consul kv export, or one object of keys and values.")
final class ImportCommand extends WriteCommand {
  private static final Pattern PARTIAL_ROLLBACK =
      Pattern.compile("rollback-[0-9.]+-[0-9.]+-partial\\.jsonl$");

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "in UTF-8, UTF-16 or UTF-32 (default, or -: standard input)")
  private String file = "-";

  @Option(names = "--dry-run", description = "check and count, but write nothing")
  private boolean dryRun;

  @Option(names = "--if-absent", description = "skip the keys that exist")
  private boolean ifAbsent;

  @Option(
      names = "--overwrite-newer",
      description = "let a rollback file also replace what clients have written or deleted since")
  private boolean overwriteNewer;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description = "quorate, etcd, consul or object (default: detected)")
  private @Nullable DumpFormat format;

  @Option(
      names = "--etcd-leases",
      paramLabel = "TIME",
      description =
          "a time to live for keys that had a lease in etcd, such as 5m; or skip (default: refuse the file)")
  private @Nullable String etcdLeases;

  @Option(
      names = "--skip-invalid-keys",
      description = "skip keys that are not 1 to 512 bytes of UTF-8, instead of refusing the file")
  private boolean skipInvalidKeys;

  @Override
  protected int run(QuorateClient client, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    Importer.Overwrite overwrite = overwrite();
    Tally tally = new Tally(terminal.err(), System::nanoTime);
    Path temporary = terminal.temporaryDirectory();
    try (Spool spool = new Spool(temporary);
        Cluster nodes = new Cluster(cluster.urls(terminal), credentials(terminal), timeout())) {
      read(terminal, spool, tally);
      new Importer(client, nodes, quorum.get(), overwrite, dryRun, tally).run(spool);
    } catch (UncheckedIOException failed) {
      throw CommandException.failed(
          "cannot keep a temporary copy of the input in "
              + temporary
              + "; set TMPDIR to a writable directory with enough space");
    }
    tally.printWarnings();
    if (PARTIAL_ROLLBACK.matcher(file).find()) {
      terminal
          .err()
          .println(
              "warning: this rollback file may lack some of the lost writes, so keys that are not in"
                  + " it may still have a value that was replaced or deleted");
    }
    json.print(
        terminal,
        tally.summary(dryRun),
        out -> {
          tally.writeFields(out);
          out.writeBooleanField("dry_run", dryRun);
        });
    return tally.hasUndecided() ? ExitStatus.CONDITION_FAILED : ExitStatus.OK;
  }

  private Importer.Overwrite overwrite() throws CommandException {
    if (ifAbsent && overwriteNewer) {
      throw CommandException.badUsage(
          "--if-absent and --overwrite-newer exclude each other; give one of them");
    }
    if (ifAbsent) {
      return Importer.Overwrite.NONE;
    }
    return overwriteNewer ? Importer.Overwrite.ALL : Importer.Overwrite.OLDER;
  }

  private void read(Terminal terminal, Spool spool, Tally tally) throws CommandException {
    var settings = new DumpParser.Settings(format, etcdLeaseTtl(), skipInvalidKeys);
    boolean piped = file.equals("-");
    // Unlike Files.newInputStream, FileInputStream never seeks, which would fail on a named pipe.
    try (InputStream input = piped ? terminal.in() : new FileInputStream(file)) {
      DumpParser.parse(input, settings, spool, tally);
    } catch (CommandException invalid) {
      throw CommandException.badUsage((piped ? "standard input" : file) + ": " + invalid.line());
    } catch (IOException unreadable) {
      throw CommandException.badUsage(
          "the input cannot be read: " + unreadable.getMessage() + "; name a readable file");
    }
  }

  private @Nullable Duration etcdLeaseTtl() throws CommandException {
    if (etcdLeases == null) {
      return null;
    }
    return etcdLeases.equals("skip")
        ? Duration.ZERO
        : Durations.parse("--etcd-leases", etcdLeases, DumpParser.MAX_TTL);
  }
}
