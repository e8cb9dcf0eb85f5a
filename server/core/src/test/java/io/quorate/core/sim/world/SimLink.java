package io.quorate.core.sim.world;

import io.quorate.core.Cores;
import io.quorate.core.Node;
import io.quorate.core.data.Disk;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.core.leader.Leader;
import io.quorate.core.message.Append;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.message.Pull;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteReply;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.sim.checks.InvariantViolation;
import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.core.sim.checks.Ledger;
import io.quorate.core.sim.checks.LimitCheck;
import io.quorate.core.sim.checks.MembershipCheck;
import io.quorate.core.sim.checks.NodeMonitor;
import io.quorate.core.sim.checks.ReadLeaseCheck;
import io.quorate.core.sim.checks.WatchCheck;
import io.quorate.core.state.StateHead;
import io.quorate.core.view.LeaderAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A process's link to another node. The link delays each write by a random injected delay, sends
 * all due writes as one batch, allows several requests in flight, and fails each after the link
 * timeout. Between machines of limited bandwidth, its {@link LinkConnections} decide when a batch
 * leaves and when a request fails.
 */
public final class SimLink {

  private static final class Request {
    final long session;
    final boolean hasWrites;
    boolean done;

    Request(long session, boolean hasWrites) {
      this.session = session;
      this.hasWrites = hasWrites;
    }
  }

  private record Delayed(long dueNanos, List<Mutation> write) {}

  private final SimNode owner;
  private final int votesCastAtOpen;
  private final int boot;
  private final SimWorld world;
  private final SimNode target;
  private final int peer;

  /** Null if bandwidth is unlimited. */
  private final @Nullable LinkConnections connections;

  private final List<Delayed> delayed = new ArrayList<>();

  /** Sent in this session and not acknowledged: version to bytes. */
  private final TreeMap<Long, Integer> unacknowledged = new TreeMap<>();

  private long unacknowledgedBytes;
  private long session = 1;
  private boolean closed;
  private @Nullable ProcessIdentity process;

  /** The latest heartbeat, vote request or pull. Only one may be in flight per session. */
  private @Nullable Request controlRequest;

  private long controlRequestNumber;

  /** The chunks of this session that no reply has covered, by number. */
  private final List<Integer> chunksInFlight = new ArrayList<>();

  private boolean snapshotInProgress;

  /** Whether this session interrupted a snapshot and has sent no heartbeat yet. */
  private boolean snapshotInterrupted;

  private int snapshots;

  /** The latest moment of this session at which the target had acknowledged every write. */
  private record CaughtUp(long version, long atNanos) {}

  /** Null once a request has failed or was refused. */
  private @Nullable CaughtUp caughtUp;

  /** The last reply to a heartbeat in this session. */
  @Nullable Reply lastHeartbeatReply;

  /** Whether the target belonged to another cluster when the last request arrived. */
  boolean foreign;

  SimLink(SimNode owner, SimWorld world, SimNode target, int peer) {
    this.owner = owner;
    this.votesCastAtOpen = owner.votesCast;
    this.boot = owner.boot();
    this.world = world;
    this.target = target;
    this.peer = peer;
    this.connections =
        world.load == null
            ? null
            : new LinkConnections(owner, target, world.load.capacity(), this::onTransferProgress);
  }

  private void onTransferProgress() {
    runOnOwner(() -> owner.node().peers().onTransferProgress(peer, owner.nowNanos()));
  }

  /** Closes the link's connections. The next request opens a new one. */
  void disconnect() {
    if (connections != null) {
      connections.closeAll();
    }
  }

  /** Closes the link; late replies are ignored. */
  void close() {
    closed = true;
    disconnect();
    delayed.clear();
  }

  void openSession(long newSession) {
    if (newSession <= session) {
      throw new InvariantViolation(Invariant.OUTBOX, "session " + newSession + " after " + session);
    }
    session = newSession;
    if (connections != null) {
      connections.abortTransfers();
    }
    delayed.clear();
    unacknowledged.clear();
    chunksInFlight.clear();
    unacknowledgedBytes = 0;
    process = null;
    snapshotInterrupted = snapshotInProgress;
    snapshotInProgress = false;
    lastHeartbeatReply = null;
    caughtUp = null;
  }

