package io.quorate.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cluster.Settings;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.store.Presence;
import io.quorate.core.store.Store;
import io.quorate.replication.api.LeaderReplica;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A reader's request to delete expired values, on a real leader's loop. */
final class ExpiredReadsTest {
  @RegisterExtension
  private final ThreeNodes nodes = new ThreeNodes(new Settings(1, 0, 0, ThreeNodes.TIMEOUT_NANOS));

  @Test
  void readerDeletesItsExpiredValuesAheadOfTheScheduleAndNoOthers() {
    LeaderReplica leader = nodes.first.leader();
    Store store = leader.store();
    List<Key> keys = List.of(Key.of("a"), Key.of("b"), Key.of("lasts"));
    NodeDriver driver = nodes.first.driver();
    // No tick comes between two tasks that the loop queues together.
    CompletionStage<List<Presence>> afterRequest =
        driver
            .onLoop(
                () -> {
                  driver
                      .loop()
                      .execute(
                          () -> {
                            store.put(
                                new Mutation(
                                    keys.get(0), new byte[1], 0, 1, Attributes.expiring(1, 1)));
                            store.put(
                                new Mutation(
                                    keys.get(1), new byte[1], 0, 2, Attributes.expiring(1, 1)));
                            store.put(
                                new Mutation(
                                    keys.get(2),
                                    new byte[1],
                                    0,
                                    3,
                                    Attributes.expiring(1, Long.MAX_VALUE)));
                          });
                  CompletionStage<?> retry =
                      leader.deleteExpired(keys, System.nanoTime() + ThreeNodes.TIMEOUT_NANOS);
                  return driver
                      .onLoop(
                          () ->
                              keys.stream()
                                  .map(
                                      key ->
                                          Presence.of(
                                              store,
                                              key,
                                              store.newest(key),
                                              leader.clusterMillis()))
                                  .toList())
                      .thenCombine(retry, (found, done) -> found);
                })
            .thenCompose(Function.identity());
    assertThat(ThreeNodes.join(afterRequest))
        .containsExactly(Presence.ABSENT, Presence.ABSENT, Presence.PRESENT);
  }
}
