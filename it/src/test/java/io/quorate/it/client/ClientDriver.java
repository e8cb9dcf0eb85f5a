package io.quorate.it.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.client.FencedLock;
import io.quorate.client.NotAppliedException;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.Quorum;
import io.quorate.client.UnknownOutcomeException;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.Python;
import io.quorate.it.support.util.TypeScript;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** A client in any language, driven by commands in text, one at a time. */
interface ClientDriver extends AutoCloseable {
  String NOT_APPLIED = "not_applied";
  String UNKNOWN = "unknown";

  /** Returns the result of the command, or the outcome of its failure. */
  String call(String command, String key, String value) throws IOException, InterruptedException;

  @Override
  void close();

  static ClientDriver of(String kind, String urls) {
    return switch (kind) {
      case "java" -> new InJava(urls);
      case "typescript" ->
          new Subprocess(TypeScript.command("node", "build/test/fault-driver.js", urls));
      case "fetch" ->
          new Subprocess(TypeScript.command("node", "build/test/fault-driver.js", urls, "--fetch"));
      default -> new Subprocess(Python.command("tests/driver.py", kind, urls));
    };
  }

  /** The Java client, in this process. */
  final class InJava implements ClientDriver {
    private final QuorateClient client;
    private final Map<String, FencedLock> locks = new HashMap<>();

    InJava(String urls) {
      client = QuorateClient.builder(urls.split(",", -1)).timeout(Duration.ofMinutes(1)).build();
    }

    @Override
    public String call(String command, String key, String value) throws InterruptedException {
      try {
        return switch (command) {
          case "put" -> client.put(key, value).revision().toString();
          case "get" -> client.get(key).map(e -> e.revision() + " " + e.text()).orElse("absent");
          case "increment" -> Long.toString(client.increment(key, 1));
          case "lock" -> lock(key, Duration.ofSeconds(Long.parseLong(value)));
          case "fenced" -> held(key).write(Operation.put(value, "")).revision().toString();
          default -> {
            held(key).release();
            yield "released";
          }
        };
      } catch (NotAppliedException failed) {
        return NOT_APPLIED;
      } catch (UnknownOutcomeException failed) {
        return UNKNOWN;
      }
    }

    private String lock(String key, Duration ttl) throws InterruptedException {
      FencedLock lock = client.tryLock(key, ttl, Duration.ZERO, Quorum.DEFAULT).orElse(null);
      if (lock == null) {
        return NOT_APPLIED;
      }
      locks.put(key, lock);
      return Long.toString(lock.token());
    }

    private FencedLock held(String key) {
      return Objects.requireNonNull(locks.get(key));
    }

    @Override
    public void close() {
      client.close();
    }
  }

  /** A client in another process, which reads a command from each line. */
  final class Subprocess implements ClientDriver {
    private final Process process;

    Subprocess(ProcessBuilder driver) {
      process = Command.start(driver.redirectError(Redirect.INHERIT));
    }

    @Override
    public String call(String command, String key, String value) throws IOException {
      process.outputWriter(UTF_8).append(String.join(" ", command, key, value) + "\n").flush();
      return Objects.requireNonNull(process.inputReader(UTF_8).readLine(), "the driver has ended");
    }

    @Override
    public void close() {
      process.destroyForcibly();
    }
  }
}
