package io.quorate.cli;

import io.quorate.access.CommandCredentials;
import io.quorate.access.UnusableFileException;
import io.quorate.client.ClientBuilder;
import io.quorate.client.QuorateClient;
import io.quorate.client.http.Credentials;
import io.quorate.node.ConnectionOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that connects to a cluster, with the options for that. */
abstract class ClientCommand {
  private static final String DEFAULT_URL = "http://127.0.0.1:8080";
  private static final String URL_VARIABLE = "QUORATE_URL";

  @Option(
      names = "--url",
      paramLabel = "URL",
      description = "any node, or several with commas (default: QUORATE_URL, " + DEFAULT_URL + ")")
  private List<String> urls = new ArrayList<>();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description = "how long to retry a request (default: 10s)")
  private @Nullable Duration timeout;

  @Option(names = "--json", description = "print one JSON object on each line")
  boolean json;

  @Mixin private ConnectionOptions access = new ConnectionOptions();

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "print this help")
  boolean help;

  /** Runs the command, and returns its exit status. */
  abstract int run(QuorateClient client, Terminal terminal)
      throws CommandException, IOException, InterruptedException;

  /** Whether the user has named a node. */
  final boolean hasUrl(Terminal terminal) {
    return !urls.isEmpty() || terminal.variable(URL_VARIABLE) != null;
  }

  final QuorateClient connect(Terminal terminal) throws CommandException {
    String nodes =
        urls.isEmpty()
            ? Objects.requireNonNullElse(terminal.variable(URL_VARIABLE), DEFAULT_URL)
            : String.join(",", urls);
    ClientBuilder builder;
    try {
      builder = QuorateClient.builder(nodes);
    } catch (IllegalArgumentException invalid) {
      throw CommandException.badUsage(
          (urls.isEmpty() ? URL_VARIABLE : "--url") + ": " + invalid.getMessage());
    }
    if (timeout != null) {
      builder.timeout(timeout);
    }
    try {
      CommandCredentials read = access.read(terminal.variables());
      Credentials credentials = Credentials.NONE.withToken(read.token());
      return builder
          .credentials(read.tls() == null ? credentials : credentials.withTls(read.tls()))
          .build();
    } catch (UnusableFileException unusable) {
      throw CommandException.badUsage(String.valueOf(unusable.getMessage()));
    }
  }
}
