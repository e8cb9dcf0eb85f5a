package io.quorate.core;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.message.Append;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Reply;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.Entry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An in-memory leader and its followers, whose appends a test can hold back. */
public final class ScriptedCluster extends NoOpOutbox {

  public static final long MILLI = 1_000_000;
  public static final long LINK_TIMEOUT_NANOS = 1_000 * MILLI;

  /** Beyond the end of every test. */
  public static final long LATE = 1L << 50;

  public final Node leader;

  /** How often the leader has invited a follower to take over. None ever does. */
  public int invitations;

  /** The connection of the next writes; 0 gives each its own. */
  public int connection;

  /** Whether replies to appends are lost, so that only heartbeats report what has arrived. */
  public boolean losesAppendReplies;

  /** How long a heartbeat waits on its link. Its reply arrives with the first tick after that. */
  public long heartbeatDelayNanos;

  private final List<Node> followers = new ArrayList<>();
  private final ArrayDeque<Runnable> messages = new ArrayDeque<>();

  private record QueuedHeartbeat(long dueNanos, Runnable delivery) {}

  private final ArrayDeque<QueuedHeartbeat> queuedHeartbeats = new ArrayDeque<>();

  /** For each slow follower, the appends that have not arrived. Its heartbeats do. */
  private final Map<Integer, List<Runnable>> delayed = new HashMap<>();

  private final Set<Integer> dead = new HashSet<>();
  private final Map<Integer, DiskSpeed> diskSpeeds = new HashMap<>();

  /** For each dead follower, the last heartbeat. The leader sends no other before its reply. */
  private final Map<Integer, Runnable> unanswered = new HashMap<>();

  /** The current session of each link. */
  private final Map<Integer, Long> sessions = new HashMap<>();

  private long nowNanos;

  /** Starts a cluster in which all followers stream. */
  public ScriptedCluster(int followerCount, TestLimits limits) {
    List<String> names = new ArrayList<>();
    for (int i = 0; i < followerCount; i++) {
      names.add("f" + i);
      followers.add(Cores.follower(new ProcessIdentity(i + 1, 1)));
    }
    limits.linkTimeoutNanos(LINK_TIMEOUT_NANOS).heartbeatNanos(10 * MILLI, 10 * MILLI);
    leader = Cores.leader(names, 1, limits.make(), this);
    run(50 * MILLI);
  }

  public Node follower(int index) {
    return followers.get(index);
  }

  public long nowNanos() {
    return nowNanos;
  }

  /** Ticks every 10 ms, and delivers the messages in between. */
  public void run(long nanos) {
    for (long endNanos = nowNanos + nanos; nowNanos < endNanos; ) {
      nowNanos += 10 * MILLI;
      leader.tick(nowNanos);
      while (!queuedHeartbeats.isEmpty() && queuedHeartbeats.element().dueNanos() <= nowNanos) {
        messages.add(queuedHeartbeats.remove().delivery());
      }
      deliver();
    }
  }

  /** Changes the default quorum, which is 1 at first. */
  public void setDefaultQuorum(int quorum) {
    var settings = new ClusterSettings(quorum, 0, 0, ZoneSettings.NONE);
    leader.operator().changeSettings(settings, LATE, done -> {}, nowNanos);
    run(50 * MILLI);
  }

  /** Sends a write and delivers its messages. The result records its outcome. */
  public Writes.RecordingWaiter write(int writeQuorum, long timeoutNanos, Change... changes) {
    var waiter = new Writes.RecordingWaiter();
    waiter.connection = connection;
    var request =
        TestRequests.write(List.of(changes), null, writeQuorum, nowNanos + timeoutNanos, waiter);
    leader.clients().propose(request, nowNanos);
    deliver();
    return waiter;
  }

  /** Sends a list of writes and delivers its messages. The result records its outcome. */
  public Writes.RecordingWaiter list(
      int writeQuorum, WriteRequest.@Nullable Idempotency idempotency, List<Change> items) {
    var waiter = new Writes.RecordingWaiter();
    var request = TestRequests.write(items, idempotency, writeQuorum, LATE, waiter);
    leader.clients().propose(request.asList(), nowNanos);
    deliver();
    return waiter;
  }

