package io.quorate.core.view;

import io.quorate.core.data.Mutation;

/**
 * An immutable view of a write on the leader.
 *
 * @param required the write's quorum, in follower acknowledgements
 * @param confirmed whether the write reached its quorum
 */
public record WriteView(Mutation mutation, int required, boolean confirmed) {}
