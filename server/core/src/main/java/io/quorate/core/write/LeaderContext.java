package io.quorate.core.write;

import io.quorate.core.quorum.LeaderProgress;
import io.quorate.core.quorum.MinimumQuorum;
import io.quorate.core.quorum.QuorumContact;
import io.quorate.core.replicate.Followers;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;

/** What the write path of one leadership needs from the rest of its node. */
public record LeaderContext(
    NodeState state,
    ClusterClock clock,
    LeaderLimits limits,
    PendingResponses responses,
    LeaderProgress progress,
    Followers followers,
    MinimumQuorum minimum,
    QuorumContact contact) {}
