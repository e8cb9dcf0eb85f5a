package io.quorate.bench.features;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.bench.tools.Bench;
import io.quorate.charts.json.Json;
import io.quorate.command.CommandException;
import io.quorate.command.process.Launcher;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The commands, each in a new process whose start counts. */
final class CommandDriver extends InProcessDriver {
  private static final Duration POLL = Duration.ofMillis(10);
  private static final int TAIL_BYTES = 4_096;

  private final Bench bench;
  private final CommandLine quorate;
  private final Fixture fixture;
  private final Path files;
  private final Path output;

  /** The command that runs in the background; null if there is none. */
  private @Nullable NodeProcess running;

  /**
   * @param files an empty directory on the measured disk
   */
  CommandDriver(Bench bench, Path root, Endpoint endpoint, Fixture fixture, Path files)
      throws CommandException {
    this.bench = bench;
    this.fixture = fixture;
    this.files = files;
    this.output = files.resolve("output");
    this.quorate = new CommandLine(bench, root.resolve("quorate"), endpoint, output);
    quorate.build();
    add(Feature.GET, this::get);
    addPrepared(Feature.PUT, data -> withInput(data.value(), "put", data.key()));
    addPrepared(Feature.BATCH_GET, this::batchGet);
    addPrepared(
        Feature.BATCH_PUT, data -> withInput(JsonEntries.puts(data.keys(), data.value()), "batch"));
    add(Feature.LIST, this::list);
    add(Feature.LIST_LARGE, this::list);
    add(Feature.COUNT, this::count);
    add(Feature.USAGE, this::usage);
    addPrepared(Feature.WATCH, this::watch);
    add(Feature.HISTORY, data -> printingJson(data, "history", data.prefix(), "--prefix"));
    add(Feature.EXPORT, data -> printingJson(data, "export", data.prefix()));
    addPrepared(Feature.BACKUP, this::backup);
    addPrepared(Feature.VERIFY, this::verify);
    addPrepared(Feature.RESTORE, this::restore);
    addPrepared(Feature.BACKUP_FOLLOW, this::follow);
    addPrepared(Feature.IMPORT, data -> withInput(export(data), "import"));
    addPrepared(Feature.DIFF, this::diff);
    addPrepared(
        Feature.PRUNE,
        data -> withInput(export(data), "import", "--prune=" + data.prefix(), "--yes"));
    add(Feature.REVERT, data -> writing("revert", data.prefix(), "--at=" + data.filled(), "--yes"));
    add(Feature.DELETE_PREFIX, data -> writing("delete", data.prefix(), "--prefix"));
  }

  private Tally writing(String... arguments) throws CommandException {
    quorate.run(arguments);
    return NOTHING_READ;
  }

  private Action withInput(byte[] input, String... arguments) throws IOException {
    Path file = Files.write(files.resolve("input"), input);
    return () -> {
      quorate.runWithInput(file, arguments);
      return NOTHING_READ;
    };
  }

  private Tally printingJson(DataSet data, String... arguments) throws CommandException {
    quorate.run(Stream.concat(Stream.of(arguments), Stream.of("--json")).toArray(String[]::new));
    return () -> printedValues(data);
  }

  private long printedValues(DataSet data) throws IOException {
    return data.matches(JsonEntries.values(printedLines()));
  }

  private List<JsonNode> printedLines() throws IOException {
    try (var entries =
        Json.MAPPER.readerFor(JsonNode.class).<JsonNode>readValues(output.toFile())) {
      return entries.readAll();
    }
  }

  /** Text output escapes the values, so only the keys are checked. */
  private long printedKeys(DataSet data) throws IOException {
    try (Stream<String> lines = Files.lines(output, StandardCharsets.ISO_8859_1)) {
      return lines
          .filter(line -> line.contains(data.prefix()) && line.length() > data.value().length)
          .count();
    }
  }

  private JsonNode printedJson() throws IOException {
    return Json.parse(Files.readAllBytes(output));
  }

  private static byte[] export(DataSet data) {
    ObjectNode entry = JsonEntries.withValue(data.value());
    List<String> lines = new ArrayList<>(List.of("{\"quorate_export\":\"begin\"}"));
    data.keys().forEach(key -> lines.add(entry.put("key", key).toString()));
    lines.add("{\"quorate_export\":\"end\"}\n");
    return String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
  }

  private Tally get(DataSet data) throws CommandException {
    quorate.run("get", data.key());
    return () -> data.matches(List.of(Files.readAllBytes(output)));
  }

