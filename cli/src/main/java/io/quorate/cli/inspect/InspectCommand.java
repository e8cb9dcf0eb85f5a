package io.quorate.cli.inspect;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.quorate.client.http.MalformedReportException;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.client.http.Transport;
import io.quorate.command.ClusterOptions;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.JsonOption;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import io.quorate.command.TimeoutOption;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Mixin;

/** A command that prints a report which any node can give. */
abstract class InspectCommand implements Subcommand {
  @Mixin ClusterOptions cluster = new ClusterOptions();
  @Mixin JsonOption json = new JsonOption();
  @Mixin private TimeoutOption timeout = new TimeoutOption("10s", Duration.ofMinutes(5));

  abstract void report(ReportClient client, Terminal terminal)
      throws CommandException, IOException, InterruptedException;

  @Override
  public final boolean printsJson() {
    return json.isSet();
  }

  @Override
  public final int run(Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    // Ignoring the flag would pass the unfiltered report off as that of one key.
    if (cluster.hasUnusedKeyFlag(terminal)) {
      throw CommandException.badUsage(
          "--key is the private key of --cert; name a key of the store without a flag");
    }
    try (Transport transport = new Transport(cluster.credentials(terminal).forClient())) {
      report(new ReportClient(transport, cluster.urls(terminal), timeout.get()), terminal);
      return ExitStatus.OK;
    } catch (MalformedReportException malformed) {
      throw ReportClient.failure(malformed);
    }
  }

  static Request withLimit(Request request, int limit, int max) throws CommandException {
    if (limit < 1 || limit > max) {
      throw CommandException.flag("--limit", Integer.toString(limit), "1 to " + max);
    }
    return request.withParameter("limit", Integer.toString(limit));
  }

  /** Prints the lines, or with {@code --json} the response that they describe. */
  final void print(Terminal terminal, List<String> lines, Response response) throws IOException {
    print(terminal, lines, out -> copyFields(response, out));
  }

  final void print(Terminal terminal, List<String> lines, Terminal.Fields fields)
      throws IOException {
    if (json.isSet()) {
      terminal.printJson(fields);
    } else {
      for (String line : lines) {
        terminal.println(line);
      }
    }
    // Warnings on standard error follow the report.
    terminal.out().flush();
  }

  private static void copyFields(Response response, JsonGenerator out) throws IOException {
    try (JsonParser parser = new JsonFactory().createParser(response.body())) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        out.copyCurrentStructure(parser);
      }
    }
  }
}
