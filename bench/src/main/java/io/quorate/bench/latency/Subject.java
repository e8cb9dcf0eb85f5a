package io.quorate.bench.latency;

import io.quorate.bench.peers.EtcdWire;
import io.quorate.bench.peers.HttpWire;
import io.quorate.bench.peers.ValkeyWire;
import io.quorate.bench.peers.Wire;
import io.quorate.bench.tools.Tool;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The systems whose latency is measured. */
public enum Subject {
  QUORATE("Quorate"),
  VALKEY("Valkey"),
  ETCD("etcd"),
  /** Stores nothing, and so shows what the machine and the client take. */
  NETTY("bare Netty");

  private final String title;

  Subject(String title) {
    this.title = title;
  }

  /** The name for {@code --only}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  String title() {
    return title;
  }

  /** The position among all systems, which selects the colour in a chart. */
  int index() {
    return List.of(values()).indexOf(this);
  }

  /** The program that must be installed, if any. */
  @Nullable Tool tool() {
    return switch (this) {
      case QUORATE, NETTY -> null;
      case VALKEY -> Tool.VALKEY;
      case ETCD -> Tool.ETCD;
    };
  }

  /** Two of three servers must have each write. */
  Wire wire(int port) {
    return switch (this) {
      case QUORATE, NETTY -> new HttpWire(port, /* quorum= */ null);
      case VALKEY -> new ValkeyWire(port, /* replicas= */ 1);
      case ETCD -> new EtcdWire(port);
    };
  }
}
