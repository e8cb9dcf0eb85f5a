package io.quorate.admin.importer;

import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.command.Terminal;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code import} and {@code diff} read a JSON file. */
public final class DumpOptions {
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

  /** See {@link DumpParser.Settings}. */
  public DumpParser.Settings settings(@Nullable PrefixReplacement replacement, boolean mustBeWhole)
      throws CommandException {
    return new DumpParser.Settings(
        format, etcdLeaseTtl(), skipInvalidKeys, replacement, mustBeWhole);
  }

  private @Nullable Duration etcdLeaseTtl() throws CommandException {
    if (etcdLeases == null) {
      return null;
    }
    return etcdLeases.equals("skip")
        ? Duration.ZERO
        : Durations.parse("--etcd-leases", etcdLeases, DumpParser.MAX_TTL);
  }

  /** Reads a file into the spool. The file {@code -} is standard input. */
  public static void read(
      String file, DumpParser.Settings settings, Terminal terminal, Spool spool, Tally tally)
      throws CommandException {
    boolean piped = file.equals("-");
    // Unlike Files.newInputStream, FileInputStream never seeks, which would fail on a named pipe.
    try (InputStream input = piped ? terminal.in() : new FileInputStream(file)) {
      boolean hasJson = DumpParser.parse(input, settings, spool, tally);
      // A pipe hides the status of a command that has failed before its first byte.
      if (!hasJson && (piped || !new File(file).isFile())) {
        throw CommandException.badUsage(
            "the input is empty; check the command that feeds it, or pass [] for no keys");
      }
    } catch (CommandException invalid) {
      throw CommandException.badUsage((piped ? "standard input" : file) + ": " + invalid.line());
    } catch (IOException unreadable) {
      throw CommandException.badUsage(
          "the input cannot be read: " + unreadable.getMessage() + "; name a readable file");
    }
  }
}
