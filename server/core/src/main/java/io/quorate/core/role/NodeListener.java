package io.quorate.core.role;

import io.quorate.core.data.Leadership;
import io.quorate.core.health.HandoverReason;
import io.quorate.core.message.VoteRequest;

/** The port through which the core reports events. No listener may call the core. */
public interface NodeListener {

  /**
   * The role has changed. When a leader steps down, the call comes before the store stops serving
   * confirmed values and before any other node can notice.
   */
  void onTransition();

  /** This node has cast a vote. A repeated request for the same vote is not reported. */
  default void onVote(VoteRequest request, boolean forSelf) {}

  /** This node is about to give up a leadership. */
  default void onStepDown(Leadership ending, String reason) {}

  /**
   * This leader begins a switchover by itself.
   *
   * @param preferredZone empty if there is none
   */
  default void onHandover(HandoverReason reason, String preferredZone) {}

  /** A step has ended, and may have set a timer. */
  default void onStepEnded() {}

  /** A step has thrown, and the core runs no more steps. Called at most once. */
  default void onFailure(Throwable bug) {}
}
