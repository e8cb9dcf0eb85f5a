package io.quorate.core;

import io.quorate.core.view.LeaderAddress;
import java.util.Optional;

/**
 * An immutable view of a node's role and its leader, for status, logs and redirects.
 *
 * @param leaderAddress of the leader that the node follows; empty if it follows none
 * @param removed whether the node was removed from its cluster, and so serves nothing
 * @param automaticFailover whether the nodes elect a new leader without an operator
 * @param candidateAfterTimeout whether the node is a candidate because no leader made contact
 * @param wantsToLead whether the node leads, is a candidate without an operator's request, or has
 *     such an election scheduled
 * @param reconfiguring whether the node is ending its epoch, or has ended it, for a membership
 *     change
 * @param expectsLeader whether there will soon be a leader, even if the node knows of none
 * @param confirmedVersion on a follower: the leader has reported all versions through this one as
 *     confirmed
 * @param lagging on a follower: the leader has reported that this node lags
 */
public record NodeView(
    Optional<LeaderAddress> leaderAddress,
    boolean removed,
    boolean automaticFailover,
    boolean candidateAfterTimeout,
    boolean wantsToLead,
    boolean reconfiguring,
    boolean expectsLeader,
    long confirmedVersion,
    boolean lagging) {}
