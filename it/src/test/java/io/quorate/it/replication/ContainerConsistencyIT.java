package io.quorate.it.replication;

import io.quorate.it.Nodes;
import io.quorate.it.support.container.OnContainers;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Consistency across all followers, in containers of the shipped image. */
@OnContainers
@Tag("smoke")
@Order(2) // starts early, because the image takes long to build
final class ContainerConsistencyIT {

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void allNodesHoldTheNewestValuesAfterConcurrentWritesOvertakeEachOther() {
    ConcurrentWritesIT.assertConsistentAfterConcurrentWrites(
        nodes.containers(ConcurrentWritesIT.PLAN, 1));
  }
}
