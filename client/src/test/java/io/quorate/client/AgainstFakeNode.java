package io.quorate.client;

import org.junit.jupiter.api.AfterEach;

/** Gives each test a fake node, and a client of it with the default settings. */
abstract class AgainstFakeNode {
  final FakeNode node = new FakeNode();
  final QuorateClient client = QuorateClient.connect(node.url());

  @AfterEach
  final void closeClientAndNode() {
    client.close();
    node.close();
  }
}
