package io.quorate.bench.peers;

import io.quorate.command.CommandException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A follower with a disk, of any store, that can be killed and started again. */
public interface Follower {

  /**
   * What a follower serves from its own copy of the store.
   *
   * @param keyCount of the whole store
   * @param values of the requested keys that exist
   */
  record Contents(long keyCount, Map<String, String> values) {}

  /** The name in messages. */
  String name();

  /** The directory with all its data. */
  Path directory();

  /** Kills the server with SIGKILL, and waits for the exit. */
  void kill();

  /** Starts the server again on the same port and directory, without waiting. */
  void start() throws CommandException;

  /** The exit status and last output line; null while the server is running. */
  @Nullable String exitMessage();

  /** Reads these keys; null while the server does not respond or is not ready. */
  @Nullable Contents read(List<String> keys);
}