  private Action batchGet(DataSet data) throws IOException {
    Action batch = withInput(JsonEntries.gets(data.keys()), "batch");
    return () -> {
      batch.run();
      return () -> data.matches(JsonEntries.values(printedJson().path("results")));
    };
  }

  private Action diff(DataSet data) throws IOException {
    Path old = Files.write(files.resolve("input"), export(data));
    return () -> {
      quorate.diff(old, data.prefix());
      return () ->
          data.matches(
              JsonEntries.values(printedLines().stream().map(line -> line.path("old")).toList()));
    };
  }

  private Tally list(DataSet data) throws CommandException {
    quorate.run("list", data.prefix(), "--values");
    return () -> printedKeys(data);
  }

  private Tally count(DataSet data) throws CommandException {
    quorate.run("list", data.prefix(), "--count");
    return () -> printedJson().asLong();
  }

  private Tally usage(DataSet data) throws CommandException {
    quorate.run("du", data.prefix(), "--json");
    return () -> printedJson().path("keys").asLong();
  }

  private Action watch(DataSet data) throws IOException {
    String lastKey = data.keys().get(data.keys().size() - 1);
    Files.deleteIfExists(output);
    return () -> {
      start("watch", data.prefix(), "--after=" + data.start());
      await(() -> hasPrinted(lastKey), "watch has not printed the last key");
      return () -> {
        stop();
        return printedKeys(data);
      };
    };
  }

  /** A path at which nothing exists, in place of the previous one with this name. */
  private Path fresh(String name) throws CommandException, IOException {
    Path directory = files.resolve(name);
    if (Files.exists(directory)) {
      ScratchDirectory.delete(directory);
    }
    return Files.createDirectory(directory).resolve(name);
  }

  private Action backup(DataSet data) throws CommandException, IOException {
    Path file = fresh("backup");
    return () -> {
      quorate.run("backup", file.toString());
      return () -> data.fitInto(Files.size(file));
    };
  }

  private Path savedBackup() throws CommandException, IOException {
    Path file = fresh("backup");
    quorate.run("backup", file.toString());
    return file;
  }

  private Action verify(DataSet data) throws CommandException, IOException {
    Path file = savedBackup();
    return () -> {
      quorate.runOffline("verify", file.toString());
      return () -> data.fitInto(Files.size(file));
    };
  }

  private Action restore(DataSet data) throws CommandException, IOException {
    Path file = savedBackup();
    Path directory = fresh("restored");
    return () -> {
      quorate.runOffline("restore", file.toString(), "--data-dir=" + directory);
      return () -> data.fitInto(bytesIn(directory));
    };
  }

  /** Times the writes of all keys, until a running backup has them in its folder. */
  private Action follow(DataSet data) throws CommandException, IOException {
    Path folder = fresh("continuous");
    Files.deleteIfExists(output);
    start("backup", folder.toString(), "--follow", "--min-free=256M");
    await(() -> hasPrinted("saved a base"), "backup --follow has not saved a base");
    return () -> {
      fixture.write(data, data.value());
      await(
          () -> hasRecordedLastKey(folder, data), "backup --follow has not recorded the last key");
      return () -> {
        stop();
        quorate.runOffline("export", data.prefix(), "--from=" + folder);
        return printedValues(data);
      };
    };
  }

  private static boolean hasRecordedLastKey(Path folder, DataSet data) {
    String lastKey = data.keys().get(data.keys().size() - 1);
    return filesIn(folder)
        .anyMatch(file -> Launcher.tail(file.toPath(), TAIL_BYTES).contains(lastKey));
  }

  private static long bytesIn(Path directory) {
    return filesIn(directory).mapToLong(File::length).sum();
  }

  private static Stream<File> filesIn(Path directory) {
    return Stream.ofNullable(directory.toFile().listFiles()).flatMap(Stream::of);
  }

  private boolean hasPrinted(String text) {
    return Launcher.tail(output, TAIL_BYTES).contains(text);
  }

  private void start(String... arguments) throws CommandException {
    stop();
    running = quorate.start(arguments);
  }

  private void await(Bench.Condition condition, String late) throws CommandException {
    NodeProcess command = Objects.requireNonNull(running);
    try {
      bench.await(condition, command::exitMessage, Endpoint.RUN_TIMEOUT, POLL, late);
    } catch (CommandException failed) {
      stop();
      throw failed;
    }
  }

  private void stop() {
    if (running != null) {
      running.close();
      running = null;
    }
  }

  @Override
  public void close() {
    stop();
  }
}
