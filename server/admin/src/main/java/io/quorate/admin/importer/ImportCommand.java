package io.quorate.admin.importer;

import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.undo.Mirror;
import io.quorate.admin.undo.PlanOptions;
import io.quorate.client.QuorateClient;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Terminal;
import io.quorate.command.WriteCommand;
import io.quorate.core.data.Key;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

@Command(
    description = {
      "Checks a JSON file, and then writes its keys. Reads the output of export, list --json --values,"
          + " etcdctl get -w json and consul kv export, or one object of keys and values.",
      "With --prune, works like revert: only shows what would change unless you give --yes, and"
          + " saves the values that it replaces in TMPDIR. --yes, --all-keys, --expiring and"
          + " --unchanged-since need --prune."
    })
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
      names = "--replace-prefix",
      arity = "2",
      paramLabel = "OLD NEW",
      hideParamSyntax = true,
      description = "write the keys, which must all begin with OLD, with NEW in its place")
  private List<String> prefixes = new ArrayList<>();

  @Option(
      names = "--prune",
      paramLabel = "PREFIX",
      description =
          "make this prefix equal to the input: write only the differences, and delete the keys"
              + " that the input lacks")
  private @Nullable String prune;

  @Mixin private PlanOptions plan = new PlanOptions();
  @Mixin private DumpOptions input = new DumpOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  /** With {@code --prune}, the output comes between the writes, so its failure stops them. */
  @Override
  public int statusWithoutOutput(boolean brokenPipe) {
    return plan.isApplied() ? ExitStatus.UNKNOWN_OUTCOME : super.statusWithoutOutput(brokenPipe);
  }

  @Override
  protected int run(QuorateClient client, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    requireOptionsOfPrune();
    Importer.Overwrite overwrite = overwrite();
    DumpParser.Settings settings = input.settings(replacement(), /* mustBeWhole= */ prune != null);
    Tally tally = new Tally(terminal.err(), System::nanoTime);
    Path temporary = terminal.temporaryDirectory();
    try (Spool spool = new Spool(temporary);
        Cluster nodes = new Cluster(cluster.urls(terminal), credentials(terminal), timeout())) {
      DumpOptions.read(file, settings, terminal, spool, tally);
      var importer = new Importer(client, nodes, quorum.get(), overwrite, dryRun, tally);
      if (prune != null) {
        Mirror.Input wanted = PruneInput.of(file, spool, prune);
        importer.check(spool);
        tally.printWarnings();
        tally.warnOfUnusedEntries();
        ParseResult given = spec.commandLine().getParseResult();
        return new Mirror(client, nodes, quorum.get(), terminal, json, plan, given)
            .run(prune, wanted);
      }
      importer.run(spool);
    } catch (UncheckedIOException failed) {
      throw Spool.failure("the input", temporary);
    }
    return report(terminal, tally);
  }

  private int report(Terminal terminal, Tally tally) throws IOException {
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

  private void requireOptionsOfPrune() throws CommandException {
    if (prune == null) {
      if (plan.isAnySet()) {
        throw CommandException.badUsage(
            "--yes, --all-keys, --expiring and --unchanged-since need --prune; add it, or leave them out");
      }
    } else if (ifAbsent || overwriteNewer) {
      throw CommandException.badUsage(
          "--prune excludes --if-absent and --overwrite-newer; leave them out");
    } else if (dryRun && plan.isApplied()) {
      throw CommandException.badUsage("--dry-run and --yes exclude each other; give one of them");
    } else if (prune.isEmpty() && !plan.allowsAllKeys()) {
      throw CommandException.badUsage(
          "--prune: PREFIX is empty; name the keys, or give --all-keys to prune the whole store");
    }
  }

  private @Nullable PrefixReplacement replacement() throws CommandException {
    if (prefixes.size() > 2) {
      throw CommandException.badUsage("--replace-prefix is repeated; import each prefix by itself");
    }
    return prefixes.isEmpty()
        ? null
        : new PrefixReplacement(Key.of(prefixes.get(0)), Key.of(prefixes.get(1)));
  }
}
