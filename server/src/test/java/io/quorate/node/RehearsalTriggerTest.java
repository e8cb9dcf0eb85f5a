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
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class RehearsalTriggerTest {
  private int starts;
  private CompletableFuture<Boolean> outcome = CompletableFuture.completedFuture(true);
  private Supplier<RehearsalPace> pace = () -> RehearsalPace.STOPPED;
  private long clientWork = 7;
  private Optional<String> notReadyReason = Optional.empty();
  private final EmbeddedChannel clock = new EmbeddedChannel();
  private final RehearsalTrigger trigger =
      new RehearsalTrigger(clock.eventLoop(), () -> clientWork, this::start);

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
    assertThat(pace.get()).isNotEqualTo(RehearsalPace.STOPPED);

    notReadyReason = Optional.of("no leader");
    assertThat(pace.get()).isEqualTo(RehearsalPace.STOPPED);
    notReadyReason = Optional.empty();
    become(FollowerReplica.class);
    assertThat(pace.get()).as("in a later role").isEqualTo(RehearsalPace.STOPPED);
    assertThat(startsAfterASecond()).as("while the first attempt runs").isOne();

    outcome.complete(false);
    clock.runPendingTasks();
    assertThat(startsAfterASecond()).isEqualTo(2);
  }

  @Test
  void paceIsReducedUntilClientsHaveBeenSilentForASecond() {
    outcome = new CompletableFuture<>();
    clock.freezeTime();
    become(FollowerReplica.class);
    assertThat(startsAfterASecond()).isOne();
    assertThat(paceAfter(900)).as("at first").isEqualTo(RehearsalPace.REDUCED);
    assertThat(paceAfter(200)).isEqualTo(RehearsalPace.FULL);

    clientWork++;
    assertThat(paceAfter(100)).isEqualTo(RehearsalPace.REDUCED);
    assertThat(paceAfter(800)).isEqualTo(RehearsalPace.REDUCED);
    assertThat(paceAfter(200)).isEqualTo(RehearsalPace.FULL);
  }

  @Test
  void finishedRehearsalLeavesNoTimer() {
    become(FollowerReplica.class);
    assertThat(startsAfterASecond()).isOne();

    assertThat(clock.runScheduledPendingTasks()).as("time until the next task").isNegative();
  }

  private RehearsalPace paceAfter(int millis) {
    for (int elapsed = 0; elapsed < millis; elapsed++) {
      clock.advanceTimeBy(1, TimeUnit.MILLISECONDS);
      clock.runScheduledPendingTasks();
    }
    return pace.get();
  }

  private CompletionStage<Boolean> start(Supplier<RehearsalPace> allowed) {
    starts++;
    pace = allowed;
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
