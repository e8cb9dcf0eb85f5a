package io.quorate.bench.tools;

import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.command.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

/** The closed loop that reads and fills: wrk with one thread. */
public final class Wrk {
  /** The default number of connections. */
  public static final int CONNECTIONS = 32;

  /** The default number of keys. */
  public static final int KEYS = 100;

  private static final Duration SLACK = Duration.ofSeconds(20);

  /** The script that makes the requests. The jar contains it. */
  public enum Script {
    GET,
    PUT,
    FILL
  }

  private final Bench bench;

  public Wrk(Bench bench) {
    this.bench = bench;
  }

  /**
   * Loads a node for {@code length}, in whole seconds, and returns the requests per second.
   *
   * @param arguments of the script
   * @throws CommandException when any request failed
   */
  public double run(NodeUrl node, Duration length, Script script, long... arguments)
      throws CommandException {
    List<String> command = command(node, length, script, arguments);
    return WrkOutput.perSecond(bench.run("wrk", command, length.plus(SLACK)));
  }

  private List<String> command(NodeUrl node, Duration length, Script script, long... arguments)
      throws CommandException {
    Path wrk = Tool.WRK.find();
    if (wrk == null) {
      throw CommandException.failed(Tool.WRK.missing());
    }
    List<String> command =
        new ArrayList<>(
            List.of(
                wrk.toString(),
                "-t1",
                "-c" + CONNECTIONS,
                "-d" + Math.max(1, length.toSeconds()) + "s",
                "--timeout",
                "10s",
                "-s",
                file(script).toString()));

    command.addAll(List.of(node.toString(), "--"));
    LongStream.of(arguments).mapToObj(Long::toString).forEach(command::add);
    return command;
  }

  private Path file(Script script) throws CommandException {
    String name = script.name().toLowerCase(Locale.ROOT) + ".lua";
    Path file = bench.scratch().resolve(name);
    try {
      return Files.exists(file) ? file : Files.writeString(file, Resources.text(Wrk.class, name));
    } catch (IOException failed) {
      throw CommandException.failed("cannot write " + file + ": " + failed.getMessage());
    }
  }

  /**
   * GET of the 100 keys that {@link #puts} writes.
   *
   * @param pipelineDepth how many requests each connection sends at once
   */
  public double gets(NodeUrl node, int pipelineDepth, Duration length) throws CommandException {
    return run(node, length, Script.GET, pipelineDepth, KEYS);
  }

  /** PUT of 64 bytes to 100 keys. */
  public double puts(NodeUrl node, int quorum, Duration length) throws CommandException {
    return run(node, length, Script.PUT, quorum, KEYS);
  }
}