  /** Whether the delivered replies prove that the target keeps up, whatever its leader thinks. */
  boolean certainlyKeepsUp() {
    CaughtUp latest = caughtUp;
    return latest != null
        && !hasStallingDisk()
        && owner.nowNanos() - latest.atNanos() < Plan.LINK_TIMEOUT_NANOS / 2
        && owner.leader().lastVersion() - latest.version() < world.plan.limits().windowVersions();
  }

  /** Such a follower lags, even if it has every write. The report alone is no proof. */
  private boolean hasStallingDisk() {
    SimDisk disk = target.disk();
    return disk != null
        && disk.wasSlow()
        && lastHeartbeatReply instanceof HeartbeatReply reply
        && reply.machine().diskSpeed() == DiskSpeed.STALLING;
  }

  void heartbeat(long number, Heartbeat message) {
    if (owner.node().view().candidateAfterTimeout() && owner.votesCast > votesCastAtOpen) {
      throw new InvariantViolation(
          InvariantViolation.Invariant.LEADER_STABILITY,
          owner + " continues its pre-vote after voting for another");
    }
    snapshotInterrupted = false;
    Request request = newControlRequest(number);
    String url = SimNode.url(owner.index);
    LeaderAddress address = new LeaderAddress(url, url);
    Membership members = Objects.requireNonNull(owner.node().state().membership());
    Membership sentMembers = members.seenBy(members.urls().indexOf(SimNode.url(target.index)));
    long sentMillis = owner.node().clusterMillis(owner.nowNanos());
    long timedNanos = world.timeline.nowNanos();
    ClusterHeader sender = requestHeader();
    this.<HeartbeatReply>transmit(
        request,
        message,
        (node, respond) -> {
          if (node.guard().checkMembership(sender, sentMembers, target.nowNanos()) != null) {
            if (node.state().isUninitialised() && world.plan.spares() > 0) {
              // An empty node refuses to found a cluster without the members that were added later.
              world.network.send(target.index, owner.index, () -> fail(request));
              return;
            }
            throw new InvariantViolation(
                Invariant.CONVERGENCE, target + " refuses the list " + sentMembers);
          }
          long now = target.nowNanos();
          if (message instanceof LeaderHeartbeat heartbeat) {
            world.oracle.readLeases.onHeartbeat(target, heartbeat);
          }
          node.peers().onHeartbeat(message, address, sentMembers, respond, now);
          long beforeMillis = node.clusterMillis(now);
          world.oracle.expiries.clocks.deliver(
              owner,
              target,
              timedNanos,
              () -> node.peers().onClusterTime(message.leadership(), sentMillis, now));
          if (message instanceof LeaderHeartbeat heartbeat) {
            world.tell(
                observer ->
                    observer.onHeartbeatHandled(target, heartbeat, sentMillis, beforeMillis));
          }
          node.guard().onHeartbeat(sender, message.leadership());
        },
        target::checkReply,
        reply -> {
          if (!request.done && request.session == session && number == controlRequestNumber) {
            lastHeartbeatReply = reply;
            world.oracle.onHeartbeatReply(owner, target, reply);
          }
          request.done = true;
          recordAcknowledged(reply);
          owner.node().peers().onHeartbeatReply(peer, number, reply, owner.nowNanos());
        });
  }

