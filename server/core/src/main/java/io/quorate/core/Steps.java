package io.quorate.core;

import io.quorate.core.membership.MembershipChange;
import io.quorate.core.membership.QuorumChanger;
import io.quorate.core.queue.WriteQueue;
import io.quorate.core.role.RoleManager;

/** Runs the steps of a {@link Node}, and what has to follow each of them. */
record Steps(
    FailStop failStop,
    PeerRequestHandler peerRequests,
    RoleManager roles,
    ClusterIdGuard guard,
    MembershipChange change,
    QuorumChanger quorums,
    WriteQueue queue,
    CommitNotifier notifier) {

  /** Hot paths spell this out, which saves allocating a lambda. */
  void run(long nowNanos, Runnable action) {
    failStop.run(
        () -> {
          action.run();
          advance(nowNanos);
        });
  }

  /** Completes role transitions, proposes queued writes, and notifies watches and waiting reads. */
  void advance(long nowNanos) {
    if (roles.isStopped()) {
      return;
    }
    peerRequests.releaseHeld(nowNanos);
    roles.advance(nowNanos);
    guard.advance();
    change.advance(nowNanos);
    quorums.advance(nowNanos);
    queue.advance(nowNanos);
    notifier.notifyWaiters();
  }
}
