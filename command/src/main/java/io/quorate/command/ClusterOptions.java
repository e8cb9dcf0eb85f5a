package io.quorate.command;

import io.quorate.client.http.NodeUrl;
import io.quorate.command.credentials.CommandCredentials;
import io.quorate.command.credentials.UnusableFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** The options of every command that talks to a cluster: its nodes, and the credentials. */
public final class ClusterOptions {
  public static final String URL_VARIABLE = "QUORATE_URL";
  private static final String DEFAULT_URL = "http://127.0.0.1:8080";

  @Option(
      names = "--url",
      paramLabel = "URL",
      description = "any node, or several with commas (default: QUORATE_URL, " + DEFAULT_URL + ")")
  private List<String> urls = new ArrayList<>();

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description = "PEM file with the CA of the node's certificate (default: QUORATE_CA)")
  private @Nullable Path ca;

  @Option(
      names = "--cert",
      paramLabel = "FILE",
      description = "PEM file with a client certificate (default: QUORATE_CERT)")
  private @Nullable Path certificate;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "the certificate's private key, if in a separate file (default: QUORATE_KEY)")
  private @Nullable Path key;

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description = "file with an access token (default: QUORATE_TOKEN, QUORATE_TOKEN_FILE)")
  private @Nullable Path tokenFile;

  /** Replaces the help of {@code --url}, for a command that has another default. */
  public static void describeUrl(CommandLine line, String description) {
    CommandSpec spec = line.getCommandSpec();
    OptionSpec url = spec.findOption("--url");
    spec.remove(url).addOption(url.toBuilder().description(description).build());
  }

  /** The flag or variable that names the nodes. */
  public String urlSource() {
    return hasUrlFlag() ? "--url" : URL_VARIABLE;
  }

  public boolean hasUrlFlag() {
    return !urls.isEmpty();
  }

  /** Whether {@code --key} has no effect, because there is no client certificate. */
  public boolean hasUnusedKeyFlag(Terminal terminal) {
    return key != null
        && certificate == null
        && terminal.variable(CommandCredentials.CERTIFICATE) == null;
  }

  /** Whether the user has named a node, by flag or variable. */
  public boolean hasUrl(Terminal terminal) {
    return hasUrlFlag() || terminal.variable(URL_VARIABLE) != null;
  }

  /** The nodes of the flag, else those of the variable, else the default. Never empty. */
  public List<NodeUrl> urls(Terminal terminal) throws CommandException {
    return hasUrlFlag()
        ? parseUrls("--url", String.join(",", urls))
        : parseUrls(
            URL_VARIABLE, Objects.requireNonNullElse(terminal.variable(URL_VARIABLE), DEFAULT_URL));
  }

  /** Parses URLs with commas between them. An error names their {@code source}. */
  public static List<NodeUrl> parseUrls(String source, String text) throws CommandException {
    List<NodeUrl> nodes = new ArrayList<>();
    for (String each : text.split(",", -1)) {
      NodeUrl node = NodeUrl.parseWithPath(each.strip());
      if (node == null) {
        throw CommandException.flag(source, each, NodeUrl.EXPECTED_FORMAT);
      }
      nodes.add(node);
    }
    return nodes;
  }

  /** Reads the files that the flags name, or else the variables. */
  public CommandCredentials credentials(Terminal terminal) throws CommandException {
    try {
      return CommandCredentials.read(ca, certificate, key, tokenFile, terminal.variables());
    } catch (UnusableFileException unusable) {
      throw CommandException.badUsage(String.valueOf(unusable.getMessage()));
    }
  }
}
