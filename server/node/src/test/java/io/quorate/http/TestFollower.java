package io.quorate.http;

import io.quorate.core.Cores;
import io.quorate.core.Node;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.message.Append;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.store.Store;
import io.quorate.core.view.ArrivalCounts;
import io.quorate.core.view.QuorumStatus;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.Measures;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.Role;
import io.quorate.replication.api.WatchStart;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/** A follower that has caught up and holds one key, {@code k} = {@code v} at 1.1. */
public final class TestFollower implements FollowerReplica {

  private static final Leadership LEADERSHIP = new Leadership(1, 42);

  private final Node follower = Cores.follower(new ProcessIdentity(1, 1));

  public final TestNode node = new TestNode(follower::store);

  public boolean caughtUp = true;

  public volatile ZoneSettings zoneSettings = ZoneSettings.NONE;

  public volatile long defaultTimeoutNanos = 5_000_000_000L;

  /** Each call of {@link #isCaughtUp} takes its result from the next of these, if there is one. */
  public final ArrayDeque<BooleanSupplier> checks = new ArrayDeque<>();

  public TestFollower() {
    node.watchStart = new WatchStart.Gone(new Revision(2, 7));
    Cores.send(follower, Cores.heartbeat(LEADERSHIP, follower.process()), 0);
    List<Mutation> write = List.of(put("k", 1));
    Cores.send(follower, new Append(LEADERSHIP, follower.process(), 0, 0, write), 0);
  }

  private static Mutation put(String key, long version) {
    byte[] value = "v".getBytes(StandardCharsets.UTF_8);
    return new Mutation(Key.of(key), value, LEADERSHIP.epoch(), version);
  }

  /**
   * Receives a chunk of a snapshot of the writes after 1.1, through 1.3. The store is partial until
   * the last chunk arrives.
   */
  public void receiveSnapshotChunk(int number, boolean last, String key) {
    EpochState epochState = new EpochState(LEADERSHIP, 0, false, false, List.of());
    SnapshotHead head = new SnapshotHead(LEADERSHIP, 1, 3, 1, 0, epochState);
    List<Mutation> entries = List.of(put(key, 2 + number));
    Cores.send(follower, new SnapshotChunk(head, follower.process(), number, last, entries), 0);
  }

  @Override
  public boolean isReconfiguring() {
    return false;
  }

  /** Five nodes, with a default quorum of two followers. */
  @Override
  public Membership membership() {
    return new Membership(
            List.of("http://a", "http://b", "http://c", "http://d", "http://e"), 1, 2, 0, 0)
        .with(zoneSettings);
  }

  @Override
  public boolean isRemoved() {
    return false;
  }

  @Override
  public boolean isCaughtUp() {
    return checks.isEmpty() ? caughtUp : checks.remove().getAsBoolean();
  }

  @Override
  public NodeServices node() {
    return node;
  }

  @Override
  public Store store() {
    return follower.store();
  }

  @Override
  public CompletionStage<NodeStatus> status() {
    return CompletableFuture.completedFuture(
        new NodeStatus(
            "f0",
            "",
            Role.FOLLOWER,
            0,
            null,
            null,
            "01",
            "nio",
            9,
            4,
            0,
            null,
            null,
            null,
            null,
            1,
            0,
            5,
            0,
            ArrivalCounts.NONE,
            null,
            null,
            NodeStatus.Durability.NONE,
            new NodeStatus.ElectionStatus(
                false,
                3,
                QuorumStatus.of(QuorumPolicy.NONE, 1),
                2_000_000_000L,
                null,
                null,
                false,
                null,
                null,
                null,
                null,
                false,
                List.of()),
            new NodeStatus.Health(0, 1024, List.of(), null, null)));
  }

  @Override
  public long defaultTimeoutNanos() {
    return defaultTimeoutNanos;
  }

  @Override
  public CompletionStage<Measures> measures() {
    return status().thenApply(status -> new Measures(status, null, null));
  }

  @Override
  public Optional<String> notReadyReason() {
    return Optional.empty();
  }
}
