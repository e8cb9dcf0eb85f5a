package io.quorate.client.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How both kinds of connection reach a node. */
@Timeout(60)
final class ConnectingTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  /** Responds with the request's target. */
  private final HttpServer server;

  private final NodeUrl node;

  ConnectingTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange
                .getResponseBody()
                .write(exchange.getRequestURI().toString().getBytes(StandardCharsets.UTF_8));
          }
        });
    server.start();
    node = new NodeUrl("node_1.test", server.getAddress().getPort(), false, "/prefix");
  }

  @AfterEach
  void close() {
    server.stop(0);
  }

  private Response send(Endpoint.Resolver resolver, boolean blocking, Duration timeout)
      throws Exception {
    try (Transport transport = new Transport(Credentials.NONE, null, Thread::new, resolver)) {
      return blocking
          ? transport.send(node, Request.get("/a"), timeout)
          : sendOn(new Pipelines(transport), timeout);
    }
  }

  private Response sendOn(Pipelines pipelines, Duration timeout) throws Exception {
    CompletableFuture<Response> result = new CompletableFuture<>();
    Exchange.Listener listener =
        new Exchange.Listener() {
          @Override
          public boolean isCancelled() {
            return false;
          }

          @Override
          public void onResponse(Response response) {
            result.complete(response);
          }

          @Override
          public void onFailure(IOException failure) {
            result.completeExceptionally(failure);
          }
        };
    Exchange exchange =
        new Exchange(Request.get("/a"), timeout, System.nanoTime() + timeout.toNanos(), listener);
    pipelines.loop().execute(() -> pipelines.send(node, "group", true, exchange));
    try {
      return result.get();
    } catch (ExecutionException failed) {
      throw (IOException) Objects.requireNonNull(failed.getCause());
    } finally {
      pipelines.loop().execute(pipelines::close);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void everyAddressOfANameIsTried(boolean blocking) throws Exception {
    InetAddress down = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
    assertThat(send(host -> new InetAddress[] {down, LOOPBACK}, blocking, TIMEOUT).text())
        .isEqualTo("/prefix/a");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void timeoutCoversTheLookUp(boolean blocking) {
    CompletableFuture<InetAddress[]> never = new CompletableFuture<>();
    assertThatThrownBy(() -> send(host -> never.join(), blocking, Duration.ofMillis(50)))
        .isInstanceOf(NotSentException.class);
    never.cancel(false);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void knownAddressStandsInForALookUpThatHangs(boolean blocking) throws Exception {
    CompletableFuture<InetAddress[]> never = new CompletableFuture<>();
    AtomicBoolean first = new AtomicBoolean(true);
    Endpoint.Resolver resolver =
        host -> first.getAndSet(false) ? new InetAddress[] {LOOPBACK} : never.join();
    try (Transport transport = new Transport(Credentials.NONE, null, Thread::new, resolver)) {
      transport.endpoint(node).addresses().get();
      Response response =
          blocking
              ? transport.send(node, Request.get("/a"), TIMEOUT)
              : sendOn(new Pipelines(transport), TIMEOUT);
      assertThat(response.status()).isEqualTo(200);
    } finally {
      never.cancel(false);
    }
  }

  @Test
  void addressWhoseConnectionHasFailedIsTriedLast() throws Exception {
    InetAddress other = InetAddress.getByAddress(new byte[] {127, 0, 0, 2});
    Endpoint endpoint = new Endpoint(node, host -> new InetAddress[] {LOOPBACK, other});
    endpoint.onConnectionFailed(LOOPBACK);
    assertThat(endpoint.addresses().get()).containsExactly(other, LOOPBACK);
  }

  @Test
  void httpProxyGetsTheAbsoluteUrl() throws IOException {
    try (Transport transport =
        new Transport(Credentials.NONE, ProxySelector.of(server.getAddress()))) {
      assertThat(transport.send(node, Request.get("/a"), TIMEOUT).text()).isEqualTo(node + "/a");
    }
  }
}
