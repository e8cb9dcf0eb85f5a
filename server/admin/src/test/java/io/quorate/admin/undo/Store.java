package io.quorate.admin.undo;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.KeyValue;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.command.CommandRunner;
import io.quorate.command.LoopbackPort;
import io.quorate.command.Terminal;
import io.quorate.node.EmbeddedNode;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A node in this process, with a client and the commands. */
public final class Store implements AutoCloseable {

  public record Run(int status, String out, String err) {

    /** The words of the command that the last line offers, without the program. */
    String[] offered() {
      List<String[]> commands = commandsIn(out);
      return commands.get(commands.size() - 1);
    }
  }

  /** The words of each command that ends a line of this text, without the program. */
  static List<String[]> commandsIn(String text) {
    return COMMAND.matcher(text).results().map(match -> match.group(1).split(" ", -1)).toList();
  }

  private static final Pattern COMMAND = Pattern.compile(": quorate (.*)");
  private static final int HISTORY_BYTES = 256 << 10;

  private final String url;
  private final Path temporary;
  private final EmbeddedNode node;
  private final QuorateClient client;

  public Store(Path temporary) {
    this(temporary, HISTORY_BYTES);
  }

  Store(Path temporary, int historyBytes) {
    this(temporary, Map.of("BACKLOG_BYTES", Integer.toString(historyBytes)));
  }

  /** A node with these further variables. */
  public Store(Path temporary, Map<String, String> settings) {
    int port = LoopbackPort.next();
    this.url = "http://127.0.0.1:" + port;
    this.temporary = temporary;
    Map<String, String> variables = new TreeMap<>(settings);
    variables.putAll(Map.of("ROLE", "leader", "DATA_DIR", "none", "PORT", Integer.toString(port)));
    this.node = EmbeddedNode.start(variables);
    this.client = QuorateClient.connect(url);
  }

  public String url() {
    return url;
  }

  public QuorateClient client() {
    return client;
  }

  /** Returns the write's revision. */
  public String put(String key, String value) {
    return client.put(key, value).revision().toString();
  }

  /** Pushes all earlier writes out of the node's history. */
  void forgetHistory() {
    for (int i = 0; i < 40; i++) {
      client.put("filler", new byte[HISTORY_BYTES / 16]);
    }
  }

  /** Writes this many keys with a prefix, in batches. */
  public void fill(String prefix, int count, String value) {
    for (int from = 0; from < count; from += 500) {
      client.batch(
          IntStream.range(from, Math.min(count, from + 500))
              .mapToObj(i -> Operation.put(prefix + i, value))
              .toList());
    }
  }

  /** Runs a preview, and then the command that it offers. */
  Run previewAndApply(String... arguments) {
    return run(run(arguments).offered());
  }

  public Map<String, String> values(String prefix) {
    Map<String, String> values = new TreeMap<>();
    for (KeyValue entry : client.list(prefix)) {
      values.put(entry.key(), entry.text());
    }
    return values;
  }

  public Run run(String... arguments) {
    return run(Map.of("TMPDIR", temporary.toString()), arguments);
  }

  public Run run(Map<String, String> directories, String... arguments) {
    return run(InputStream.nullInputStream(), directories, arguments);
  }

  public Run pipe(InputStream input, String... arguments) {
    return run(input, Map.of("TMPDIR", temporary.toString()), arguments);
  }

  private Run run(InputStream input, Map<String, String> directories, String... arguments) {
    Map<String, String> variables = new TreeMap<>(directories);
    variables.put("QUORATE_URL", url);
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var terminal = new Terminal(input, out, new PrintStream(err, true, UTF_8), variables);
    int status = CommandRunner.run("help", terminal, arguments);
    return new Run(status, out.toString(UTF_8), err.toString(UTF_8));
  }

  @Override
  public void close() {
    client.close();
    node.kill();
  }
}