  void requestVote(long number, VoteRequest message) {
    Request request = newControlRequest(number);
    long sentNanos = owner.nowNanos();
    this.<VoteReply>transmit(
        request,
        message,
        (node, respond) -> {
          Leadership before = node.state().votedFor();
          boolean isRepeated = before.equals(message.proposed());
          node.peers()
              .onVoteRequest(
                  message,
                  reply -> {
                    if (!isRepeated) {
                      ReadLeaseCheck.onVoteReply(message, reply);
                    }
                    respond.accept(reply);
                  },
                  target.nowNanos());
          if (!isRepeated && node.state().votedFor().equals(message.proposed())) {
            target.votesCast++;
            MembershipCheck.onVote(node, message);
          }
        },
        reply -> {
          target.checkReply(reply);
          target.monitor().checkVoteReply(message.proposed(), reply);
        },
        reply -> {
          if (!request.done) {
            world
                .oracle
                .elections
                .ballot(owner, message.proposed())
                .onVoteReply(target, reply, sentNanos);
          }
          request.done = true;
          owner.node().peers().onVoteReply(peer, number, reply, owner.nowNanos());
        });
  }

  void pull(long number, Pull message) {
    Request request = newControlRequest(number);

    this.<@Nullable SnapshotChunk>transmit(
        request,
        message,
        (node, respond) -> {
          // The chunk would take longer than the rest of the seed.
          if (!world.network.sendsOverNarrowLink(target.index)) {
            node.peers().onPull(message, respond, target.nowNanos());
          }
        },
        chunk -> {},
        chunk -> {
          request.done = true;
          if (chunk != null) {
            world.events.record(SimEvent.STATE_PULLED);
            owner
                .monitor()
                .onPulled(world.oracle.elections.ballot(owner, message.leadership()), chunk);
            WatchCheck.onPulled(owner, target.monitorOrNull(), message, chunk);
          }
          owner.node().peers().onPullReply(peer, number, chunk, owner.nowNanos());
        });
  }

  void invite(Leadership leadership) {
    this.<Reply>transmit(
        new Request(session, /* hasWrites= */ false),
        new PeerRequest.TimeoutNow(leadership),
        (node, respond) -> node.peers().onTimeoutNow(leadership, respond, target.nowNanos()),
        reply -> {},
        reply -> owner.node().peers().onTimeoutNowReply(reply, owner.nowNanos()));
  }

  private ClusterHeader requestHeader() {
    return owner.node().guard().requestHeader(SimNode.url(target.index), owner.nowNanos());
  }

  private Request newControlRequest(long number) {
    requireDone(controlRequest, "control request");
    Request request = new Request(session, /* hasWrites= */ false);
    controlRequest = request;
    controlRequestNumber = number;
    return request;
  }

  void append(ProcessIdentity receiver, List<Mutation> write) {
    if (process != null && !process.equals(receiver)) {
      throw new InvariantViolation(Invariant.OUTBOX, "two processes in one session");
    }
    process = receiver;
    long delayNanos = world.network.drawInjectedDelayNanos();
    delayed.add(new Delayed(world.timeline.nowNanos() + delayNanos, write));
    int writeBytes = 0;
    for (Mutation mutation : write) {
      unacknowledged.put(mutation.version(), mutation.sizeBytes());
      writeBytes += mutation.sizeBytes();
    }
    unacknowledgedBytes += writeBytes;
    if (write.get(write.size() - 1).version() >= Collections.max(unacknowledged.keySet())) {
      checkWindow(write.size(), writeBytes); // dependent writes may follow the one that filled it
    }
    world.timeline.after(delayNanos, () -> runOnOwner(this::sendDue));
  }

  /** The window never splits a write. */
  private void checkWindow(int latest, int latestBytes) {
    if (unacknowledged.size() >= world.plan.limits().windowVersions()) {
      world.events.record(SimEvent.WINDOW_FULL);
    }
    if (unacknowledged.size() - latest >= world.plan.limits().windowVersions()
        || unacknowledgedBytes - latestBytes > world.plan.limits().windowBytes()) {
      throw new InvariantViolation(
          Invariant.LIMITS,
          unacknowledged.size()
              + " mutations, "
              + unacknowledgedBytes
              + " bytes in the window: "
              + unacknowledged);
    }
  }

