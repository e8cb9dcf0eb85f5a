package io.quorate.core.sim;

import io.quorate.core.LeaderAddress;
import io.quorate.core.Node;
import io.quorate.core.data.Append;
import io.quorate.core.data.GrantRequest;
import io.quorate.core.data.Heartbeat;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Pull;
import io.quorate.core.data.Reply;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.core.leader.Leader;
import io.quorate.core.sim.PromiseBroken.Promise;
import io.quorate.core.state.StateHead;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One process's link to another node. It delays each write by its own injected delay, sends all
 * writes that are due as one batch, allows several requests in flight, and gives up on each after
 * the link timeout.
 */
final class SimLink {

  private static final class Request {
    final long session;
    boolean over;

    Request(long session) {
      this.session = session;
    }
  }

  private record Delayed(long dueNanos, List<Mutation> write) {}

  private final SimNode home;
  private final int grantsAtOpening;
  private final int boot;
  private final SimWorld world;
  private final SimNode target;
  private final int peer;
  private final List<Delayed> delayed = new ArrayList<>();

  /** Sent in this session and not acknowledged: version to bytes. */
  private final TreeMap<Long, Integer> handed = new TreeMap<>();

  private long handedBytes;
  private long session = 1;
  private boolean closed;
  private @Nullable ProcessIdentity process;

  /** A heartbeat, a grant request or a pull. */
  private @Nullable Request question;

  private long questionNumber;
  private @Nullable Request chunkRequest;
  private boolean snapshotUnderWay;

  /** Whether this session interrupted a snapshot, and has done nothing else yet. */
  private boolean snapshotInterrupted;

  private int snapshots;

  /** The last reply to a heartbeat in this session. */
  @Nullable Reply standing;

  /** Whether the target belonged to another cluster when the last request arrived. */
  boolean foreign;

  SimLink(SimNode home, SimWorld world, SimNode target, int peer) {
    this.home = home;
    this.grantsAtOpening = home.grantsToOthers;
    this.boot = home.boot();
    this.world = world;
    this.target = target;
    this.peer = peer;
  }

  /** Closes the link; late replies are ignored. */
  void close() {
    closed = true;
    delayed.clear();
  }

  void openSession(long newSession) {
    if (newSession <= session) {
      throw new PromiseBroken(Promise.OUTBOX, "session " + newSession + " after " + session);
    }
    session = newSession;
    delayed.clear();
    handed.clear();
    handedBytes = 0;
    process = null;
    snapshotInterrupted = snapshotUnderWay;
    snapshotUnderWay = false;
    standing = null;
  }

  void heartbeat(long number, Heartbeat message) {
    if (home.node().standsByItself() && home.grantsToOthers > grantsAtOpening) {
      throw new PromiseBroken(
          PromiseBroken.Promise.LEADER_STAYS, home + " goes on asking, and has granted another");
    }
    snapshotInterrupted = false;
    Request request = asks(number);
    String url = SimNode.url(home.index);
    LeaderAddress address = new LeaderAddress(url, url);
    Membership members = Objects.requireNonNull(home.node().state().membership());
    Membership told = members.seenBy(members.urls().indexOf(SimNode.url(target.index)));
    long sentMillis = home.node().clusterMillis(home.nowNanos());
    ClusterHeader sender = requestHeader();
    this.<Reply>transmit(
        request,
        (node, answer) -> {
          if (node.guard().checkList(sender, told) != null) {
            throw new PromiseBroken(Promise.CONVERGENCE, target + " refuses the list " + told);
          }
          long now = target.nowNanos();
          node.onHeartbeat(message, address, told, answer, now);
          node.onTime(message.leadership(), sentMillis, now);
          node.guard().onHeartbeat(sender, message.leadership());
        },
        target::answers,
        reply -> {
          if (!request.over && request.session == session && number == questionNumber) {
            standing = reply;
            world.oracle.leaderHears(home, target, reply);
          }
          request.over = true;
          noteAcknowledged(reply);
          home.node().onHeartbeatReply(peer, number, reply, home.nowNanos());
        });
  }

  void grant(long number, GrantRequest message) {
    Request request = asks(number);
    this.<Reply>transmit(
        request,
        (node, answer) -> {
          Leadership before = node.state().granted();
          node.onGrant(message, answer, target.nowNanos());
          if (!before.equals(message.candidate())
              && node.state().granted().equals(message.candidate())) {
            target.grantsToOthers++;
            MembersCheck.granted(node, message);
          }
        },
        reply -> {
          target.answers(reply);
          target.watch().answersGrant(message.candidate(), reply);
        },
        reply -> {
          request.over = true;
          home.node().onGrantReply(peer, number, reply, home.nowNanos());
        });
  }

