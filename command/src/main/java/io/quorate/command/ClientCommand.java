package io.quorate.command;

import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.http.Credentials;
import io.quorate.client.http.NodeUrl;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** A command that uses a cluster through the client. */
public abstract class ClientCommand implements Subcommand {
  @Mixin protected ClusterOptions cluster = new ClusterOptions();
  @Mixin protected JsonOption json = new JsonOption();
  @Mixin private TimeoutOption timeout = new TimeoutOption("10s", Duration.ofMinutes(5));

  private @Nullable Credentials credentials;

  /**
   * Leaves the JDK's logging without handlers, because a command reports failures itself. Setting a
   * level instead would start the logging system, which slows down every command.
   */
  private static void silenceClientLog() {
    if (System.getProperty("java.util.logging.config.file") == null) {
      System.getProperties().putIfAbsent("java.util.logging.config.class", Object.class.getName());
    }
  }

  /** Runs the command, and returns its exit status. */
  protected abstract int run(QuorateClient client, Terminal terminal)
      throws CommandException, IOException, InterruptedException;

  /** The credentials of the client. They are read once, because a token may come from a pipe. */
  protected final Credentials credentials(Terminal terminal) throws CommandException {
    if (credentials == null) {
      credentials = cluster.credentials(terminal).forClient();
    }
    return credentials;
  }

  protected final Duration timeout() throws CommandException {
    return timeout.get();
  }

  protected final QuorateClient connect(List<NodeUrl> nodes, Credentials presented)
      throws CommandException {
    String[] urls = nodes.stream().map(NodeUrl::toString).toArray(String[]::new);
    return QuorateClient.builder(urls).timeout(timeout.get()).credentials(presented).build();
  }

  @Override
  public final boolean printsJson() {
    return json.isSet();
  }

  @Override
  public int run(Terminal terminal) throws CommandException, IOException, InterruptedException {
    silenceClientLog();
    try (QuorateClient client = connect(cluster.urls(terminal), credentials(terminal))) {
      return run(client, terminal);
    } catch (IllegalArgumentException invalid) {
      throw CommandException.badUsage(String.valueOf(invalid.getMessage()));
    } catch (QuorateException failure) {
      throw CommandException.of(
          ExitStatus.of(failure), failure.getMessage() + Advice.on(failure), failure);
    }
  }
}
