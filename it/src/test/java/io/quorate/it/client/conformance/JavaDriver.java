package io.quorate.it.client.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Speaks the protocol of docs/build/conformance.md. The argument is the client's form: {@code
 * blocking} or {@code async}. Each command has a thread, which a {@code cancel} interrupts.
 */
public final class JavaDriver {
  private final Commands commands;
  private final Map<Long, Thread> running = new ConcurrentHashMap<>();

  private JavaDriver(Form form) {
    this.commands = new Commands(form);
  }

  public static void main(String[] args) throws IOException {
    JavaDriver driver = new JavaDriver(Form.valueOf(args[0].toUpperCase(Locale.ROOT)));
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      driver.start(Messages.parse(line));
    }
  }

  private void start(JsonNode command) {
    long id = command.path("id").asLong();
    Thread thread = new Thread(() -> run(id, command), "command-" + id);
    thread.setDaemon(true);
    running.put(id, thread);
    thread.start();
  }

  private void run(long id, JsonNode command) {
    var reply = Messages.object().put("id", id);
    try {
      boolean cancels = command.path("op").asText().equals("cancel");
      reply.set("result", cancels ? cancel(command.path("call").asLong()) : commands.run(command));
    } catch (Throwable failure) {
      Messages.withError(reply, failure);
      if (failure instanceof InterruptedException || Thread.interrupted()) {
        reply.put("error", "cancelled");
      }
    }
    running.remove(id);
    Messages.send(reply);
  }

  private JsonNode cancel(long call) {
    Thread thread = running.get(call);
    if (thread != null) {
      thread.interrupt();
    }
    return Messages.object();
  }
}