  void pull(long number, Pull message) {
    Request request = asks(number);
    this.<@Nullable SnapshotChunk>transmit(
        request,
        (node, answer) -> node.onPull(message, answer, target.nowNanos()),
        chunk -> {},
        chunk -> {
          request.over = true;
          if (chunk != null) {
            world.tally.note(Happening.STATE_PULLED);
          }
          home.node().onPulled(peer, number, chunk, home.nowNanos());
        });
  }

  void invite(Leadership leadership) {
    this.<Reply>transmit(
        new Request(session),
        (node, answer) -> node.onInvite(leadership, answer, target.nowNanos()),
        reply -> {},
        reply -> home.node().onInviteReply(reply, home.nowNanos()));
  }

  private @Nullable ClusterHeader requestHeader() {
    return world.clusterHeaders
        ? home.node().guard().requestHeader(SimNode.url(target.index), home.nowNanos())
        : null;
  }

  private Request asks(long number) {
    requireOver(question, "question");
    Request request = new Request(session);
    question = request;
    questionNumber = number;
    return request;
  }

  void append(ProcessIdentity meant, List<Mutation> write) {
    if (process != null && !process.equals(meant)) {
      throw new PromiseBroken(Promise.OUTBOX, "two processes in one session");
    }
    process = meant;
    long delayNanos = world.network.drawInjectedDelayNanos();
    delayed.add(new Delayed(world.timeline.nowNanos() + delayNanos, write));
    int writeBytes = 0;
    for (Mutation mutation : write) {
      handed.put(mutation.version(), mutation.sizeBytes());
      writeBytes += mutation.sizeBytes();
    }
    handedBytes += writeBytes;
    checkWindow(write.size(), writeBytes);
    world.timeline.after(delayNanos, () -> atHome(this::sendDue));
  }

  /** The window never splits a write. */
  private void checkWindow(int latest, int latestBytes) {
    if (handed.size() >= world.plan.limits().windowVersions()) {
      world.tally.note(Happening.WINDOW_FULL);
    }
    if (handed.size() - latest >= world.plan.limits().windowVersions()
        || handedBytes - latestBytes > world.plan.limits().windowBytes()) {
      throw new PromiseBroken(
          Promise.LIMITS,
          handed.size() + " mutations, " + handedBytes + " bytes in the window: " + handed);
    }
  }

  private void sendDue() {
    ProcessIdentity meant = process;
    Leader leader = home.node().leader();
    List<Mutation> batch = new ArrayList<>();
    Iterator<Delayed> each = delayed.iterator();
    while (each.hasNext()) {
      Delayed next = each.next();
      if (next.dueNanos() <= world.timeline.nowNanos()) {
        batch.addAll(next.write());
        each.remove();
      }
    }
    if (closed || meant == null || leader == null || batch.isEmpty()) {
      return;
    }
    Append message = leader.append(meant, SimEncoder.asSent(leader, batch));
    world.oracle.together.sent(message);
    LimitWatch.noteFloor(world, home, message.tombstoneFloor());
    this.<Reply>transmit(
        new Request(session),
        (node, answer) -> {
          target.watch().noteSkipped(message);
          node.onAppend(message, answer, target.nowNanos());
        },
        reply -> target.watch().answersAppend(message, reply),
        reply -> {
          noteAcknowledged(reply);
          home.node().onAppendReply(peer, reply, home.nowNanos());
        });
  }

  private void noteAcknowledged(Reply reply) {
    if (reply.process().equals(process) && reply.verdict() == Reply.Verdict.ACCEPTED) {
      VersionRanges acknowledged = reply.acknowledged();
      for (int range = 0; range < acknowledged.size(); range++) {
        for (long v = acknowledged.first(range); v <= acknowledged.last(range); v++) {
          unhand(v);
        }
      }
      while (!handed.isEmpty() && handed.firstKey() <= reply.appliedVersion()) {
        unhand(handed.firstKey());
      }
    }
  }

  private void unhand(long version) {
    Integer bytes = handed.remove(version);
    handedBytes -= bytes == null ? 0 : bytes;
  }

