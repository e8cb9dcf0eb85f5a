package io.quorate.core.quorum;

import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Revision;
import io.quorate.core.message.QuorumMarks;
import io.quorate.core.replicate.Followers;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.QuorumEvidence;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Maintains a leader's {@link QuorumMarks}, from those of earlier leaders and from what its
 * followers hold.
 */
public final class QuorumTracker {
  private final NodeState state;
  private final Followers followers;

  /** As {@link QuorumMarks#through}. No element ever decreases. */
  private final List<Revision> through = new ArrayList<>();

  /** The follower index of the last other leader; {@link JointConfig#NO_NODE} if unknown. */
  private final int formerLeader;

  /** The former leader had every write of this state through this revision. */
  private final Revision formerEnd;

  public QuorumTracker(NodeState state, Followers followers) {
    this.state = state;
    this.followers = followers;
    QuorumEvidence.Followed followed = state.quorumEvidence().followed();
    Membership members = state.membership();
    if (followed != null && members != null && state.descendsFrom(followed.leadership())) {
      int node = members.find(followed.url());
      formerLeader = node == members.self() ? JointConfig.NO_NODE : members.followerOf(node);
      formerEnd = new Revision(followed.leadership().epoch(), Long.MAX_VALUE);
    } else {
      formerLeader = JointConfig.NO_NODE;
      formerEnd = Revision.NONE;
    }
    merge(state.quorumEvidence().marks());
  }

  /** Adopts the marks of an ancestor. Another leadership may have lacked writes of this state. */
  public void merge(QuorumMarks other) {
    if (state.descendsFrom(other.leadership())) {
      raise(other.through());
    }
  }

  /** Counts the current copies, and publishes the marks in the node's state. */
  public void update(Leadership leadership) {
    List<Revision> held = new ArrayList<>();
    // Under the former leader, this node was a follower, so its own copy counts.
    List<Revision> heldBefore = new ArrayList<>(List.of(formerEnd));
    for (Followers.Position voter : followers.positions()) {
      held.add(new Revision(leadership.epoch(), voter.through()));
      Revision initial = voter.initialRevision();
      if (initial != null && voter.follower() != formerLeader) {
        heldBefore.add(Collections.min(List.of(initial, formerEnd)));
      }
    }
    held.sort(Comparator.reverseOrder());
    raise(held);
    if (formerLeader != JointConfig.NO_NODE) {
      heldBefore.sort(Comparator.reverseOrder());
      raise(heldBefore);
    }
    state.quorumEvidence().setMarks(new QuorumMarks(leadership, through));
  }

  private void raise(List<Revision> marks) {
    for (int i = 0; i < marks.size(); i++) {
      if (i == through.size()) {
        through.add(marks.get(i));
      } else if (marks.get(i).compareTo(through.get(i)) > 0) {
        through.set(i, marks.get(i));
      }
    }
  }
}