  private void sendDue() {
    if (connections != null && !connections.takesBatch()) {
      return;
    }
    long freeBytes = connections == null ? Long.MAX_VALUE : Capacity.MAX_BATCH_BYTES;
    ProcessIdentity receiver = process;
    Leader leader = Cores.leaderOrNull(owner.node());
    List<Mutation> batch = new ArrayList<>();
    Iterator<Delayed> each = delayed.iterator();
    while (each.hasNext() && freeBytes > 0) {
      Delayed next = each.next();
      if (next.dueNanos() <= world.timeline.nowNanos()) {
        batch.addAll(next.write());
        freeBytes -= Mutation.sizeBytes(next.write());
        each.remove();
      }
    }
    if (closed || receiver == null || leader == null || batch.isEmpty()) {
      return;
    }
    Append message =
        leader.replicator().newAppendRequest(receiver, SimEncoder.asSent(leader, batch));
    world.oracle.atomicity.sent(message);
    world.tell(observer -> observer.onBatchSent(batch));
    LimitCheck.observeTombstoneFloor(world, owner, message.tombstoneFloor());
    Request request = new Request(session, /* hasWrites= */ true);
    this.<Reply>transmit(
        request,
        message,
        (node, respond) -> {
          target.monitor().observeSkipped(message);
          Disk disk = node.state().disk();
          if (!disk.isFull() && disk.freeBytes() <= Mutation.sizeBytes(message.mutations())) {
            world.events.record(SimEvent.APPEND_FOUND_LOG_BUSY);
          }
          node.peers().onAppend(message, respond, target.nowNanos());
        },
        reply -> target.monitor().checkAppendReply(message, reply),
        reply -> {
          recordAcknowledged(reply);
          if (request.session == session && hasEveryWrite(reply)) {
            caughtUp = new CaughtUp(reply.appliedVersion(), owner.nowNanos());
          }
          owner.node().peers().onAppendReply(peer, reply, owner.nowNanos());
        });
  }

  private boolean hasEveryWrite(Reply reply) {
    return reply.process().equals(process)
        && reply.verdict() == Reply.Verdict.ACCEPTED
        && !snapshotInProgress
        && reply.appliedVersion() == owner.node().state().lastVersion();
  }

  private void recordAcknowledged(Reply reply) {
    if (reply.process().equals(process) && reply.verdict() == Reply.Verdict.ACCEPTED) {
      VersionRanges acknowledged = Cores.versionsIn(reply);
      for (int range = 0; range < acknowledged.size(); range++) {
        for (long v = acknowledged.first(range); v <= acknowledged.last(range); v++) {
          releaseFromWindow(v);
        }
      }
      while (!unacknowledged.isEmpty() && unacknowledged.firstKey() <= reply.appliedVersion()) {
        releaseFromWindow(unacknowledged.firstKey());
      }
    } else {
      caughtUp = null;
    }
  }

  private void releaseFromWindow(long version) {
    Integer bytes = unacknowledged.remove(version);
    unacknowledgedBytes -= bytes == null ? 0 : bytes;
  }

  /** Every other link takes several chunks at once, as a distant one does. */
  static int maxChunksInFlight(int peer) {
    return peer % 2 == 0 ? 1 : 3;
  }

  void snapshot(SnapshotChunk chunk) {
    if (chunksInFlight.size() >= maxChunksInFlight(peer)) {
      throw new InvariantViolation(Invariant.OUTBOX, "too many chunks in flight to " + target);
    }
    if (chunk.number() == 0) {
      if (snapshotInterrupted) {
        world.events.record(SimEvent.SNAPSHOT_RESTARTED);
      }
      snapshotInProgress = true;
      snapshots++;
    } else if (!snapshotInProgress) {
      world.events.record(SimEvent.SNAPSHOT_RESUMED);
      snapshotInProgress = true;
    }
    Ledger ledger = world.oracle.ledgerOf(owner);
    boolean underWrites =
        chunk.last() && ledger != null && ledger.appended() > chunk.head().version();
    Request request = new Request(session, /* hasWrites= */ true);
    chunksInFlight.add(chunk.number());
    this.<Reply>transmit(
        request,
        chunk,
        (node, respond) -> {
          world.oracle.recordQuorums();
          target.monitor().onChunk(chunk);
          node.peers().onSnapshot(chunk, respond, target.nowNanos());
        },
        target::checkReply,
        reply -> {
          if (request.session == session) {
            chunksInFlight.removeIf(number -> number <= chunk.number());
          }
          if (chunk.last() && request.session == session) {
            snapshotInProgress = false;
            if (reply.verdict() == Reply.Verdict.ACCEPTED) {
              world.events.record(
                  chunk.head().isFull() ? SimEvent.SNAPSHOT_FULL : SimEvent.SNAPSHOT_INCREMENTAL);
              if (underWrites) {
                world.events.record(SimEvent.SNAPSHOT_UNDER_WRITES);
              }
            }
          }
          request.done = true;
          recordAcknowledged(reply);
          owner.node().peers().onSnapshotReply(peer, chunk, reply, owner.nowNanos());
        });
  }