  void snapshot(SnapshotChunk chunk) {
    requireOver(chunkRequest, "chunk");
    if (chunk.number() == 0) {
      if (snapshotInterrupted) {
        world.tally.note(Happening.SNAPSHOT_RESTARTED);
      }
      snapshotUnderWay = true;
      snapshots++;
    } else if (!snapshotUnderWay) {
      world.tally.note(Happening.SNAPSHOT_RESUMED);
      snapshotUnderWay = true;
    }
    Ledger ledger = world.oracle.ledgerOf(home);
    boolean underWrites = chunk.last() && ledger != null && ledger.appended() > chunk.version();
    Request request = new Request(session);
    chunkRequest = request;
    this.<Reply>transmit(
        request,
        (node, answer) -> {
          world.oracle.noteQuorums();
          node.onSnapshot(chunk, answer, target.nowNanos());
        },
        target::answers,
        reply -> {
          if (chunk.last() && request.session == session) {
            snapshotUnderWay = false;
            if (reply.verdict() == Reply.Verdict.ACCEPTED) {
              world.tally.note(
                  chunk.head().isFull() ? Happening.SNAPSHOT_WHOLE : Happening.SNAPSHOT_DIFFERENCE);
              if (underWrites) {
                world.tally.note(Happening.SNAPSHOT_UNDER_WRITES);
              }
            }
          }
          request.over = true;
          noteAcknowledged(reply);
          home.node().onSnapshotReply(peer, chunk, reply, home.nowNanos());
        });
  }

  private void requireOver(@Nullable Request earlier, String what) {
    if (earlier != null && !earlier.over && earlier.session == session) {
      throw new PromiseBroken(Promise.OUTBOX, "a second " + what + " under way to " + target);
    }
  }

  /**
   * Sends a request.
   *
   * @param ask runs at the target when the request arrives
   * @param answered checks the reply when the target sends it
   * @param hear runs here when the reply arrives
   */
  private <T> void transmit(
      Request request, BiConsumer<Node, Consumer<T>> ask, Consumer<T> answered, Consumer<T> hear) {
    ClusterHeader sender = requestHeader();
    boolean ofElection = request.equals(question);
    Consumer<T> answer =
        value -> {
          answered.accept(value);
          NodeWatch from = target.watch();
          long sentMillis = target.node().clusterMillis(target.nowNanos());
          ClusterHeader responder =
              world.clusterHeaders ? target.node().guard().responseHeader() : null;
          Runnable arrives =
              () -> {
                if (ofElection
                    && !closed
                    && value instanceof Reply reply
                    && home.node().guard().checkResponse(peer, responder, reply) != null) {
                  fail(request);
                } else {
                  hearTime(value, sentMillis);
                  deliver(request, from, value, hear);
                }
              };
          world.network.send(target.index, home.index, () -> atHome(arrives));
        };
    Runnable refuse = () -> world.network.send(target.index, home.index, () -> fail(request));
    Runnable handle =
        () -> {
          foreign = target.node().guard().checkRequest(sender) != null;
          if (!foreign) {
            ask.accept(target.node(), answer);
          } else {
            refuse.run();
          }
        };
    Runnable arrives =
        () -> {
          if (target.isRunning()) {
            target.run(handle);
          } else {
            refuse.run();
          }
        };
    world.network.send(home.index, target.index, arrives);
    world.timeline.after(Plan.LINK_TIMEOUT_NANOS, () -> fail(request));
  }

  private void hearTime(@Nullable Object answer, long sentMillis) {
    if (answer instanceof Reply reply) {
      home.node().onTime(reply, sentMillis, home.nowNanos());
    }
  }

  private <T> void deliver(Request request, NodeWatch from, T value, Consumer<T> hear) {
    if (request.session != session || closed) {
      world.tally.note(Happening.LATE_ANSWER);
    }
    if (from != target.watchOrNull()) {
      world.tally.note(Happening.LATE_ANSWER_OF_EARLIER_INCARNATION);
    }
    if (closed) {
      return; // another link may have its number by now
    }
    if (value instanceof Reply reply && reply.verdict() == Reply.Verdict.OTHER_PROCESS) {
      world.tally.note(Happening.OTHER_PROCESS_MET);
    }
    world.oracle.reportBegins(home, peer);
    hear.accept(value);
    world.oracle.reportEnds();
    request.over = true;
  }

  private void fail(Request request) {
    atHome(
        () -> {
          if (!closed && !request.over && request.session == session) {
            request.over = true;
            home.node().onLost(peer, session, home.nowNanos());
          }
        });
  }

  /** Runs the task on the event loop of the process that owns this link. */
  private void atHome(Runnable task) {
    if (home.isRunning() && home.boot() == boot) {
      home.run(task);
    }
  }

  /**
   * Bounds the ranges above a follower's applied prefix. Each gap between them is a mutation in
   * some window: of this session, of the previous one, or of one during an unfinished snapshot.
   */
  void checkFollower() {
    if (target.isRunning() && target.node().leader() == null) {
      StateHead head = target.node().state().head();
      boolean entered = head.epochState().leadership().equals(home.leader().leadership());
      int ranges = entered ? head.appliedAbove().size() : 0;
      if (ranges > (snapshots + 3) * (world.plan.limits().windowVersions() + Plan.MOST_KEYS)) {
        throw new PromiseBroken(Promise.LIMITS, ranges + " ranges beyond the prefix of " + target);
      }
    }
  }

  @Override
  public String toString() {
    return target.toString();
  }
}
