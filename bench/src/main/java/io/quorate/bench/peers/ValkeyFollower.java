package io.quorate.bench.peers;

import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/**
 * A replica of Valkey.
 *
 * @param guard the shell whose child is the server
 */
record ValkeyFollower(NodeProcess guard, int port, Path directory) implements Follower {

  @Override
  public String name() {
    return guard.name();
  }

  @Override
  public void kill() {
    guard.process().descendants().forEach(ProcessHandle::destroyForcibly);
    guard.close();
  }

  @Override
  public void start() throws CommandException {
    guard.restart();
  }

  @Override
  public @Nullable String exitMessage() {
    return guard.exitMessage();
  }

  @Override
  public @Nullable Contents read(List<String> keys) {
    try (Jedis jedis = new Jedis(LocalCluster.HOST, port)) {
      // The values are read first: an empty replica may finish loading between the two commands.
      List<String> found = jedis.mget(keys.toArray(String[]::new));
      Map<String, String> values = new HashMap<>();
      for (int at = 0; at < keys.size(); at++) {
        if (found.get(at) != null) {
          values.put(keys.get(at), found.get(at));
        }
      }
      return new Contents(jedis.dbSize(), values);
    } catch (JedisException downOrLoading) {
      return null;
    }
  }
}
