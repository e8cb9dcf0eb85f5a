package io.quorate.node;

import io.netty.channel.EventLoop;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.Replica;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts the {@link FailoverRehearsal} once, when the node is a ready follower. A node that only
 * ever leads takes no part in a failover. Receives each new role, on the core's loop.
 */
final class RehearsalTrigger implements Consumer<Replica> {
  private static final long POLL_MILLIS = 500;

  private final EventLoop loop;
  private final BooleanSupplier tryStart;
  private @Nullable Replica current;
  private boolean started;

  RehearsalTrigger(EventLoop loop, BooleanSupplier tryStart) {
    this.loop = loop;
    this.tryStart = tryStart;
  }

  @Override
  public void accept(Replica role) {
    current = role;
    if (role instanceof FollowerReplica) {
      loop.schedule(() -> poll(role), POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void poll(Replica role) {
    if (started || !role.equals(current)) {
      return;
    }
    started = role.notReadyReason().isEmpty() && tryStart.getAsBoolean();
    if (!started) {
      accept(role);
    }
  }
}
