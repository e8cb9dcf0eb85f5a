package io.quorate.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the limit of open files is divided. */
final class DescriptorBudgetTest {
  @ParameterizedTest
  @CsvSource({"1024, 1, 512, 51", "1024, 8, 512, 6", "10240, 2, 6144, 256", "16384, 8, 10000, 102"})
  void clientsAndForwardingLeaveAReserve(long limit, int loops, int clients, int forwarding) {
    DescriptorBudget budget = new DescriptorBudget(limit);
    assertThat(budget.clientConnections(10_000)).isEqualTo(clients);
    assertThat(budget.forwardingConnections(loops)).isEqualTo(forwarding);
  }

  @ParameterizedTest
  @CsvSource({"1024, 51", "10240, 512", "20000, 3000", "65536, 32604"})
  void forwardedWaitsGetWhatClientsAndLanesLeave(long limit, int waits) {
    DescriptorBudget budget = new DescriptorBudget(limit);
    assertThat(budget.forwardedWaits(budget.clientConnections(10_000))).isEqualTo(waits);
  }

  @Test
  void loweredLimitIsExplained() throws Exception {
    assertThat(new DescriptorBudget(1024).warning(new Environment(Map.of())).orElseThrow())
        .contains("MAX_CONNECTIONS is lowered to 512", "ulimit -n");
    assertThat(
            new DescriptorBudget(1024).warning(new Environment(Map.of("MAX_CONNECTIONS", "500"))))
        .isEmpty();
  }

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void limitOfThisProcessIsFound() {
    assertThat(DescriptorBudget.ofThisNode().limit()).isBetween(64L, (long) Integer.MAX_VALUE);
  }
}
