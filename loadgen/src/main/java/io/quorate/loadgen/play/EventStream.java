package io.quorate.loadgen.play;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;

/** Broadcasts server-sent events to all open pages. Thread-safe. */
final class EventStream {

  /** Events beyond this backlog are dropped for a slow page. */
  private static final int MAX_QUEUED_EVENTS = 20;

  private static final int OK = 200;

  private final List<BlockingQueue<String>> subscribers = new CopyOnWriteArrayList<>();

  void send(String json) {
    subscribers.forEach(subscriber -> subscriber.offer(json));
  }

  /** Serves one page, on its own thread, until it disconnects. */
  void serve(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set("content-type", "text/event-stream; charset=utf-8");
    exchange.getResponseHeaders().set("cache-control", "no-store");
    exchange.sendResponseHeaders(OK, 0);
    BlockingQueue<String> subscriber = new LinkedBlockingQueue<>(MAX_QUEUED_EVENTS);
    subscribers.add(subscriber);
    try (OutputStream out = exchange.getResponseBody()) {
      while (true) {
        out.write(("data: " + subscriber.take() + "\n\n").getBytes(StandardCharsets.UTF_8));
        out.flush();
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } finally {
      subscribers.remove(subscriber);
    }
  }
}