  private void requireDone(@Nullable Request earlier, String what) {
    if (earlier != null && !earlier.done && earlier.session == session) {
      throw new InvariantViolation(
          Invariant.OUTBOX, "a second " + what + " in flight to " + target);
    }
  }

  /**
   * Sends a request.
   *
   * @param message as in {@link PeerRequest}
   * @param handler runs at the target when the request arrives
   * @param checkReply runs at the target when it sends the reply
   * @param onReply runs at the sender when the reply arrives
   */
  private <T> void transmit(
      Request request,
      Object message,
      BiConsumer<Node, Consumer<T>> handler,
      Consumer<T> checkReply,
      Consumer<T> onReply) {
    ClusterHeader sender = requestHeader();
    boolean isControlRequest = request.equals(controlRequest);
    PeerRequest sent = PeerRequest.of(owner, target, message);
    world.tell(observer -> observer.onRequestSent(sent));
    LinkConnections.Exchange exchange =
        connections == null ? null : connections.newExchange(message, () -> fail(request));
    Consumer<T> respond =
        value -> {
          checkReply.accept(value);
          NodeMonitor from = target.monitor();
          long sentMillis = target.node().clusterMillis(target.nowNanos());
          long timedNanos = world.timeline.nowNanos();
          ClusterHeader responder = target.node().guard().responseHeader();
          Runnable arrives =
              () -> {
                if (isControlRequest
                    && !closed
                    && value instanceof Reply reply
                    && owner.node().guard().checkResponse(peer, responder, reply) != null) {
                  fail(request);
                } else {
                  world.oracle.expiries.clocks.deliver(
                      target, owner, timedNanos, () -> receiveClusterTime(value, sentMillis));
                  deliver(request, sent, from, value, onReply);
                }
              };
          if (exchange == null) {
            world.network.send(target.index, owner.index, () -> runOnOwner(arrives));
          } else {
            exchange.respond(
                value,
                () -> {
                  runOnOwner(arrives);
                  if (!delayed.isEmpty()) {
                    runOnOwner(this::sendDue);
                  }
                });
          }
        };
    Runnable refuse = () -> world.network.send(target.index, owner.index, () -> fail(request));
    Runnable handle =
        () -> {
          foreign = target.node().guard().checkRequest(sender) != null;
          if (!foreign) {
            handler.accept(target.node(), respond.andThen(observeArrival(sent)));
          } else {
            refuse.run();
          }
        };
    Runnable arrives =
        () -> {
          if (target.isRunning() && target.acceptsConnections) {
            target.run(handle);
          } else {
            refuse.run();
          }
        };
    Runnable transmission =
        () -> {
          world.network.send(owner.index, target.index, arrives);
          world.timeline.after(Plan.LINK_TIMEOUT_NANOS, () -> fail(request));
        };
    if (exchange != null) {
      exchange.send(arrives);
    } else if (request.hasWrites) {
      sendOverNarrowLink(request, transmission);
    } else {
      transmission.run();
    }
  }

