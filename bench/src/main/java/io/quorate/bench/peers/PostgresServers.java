package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.PgbenchReport;
import io.quorate.bench.tools.Ports;
import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.cluster.NodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A PostgreSQL primary and its standbys: a commit returns once the primary and any one standby have
 * fsynced it.
 */
public final class PostgresServers implements AutoCloseable {
  static final String USER = "quorate";
  static final String DATABASE = "postgres";

  /** How many rows are updated: enough that two clients seldom wait for the same one. */
  public static final int KEYS = 10_000;

  private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration LINK_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration POLL = Duration.ofMillis(100);

  private static final String TABLE =
      String.format(
          Locale.ROOT,
          """
          CREATE TABLE kv (key text PRIMARY KEY, value text NOT NULL);
          INSERT INTO kv SELECT 'key-' || to_char(nth, 'FM0000'), repeat('x', 64)
            FROM generate_series(0, %d) AS nth;
          """,
          KEYS - 1);

  private final Bench bench;
  private final PostgresAccount account;
  private final Path data;
  private final List<Integer> ports;
  private final List<NodeProcess> servers = new ArrayList<>();

  private PostgresServers(Bench bench, PostgresAccount account, Path data, List<Integer> ports) {
    this.bench = bench;
    this.account = account;
    this.data = data;
    this.ports = ports;
  }

  /**
   * Starts the servers, waits until all standbys are connected, and fills the table.
   *
   * @param data a directory that belongs to the account
   */
  public static PostgresServers start(Bench bench, PostgresAccount account, Path data, int standbys)
      throws CommandException {
    PostgresServers started = new PostgresServers(bench, account, data, Ports.free(standbys + 1));
    try {
      started.makePrimary();
      started.startServer(0);
      started.awaitResult("SELECT 1", "1");
      for (int standby = 1; standby <= standbys; standby++) {
        started.copyPrimary(standby);
        started.startServer(standby);
      }
      started.awaitResult(
          "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'"
              + " AND sync_state = 'quorum'",
          Integer.toString(standbys));
      bench.run("psql", started.psql(TABLE), COMMAND_TIMEOUT);
      return started;
    } catch (CommandException failure) {
      started.close();
      throw failure;
    }
  }

  private void makePrimary() throws CommandException {
    List<String> command =
        List.of(
            account.program("initdb"),
            "--pgdata=" + directory(0),
            "--username=" + USER,
            "--auth=trust",
            "--locale=C",
            "--encoding=UTF8");
    bench.run("initdb", account.of(command), COMMAND_TIMEOUT);
  }

  private void copyPrimary(int standby) throws CommandException {
    List<String> command =
        new ArrayList<>(
            List.of(account.program("pg_basebackup"), "--pgdata=" + directory(standby)));
    command.addAll(connection());
    command.addAll(List.of("--checkpoint=fast", "--write-recovery-conf"));
    bench.run("pg_basebackup", account.of(command), COMMAND_TIMEOUT);
  }

  private void startServer(int at) throws CommandException {
    List<String> command =
        new ArrayList<>(List.of(account.program("postgres"), "-D", directory(at).toString()));
    settings(ports, at).forEach(setting -> command.addAll(List.of("-c", setting)));
    NodeProcess server = bench.server("postgres-" + at, account.of(command));
    servers.add(server);
    bench.awaitAccepting(server, ports.get(at));
  }

  /** The settings of a server; 0 is the primary. */
  public static List<String> settings(List<Integer> ports, int at) {
    String standbys =
        IntStream.range(1, ports.size())
            .mapToObj(PostgresServers::name)
            .collect(Collectors.joining(", "));
    List<String> settings =
        new ArrayList<>(
            List.of(
                "listen_addresses=" + LocalCluster.HOST,
                "port=" + ports.get(at),
                "unix_socket_directories=",
                "fsync=on",
                "synchronous_commit=on"));
    settings.add(
        at == 0
            ? "synchronous_standby_names=ANY 1 (" + standbys + ")"
            : String.format(
                Locale.ROOT,
                "primary_conninfo=host=%s port=%d user=%s application_name=%s",
                LocalCluster.HOST,
                ports.get(0),
                USER,
                name(at)));
    return settings;
  }

  private static String name(int standby) {
    return "standby_" + standby;
  }

  private Path directory(int at) {
    return data.resolve("postgres-" + at);
  }

  private List<String> connection() {
    return List.of("--host=" + LocalCluster.HOST, "--port=" + ports.get(0), "--username=" + USER);
  }

  private List<String> psql(String statement) {
    List<String> command = new ArrayList<>(List.of(account.program("psql"), "--no-psqlrc"));
    command.addAll(connection());
    command.addAll(
        List.of("--tuples-only", "--no-align", "--dbname=" + DATABASE, "--command=" + statement));
    return command;
  }

  private void awaitResult(String statement, String expected) throws CommandException {
    long deadlineNanos = System.nanoTime() + LINK_TIMEOUT.toNanos();
    String last = "";
    while (!last.equals(expected)) {
      if (System.nanoTime() > deadlineNanos) {
        throw CommandException.failed(
            "postgres: " + statement + ": '" + last + "' after " + LINK_TIMEOUT.toSeconds() + " s");
      }
      bench.pause(POLL);
      try {
        last = bench.run("psql", psql(statement), COMMAND_TIMEOUT).strip();
      } catch (CommandException notYet) {
        last = notYet.line();
      }
    }
  }

  /** Updates random rows for {@code length}, as wrk does with keys: many clients, one thread. */
  public double perSecond(Path script, int clients, Duration length) throws CommandException {
    long seconds = Math.max(1, length.toSeconds());
    List<String> command = new ArrayList<>(List.of(account.program("pgbench"), "--no-vacuum"));
    command.addAll(connection());
    command.addAll(
        List.of(
            "--client=" + clients,
            "--jobs=1",
            "--time=" + seconds,
            "--protocol=prepared",
            "--define=keys=" + KEYS,
            "--file=" + script,
            DATABASE));
    Duration limit = COMMAND_TIMEOUT.plusSeconds(seconds);
    return PgbenchReport.perSecond(bench.run("pgbench", command, limit));
  }

  @Override
  public void close() {
    servers.forEach(NodeProcess::close);
  }
}
