package io.quorate.replication;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.quorate.access.Credentials;
import io.quorate.cluster.Failover;
import io.quorate.cluster.Identity;
import io.quorate.cluster.Settings;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.identity.ClientAccess;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.jmh.BenchmarkLimits;
import io.quorate.process.Fatal;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A complete node that follows whoever sends it a heartbeat. The caller's thread is its loop. */
public final class LoopbackFollower {

  private LoopbackFollower() {}

  /** Starts the node, and returns its published role. */
  public static FollowerReplica start(ProcessIdentity process) {
    EmbeddedChannel channel = new EmbeddedChannel();
    long second = TimeUnit.SECONDS.toNanos(1);
    LeaderLimits limits = BenchmarkLimits.limits(second, second);
    List<Replica> published = new ArrayList<>();
    new NodeDriver(
            new Identity(
                "f0:8080",
                "http://f0:8080",
                /* isGuessed= */ false,
                "http://f0:8080",
                List.of(),
                "embedded",
                process.incarnation(),
                0),
            channel.eventLoop(),
            NioSocketChannel.class,
            new NodeSettings(
                process,
                null,
                0,
                false,
                () -> false,
                1,
                0,
                0,
                AvailabilitySettings.FIXED,
                limits,
                now -> 0,
                () -> 1,
                "",
                ClientAccess.UNSPECIFIED),
            Credentials.UNSECURED,
            Failover.configured(false),
            new NodeState(1 << 20),
            Persistence.NOTHING,
            new Settings(0, 0, 0, second),
            1,
            1,
            published::add,
            Fatal::internalError)
        .start();
    channel.runPendingTasks();
    return (FollowerReplica) published.get(0);
  }
}
