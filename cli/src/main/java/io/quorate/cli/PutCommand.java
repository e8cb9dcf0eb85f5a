package io.quorate.cli;

import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.Revision;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.command.Terminal;
import io.quorate.command.WriteCommand;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(description = "Writes a value, and prints its revision.")
final class PutCommand extends WriteCommand {
  @Parameters(index = "0", paramLabel = "KEY", description = "1 to 512 bytes of text")
  private String key = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "VALUE",
      description =
          "text; put -- before one that begins with - (default: the bytes of standard input, which must not be empty)")
  private @Nullable String value;

  @Option(
      names = "--ttl",
      paramLabel = "TIME",
      description = "delete the value after this time, such as 30s or 5m; keep: retain its expiry")
  private @Nullable String ttl;

  @Option(
      names = "--grace",
      paramLabel = "TIME",
      description =
          "with --ttl: keep the value during an outage of the cluster, and for this long after the outage")
  private @Nullable String grace;

  @Option(
      names = "--lease",
      paramLabel = "KEY",
      description = "delete the value together with this key, which has a time to live")
  private @Nullable String lease;

  @Option(
      names = "--if-match",
      paramLabel = "REVISION",
      description = "only if the key has this revision")
  private @Nullable Revision match;

  @Option(names = "--if-absent", description = "only if the key does not exist")
  private boolean absent;

  @Option(names = "--if-value", paramLabel = "TEXT", description = "only if the key has this value")
  private @Nullable String expected;

  @Override
  protected int run(QuorateClient client, Terminal terminal) throws CommandException, IOException {
    if (match != null && absent) {
      throw CommandException.badUsage(
          "--if-match and --if-absent exclude each other; give one of them");
    }
    if (expected != null && (match != null || absent)) {
      throw CommandException.badUsage(
          "--if-value excludes --if-match and --if-absent; give one of them");
    }
    if (lease != null && (ttl != null || lease.isEmpty())) {
      throw CommandException.badUsage(
          "--lease takes a key, and no --ttl; the time to live is that key's");
    }
    Duration time = ttl == null || ttl.equals("keep") ? null : Durations.parse(ttl);
    if (grace != null && time == null) {
      throw CommandException.badUsage("--grace extends a time to live; add one, such as --ttl 30s");
    }
    Duration graceTime = grace == null ? null : Durations.parse(grace);
    Operation put =
        value == null ? Operation.put(key, readValue(terminal)) : Operation.put(key, value);
    if (ttl != null) {
      put = time == null ? put.keepTtl() : put.ttl(time);
    }
    if (graceTime != null) {
      put = put.grace(graceTime);
    }
    if (lease != null) {
      put = put.lease(lease);
    }
    if (match != null) {
      put = put.ifMatch(match);
    }
    if (expected != null) {
      put = put.ifValue(expected);
    }
    return print(terminal, key, client.write(absent ? put.ifAbsent() : put, quorum.get()));
  }

  /** A command that fails before a pipe leaves the input empty. */
  private static byte[] readValue(Terminal terminal) throws CommandException {
    byte[] bytes = readInput(terminal);
    if (bytes.length == 0) {
      throw CommandException.badUsage(
          "standard input is empty, so nothing was written; check the command that feeds it, or give '' as VALUE for an empty value");
    }
    return bytes;
  }
}
