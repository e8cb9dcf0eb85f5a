package io.quorate.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("measures the direct memory of the whole JVM")
final class DirectMemoryTest {
  private static final int THREADS = 32;

  @Test
  void threadsKeepNoBufferOfTheSizeOfTheirValues() throws Exception {
    byte[] value = new byte[300_001];
    new Random(1).nextBytes(value);
    Request put = Request.of("PUT", "/").withBody(value);
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", DirectMemoryTest::echo);
    server.start();
    var node = new NodeUrl("127.0.0.1", server.getAddress().getPort());
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    try (var transport = new Transport(Credentials.NONE)) {
      long before = directBytes();
      for (int i = 0; i < THREADS; i++) {
        Response echo =
            threads.submit(() -> transport.send(node, put, Duration.ofMinutes(1))).get();
        assertThat(echo.body()).isEqualTo(value);
      }
      assertThat((directBytes() - before) / THREADS).isLessThan(32 << 10);
    } finally {
      threads.shutdown();
      server.stop(0);
    }
  }

  private static void echo(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static long directBytes() {
    return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
        .filter(pool -> pool.getName().equals("direct"))
        .mapToLong(BufferPoolMXBean::getMemoryUsed)
        .sum();
  }
}
