package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The account that runs PostgreSQL, which refuses to run as root: our own, or else the user that
 * its package creates.
 *
 * @param postgres the program; the others are in the same directory
 * @param borrowed whether the account is the package's user
 */
public record PostgresAccount(Path postgres, boolean borrowed) {
  private static final String USER = "postgres";
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final List<String> PROGRAMS =
      List.of("postgres", "initdb", "pg_basebackup", "psql", "pgbench");

  /** The package's user if we are root, else our own. */
  public static PostgresAccount here(Path found) {
    Path postgres = found;
    try {
      postgres = found.toRealPath(); // The others are beside it, but seldom beside a link to it.
    } catch (IOException unreadable) {
      // Then look for the others beside the path that was found.
    }
    return new PostgresAccount(postgres, "root".equals(System.getProperty("user.name")));
  }

  /** Where a program of PostgreSQL is. */
  String program(String name) {
    return postgres.resolveSibling(name).toString();
  }

  /** Wraps a command to run as this account, in the same process, so that signals reach it. */
  public List<String> of(List<String> command) {
    List<String> all = new ArrayList<>();
    if (borrowed) {
      all.addAll(List.of("setpriv", "--reuid=" + USER, "--regid=" + USER, "--init-groups", "--"));
    }
    all.addAll(command);
    return all;
  }

  /**
   * Makes the account the owner of a directory.
   *
   * @return why PostgreSQL cannot keep its files there, or which program is missing; null if all is
   *     well
   */
  public @Nullable String prepareDirectory(Path directory, Bench bench) {
    for (String program : PROGRAMS) {
      if (!Files.isExecutable(postgres.resolveSibling(program))) {
        return program + " is not installed beside " + postgres;
      }
    }
    try {
      if (borrowed) {
        Files.setOwner(
            directory,
            directory.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
      }
      bench.run("setpriv", of(List.of("test", "-w", directory.toString())), LIMIT);
      return null;
    } catch (IOException | CommandException cannot) {
      return "PostgreSQL does not run as root, and its user "
          + USER
          + " cannot be used or cannot reach "
          + directory
          + ": pass a world-accessible directory to --out";
    }
  }
}
