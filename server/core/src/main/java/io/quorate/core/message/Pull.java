package io.quorate.core.message;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;

/**
 * A candidate's request for a chunk of a voter's state, sent once the candidate has its votes.
 *
 * @param leadership the candidate's; a node that has not voted for it refuses
 * @param process the intended receiver; any other process refuses
 * @param attempt increases with each snapshot that the candidate requests from this node
 * @param number the chunk: the first, the next, or the latest one again
 * @param since the version through which the candidate already has the same state, so that only
 *     newer entries are needed; 0 for everything
 * @param takesWrites whether the candidate is in the receiver's epoch, and applies single writes
 *     wherever they begin and whatever gaps they have
 */
public record Pull(
    Leadership leadership,
    ProcessIdentity process,
    long attempt,
    int number,
    long since,
    boolean takesWrites) {}
