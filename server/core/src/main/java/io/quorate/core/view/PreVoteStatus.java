package io.quorate.core.view;

/**
 * An immutable view of the voters that a candidate can count on. During a membership change, it
 * describes the incoming or the outgoing voters, whichever are further from their quorum.
 *
 * @param voters all voters, the candidate included
 * @param reachable those that respond
 * @param eligible those that respond and still have their data
 * @param needed how many must be eligible
 * @param minWriteQuorum the newest minimum write quorum that a voter has reported
 */
public record PreVoteStatus(
    int voters, int reachable, int eligible, int needed, int minWriteQuorum) {}