  public static Change put(String key) {
    return put(key, Condition.NONE);
  }

  public static Change put(String key, Condition condition) {
    return new Change(Key.of(key), new byte[1], condition, 0);
  }

  public static Change delete(String key) {
    return new Change(Key.of(key), null, Condition.NONE, 0);
  }

  /** Whether confirmed reads find the key. */
  public boolean shows(String key) {
    Entry entry = leader.store().confirmed(Key.of(key));
    return entry != null && !entry.isTombstone();
  }

  public void delayAppendsTo(int follower) {
    delayed.put(follower, new ArrayList<>());
  }

  public void reportDiskSpeed(int follower, DiskSpeed speed) {
    diskSpeeds.put(follower, speed);
  }

  /** How many appends to this follower are delayed. */
  public int delayedAppendsTo(int follower) {
    return Objects.requireNonNull(delayed.get(follower)).size();
  }

  /** One delayed append arrives. The others stay delayed. */
  public void deliverOldestAppendTo(int follower) {
    messages.add(Objects.requireNonNull(delayed.get(follower)).remove(0));
    deliver();
  }

  public void resumeAppendsTo(int follower) {
    messages.addAll(Objects.requireNonNull(delayed.remove(follower)));
    deliver();
  }

  /** A request to the follower fails, and the leader resets the link. */
  public void failLinkTo(int follower) {
    leader
        .peers()
        .onRequestFailed(follower, Objects.requireNonNull(sessions.get(follower)), nowNanos);
  }

  /** The follower responds to nothing from now on. */
  public void kill(int follower) {
    dead.add(follower);
  }

  /** The follower responds again, and has its data. */
  public void revive(int follower) {
    dead.remove(follower);
    messages.add(Objects.requireNonNull(unanswered.remove(follower)));
  }

  /** The follower continues as a new process without data. */
  public void restartEmpty(int follower) {
    followers.set(follower, Cores.follower(new ProcessIdentity(nowNanos + follower, 1)));
  }

  /** The leader's process does not run for this long. */
  public void pause(long nanos) {
    nowNanos += nanos;
  }

  public void deliver() {
    while (!messages.isEmpty()) {
      messages.remove().run();
    }
  }

  @Override
  public void openSession(int follower, long session) {
    sessions.put(follower, session);
  }

  @Override
  public void heartbeat(int peer, long number, Heartbeat heartbeat) {
    Runnable delivery =
        () -> {
          HeartbeatReply reply = Cores.send(followers.get(peer), heartbeat, nowNanos);
          DiskSpeed speed = diskSpeeds.getOrDefault(peer, DiskSpeed.NORMAL);
          var machine =
              new HeartbeatReply.Machine(
                  reply.machine().zone(), false, speed, reply.machine().diverged());
          leader.peers().onHeartbeatReply(peer, number, reply.with(machine), nowNanos);
        };
    if (dead.contains(peer)) {
      unanswered.put(peer, delivery);
    } else if (heartbeatDelayNanos > 0) {
      queuedHeartbeats.add(new QueuedHeartbeat(nowNanos + heartbeatDelayNanos, delivery));
    } else {
      messages.add(delivery);
    }
  }

  @Override
  public void append(int peer, ProcessIdentity process, List<Mutation> write) {
    Append append = Cores.leaderOf(leader).replicator().newAppendRequest(process, write);
    Runnable delivery =
        () -> {
          Reply reply = Cores.send(followers.get(peer), append, nowNanos);
          if (!losesAppendReplies) {
            leader.peers().onAppendReply(peer, reply, nowNanos);
          }
        };
    List<Runnable> late = delayed.get(peer);
    if (late != null) {
      late.add(delivery);
    } else if (!dead.contains(peer)) {
      messages.add(delivery);
    }
  }

  @Override
  public void timeoutNow(int peer, Leadership leadership) {
    invitations++;
  }
}
