package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Replica;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

final class RehearsalTriggerTest {
  private int starts;
  private CompletableFuture<Boolean> outcome = CompletableFuture.completedFuture(true);
  private BooleanSupplier mayContinue = () -> false;
  private Optional<String> notReadyReason = Optional.empty();
  private final EmbeddedChannel clock = new EmbeddedChannel();
  private final RehearsalTrigger trigger = new RehearsalTrigger(clock.eventLoop(), this::start);

  @Test
  void followerRehearsesOnlyOnceAndNotBeforeItIsReady() {
    notReadyReason = Optional.of("no leader");
    become(FollowerReplica.class);
    assertThat(startsAfterASecond()).isZero();

    notReadyReason = Optional.empty();
    assertThat(startsAfterASecond()).isOne();

    become(FollowerReplica.class);
    assertThat(startsAfterASecond()).isOne();
  }

  @Test
  void leaderRehearsesOnlyAfterItHasSteppedDown() {
    become(FollowerReplica.class);
    become(LeaderReplica.class);
    assertThat(startsAfterASecond()).isZero();

    become(FollowerReplica.class);
    assertThat(startsAfterASecond()).isOne();
  }

  @Test
  void declinedAttemptIsRepeatedLessAndLessOften() {
    outcome = CompletableFuture.completedFuture(false);
    become(FollowerReplica.class);
    for (int second = 0; second < 300; second++) {
      startsAfterASecond();
    }
    assertThat(starts).isBetween(8, 12);
  }

  @Test
  void rehearsalYieldsToARealFailoverAndIsRepeatedAfterIt() {
    outcome = new CompletableFuture<>();
    become(FollowerReplica.class);
    assertThat(startsAfterASecond()).isOne();
    assertThat(mayContinue.getAsBoolean()).isTrue();

    notReadyReason = Optional.of("no leader");
    assertThat(mayContinue.getAsBoolean()).isFalse();
    notReadyReason = Optional.empty();
    become(FollowerReplica.class);
    assertThat(mayContinue.getAsBoolean()).as("in a later role").isFalse();
    assertThat(startsAfterASecond()).as("while the first attempt runs").isOne();

    outcome.complete(false);
    clock.runPendingTasks();
    assertThat(startsAfterASecond()).isEqualTo(2);
  }

  private CompletionStage<Boolean> start(BooleanSupplier condition) {
    starts++;
    mayContinue = condition;
    return outcome;
  }

  private void become(Class<? extends Replica> role) {
    InvocationHandler methods =
        (self, method, arguments) ->
            method.getName().equals("equals") ? self == arguments[0] : notReadyReason;
    trigger.accept(
        role.cast(Proxy.newProxyInstance(role.getClassLoader(), new Class<?>[] {role}, methods)));
  }

  private int startsAfterASecond() {
    clock.advanceTimeBy(1, TimeUnit.SECONDS);
    clock.runScheduledPendingTasks();
    clock.runPendingTasks();
    return starts;
  }
}
