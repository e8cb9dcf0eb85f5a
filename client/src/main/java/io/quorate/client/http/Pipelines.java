package io.quorate.client.http;

import io.netty.channel.EventLoop;
import io.netty.util.internal.PlatformDependent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The non-blocking counterpart of {@link Transport}: an event loop and its connections. Internal to
 * the client. Except for {@link #loop}, only the loop may call its methods.
 */
public final class Pipelines {
  /** How many requests of a group can be in flight if they are pipelined. */
  public static final int PIPELINED_CAPACITY = 1_024;

  /** How many can be in flight if each needs its own connection. */
  public static final int EXCLUSIVE_CAPACITY = 64;

  /** A node stops reading a connection that has this many pending requests. */
  private static final int MAX_DEPTH = 128;

  /** Relocated with Netty, so the published jar affects only its own copy. */
  private static final String JFR_PROPERTY = "io.netty.jfr.enabled";

  static {
    // Netty's listener for Flight Recorder would keep the application's class loader forever.
    if (System.getProperty(JFR_PROPERTY) == null) {
      System.setProperty(JFR_PROPERTY, "false");
      try {
        PlatformDependent.isJfrEnabled(); // reads the property once
      } finally {
        System.clearProperty(JFR_PROPERTY);
      }
    }
  }

  private record PoolKey(NodeUrl node, String group, boolean pipelined) {}

  private final Transport transport;
  private final EventLoop loop;
  private final Map<PoolKey, ConnectionPool> pools = new HashMap<>();

  /** Shares the transport's credentials, and what it knows about each node. */
  public Pipelines(Transport transport) {
    this.transport = transport;
    this.loop = SturdyEventLoop.start();
  }

  /** The event loop that owns the connections. */
  public ScheduledExecutorService loop() {
    return loop;
  }

  /**
   * Sends a request once the loop has run its queued tasks.
   *
   * @param group only requests of the same group share connections
   * @param pipelined whether other requests may be in flight on the same connection
   */
  public void send(NodeUrl node, String group, boolean pipelined, Exchange exchange) {
    pools.computeIfAbsent(new PoolKey(node, group, pipelined), this::newPool).send(exchange);
  }

  private ConnectionPool newPool(PoolKey key) {
    Connector connector =
        new Connector(loop, transport.endpoint(key.node()), transport.credentials());
    return key.pipelined()
        ? new ConnectionPool(connector, PIPELINED_CAPACITY / MAX_DEPTH, MAX_DEPTH)
        : new ConnectionPool(connector, EXCLUSIVE_CAPACITY, 1);
  }

  /** Fails the requests in flight. */
  public void closeConnections() {
    List.copyOf(pools.values()).forEach(ConnectionPool::close);
  }

  /** Closes all connections, and ends the loop. */
  public void close() {
    closeConnections();
    loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }
}