  /** Tells the observers of the request's arrival, and returns what tells them of its response. */
  private Consumer<@Nullable Object> observeArrival(PeerRequest sent) {
    Arrival arrival = Arrival.of(sent);
    world.tell(observer -> observer.onRequestArrived(arrival));
    return response -> {
      if (response instanceof Reply reply) {
        world.tell(observer -> observer.onReplySent(arrival, reply));
      } else if (response instanceof SnapshotChunk chunk) {
        world.tell(observer -> observer.onStateSent(arrival, chunk));
      }
    };
  }

  /** A request that is still held when its connection closes is lost. */
  private void sendOverNarrowLink(Request request, Runnable transmission) {
    NarrowLink narrow = world.network.narrowLinkBetween(owner.index, target.index);
    if (narrow.isLagging()) {
      world.network.recordDisturbance(owner.index, target.index);
    }
    narrow.send(
        () -> {
          if (!closed && request.session == session) {
            transmission.run();
          }
        });
  }

  private void receiveClusterTime(@Nullable Object response, long sentMillis) {
    if (response instanceof Reply reply) {
      owner.node().peers().onClusterTime(reply, sentMillis, owner.nowNanos());
      world.tell(observer -> observer.onTimeReplied(owner, reply, sentMillis));
    }
  }

  private <T> void deliver(
      Request request, PeerRequest sent, NodeMonitor from, T value, Consumer<T> onReply) {
    if (request.session != session || closed) {
      world.events.record(SimEvent.LATE_REPLY);
    }
    if (from != target.monitorOrNull()) {
      world.events.record(SimEvent.LATE_REPLY_OF_EARLIER_INCARNATION);
    }
    if (closed) {
      return; // another link may have its number by now
    }
    if (value instanceof Reply reply && reply.verdict() == Reply.Verdict.WRONG_PROCESS) {
      world.events.record(SimEvent.OTHER_PROCESS_MET);
      world.network.recordDisturbance(owner.index, target.index);
    }
    if (value instanceof Reply reply) {
      world.network.recordReply(target.index, owner.index, highestAcknowledged(reply));
      boolean awaited =
          !request.done && request.session == session && request.equals(controlRequest);
      world.tell(observer -> observer.onReplyArrived(sent, reply, awaited));
    }
    world.oracle.beginReplyDelivery(owner, peer);
    onReply.accept(value);
    world.oracle.endReplyDelivery();
    request.done = true;
  }

  private static long highestAcknowledged(Reply reply) {
    long highest = reply.appliedVersion();
    VersionRanges versions = Cores.versionsIn(reply);
    for (int range = 0; range < versions.size(); range++) {
      highest = Math.max(highest, versions.last(range));
    }
    return highest;
  }

  private void fail(Request request) {
    if (request.done) {
      return;
    }
    runOnOwner(
        () -> {
          if (!closed && !request.done && request.session == session) {
            request.done = true;
            caughtUp = null;
            world.network.recordDisturbance(owner.index, target.index);
            owner.node().peers().onRequestFailed(peer, session, owner.nowNanos());
          }
        });
  }

  /** Runs the task on the event loop of the process that owns this link. */
  private void runOnOwner(Runnable task) {
    if (owner.isRunning() && owner.boot() == boot) {
      owner.run(task);
    }
  }

  /**
   * Bounds the ranges above a follower's applied prefix. Each gap between them is a mutation in
   * some window: of this session, of the previous one, or of one during an unfinished snapshot.
   */
  public void checkFollower() {
    if (target.isRunning() && !target.node().role().isLeader()) {
      StateHead head = target.node().state().head();
      boolean entered = head.epochState().leadership().equals(owner.leader().leadership());
      int ranges = entered ? head.appliedAbove().size() : 0;
      if (ranges > (snapshots + 3) * (world.plan.limits().windowVersions() + Plan.MAX_BATCH_KEYS)) {
        throw new InvariantViolation(
            Invariant.LIMITS, ranges + " ranges beyond the prefix of " + target);
      }
    }
  }

  @Override
  public String toString() {
    return target.toString();
  }
}
