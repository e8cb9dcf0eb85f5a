package io.quorate.it.replication;

import io.quorate.it.Nodes;
import io.quorate.it.support.container.OnContainers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** Consistency across all followers, in containers of the shipped image. */
@OnContainers
@Tag("smoke")
@Isolated("writes with w=5 are refused if another test's image build stalls one node")
final class ContainerConsistencyIT {

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void allNodesHoldTheNewestValuesAfterConcurrentWritesOvertakeEachOther() {
    ConcurrentWritesIT.assertConsistentAfterConcurrentWrites(
        nodes.containers(ConcurrentWritesIT.PLAN, 1));
  }
}
