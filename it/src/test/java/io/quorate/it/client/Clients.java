package io.quorate.it.client;

import io.quorate.client.QuorateClient;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.NodeHandle;
import java.time.Duration;

/** Connects Java clients to the nodes of a test. */
final class Clients {
  private Clients() {}

  static QuorateClient of(NodeHandle first) {
    return QuorateClient.builder(first.client().url())
        .credentials(Access.adminCredentials().forClient())
        .timeout(Duration.ofMinutes(1))
        .build();
  }
}
