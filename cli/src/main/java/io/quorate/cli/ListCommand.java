package io.quorate.cli;

import io.quorate.client.KeyValue;
import io.quorate.client.Listing;
import io.quorate.client.ListingPage;
import io.quorate.client.QuorateClient;
import io.quorate.client.Revision;
import io.quorate.command.ClientCommand;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Formats;
import io.quorate.command.Terminal;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description = "Prints keys in byte order, one on each line. Control characters are escaped.")
final class ListCommand extends ClientCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "PREFIX",
      description = "what the keys begin with (default: all keys)")
  private String prefix = "";

  @Option(names = "--values", description = "also print each value, after a tab")
  private boolean values;

  @Option(
      names = "--after",
      paramLabel = "KEY",
      description = "start after this key, in the order of the list")
  private String after = "";

  @Option(names = "--end", paramLabel = "KEY", description = "only keys below this one")
  private @Nullable String end;

  @Option(names = "--reverse", description = "in descending order")
  private boolean reverse;

  @Option(names = "--limit", paramLabel = "N", description = "print at most this many lines")
  private @Nullable Long limit;

  @Option(
      names = "--delimiter",
      paramLabel = "TEXT",
      description = "list one level of a tree: with /, the keys a/b and a/c are printed as a/")
  private @Nullable String delimiter;

  @Option(names = "--count", description = "print only the number of lines")
  private boolean count;

  @Option(
      names = "--min-version",
      paramLabel = "REVISION",
      description = "wait until this write is confirmed")
  private @Nullable Revision minVersion;

  @Override
  protected int run(QuorateClient client, Terminal terminal) throws CommandException, IOException {
    if (limit != null && limit < 1) {
      throw CommandException.flag("--limit", limit.toString(), "1 or more");
    }
    if (count && (values || limit != null)) {
      throw CommandException.badUsage("--count prints one number; leave out --values and --limit");
    }
    if (count) {
      long number = client.count(listing());
      json.print(terminal, Long.toString(number), out -> out.writeNumberField("count", number));
      return ExitStatus.OK;
    }
    for (Optional<Listing> rest = Optional.of(listing()); rest.isPresent(); ) {
      ListingPage page = client.page(rest.get());
      print(terminal, page);
      rest = page.next();
    }
    return ExitStatus.OK;
  }

  private Listing listing() {
    Listing listing = Listing.of(prefix).after(after);
    if (!values) {
      listing = listing.keysOnly();
    }
    if (reverse) {
      listing = listing.reverse();
    }
    if (end != null) {
      listing = listing.end(end);
    }
    if (limit != null) {
      listing = listing.limit(limit);
    }
    if (delimiter != null) {
      listing = listing.delimiter(delimiter);
    }
    return minVersion == null ? listing : listing.minVersion(minVersion);
  }

  /** Merges the keys and the prefixes, each of which are in order. */
  private void print(Terminal terminal, ListingPage page) throws IOException {
    Queue<String> prefixes = new ArrayDeque<>(page.prefixes());
    for (KeyValue entry : page.entries()) {
      while (!prefixes.isEmpty() && precedes(prefixes.element(), entry.key())) {
        printPrefix(terminal, prefixes.remove());
      }
      if (json.isSet()) {
        terminal.printJson(out -> Formats.writeEntry(out, entry, values));
      } else {
        printLine(terminal.out(), entry);
      }
    }
    for (String rest : prefixes) {
      printPrefix(terminal, rest);
    }
  }

  private void printLine(OutputStream out, KeyValue entry) throws IOException {
    Formats.writeVisible(out, entry.key().getBytes(StandardCharsets.UTF_8));
    if (values) {
      out.write('\t');
      Formats.writeVisible(out, entry.value());
    }
    out.write('\n');
  }

  private boolean precedes(String one, String other) {
    boolean below =
        Arrays.compareUnsigned(
                one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8))
            < 0;
    return below != reverse;
  }

  private void printPrefix(Terminal terminal, String common) throws IOException {
    json.print(terminal, Formats.visible(common), out -> out.writeStringField("prefix", common));
  }
}
