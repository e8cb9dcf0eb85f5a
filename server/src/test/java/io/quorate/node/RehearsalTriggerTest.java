package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Replica;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class RehearsalTriggerTest {
  private int starts;
  private boolean possible = true;
  private Optional<String> notReadyReason = Optional.empty();
  private final EmbeddedChannel clock = new EmbeddedChannel();
  private final RehearsalTrigger trigger = new RehearsalTrigger(clock.eventLoop(), this::tryStart);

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
  void refusedStartIsTriedAgain() {
    possible = false;
    become(FollowerReplica.class);
    assertThat(startsAfterASecond()).isZero();

    possible = true;
    assertThat(startsAfterASecond()).isOne();
  }

  private boolean tryStart() {
    starts += possible ? 1 : 0;
    return possible;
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
    return starts;
  }
}
