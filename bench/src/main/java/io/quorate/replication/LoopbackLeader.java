package io.quorate.replication;

import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.cluster.HttpUrl;
import io.quorate.cluster.Settings;
import io.quorate.core.LeaderFixture;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.QuorumChange;
import io.quorate.core.data.Revision;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.message.Reply;
import io.quorate.core.queue.WaitingWrite;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.Store;
import io.quorate.core.view.ClusterChangeOutcome;
import io.quorate.peer.convergence.Convergence;
import io.quorate.peer.format.ReplyFormat;
import io.quorate.peer.link.BatchEncoder;
import io.quorate.peer.link.BatchSender;
import io.quorate.peer.link.FlushScheduler;
import io.quorate.peer.link.InjectedDelay;
import io.quorate.peer.link.NetworkRoundTrip;
import io.quorate.peer.link.SendWindow;
import io.quorate.peer.link.SenderPriority;
import io.quorate.replication.api.ClusterChangeResult;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Measures;
import io.quorate.replication.api.NodeServices;
import io.quorate.replication.api.NodeStatus;
import io.quorate.replication.api.WriteReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The leader's own core and batches, with followers that respond from prepared bytes. Batches are
 * encoded as usual and then dropped, and the replies are decoded as usual. There is no HTTP and no
 * socket between the two.
 */
public final class LoopbackLeader implements LeaderReplica {

  /** Maximum number of writes between two calls of {@link #turn}. */
  public static final int MAX_BATCH = 16;

  private static final Settings SETTINGS = new Settings(1, 0, 0, 5_000_000_000L);

  private final EmbeddedChannel loop = new EmbeddedChannel();
  private final FlushScheduler turns = new FlushScheduler(loop.eventLoop(), () -> {});
  private final List<Peer> peers = new ArrayList<>();
  private final LeaderFixture fixture;

  public LoopbackLeader(int followers) {
    fixture =
        new LeaderFixture(
            followers, (follower, process, write) -> peers.get(follower).append(process, write));
    BatchEncoder encoder = new BatchEncoder(fixture::leader, loop.eventLoop());
    for (int follower = 0; follower < followers; follower++) {
      peers.add(new Peer(follower, encoder));
    }
  }

  /**
   * Runs one turn of the leader's loop: everything appended is sent, one batch for each follower,
   * then all their replies come in, one after the other.
   */
  public void turn() {
    loop.runPendingTasks();
    for (int follower = 0; follower < peers.size(); follower++) {
      peers.get(follower).reply();
    }
    loop.runPendingTasks();
  }

  /**
   * Checks that every write is confirmed and acknowledged by all followers, so nothing piles up.
   */
  public void expectNothingPending() {
    fixture.expectNothingPending();
  }

  /** A follower's end of its link. */
  private final class Peer {
    private final int follower;
    private final BatchSender sender;
    private ReplyFormat.SentReply<?> lastReply = ReplyFormat.NONE;

    /** By the number of mutations, less one. */
    private final List<VersionedBytes> replies = new ArrayList<>();

    private long appended;
    private long acknowledged;
    private BatchSender.@Nullable Progress inFlight;

    Peer(int follower, BatchEncoder encoder) {
      this.follower = follower;
      InjectedDelay delay =
          new InjectedDelay(new SplittableRandom(follower), SETTINGS.delayOf(follower));
      sender =
          new BatchSender(
              turns,
              fixture::leader,
              encoder,
              delay,
              new SendWindow(new NetworkRoundTrip(), delay, 1),
              this::send,
              failure -> {
                throw new IllegalStateException(failure);
              },
              new SenderPriority());
      for (int mutations = 1; mutations <= MAX_BATCH; mutations++) {
        replies.add(PeerMessages.reply(fixture.reply(follower, 0, new VersionRanges()), mutations));
      }
    }

    void append(ProcessIdentity process, List<Mutation> write) {
      appended = write.get(write.size() - 1).version();
      sender.append(process, write);
    }

    private void send(ByteBuf body, BatchSender.Progress progress) {
      body.release();
      progress.sent();
      inFlight = progress;
    }

    void reply() {
      BatchSender.Progress batch = inFlight;
      if (batch == null) {
        return;
      }
      inFlight = null;
      ByteBuf body = replies.get((int) (appended - acknowledged) - 1).from(acknowledged + 1);
      acknowledged = appended;
      lastReply = ReplyFormat.read(body, ReplyFormat.Kind.APPEND, lastReply);
      Reply reply = lastReply.reply();
      long now = System.nanoTime();
      fixture.leader().replicator().onAppendReply(follower, reply, now);
      batch.onResponse(now);
    }
  }

  @Override
  public <T> CompletionStage<T> readState(Function<NodeState, T> read) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void write(WriteRequest request) {
    fixture.leader().writes().propose(request, System.nanoTime());
  }

  @Override
  public void enqueue(WaitingWrite write) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void withdraw(WaitingWrite write, boolean abandoned) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long defaultTimeoutNanos() {
    return settings().writeTimeoutNanos();
  }

  @Override
  public NodeServices node() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Store store() {
    return fixture.leader().store();
  }

  @Override
  public int followers() {
    return peers.size();
  }

  @Override
  public boolean isBetweenLeaders() {
    return false;
  }

  @Override
  public ServingState servingState() {
    return ServingState.Basic.SERVING;
  }

  @Override
  public Optional<String> notReadyReason() {
    return Optional.empty();
  }

  @Override
  public List<String> followerIds() {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Samples> samples(long after) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Settings settings() {
    return SETTINGS;
  }

  @Override
  public CompletionStage<LeaderReplica.Change> change(
      Settings from, Settings to, boolean inherited, long timeoutNanos) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Optional<WriteReport>> find(Revision revision) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<NodeStatus> status() {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Measures> measures() {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Arrivals> arrivals() {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Convergence> convergence(long timeoutNanos) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ServingState confirmedReadState() {
    return ServingState.Basic.SERVING;
  }

  @Override
  public CompletionStage<Boolean> awaitReadLease(long deadlineNanos, long requestBytes) {
    throw new UnsupportedOperationException();
  }

  @Override
  public long clusterMillis() {
    return 0;
  }

  @Override
  public CompletionStage<?> deleteExpired(List<Key> keys, long deadlineNanos) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean hasAutomaticQuorum() {
    return false;
  }

  @Override
  public CompletionStage<ClusterChangeOutcome> changeQuorums(
      QuorumChange change, long timeoutNanos) {
    throw new UnsupportedOperationException();
  }

  @Override
  public int fixedMinimum() {
    return 1;
  }

  @Override
  public CompletionStage<ClusterChangeResult> switchOver(String to, long timeoutNanos) {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<Members> members() {
    throw new UnsupportedOperationException();
  }

  @Override
  public CompletionStage<ClusterChangeResult> changeMembers(
      @Nullable HttpUrl add, @Nullable String remove, long timeoutNanos) {
    throw new UnsupportedOperationException();
  }

  @Override
  public int possibleZones() {
    return 1;
  }
}
