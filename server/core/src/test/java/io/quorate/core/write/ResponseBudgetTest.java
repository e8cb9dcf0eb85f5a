package io.quorate.core.write;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.LINK_TIMEOUT_NANOS;
import static io.quorate.core.ScriptedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.ScriptedCluster;
import io.quorate.core.state.RequestBudget;
import io.quorate.core.state.RequestBudget.Account;
import io.quorate.core.state.TestLimits;
import org.junit.jupiter.api.Test;

/** What a waiting response is charged for. */
final class ResponseBudgetTest {

  private static final String KEY = "k".repeat(250);

  private final ScriptedCluster cluster = new ScriptedCluster(2, new TestLimits());

  @Test
  void responseIsChargedForTheKeyOnceItsWriteNoLongerIs() {
    RequestBudget budget = cluster.leader.budget();
    cluster.kill(1);
    cluster.write(2, LATE, put(KEY));
    long whilePending = budget.used(Account.RESPONSES);

    cluster.run(2 * LINK_TIMEOUT_NANOS);

    assertThat(budget.used(Account.PENDING)).isZero();
    assertThat(budget.used(Account.RESPONSES)).isGreaterThanOrEqualTo(whilePending + KEY.length());
  }
}
